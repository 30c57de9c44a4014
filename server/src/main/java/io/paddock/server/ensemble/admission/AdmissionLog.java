package io.paddock.server.ensemble.admission;

import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.admission.ServerRecord.Condition;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Explains the steps of the admission in the log, each once. Owned by the admission thread. */
final class AdmissionLog {
    private static final Logger LOG = LoggerFactory.getLogger(Admission.class);

    /** Servers that start together need a moment for their election, which is no reason for a warning. */
    private static final long QUIET_MS = 3_000;

    private final Map<Integer, Long> foreign = new TreeMap<>();
    private long phaseSinceMs;
    private boolean hasWarnedOfCut;
    private boolean hasWarnedOfMove;
    private Optional<Standstill> standstill = Optional.empty();
    private long standstillDueMs;
    private boolean hasLoggedStandstill;
    private String notice = "";
    private String loss = "";

    void started(AdmissionState state, LocalFacts facts) {
        phaseSinceMs = facts.nowMs();
        if (facts.settings().has(AdmissionSettings.Option.ALLOW_WIPED)) {
            LOG.warn(
                    "starting as server {} even if it has lost data, because paddock.allowWipedServer is set;"
                            + " remove that setting now",
                    facts.self());
        }
        if (state.record().condition() == Condition.NEW && !facts.settings().isStandalone()) {
            LOG.info("this server has no data yet: asking the other servers whether it is new");
        }
    }

    void orderNeedsStore() {
        LOG.warn("ignoring the recovery order: the store of this server is corrupt; choose another copy");
    }

    void stepped(AdmissionState before, Step step, LocalFacts facts, Map<Integer, ProbeReply> replies) {
        AdmissionState after = step.state();
        if (before.phase() != after.phase()) {
            phaseSinceMs = facts.nowMs();
            phaseChanged(before, after, facts);
        }
        if (after.phase() == Phase.WAITING
                && after.record().condition() != Condition.NEW
                && !loss.equals(AdmissionRule.lossOf(after.record()))) {
            loss = AdmissionRule.lossOf(after.record());
            LOG.warn(
                    "server {} has lost its data: {}"
                            + ". Check that its disks are mounted and that dataDir is right; see"
                            + " docs/recover/servers.md#one-server-has-lost-its-disk",
                    facts.self(),
                    loss);
        }
        recordChanged(facts.self(), before.record(), after.record());
        if (before.bootstrapAtMs() != 0
                && after.record().condition() == Condition.SOUND
                && replies.size() + 1 < facts.settings().listed().size()) {
            LOG.warn(
                    "starting as a new server, although not all other servers answered; these servers have never seen it: {}"
                            + "; start the servers that are down",
                    replies.keySet());
        }
        if (step.notice().equals(AdmissionRule.ORDER_WAITS)) {
            return;
        }
        if (facts.order().isPresent()
                && before.record().clusterId() == after.record().clusterId()
                && after.record().condition() != Condition.ABANDONED) {
            LOG.warn("ignoring the recovery order: the ensemble serves, or has changed since the order was given"
                    + "; run 'paddock recover' again");
        }
        if (facts.nowMs() - phaseSinceMs >= QUIET_MS && !step.notice().equals(notice)) {
            notice = step.notice();
            waits(after.phase());
        }
        if (after.electable().filter(Set::isEmpty).isPresent()
                && !facts.hasMoved()
                && facts.nowMs() - phaseSinceMs >= QUIET_MS
                && !hasWarnedOfCut) {
            hasWarnedOfCut = true;
            LOG.warn(
                    "this server elects no leader until all voters answer, because the end that it has cut off its log may have had acknowledged writes; see docs/recover/servers.md#one-server-has-corrupt-files");
        }
        if (facts.hasMoved() && after.waitsForPeers() && facts.nowMs() - phaseSinceMs >= QUIET_MS && !hasWarnedOfMove) {
            hasWarnedOfMove = true;
            LOG.warn(
                    "this server has a new address, and waits until all other voters have confirmed it; see docs/change/servers.md#move-one-server");
        }
        long own = ServerReport.of(after, facts).clusterId();
        for (int peer : step.foreign()) {
            if (isNewlyForeign(peer, replies.get(peer).report(), after.record())) {
                foundForeign(peer, replies.get(peer).report(), own);
            }
        }
    }

