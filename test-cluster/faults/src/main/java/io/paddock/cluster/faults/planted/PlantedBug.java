package io.paddock.cluster.faults.planted;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The deliberate bugs, each with the faults that usually reveal it and the checks that it violates. */
public enum PlantedBug {
    /** It spares a leader's first entry. Otherwise a contested first election breaks the ensemble before any check. */
    EARLY_ACKNOWLEDGEMENT(
            "the leader acknowledges writes that only it has",
            "isolate",
            "elections,registers,sum,history,replicas,servers",
            new Edit(
                    Paths.RATIS + "server/impl/InlineCommit.java",
                    "        RaftConfigurationImpl members = server.getRaftConf();\n",
                    """
                            synchronized (server) {
                                if (leader.isReady()) {
                                    leader.updateCommit(leader.raftLog.getFlushIndex(), leader.raftLog.getFlushIndex());
                                }
                            }
                            RaftConfigurationImpl members = server.getRaftConf();
                    """)),
    MISSING_FLUSH(
            "a server does not flush its log",
            "power-cut-all",
            "elections,registers,sum,history,replicas,servers,durability",
            new Edit(Paths.RATIS + "server/raftlog/segmented/BufferedWriteChannel.java", """
                            emptyBuffer();
                            if (!forced) {
                                channel.force(false);
                    """, """
                            emptyBuffer();
                            if (!forced) {
                    """)),
    FORGOTTEN_VOTE(
            "a server stores its term without its vote",
            "kill-majority,power-cut-majority",
            "votes",
            new Edit(Paths.RATIS + "server/impl/RoleChange.java", "state.persistMetadata$ratis();", """
                    RaftPeerId vote = state.votedFor;
                    state.votedFor = null;
                    state.persistMetadata$ratis();
                    state.votedFor = vote;""")),
    BLIND_VOTE(
            "a server votes without comparing the candidate's log with its own",
            "laggard",
            "elections,registers,sum,history,replicas,servers",
            new Edit(
                    Paths.RATIS + "server/impl/JointConsensus.java",
                    "        return server.requestVote$ratis(phase, candidate, group, term, last, callId);",
                    """
                            TermIndex own = server.getState().getLastEntry();
                            return server.requestVote$ratis(phase, candidate, group, term, own, callId);""")),
    DOUBLE_VOTE(
            "a candidate counts its own vote again for each server that it cannot reach",
            "closed-port",
            "elections,registers,sum,history,replicas,servers",
            new Edit(Paths.RAFT + "transport/SocketRpc.java", """
                            return RequestVoteReplyProto.parseFrom(
                                    linkOf(request.getServerRequest()).call(Frame.Kind.VOTE, request, extraMs));
                    """, """
                            try {
                                return RequestVoteReplyProto.parseFrom(
                                        linkOf(request.getServerRequest()).call(Frame.Kind.VOTE, request, extraMs));
                            } catch (IOException unreachable) {
                                RaftRpcRequestProto asked = request.getServerRequest();
                                return RequestVoteReplyProto.newBuilder()
                                        .setServerReply(io.paddock.ratis.proto.RaftProtos.RaftRpcReplyProto.newBuilder()
                                                .setRequestorId(asked.getRequestorId())
                                                .setReplyId(asked.getReplyId())
                                                .setRaftGroupId(asked.getRaftGroupId())
                                                .setCallId(asked.getCallId())
                                                .setSuccess(true))
                                        .setTerm(request.getCandidateTerm())
                                        .setLastEntry(request.getCandidateLastEntry())
                                        .build();
                            }
                    """)),
    /** A follower also repeats its last batch if it has applied it, because few leader changes leave a batch in doubt. */
    REPEATED_BATCH(
            "writes that a server sends again after a leader change take effect again",
            "kill,pause,isolate",
            "registers,sum,history,replicas,servers",
            new Edit(Paths.SERVER + "request/write/WriteBatcher.java", "    private void resend() {\n", """
                        private Unapplied last;

                        private void resend() {
                            if (route == Route.LEADER && last != null) {
                                leader.send(last.bytesToForward());
                            }
                    """),
            new Edit(
                    Paths.SERVER + "request/write/WriteBatcher.java",
                    "unapplied.add(batch);",
                    "unapplied.add(last = batch);"),
            new Edit(
                    Paths.MACHINE + "machine/OriginTable.java",
                    "            return Decision.Verdict.DUPLICATE;",
                    "            return Decision.Verdict.APPLIED;"),
            new Edit(
                    Paths.MACHINE + "machine/OriginTable.java",
                    "        Origin last = origins.put(server, new Origin(incarnation, sequence));\n",
                    """
                            sequence = Math.max(sequence, lastOf(server, incarnation));
                            Origin last = origins.put(server, new Origin(incarnation, sequence));
                    """)),
    STALE_SYNC(
            "a server answers sync at once, without the leader",
            "delay",
            "registers",
            new Edit(
                    Paths.SERVER + "request/read/ReadBarriers.java",
                    "false)), readIndex.get(),",
                    "false)), CompletableFuture.completedFuture(null),")),
    STALE_READ(
            "a server answers linearizable reads without the leader",
            "delay",
            "registers",
            new Edit(Paths.SERVER + "request/read/ReadBarriers.java", "(isLinearizable && shows", "(false && shows")),
    LOST_CHANGE(
            "the change feed resumes at its end, not where the reader left",
            "kill,restart",
            "feed",
            new Edit(
                    Paths.SERVER + "storage/changes/ChangeDelivery.java",
                    "if (!reader.cursor().isBefore(group.cursor())) {",
                    "if (true) {")),
    LOST_EVENT(
            "a client that reconnects gets no event for changes that it missed",
            "client-drop",
            "watches",
            new Edit(
                    Paths.SERVER + "request/read/WatchCatchUp.java",
                    "znode.stat().mzxid() > relativeZxid",
                    "znode.stat().mzxid() > Long.MAX_VALUE - 1")),
    EARLY_EXPIRY(
            "a new leader does not give sessions their time-out again",
            "transfer,kill",
            "sessions",
            new Edit(
                    Paths.SERVER + "ensemble/lease/SessionClock.java",
                    "new Activity(nowMs, session, List.of(UNKNOWN))",
                    "new Activity(nowMs - 50_000, session, List.of())"),
            new Edit(
                    Paths.SERVER + "ensemble/lease/SessionClock.java", "startMs = nowMs;", "startMs = nowMs - 50_000;"),
            new Edit(Paths.SERVER + "ensemble/lease/FormerLeaders.java", "server.getValue() < endMs", "false")),
    EXPIRY_BY_DATE(
            "sessions expire early or late when the leader's clock jumps",
            "clock",
            "sessions,ephemerals",
            new Edit(
                    Paths.SERVER + "ensemble/leader/SessionDuties.java",
                    "return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());",
                    "return System.currentTimeMillis() - BOOT_MS;"),
            new Edit(Paths.SERVER + "ensemble/leader/SessionDuties.java", "private static long nowMs() {", """
                    private static final long BOOT_MS = System.currentTimeMillis() - System.nanoTime() / 1_000_000;
                    private static long nowMs() {"""),
            new Edit(
                    Paths.SERVER + "ensemble/lease/SessionClock.java",
                    "nowMs - servedMs <= rule.holdMs(timeoutMs)",
                    "true")),
    REUSED_NUMBER(
            "a restarted server continues sequential znodes with an earlier number",
            "restart",
            "history,replicas,servers",
            new Edit(
                    Paths.MACHINE + "store/ZnodeCodec.java",
                    "        int childCreates = in.readInt();\n",
                    "        int childCreates = Math.max(0, in.readInt() - 1);\n")),
    HALF_TRANSACTION(
            "a refused transaction leaves its first changes",
            "pause",
            "registers,sum,history,replicas",
            new Edit(Paths.MACHINE + "machine/MultiCommand.java", "                overlay.rollBack();\n", "")),
    LEFT_EPHEMERAL(
            "the end of a session leaves its ephemerals",
            "pause",
            "ephemerals",
            new Edit(
                    Paths.MACHINE + "machine/SessionCommands.java",
                    "nodes.removeEphemerals(tx, first.paths(), sessionId);",
                    "true;")),
    RESTORED_EPHEMERAL(
            "a restore brings back the ephemerals of the snapshot",
            "pause",
            "restore",
            new Edit(Paths.SERVER + "storage/backup/RestoredTree.java", "if (znode.isEphemeral()) {", "if (false) {")),
    ERASED_EVIDENCE(
            "a server with an old copy of its data is accepted at its second start",
            "old-copy",
            "operators",
            new Edit(
                    Paths.SERVER + "ensemble/admission/RecordFile.java",
                    "Condition.valueOf(fields.string(\"condition\"))",
                    "Condition.valueOf(fields.string(\"condition\").replace(\"OUTDATED\", \"SOUND\"))"),
            new Edit(
                    Paths.SERVER + "ensemble/admission/RecordFile.java",
                    "fields.has(\"announced\") ? fields.number(\"announced\") : incarnation",
                    "incarnation"),
            new Edit(
                    Paths.SERVER + "ensemble/admission/RecordFile.java",
                    "fields.numbers(\"announced\")",
                    "java.util.Map.of()")),
    MIXED_HISTORIES(
            "servers of different histories join",
            "foreign-data",
            "operators",
            new Edit(
                    Paths.SERVER + "ensemble/admission/ClusterId.java",
                    "long lower = Math.min(one, other);",
                    "long lower = NONE;"),
            new Edit(
                    Paths.SERVER + "ensemble/admission/Survey.java",
                    "if (isForeign(peer, reply.report())) {",
                    "if (false) {")),
    HIDDEN_DAMAGE(
            "a server does not check its store",
            "unread-damage",
            "operators",
            new Edit(
                    Paths.MACHINE + "store/WriteBehindStore.java",
                    "return disk.check(check);",
                    "return Optional.empty();")),
    WRONG_POSITION(
            "the store records a position one entry too high",
            "restart",
            "registers,sum,history,replicas,servers,durability",
            new Edit(
                    Paths.MACHINE + "store/WriteBehindStore.java",
                    "        boolean isTaken = generation.end(position);\n",
                    """
                            boolean isTaken = generation.end(new Position(
                                    position.term(),
                                    position.index() + 1,
                                    position.zxid(),
                                    position.timeMs(),
                                    position.digest(),
                                    position.znodes(),
                                    position.dataBytes()));
                    """));

