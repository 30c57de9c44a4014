package io.paddock.server.ensemble.replica;

import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.command.EnsembleFormat;
import io.paddock.machine.CoordinationMachine;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.ensemble.peer.PeerStatuses;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.Release;
import io.paddock.server.process.Launcher;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the ensemble to a newer {@link EnsembleFormat} when all its servers read it and somebody asked for it. Until then every server can go back
 * to the release before.
 *
 * <p>The leader runs it regularly. It takes the releases from the last statuses, because a member may be replaced at any time. A new ensemble
 * has nothing to go back to: its first leader asks for the newest format itself.
 */
public final class FormatAgreement {

    private static final Logger LOG = LoggerFactory.getLogger(FormatAgreement.class);
    /** Usually the periodic exchange of statuses comes first. */
    private static final Duration USUAL_AGE = Duration.ofMinutes(1);

    private static final Duration PAUSE_WHILE_MOVING = Duration.ofMillis(200);

    private static final long WAIT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final int self;
    private final Release own;
    private final boolean isAutomatic;
    private final Supplier<CoordinationMachine> machine;
    private final PeerStatuses statuses;
    private final Predicate<byte[]> proposer;
    private final Map<Integer, Release> releases = new ConcurrentHashMap<>();
    /** The last request for each member. Each answer is read once. */
    private final Map<Integer, CompletionStage<PeerStatus>> taken = new HashMap<>();

    private String lastAdvice = "";

    /**
     * @param self this server's id
     * @param version of this release, for people
     * @param isAutomatic whether upgrades are finalised without an operator
     * @param machine the replicated state
     * @param proposer takes a batch for the log, wherever the leader is; false when it could not
     */
    public FormatAgreement(
            int self,
            String version,
            boolean isAutomatic,
            Supplier<CoordinationMachine> machine,
            PeerStatuses statuses,
            Predicate<byte[]> proposer) {
        this.self = self;
        this.own = new Release(version, EnsembleFormat.CURRENT);
        this.isAutomatic = isAutomatic;
        this.machine = machine;
        this.statuses = statuses;
        this.proposer = proposer;
    }

    /** Returns whether an ensemble has no transaction yet, and no release has finished choosing its format. */
    public static boolean isNew(CoordinationMachine state) {
        return state.position().zxid() == 0
                && (state.format() == EnsembleFormat.FIRST
                        || state.format() < state.metadata().requestedFormat());
    }

    /** Asks for the newest format that this release knows. False when the request is not in the log yet: then ask again. Any thread. */
    public boolean finalizeUpgrade() {
        return askFor(EnsembleFormat.CURRENT);
    }

    /** Asks for the oldest format that this release writes, in case Raft has rejected the leader's first entry. */
    public void askForOldestWritten() {
        askFor(EnsembleFormat.OLDEST_WRITTEN);
    }

    private boolean askFor(int format) {
        int asked = machine.get().metadata().requestedFormat();
        // All at once, because only the first leader of a new ensemble asks without an operator.
        for (int next = asked + 1; next <= format; next++) {
            if (!proposer.test(ControlCodec.encode(new ControlRecord.RequestFormat(next)))) {
                LOG.debug("cannot reach the leader to request format {}", next);
            }
        }
        return asked >= format;
    }

    /** As {@link #finalizeUpgrade}, until the ensemble wrote the request down; then whatever leads goes on with it. An operator's {@code format}. */
    public ErrorCode finalizeUpgrade(String format) throws InterruptedException {
        int wanted = format.matches("[1-9][0-9]{0,8}") ? Integer.parseInt(format) : 0;
        if (wanted <= EnsembleFormat.FIRST || wanted > EnsembleFormat.CURRENT) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        long begin = System.nanoTime();
        while (!askFor(wanted)) {
            if (System.nanoTime() - begin > WAIT_TIMEOUT_NANOS) {
                return ErrorCode.OPERATION_TIMEOUT;
            }
            TimeUnit.NANOSECONDS.sleep(PAUSE_WHILE_MOVING.toNanos());
        }
        return ErrorCode.OK;
    }

    /**
     * Does what is due on the leader. One thread at a time.
     *
     * @param isNewEnsemble whether the ensemble {@link #isNew was new} when this server became its leader
     */
    public void run(Collection<Integer> members, boolean isNewEnsemble) {
        CoordinationMachine state = machine.get();
        boolean needsNoOperator = isAutomatic || isNewEnsemble;
        if (needsNoOperator) {
            finalizeUpgrade();
        }
        // The last answers come first, because a new request replaces them.
        takeReleases(members, USUAL_AGE);
        if (state.format() < state.metadata().requestedFormat()) {
            takeReleases(members, PAUSE_WHILE_MOVING);
        }
        // A copy, because answers arrive at any time.
        SortedMap<Integer, Release> known = new TreeMap<>(releases);
        known.keySet().retainAll(members);
        if (known.keySet().containsAll(members)) {
            compare(known, state, needsNoOperator);
        }
    }

    private void takeReleases(Collection<Integer> members, Duration age) {
        releases.keySet().retainAll(members);
        taken.keySet().retainAll(members);
        releases.put(self, own);
        for (int member : members.stream().filter(id -> id != self).toList()) {
            CompletionStage<PeerStatus> status = statuses.recent(member, age);
            if (!status.equals(taken.put(member, status))) {
                CompletionStage<?> _ = status.thenApply(PeerStatus::release)
                        // A server that does not answer may come back as another release.
                        .exceptionally(failure -> Optional.empty())
                        .thenAccept(release -> releases.compute(member, (id, before) -> release.orElse(null)));
            }
        }
    }

    private void compare(SortedMap<Integer, Release> members, CoordinationMachine state, boolean needsNoOperator) {
        int format = state.format();
        int common = members.values().stream().mapToInt(Release::format).min().orElse(format);
        if (format < state.metadata().requestedFormat() && common > format) {
            if (proposer.test(ControlCodec.encode(new ControlRecord.SetFormat(format + 1)))) {
                LOG.info("all servers support format {}: the ensemble switches to it", format + 1);
            }
        } else if (format < state.metadata().requestedFormat()) {
            advise("the upgrade will be finalised once servers " + below(members, format + 1)
                    + " run a release that supports format " + (format + 1));
        } else if (common > format && !needsNoOperator) {
            advise("all servers support format " + common + ", but the ensemble still writes format " + format
                    + " so that you can return to the previous release; run '" + Launcher.shellCommand()
                    + " upgrade finalize' to complete the upgrade");
        } else {
            lastAdvice = "";
        }
    }

    private static List<Integer> below(SortedMap<Integer, Release> members, int format) {
        return members.keySet().stream()
                .filter(id -> members.get(id).format() < format)
                .toList();
    }

    /** Logs the advice unless it was the last one. */
    private void advise(String advice) {
        if (!advice.equals(lastAdvice)) {
            lastAdvice = advice;
            LOG.info("{}", advice);
        }
    }
}
