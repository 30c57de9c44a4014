package io.paddock.raft;

import io.paddock.raft.transport.LeaderNote;
import io.paddock.raft.transport.OfferNote;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.proto.RaftProtos.CommitInfoProto;
import io.paddock.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import io.paddock.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.proto.RaftProtos.RaftPeerProto;
import io.paddock.ratis.proto.RaftProtos.RaftRpcRequestProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteReplyProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteRequestProto;
import io.paddock.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import io.paddock.ratis.protocol.ClientId;
import io.paddock.ratis.protocol.RaftGroupId;
import io.paddock.ratis.server.protocol.TermIndex;
import io.paddock.ratis.thirdparty.com.google.protobuf.ByteString;
import io.paddock.ratis.thirdparty.com.google.protobuf.MessageLite;
import io.paddock.ratis.util.ProtoUtils;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/**
 * A leader that the test plays. It sends a real follower the requests of a leader with a given log, one at a time.
 * Entry {@code i} of every log is the text {@code "e" + i}; entry 0 holds the members.
 */
final class PlayedLeader implements Closeable {

    private static final int APPEND = 1;
    private static final int VOTE = 2;
    private static final int SNAPSHOT_NOTICE = 4;
    private static final int FAILED = 5;
    private static final int HEADER_BYTES = 9;
    /** The time-out of a real leader. */
    private static final int ANSWER_MS = 3_000;

    /** The time-out for requests that the test sends only once. Their answers wait for the disk. */
    private static final int ONLY_ANSWER_MS = 60_000;

    private static final ClientId CLIENT = ClientId.randomId();

    private final int id;
    private final long term;
    private final TestNode follower;
    private final LongUnaryOperator termOf;
    private Socket socket;
    private long calls;
    private long ownCommit = -1;
    private Optional<LeaderNote> note = Optional.empty();

    /** @param termOf the term of each entry of its log */
    PlayedLeader(int id, long term, LongUnaryOperator termOf, TestNode follower) {
        this.id = id;
        this.term = term;
        this.termOf = termOf;
        this.follower = follower;
    }

    /** Returns the texts of the entries up to {@code last}. */
    static List<String> texts(long last) {
        List<String> texts = new ArrayList<>();
        for (long i = 1; i <= last; i++) {
            texts.add("e" + i);
        }
        return texts;
    }

    /** Writes a snapshot of the entries up to {@code last} to {@code target}. */
    static LogPosition snapshot(Path target, long last, LongUnaryOperator termOf) throws IOException {
        ListState state = new ListState();
        for (long i = 1; i <= last; i++) {
            state.apply(("e" + i).getBytes(StandardCharsets.UTF_8), termOf.applyAsLong(i), i);
        }
        return state.checkpoint(target);
    }

    /**
     * Sends the entries from {@code first} to {@code last} and the commit index; sends no entries if {@code last} is
     * before {@code first}.
     */
    AppendEntriesReplyProto append(long first, long last, long commit) throws IOException {
        return append(first, last, commit, ONLY_ANSWER_MS);
    }

    private AppendEntriesReplyProto append(long first, long last, long commit, int timeoutMs) throws IOException {
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(request())
                .setLeaderTerm(term)
                .setLeaderCommit(commit)
                .addCommitInfos(CommitInfoProto.newBuilder()
                        .setServer(RaftPeerProto.newBuilder().setId(ByteString.copyFromUtf8(String.valueOf(id))))
                        .setCommitIndex(Math.max(commit, ownCommit)));
        if (first > 0) {
            request.setPreviousLog(position(first - 1).toProto());
        }
        for (long index = first; index <= last; index++) {
            request.addEntries(entry(index));
        }
        return send(request, timeoutMs);
    }

    /** Sends one entry that sets these members. */
    AppendEntriesReplyProto appendMembers(long index, List<RaftMember> members) throws IOException {
        return send(
                AppendEntriesRequestProto.newBuilder()
                        .setServerRequest(request())
                        .setLeaderTerm(term)
                        .setLeaderCommit(0)
                        .setPreviousLog(position(index - 1).toProto())
                        .addEntries(members(index, members)),
                ONLY_ANSWER_MS);
    }

    private AppendEntriesReplyProto send(AppendEntriesRequestProto.Builder request, int timeoutMs) throws IOException {
        return AppendEntriesReplyProto.parseFrom(
                ask(APPEND, note.map(one -> one.addTo(request.build())).orElseGet(request::build), timeoutMs));
    }

    /** Reports this commit index of its own from now on. Like Ratis, it still commits only the entries that it has sent. */
    void hasCommitted(long index) {
        ownCommit = index;
    }

    /** Adds this note to all further requests with entries and heartbeats. */
    void note(long committable, long lastIndex) {
        note = Optional.of(new LeaderNote(committable, lastIndex, 0, Optional.empty()));
    }

    /** Reports from now on that it has applied the entries up to this one, which ends its log. */
    void hasApplied(long index) {
        note = Optional.of(new LeaderNote(-1, index, 0, Optional.of(new LeaderNote.Progress(index, 0))));
    }

    /**
     * Requests a vote in the term after its own, with a log that ends at {@code last}. Returns whether the vote is
     * granted.
     */
    boolean stand(long last) throws IOException {
        RequestVoteRequestProto request = RequestVoteRequestProto.newBuilder()
                .setServerRequest(request())
                .setCandidateTerm(term + 1)
                .setCandidateLastEntry(position(last).toProto())
                .build();
        return RequestVoteReplyProto.parseFrom(ask(VOTE, request, ONLY_ANSWER_MS))
                .getServerReply()
                .getSuccess();
    }

