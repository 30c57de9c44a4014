package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogContent;
import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftView;
import io.paddock.server.ensemble.admission.ServerRecord.Condition;
import io.paddock.server.ensemble.admission.ServerRecord.Task;
import java.util.Comparator;
import java.util.Optional;

/**
 * The account that a server gives of itself.
 *
 * @param clusterId see {@link ClusterId}
 * @param phase how far it takes part
 * @param service how far it serves
 * @param copy the kind of data that it has
 * @param last the last entry of that data
 * @param term its newest term
 * @param leads see {@link io.paddock.raft.RaftView#leads}
 * @param membership the newest that it knows; for a founder without entries, its lines
 * @param rollback see {@link ServerRecord#rollback}
 * @param branch see {@link ServerRecord#branch}
 * @param allowsWiped whether it has {@code paddock.allowWipedServer} set
 * @param hasCutLog whether it has cut entries off its log that it may have acknowledged
 */
public record ServerReport(
        long clusterId,
        Phase phase,
        Service service,
        Copy copy,
        LogPosition last,
        long term,
        boolean leads,
        LogMembership membership,
        Optional<Rollback> rollback,
        Optional<Branch> branch,
        boolean allowsWiped,
        boolean hasCutLog) {
    /** Orders copies from the worst to the best. */
    public static final Comparator<ServerReport> BY_COPY =
            Comparator.comparing(ServerReport::last).thenComparing(report -> report.copy() == Copy.LOG);

    /** Returns the report of a server in this state. */
    public static ServerReport of(AdmissionState state, LocalFacts facts) {
        ServerRecord record = state.record();
        boolean isAbandoned = record.condition() == Condition.ABANDONED || record.task() == Task.SET_ASIDE_ALL;
        boolean hasUsableLog =
                !isAbandoned && record.condition() != Condition.CORRUPT_LOG && record.task() != Task.SET_ASIDE_LOG;
        Optional<RaftView> raft = facts.raft().filter(view -> hasUsableLog && record.task() == Task.NONE);
        LogPosition last = isAbandoned
                ? LogPosition.START
                : raft.map(RaftView::last).orElse(facts.disk().store());
        Copy copy = last.equals(LogPosition.START) ? Copy.NONE : Copy.STORE;
        if (hasUsableLog && facts.log() == LogContent.ENTRIES) {
            copy = raft.isPresent() ? Copy.LOG : Copy.UNREAD_LOG;
        }
        long term = facts.raft().map(RaftView::term).orElse(facts.disk().term());
        return new ServerReport(
                isAbandoned ? record.clusterId() : Math.max(record.clusterId(), facts.storeClusterId()),
                state.phase(),
                service(state, facts),
                copy,
                last,
                isAbandoned ? record.termMin() : Math.max(Math.max(term, last.term()), record.termMin()),
                state.phase().isSound() && raft.filter(RaftView::leads).isPresent(),
                membership(record, raft.map(RaftView::membership).orElse(LogMembership.NONE)),
                record.rollback(),
                record.branch(),
                facts.settings().has(AdmissionSettings.Option.ALLOW_WIPED),
                raft.filter(view -> view.cutTerm() > 0).isPresent());
    }

    private static Service service(AdmissionState state, LocalFacts facts) {
        if (state.phase() == Phase.MEMBER && facts.isCurrent()) {
            return Service.SERVING;
        }
        return state.hasServed() ? Service.INTERRUPTED : Service.NOT_YET;
    }

    /** Only a complete log can replace the recorded membership by an older one, when a leader truncates it. */
    private static LogMembership membership(ServerRecord record, LogMembership ofLog) {
        return record.loss().isEmpty() && !ofLog.isEmpty()
                ? ofLog
                : record.membership().orNewer(ofLog);
    }

    /** Returns whether the server serves clients now. */
    public boolean isServing() {
        return service == Service.SERVING;
    }

    boolean hasServed() {
        return service != Service.NOT_YET;
    }

    /** Returns whether the server has a log with entries. */
    public boolean hasLog() {
        return copy == Copy.LOG || copy == Copy.UNREAD_LOG;
    }

    /** Returns whether an ensemble has existed. A store alone can be an import. */
    boolean showsEnsemble() {
        return ClusterId.isNamed(clusterId) || hasLog() || (phase == Phase.WAITING && copy == Copy.STORE);
    }

    /** Returns whether the server, which has this id, has rolled back to its own log and is no voter in it. */
    boolean isChosenCopyWithoutVote(int server) {
        return !membership.hasVoter(server) && rollback.map(Rollback::from).equals(Optional.of(last));
    }

    /** Returns whether the server has begun a branch that has had no leader yet. */
    public boolean isSourceOfBranch() {
        return copy == Copy.LOG
                && phase != Phase.WAITING
                && branch.filter(begun -> last.term() <= begun.term()).isPresent();
    }

    /** How far a server serves clients. */
    public enum Service {
        /** It has not served since its start. */
        NOT_YET,
        /** It has served since its start, but has no leader now, or lags. */
        INTERRUPTED,
        /** It is a member that leads, or has caught up with its leader. */
        SERVING
    }

    /** The kind of data that a server has. */
    public enum Copy {
        /** Nothing usable. */
        NONE,
        /** A store without a usable log. */
        STORE,
        /** A log whose end is unknown, because Raft has not started yet. */
        UNREAD_LOG,
        /** A log. */
        LOG
    }
}