    private final String meaning;
    private final String faults;
    private final String checks;

    @SuppressWarnings("ImmutableEnumChecker") // From List.of.
    private final List<Edit> edits;

    PlantedBug(String meaning, String faults, String checks, Edit... edits) {
        this.meaning = meaning;
        this.faults = faults;
        this.checks = checks;
        this.edits = List.of(edits);
    }

    /** Returns the bug with this name. */
    public static Optional<PlantedBug> named(String title) {
        return Arrays.stream(values()).filter(bug -> bug.title().equals(title)).findFirst();
    }

    /** Returns the name in the report. */
    public String title() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns what is wrong in the changed product. */
    public String meaning() {
        return meaning;
    }

    /** Returns the faults that usually reveal the bug, as in {@code --faults}. */
    public String faults() {
        return faults;
    }

    /** Returns whether the bug explains a violation of this check. */
    public boolean violates(String check) {
        return List.of(checks.split(",", -1)).contains(check);
    }

    /** Returns the changes of the product's source files. */
    List<Edit> edits() {
        return edits;
    }

    /** The source folders that the bugs change. */
    private static final class Paths {
        private static final String RAFT = "raft/src/main/java/io/paddock/raft/";
        private static final String RATIS = "raft/ratis/src/main/java/io/paddock/ratis/";
        private static final String SERVER = "server/src/main/java/io/paddock/server/";
        private static final String MACHINE = "state-machine/src/main/java/io/paddock/";
    }
}
