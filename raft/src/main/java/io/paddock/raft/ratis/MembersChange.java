package io.paddock.raft.ratis;

import io.paddock.raft.MembersOutcome;
import io.paddock.raft.RaftMember;
import io.paddock.ratis.protocol.ClientId;
import io.paddock.ratis.protocol.RaftClientReply;
import io.paddock.ratis.protocol.RaftPeer;
import io.paddock.ratis.protocol.SetConfigurationRequest;
import io.paddock.ratis.protocol.exceptions.LeaderNotReadyException;
import io.paddock.ratis.protocol.exceptions.LeaderSteppingDownException;
import io.paddock.ratis.protocol.exceptions.NotLeaderException;
import io.paddock.ratis.protocol.exceptions.ReconfigurationInProgressException;
import io.paddock.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import io.paddock.ratis.protocol.exceptions.SetConfigurationException;
import io.paddock.ratis.server.RaftServer;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One change of members, by compare and set. Ratis compares only their ids, so the rest is compared here. */
public final class MembersChange {

    private static final Logger LOG = LoggerFactory.getLogger(MembersChange.class);

    private final RaftServer server;
    private final RaftServer.Division division;
    private final ClientId client;
    private final long call;

    public MembersChange(RaftServer.Division division, ClientId client, long call) {
        this.server = division.getRaftServer();
        this.division = division;
        this.client = client;
        this.call = call;
    }

    public CompletionStage<MembersOutcome> run(List<RaftMember> expected, List<RaftMember> wanted) {
        if (!current().equals(RatisTypes.sorted(expected))) {
            return CompletableFuture.completedFuture(MembersOutcome.NOT_AS_EXPECTED);
        }
        if (takesOwnVote(wanted)) {
            return CompletableFuture.completedFuture(MembersOutcome.REFUSED);
        }
        SetConfigurationRequest.Arguments arguments = SetConfigurationRequest.Arguments.newBuilder()
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .setServersInCurrentConf(voters(expected))
                .setListenersInCurrentConf(observers(expected))
                .setServersInNewConf(voters(wanted))
                .setListenersInNewConf(observers(wanted))
                .build();
        try {
            return server.setConfigurationAsync(new SetConfigurationRequest(
                            client, division.getId(), division.getMemberId().getGroupId(), call, arguments))
                    .handle((reply, failure) -> outcome(expected, reply, failure));
        } catch (IOException e) {
            return CompletableFuture.completedFuture(outcome(expected, e));
        }
    }

    private List<RaftMember> current() {
        return RatisStatus.members(division.getRaftConf());
    }

    /** A leader without a vote would go on leading. */
    private boolean takesOwnVote(List<RaftMember> wanted) {
        int self = RatisTypes.serverId(division.getId());
        return wanted.stream().allMatch(RaftMember::observer)
                || wanted.stream().anyMatch(m -> m.id() == self && m.observer());
    }

    private static List<RaftPeer> voters(List<RaftMember> members) {
        return members.stream().filter(m -> !m.observer()).map(RatisTypes::peer).toList();
    }

    private static List<RaftPeer> observers(List<RaftMember> members) {
        return members.stream()
                .filter(RaftMember::observer)
                .map(RatisTypes::peer)
                .toList();
    }

    private MembersOutcome outcome(List<RaftMember> expected, RaftClientReply reply, Throwable failure) {
        if (failure != null) {
            return outcome(expected, RatisTypes.unwrapped(failure));
        }
        return reply.isSuccess() ? MembersOutcome.CHANGED : outcome(expected, reply.getException());
    }

    private MembersOutcome outcome(List<RaftMember> expected, Throwable failure) {
        LOG.info("the membership change failed", failure);
        if (failure instanceof NotLeaderException || failure instanceof LeaderSteppingDownException) {
            return MembersOutcome.NOT_LEADER;
        }
        if (failure instanceof ReconfigurationInProgressException || failure instanceof LeaderNotReadyException) {
            return MembersOutcome.BUSY;
        }
        if (failure instanceof ReconfigurationTimeoutException) {
            return MembersOutcome.NEW_SERVER_SILENT;
        }
        if (failure instanceof SetConfigurationException && !current().equals(RatisTypes.sorted(expected))) {
            return MembersOutcome.NOT_AS_EXPECTED;
        }
        return MembersOutcome.REFUSED;
    }
}