    /** Logs a standstill once it has outlasted an election, and returns it from then on. */
    Optional<Standstill> lasting(Optional<Standstill> found, long nowMs) {
        if (!found.equals(standstill)) {
            standstill = found;
            standstillDueMs = nowMs + QUIET_MS;
            hasLoggedStandstill = false;
        }
        if (found.isEmpty() || nowMs < standstillDueMs) {
            return Optional.empty();
        }
        if (hasLoggedStandstill) {
            return found;
        }
        hasLoggedStandstill = true;
        if (found.get().concernsData()) {
            LOG.warn(
                    "the ensemble cannot elect a leader: {}. {}",
                    found.get().cause(),
                    found.get().remedy());
        } else {
            LOG.info(
                    "the ensemble cannot elect a leader: {}. {}",
                    found.get().cause(),
                    found.get().remedy());
        }
        return found;
    }

    private static void phaseChanged(AdmissionState before, AdmissionState after, LocalFacts facts) {
        if (after.phase() == Phase.OUTSIDE && !before.record().isLearning()) {
            LOG.info("server {} was removed from the ensemble, or not added yet: waiting to be added", facts.self());
        } else if (!facts.settings().isStandalone()) {
            LOG.info("server {} is in the phase {}", facts.self(), after.phase());
        }
    }

    private void recordChanged(int self, ServerRecord before, ServerRecord after) {
        if (!after.rollback().equals(before.rollback()) && after.rollback().isPresent()) {
            LOG.warn(
                    "the ensemble was rolled back: it continues from the newest log of its voters, which ends at entry"
                            + " {}; later writes may be lost. Restart the clients that have seen them",
                    after.rollback().get().from().index());
        }
        if (!after.branch().equals(before.branch()) && after.branch().isPresent()) {
            LOG.warn(
                    "the ensemble continues from the copy of this server, with servers {} and the new cluster ID {}"
                            + ". After 'paddock recover' or a setting that forces a start, remove that setting, and"
                            + " empty the other servers before you add them again",
                    RaftMember.roster(after.membership().servers()),
                    ClusterId.text(after.clusterId()));
        }
        if (after.isLearning() && !before.isLearning() && !loss.isEmpty()) {
            LOG.warn("this server has lost its data: it does not vote until it has caught up with a leader");
        } else if (before.isLearning() && after.loss().isEmpty()) {
            if (after.membership().hasVoter(self)) {
                LOG.info("this server has caught up: it votes again, after term {}", after.termMin());
            } else {
                LOG.info("this server has caught up");
            }
        }
    }

    private void waits(Phase phase) {
        if (notice.isEmpty()) {
            return;
        }
        if (phase == Phase.WAITING) {
            LOG.warn(
                    "this server waits until the other servers elect a leader without it: {}. If a majority has lost"
                            + " its data, run 'paddock recover' (docs/recover/servers.md)"
                            + ". Otherwise start the missing servers",
                    notice);
        } else if (phase == Phase.ASKING) {
            LOG.warn(
                    "this server does not begin a new ensemble yet, because {}"
                            + "; start the listed servers, or correct their server.N lines",
                    notice);
        }
    }

    /** The members of a branch take its ID by themselves. */
    private boolean isNewlyForeign(int peer, ServerReport report, ServerRecord record) {
        boolean isFollowing = record.condition() == Condition.ABANDONED
                || (record.branch()
                                .filter(branch -> branch.parent() == report.clusterId())
                                .isPresent()
                        && record.membership().includes(peer));
        return !isFollowing && !Objects.equals(foreign.put(peer, report.clusterId()), report.clusterId());
    }

    private static void foundForeign(int peer, ServerReport report, long own) {
        LOG.warn(
                "server {} has the data of another ensemble: its history is {}, and that of this server is {}."
                        + " They cannot join each other; correct its server.N line, or run 'paddock recover'"
                        + " (see docs/recover/servers.md#two-ensembles-serve-different-trees)",
                peer,
                ClusterId.text(report.clusterId()),
                ClusterId.text(own));
    }
}
