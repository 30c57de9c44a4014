package io.paddock.raft.ratis;

import io.paddock.quorum.Vote;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import io.paddock.raft.SubmitOutcome;
import io.paddock.ratis.proto.RaftProtos.RaftConfigurationProto;
import io.paddock.ratis.proto.RaftProtos.RaftPeerProto;
import io.paddock.ratis.proto.RaftProtos.RaftPeerRole;
import io.paddock.ratis.protocol.RaftClientReply;
import io.paddock.ratis.protocol.RaftPeer;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.protocol.exceptions.LeaderNotReadyException;
import io.paddock.ratis.protocol.exceptions.LeaderSteppingDownException;
import io.paddock.ratis.protocol.exceptions.NotLeaderException;
import io.paddock.ratis.server.impl.GroupQuorums;
import io.paddock.ratis.server.protocol.TermIndex;
import io.paddock.ratis.thirdparty.com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.slf4j.LoggerFactory;

/**
 * Between our values and those of Ratis. A peer of Ratis has room for three addresses; those for clients and administrators are used by Ratis' own
 * clients only, of which there are none, so they carry ours, and the whole line of a server is replicated with the members. The address for data streams carries the group and the weight.
 */
public final class RatisTypes {

    private RatisTypes() {}

    public static RaftPeerId peerId(int id) {
        return RaftPeerId.valueOf(String.valueOf(id));
    }

    public static int serverId(RaftPeerId id) {
        return Integer.parseInt(id.toString());
    }

    public static int serverId(ByteString id) {
        return Integer.parseInt(id.toStringUtf8());
    }

    public static RaftPeer peer(RaftMember member) {
        return RaftPeer.newBuilder()
                .setId(peerId(member.id()))
                .setAddress(address(member.host(), member.raftPort()))
                .setAdminAddress(address(member.host(), member.peerPort()))
                .setClientAddress(member.clientAddress())
                .setDataStreamAddress(member.vote().encode())
                .setStartupRole(member.observer() ? RaftPeerRole.LISTENER : RaftPeerRole.FOLLOWER)
                .build();
    }

    public static List<RaftPeer> peers(List<RaftMember> members) {
        return members.stream().map(RatisTypes::peer).toList();
    }

    /** The members that the configuration leads to, by id. */
    public static List<RaftMember> members(RaftConfigurationProto configuration) {
        List<RaftMember> members = new ArrayList<>();
        configuration.getPeersList().forEach(p -> members.add(member(p, RaftPeerRole.FOLLOWER)));
        configuration.getListenersList().forEach(p -> members.add(member(p, RaftPeerRole.LISTENER)));
        return sorted(members);
    }

    public static List<RaftMember> sorted(List<RaftMember> members) {
        return members.stream()
                .sorted((a, b) -> Integer.compare(a.id(), b.id()))
                .toList();
    }

    private static RaftMember member(RaftPeerProto peer, RaftPeerRole role) {
        return member(serverId(peer.getId()), peer.getAddress(), peer.getAdminAddress(), peer.getClientAddress(), role)
                .withVote(Vote.decode(peer.getDataStreamAddress()));
    }

    public static RaftMember member(RaftPeer peer, RaftPeerRole role) {
        String client = peer.getClientAddress() == null ? "" : peer.getClientAddress();
        return member(serverId(peer.getId()), peer.getAddress(), peer.getAdminAddress(), client, role)
                .withVote(GroupQuorums.voteOf(peer));
    }

    private static RaftMember member(int id, String raft, String peer, String client, RaftPeerRole role) {
        int colon = raft.lastIndexOf(':');
        String host = raft.substring(0, colon);
        if (host.startsWith("[")) {
            host = host.substring(1, host.length() - 1);
        }
        return new RaftMember(id, host, port(raft), port(peer), role == RaftPeerRole.LISTENER, client);
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    private static String address(String host, int port) {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    public static TermIndex termIndex(LogPosition position) {
        return TermIndex.valueOf(position.term(), position.index());
    }

    public static LogPosition position(TermIndex termIndex) {
        return new LogPosition(termIndex.getTerm(), termIndex.getIndex());
    }

    /** Returns the cause with which a future of Ratis failed. */
    public static Throwable unwrapped(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    /** Returns Ratis' reason. A failure takes precedence over the reply. */
    public static SubmitOutcome outcome(RaftClientReply reply, Throwable failure) {
        if (failure == null && reply.isSuccess()) {
            return SubmitOutcome.APPLIED;
        }
        Throwable cause = failure == null ? reply.getException() : unwrapped(failure);
        if (cause instanceof NotLeaderException
                || cause instanceof LeaderNotReadyException
                || cause instanceof LeaderSteppingDownException) {
            return SubmitOutcome.NOT_LEADER;
        }
        LoggerFactory.getLogger(RatisTypes.class).debug("an entry failed", cause);
        return SubmitOutcome.FAILED;
    }
}
