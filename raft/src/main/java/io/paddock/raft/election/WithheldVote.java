package io.paddock.raft.election;

import io.paddock.raft.DurableFiles;
import io.paddock.raft.LogPosition;
import io.paddock.raft.PeerGuard;
import io.paddock.raft.StartMode;
import io.paddock.raft.transport.Following;
import io.paddock.ratis.proto.RaftProtos.CommitInfoProto;
import io.paddock.ratis.proto.RaftProtos.RaftPeerRole;
import io.paddock.ratis.proto.RaftProtos.RaftRpcReplyProto;
import io.paddock.ratis.proto.RaftProtos.RaftRpcRequestProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteReplyProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteRequestProto;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.server.RaftConfiguration;
import io.paddock.ratis.server.RaftServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a server that has lost its data from voting until it has caught up. It may have acknowledged entries that it has lost: with its vote, a server
 * that lacks them too could become the leader.
 *
 * <p>It has caught up when it has applied the leader's log as far as it went after this server's start, including an entry of the leader's own term.
 * In terms up to that one it never votes, because it may have done so already.
 *
 * <p>With a single other voter there is no risk: that one has every committed entry.
 *
 * <p>Any thread. The state is on disk before it counts.
 */
public final class WithheldVote {

    private static final Logger LOG = LoggerFactory.getLogger(WithheldVote.class);
    private static final String FILE = "votes-after-term";
    private static final long NEVER = Long.MAX_VALUE;
    private static final long ALWAYS = -1;

    private final Path file;
    private volatile long lastTermWithout = ALWAYS;
    private volatile boolean supportsOthers;

    /** @param directory a directory that is lost together with the server's data */
    public WithheldVote(Path directory) {
        this.file = directory.resolve(FILE);
    }

    /** Reads the state that an earlier process has left, and changes it as this start requires. Before Raft starts. */
    public void open(StartMode mode) throws IOException {
        if (Files.exists(file)) {
            lastTermWithout = read();
        }
        supportsOthers = mode == StartMode.SUPPORTING;
        switch (mode) {
            case REJOINING, SUPPORTING -> begin();
            case RESUMING, ALONE -> drop();
            case FOUNDING, JOINING -> {}
        }
    }

    private long read() throws IOException {
        String term = new String(Files.readAllBytes(file), StandardCharsets.US_ASCII).strip();
        if (term.matches("[0-9]{1,18}") || term.equals(String.valueOf(NEVER))) {
            return Long.parseLong(term);
        }
        LOG.warn("{} is damaged: this server does not vote until it has caught up with a leader", file);
        return NEVER;
    }

    private void begin() throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        write(NEVER);
        if (!supportsOthers) {
            LOG.warn("this server has lost its data: it does not vote until it has caught up with a leader");
        }
    }

    private void drop() throws IOException {
        if (Files.deleteIfExists(file)) {
            DurableFiles.forceDirectory(file.toAbsolutePath().getParent());
        }
        lastTermWithout = ALWAYS;
    }

    private void write(long term) throws IOException {
        DurableFiles.replace(file, String.valueOf(term).getBytes(StandardCharsets.US_ASCII));
        lastTermWithout = term;
    }

    /** Returns whether this server neither votes nor becomes a candidate. */
    public boolean isWithheld() {
        return lastTermWithout == NEVER;
    }

    /**
     * Restores the vote if this server has caught up.
     *
     * @param applied the last applied entry
     * @param following knows the end of the leader's log. This server may have committed entries that the leader has not
     * @return whether it has caught up
     */
    public boolean endIfCaughtUp(RaftServer.Division division, LogPosition applied, Following following)
            throws IOException {
        RaftPeerId leader = division.getInfo().getLeaderId();
        long term = division.getInfo().getCurrentTerm();
        if (leader == null
                || applied.term() != term
                || applied.index() < Math.max(commitOf(leader, division), following.lastIndexAtFirstContact(term))) {
            return false;
        }
        write(term);
        LOG.info(
                "this server has caught up with leader {} at {}: it votes again, after term {}", leader, applied, term);
        return true;
    }

    /** Returns the leader's commit index from its last request, or an index after every entry if there was none. */
    private static long commitOf(RaftPeerId leader, RaftServer.Division division) {
        return division.getCommitInfos().stream()
                .filter(info ->
                        leader.equals(RaftPeerId.valueOf(info.getServer().getId())))
                .mapToLong(CommitInfoProto::getCommitIndex)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    /** Answers a candidate. If this server may vote, Ratis decides. */
    public RequestVoteReplyProto answer(
            RaftServer server, RaftServer.Division division, PeerGuard guard, RequestVoteRequestProto request)
            throws IOException {
        long term = request.getPreVote() ? request.getCandidateTerm() + 1 : request.getCandidateTerm();
        RaftRpcRequestProto question = request.getServerRequest();
        if (term > lastTermWithout) {
            return server.requestVote(request);
        }
        boolean isPair = !guard.wasLostAmongMoreThanTwo()
                && isOnlyOther(RaftPeerId.valueOf(question.getRequestorId()), division);
        if ((supportsOthers && isWithheld()) || isPair) {
            // A candidate that knows of a commit does not count the vote of a server that reports an empty log.
            return server.requestVote(request).toBuilder().clearLastEntry().build();
        }
        LOG.info(
                "withholding the vote from server {} in term {}, because this server lost its data and"
                        + " may have voted before",
                question.getRequestorId().toStringUtf8(),
                term);
        return RequestVoteReplyProto.newBuilder()
                .setServerReply(RaftRpcReplyProto.newBuilder()
                        .setRequestorId(question.getRequestorId())
                        .setReplyId(question.getReplyId())
                        .setRaftGroupId(question.getRaftGroupId())
                        .setCallId(question.getCallId())
                        .setSuccess(false))
                .setTerm(division.getInfo().getCurrentTerm())
                .build();
    }

    private static boolean isOnlyOther(RaftPeerId candidate, RaftServer.Division division) {
        RaftConfiguration members = division.getRaftConf();
        return members.getPreviousPeers(RaftPeerRole.FOLLOWER).isEmpty()
                && members.getCurrentPeers(RaftPeerRole.FOLLOWER).size() == 2
                && members.getPeer(candidate, RaftPeerRole.FOLLOWER) != null
                && members.getPeer(division.getId(), RaftPeerRole.FOLLOWER) != null;
    }
}
