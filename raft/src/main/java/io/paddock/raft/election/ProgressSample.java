package io.paddock.raft.election;

import io.paddock.raft.PeerState;
import io.paddock.raft.Quorum;
import io.paddock.raft.Stall;
import io.paddock.raft.WritePath;
import io.paddock.raft.ratis.RatisStatus;
import io.paddock.raft.ratis.RatisTypes;
import io.paddock.raft.transport.FollowerNote;
import io.paddock.raft.transport.LeaderNote;
import io.paddock.raft.transport.LeaderReports;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.server.DivisionInfo;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.server.raftlog.RaftLog;
import io.paddock.ratis.server.raftlog.segmented.Backlog;
import io.paddock.ratis.server.raftlog.segmented.UnflushedEntries;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.IntFunction;

/** The state of Raft at one moment, as {@link LeaderRule} and {@link ServiceRule} need it. Takes none of Ratis' locks. */
record ProgressSample(
        long term,
        OptionalInt leader,
        boolean leads,
        long last,
        long flushed,
        long committed,
        long applied,
        LeaderReports.Latest reports) {

    static ProgressSample of(RaftServer.Division division, LeaderReports reports) {
        DivisionInfo info = division.getInfo();
        RaftLog log = division.getRaftLog();
        RaftPeerId leader = info.getLeaderId();
        return new ProgressSample(
                info.getCurrentTerm(),
                leader == null ? OptionalInt.empty() : OptionalInt.of(RatisTypes.serverId(leader)),
                info.isLeader(),
                UnflushedEntries.lastIndexOf(log),
                log.getFlushIndex(),
                log.getLastCommittedIndex(),
                info.getLastAppliedIndex(),
                reports.latest());
    }

    boolean hasWork() {
        return Math.min(applied, flushed) < last;
    }

    BacklogRule.View backlog(RaftLog log) {
        return new BacklogRule.View(
                leads, last, flushed, leads ? committed : Math.max(committed, reports.commit()), Backlog.isLarge(log));
    }

    LeaderRule.View ofLeader(WritePath path) {
        if (leads || (leader.isPresent() && reports.progress().isEmpty())) {
            return LeaderRule.View.content(term, leader);
        }
        LeaderNote.Progress reported = reports.progress().orElse(new LeaderNote.Progress(applied, 0));
        return new LeaderRule.View(
                term,
                leader,
                leader.isEmpty()
                        ? Long.MAX_VALUE
                        : Math.max(reports.silentMs(), path.leaderSilentMs(leader.getAsInt())),
                path.leaderRefusingMs(),
                new LeaderRule.Work(last, flushed, Math.max(committed, reports.commit()), applied, reported.applied()),
                writesOn(path),
                new LeaderRule.Parts(reports.parts(), reported.partsReceived()));
    }

    private static LeaderRule.Writes writesOn(WritePath path) {
        if (!path.hasForwardedWrites()) {
            return LeaderRule.Writes.NONE;
        }
        return path.isProbing() ? LeaderRule.Writes.PROBE : LeaderRule.Writes.OWN;
    }

    /** A leader of an earlier release may still be applying what it has committed, so only a missing entry counts. */
    ServiceRule.Position behindLeader() {
        long elsewhere = reports.progress()
                .map(LeaderNote.Progress::applied)
                .orElse(flushed < reports.commit() ? reports.commit() : RaftLog.INVALID_LOG_INDEX);
        return new ServiceRule.Position(applied, last, elsewhere);
    }

    /** A commit may wait for the leader's disk, so a follower that has flushed more is ahead too. */
    ServiceRule.Position behindQuorum(RaftServer.Division division, IntFunction<FollowerNote> notes) {
        if (!hasWork()) {
            return new ServiceRule.Position(applied, last, applied);
        }
        Map<Integer, Long> reached = new HashMap<>();
        for (PeerState peer : RatisStatus.peers(division)) {
            boolean hasFlushedMore = peer.matchIndex() > flushed;
            reached.put(
                    peer.id(),
                    hasFlushedMore ? peer.matchIndex() : notes.apply(peer.id()).applied());
        }
        Quorum quorum = RatisStatus.quorum(division.getRaftConf());
        long elsewhere = quorum.highestReached(voter -> reached.getOrDefault(voter, RaftLog.INVALID_LOG_INDEX));
        return new ServiceRule.Position(applied, last, elsewhere);
    }

    /** Returns the step at which this server is stuck, given that it is. */
    Stall.Cause causeOf(ServiceRule.Reason reason, long timeoutMs) {
        if (reason == ServiceRule.Reason.LATE) {
            return Stall.Cause.OWN_THREADS;
        }
        if (reason == ServiceRule.Reason.BEHIND && applied < committed) {
            return Stall.Cause.APPLY;
        }
        if (flushed < last || reports.isUntaken()) {
            return Stall.Cause.DISK;
        }
        boolean hearsLeader = leader.isPresent() && reports.silentMs() < timeoutMs;
        return reason == ServiceRule.Reason.CUT_OFF && hearsLeader ? Stall.Cause.LEADER_LINK : Stall.Cause.NO_ENTRIES;
    }
}