    /** Sends a pre-vote request. Returns whether the reply orders the candidate to shut down. */
    boolean isSentAway(long last) throws IOException {
        RequestVoteRequestProto request = RequestVoteRequestProto.newBuilder()
                .setServerRequest(request())
                .setCandidateTerm(term)
                .setCandidateLastEntry(position(last).toProto())
                .setPreVote(true)
                .build();
        return RequestVoteReplyProto.parseFrom(ask(VOTE, request, ONLY_ANSWER_MS))
                .getShouldShutdown();
    }

    /** Notifies the follower that the log begins at {@code first} and that a snapshot contains the earlier entries. */
    InstallSnapshotReplyProto offerSnapshot(long first) throws IOException {
        return offer(notice(first, entry(0)));
    }

    /** Offers a snapshot while the log ends at {@code last}, with the members of the entry {@code changed}. */
    InstallSnapshotReplyProto offerSnapshot(long first, long last, long changed, List<RaftMember> members)
            throws IOException {
        return offer(new OfferNote(last).addTo(notice(first, members(changed, members))));
    }

    private InstallSnapshotRequestProto notice(long first, LogEntryProto members) {
        return InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(request())
                .setLeaderTerm(term)
                .setNotification(InstallSnapshotRequestProto.NotificationProto.newBuilder()
                        .setFirstAvailableTermIndex(position(first).toProto()))
                .setLastRaftConfigurationLogEntryProto(members)
                .build();
    }

    private InstallSnapshotReplyProto offer(InstallSnapshotRequestProto notice) throws IOException {
        return InstallSnapshotReplyProto.parseFrom(ask(SNAPSHOT_NOTICE, notice, ANSWER_MS));
    }

    /**
     * Replicates a committed log from {@code first} to {@code last}, like a leader that knows nothing of the follower
     * yet. Returns when the follower has flushed every entry, and fails after the deadline of {@link Wait}.
     */
    void replicate(long first, long last) {
        long[] next = {last + 1};
        String[] answer = {"none"};
        Wait.until(() -> "the follower to have entry " + last + "; its last answer: " + answer[0], () -> {
            try {
                if (next[0] < first || (next[0] == first && first > 0)) {
                    InstallSnapshotReplyProto reply = offerSnapshot(first);
                    answer[0] = reply.getResult() + " " + reply.getSnapshotIndex();
                    next[0] = hasSnapshot(reply) ? reply.getSnapshotIndex() + 1 : next[0];
                    return false;
                }
                AppendEntriesReplyProto reply = append(next[0], last, last, ANSWER_MS);
                answer[0] = reply.getResult() + ", next " + reply.getNextIndex();
                if (reply.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS) {
                    return reply.getFollowerCommit() >= last;
                }
                next[0] = reply.getNextIndex() == next[0] ? next[0] - 1 : reply.getNextIndex();
            } catch (IOException failed) {
                answer[0] = failed.getMessage();
            }
            return false;
        });
    }

    /** Whether the reply shows that the follower needs no snapshot any more. */
    static boolean hasSnapshot(InstallSnapshotReplyProto reply) {
        return switch (reply.getResult()) {
            case ALREADY_INSTALLED, SNAPSHOT_INSTALLED -> true;
            default -> false;
        };
    }

    private TermIndex position(long index) {
        return TermIndex.valueOf(termOf.applyAsLong(index), index);
    }

    private LogEntryProto entry(long index) {
        if (index == 0) {
            return members(0, follower.settings().members());
        }
        return LogEntryProto.newBuilder()
                .setTerm(termOf.applyAsLong(index))
                .setIndex(index)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                        .setClientId(CLIENT.toByteString())
                        .setCallId(index)
                        .setLogData(ByteString.copyFromUtf8("e" + index)))
                .build();
    }

    private LogEntryProto members(long index, List<RaftMember> members) {
        return PlayedEnsemble.membersEntry(termOf.applyAsLong(index), index, members, List.of());
    }

    private RaftRpcRequestProto request() {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(String.valueOf(id)))
                .setReplyId(ByteString.copyFromUtf8(String.valueOf(follower.id())))
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                        RaftGroupId.valueOf(follower.settings().groupId())))
                .setCallId(calls)
                .build();
    }

    /** Sends a request and returns the reply. Reconnects if the previous connection is broken. */
    private byte[] ask(int kind, MessageLite question, int timeoutMs) throws IOException {
        if (socket == null) {
            socket = new Socket(
                    InetAddress.getLoopbackAddress(), follower.settings().self().raftPort());
        }
        try {
            socket.setSoTimeout(timeoutMs);
            PlayedFrames.write(socket.getOutputStream(), kind, ++calls, question.toByteArray());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            int length = PlayedFrames.readLength(in);
            int answerKind = in.readByte();
            in.readLong();
            byte[] body = in.readNBytes(length - HEADER_BYTES);
            if (answerKind == FAILED) {
                throw new IOException(new String(body, StandardCharsets.UTF_8));
            }
            return body;
        } catch (IOException broken) {
            close();
            throw broken;
        }
    }

    @Override
    public void close() throws IOException {
        if (socket != null) {
            socket.close();
            socket = null;
        }
    }
}
