package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogContent;
import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Everything about its admission that a server keeps on disk.
 *
 * @param clusterId see {@link ClusterId}
 * @param condition how far its data can be trusted
 * @param reason the cause of that condition, for people; empty for a new or sound server
 * @param log the most that it has had in its log directory
 * @param counters its own numbers and those of its peers
 * @param termMin it may have voted in every term up to this one
 * @param floor it may have acknowledged every entry up to here; the start of the log once it has them
 * @param membership the newest that it knows. Entries that a learner replays do not change it
 * @param task work on its files that must precede the start of Raft
 * @param rollback the last one that it has taken part in
 * @param branch the one that began its cluster ID, if it was the source
 * @param spentAllowances the servers that have served with {@code paddock.allowWipedServer} and still have it set
 * @param hasStartedAlone whether {@code paddock.startAlone} is used up
 */
public record ServerRecord(
        long clusterId,
        Condition condition,
        String reason,
        LogContent log,
        RollbackCounters counters,
        long termMin,
        LogPosition floor,
        LogMembership membership,
        Task task,
        Optional<Rollback> rollback,
        Optional<Branch> branch,
        Set<Integer> spentAllowances,
        boolean hasStartedAlone) {
    /** The record of a server with an empty data directory. */
    public static final ServerRecord EMPTY = new ServerRecord(
            ClusterId.NONE,
            Condition.NEW,
            "",
            LogContent.NONE,
            RollbackCounters.NONE,
            0,
            LogPosition.START,
            LogMembership.NONE,
            Task.NONE,
            Optional.empty(),
            Optional.empty(),
            Set.of(),
            false);

    /** The record of a new server that has yet to move the files of its time as an unused standalone server away. */
    public static final ServerRecord RENEWED = EMPTY.edited(draft -> draft.task = Task.SET_ASIDE_ALL);

    /** Copies the set. */
    public ServerRecord {
        spentAllowances = Set.copyOf(spentAllowances);
    }

    /** Returns whether the server's log has not reached its floor yet. */
    public boolean isLearning() {
        return LogPosition.START.isBefore(floor);
    }

    /** Returns why the server may lack entries that it has acknowledged. */
    public Optional<String> loss() {
        if (condition == Condition.NEW || condition == Condition.SOUND) {
            return isLearning() ? Optional.of("it is catching up") : Optional.empty();
        }
        return Optional.of(reason);
    }

    /** Returns the record with other counters. */
    public ServerRecord with(RollbackCounters changed) {
        return edited(draft -> draft.counters = changed);
    }

    /** Returns the record with another condition. */
    public ServerRecord with(Condition changed, String cause) {
        return edited(draft -> {
            draft.condition = changed;
            draft.reason = cause;
        });
    }

    /** Returns the record of a server whose log is unreadable. */
    public ServerRecord withCorruptLog(String damage) {
        return with(Condition.CORRUPT_LOG, damage).edited(draft -> draft.task = Task.NONE);
    }

    /**
     * Returns the record of a standalone server that continues without its last entries. It skips the terms of the rollback,
     * or servers that join it later would seem to have lost entries.
     */
    public ServerRecord after(Rollback done) {
        return edited(draft -> {
            draft.rollback = Optional.of(done);
            draft.termMin = Math.max(termMin, done.term());
        });
    }

    /** Returns the record after the server has moved the files that its task names out of the way. */
    public ServerRecord afterSettingAside() {
        return edited(draft -> draft.task = switch (task) {
            case NONE, SET_ASIDE_ALL -> Task.NONE;
            case SET_ASIDE_LOG, FORCE_MEMBERSHIP -> Task.FORCE_MEMBERSHIP;
        });
    }

    ServerRecord edited(Consumer<Draft> change) {
        Draft draft = new Draft(this);
        change.accept(draft);
        return draft.finished();
    }

    /** How far the data of a server can be trusted. The file has these names. */
    public enum Condition {
        /** This disk has never taken part. */
        NEW,
        /** The term, the log and the floor cover everything that the server has promised. */
        SOUND,
        /** The server has promised more than it has. Its remaining files are usable. */
        OUTDATED,
        /** Its log is unreadable, so only its store is usable. */
        CORRUPT_LOG,
        /** Its files belong to a cluster ID that it has left. */
        ABANDONED,
        /** See {@link Phase#FENCED}. */
        FENCED
    }

    /** Work on the files of a server. Each can be repeated after a crash. The file has these names. */
    public enum Task {
        /** Raft starts with the files as they are. */
        NONE,
        /** Move log, checkpoints and store out of the way, and start empty. */
        SET_ASIDE_ALL,
        /** Move the log out of the way. {@link #FORCE_MEMBERSHIP} then begins a new one after the store. */
        SET_ASIDE_LOG,
        /** Replace the membership of the log by that of the record. */
        FORCE_MEMBERSHIP
    }

    /** The fields of a record while one step changes them. */
    static final class Draft {
        long clusterId;
        Condition condition;
        String reason;
        LogContent log;
        RollbackCounters counters;
        long termMin;
        LogPosition floor;
        LogMembership membership;
        Task task;
        Optional<Rollback> rollback;
        Optional<Branch> branch;
        Set<Integer> spentAllowances;
        boolean hasStartedAlone;

        private Draft(ServerRecord from) {
            clusterId = from.clusterId;
            condition = from.condition;
            reason = from.reason;
            log = from.log;
            counters = from.counters;
            termMin = from.termMin;
            floor = from.floor;
            membership = from.membership;
            task = from.task;
            rollback = from.rollback;
            branch = from.branch;
            spentAllowances = from.spentAllowances;
            hasStartedAlone = from.hasStartedAlone;
        }

        private ServerRecord finished() {
            return new ServerRecord(
                    clusterId,
                    condition,
                    reason,
                    log,
                    counters,
                    termMin,
                    floor,
                    membership,
                    task,
                    rollback,
                    branch,
                    spentAllowances,
                    hasStartedAlone);
        }
    }
}
