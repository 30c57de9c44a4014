package io.paddock.cluster.faults;

import io.paddock.cluster.faults.Setup.Feature;
import io.paddock.cluster.faults.check.ElectionChecker;
import io.paddock.cluster.faults.check.EventChecker;
import io.paddock.cluster.faults.check.RegisterOperation;
import io.paddock.cluster.faults.check.Timeline;
import io.paddock.cluster.faults.clients.FeedClient;
import io.paddock.cluster.faults.clients.LockingShells;
import io.paddock.cluster.history.Attempt;
import io.paddock.cluster.time.DeadlinePassedException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.zookeeper.KeeperException;

/**
 * Runs clients while faults happen, and checks what they saw. The clients start with new znodes, which the round deletes at
 * the end. Owned by one thread; used once.
 */
final class Round {
    private final Servers servers;
    private final SoakOptions options;
    private final Optional<Upgrade> upgrade;
    private final long seed;
    private final LockingShells shells;
    private final List<Wave> waves = new ArrayList<>();
    private final List<Violation> violations = new ArrayList<>();
    private final List<Duration> recoveries = new ArrayList<>();

    /** Faults that happened at about the same time, with the time of the first begin and the last end. */
    private record Wave(List<Fault> faults, long fromNanos, long toNanos) {}

    private Round(Servers servers, SoakOptions options, Setup setup, long seed) {
        this.upgrade = setup.has(Feature.UPGRADE) ? Optional.of(new Upgrade(servers, options, seed)) : Optional.empty();
        this.servers = servers;
        this.options = options;
        this.seed = seed;
        this.shells = new LockingShells(servers.folder().resolve("shells-" + seed));
    }

    /** Runs one round with the faults of this seed. */
    static RoundResult run(Servers servers, SoakOptions options, Setup setup, long seed)
            throws IOException, InterruptedException, KeeperException {
        return new Round(servers, options, setup, seed).run();
    }

    private RoundResult run() throws IOException, InterruptedException, KeeperException {
        int electionsBefore = servers.wonElections();
        CheckedClients clients = CheckedClients.start(servers, options, seed, servers.connectString());
        try (clients;
                FeedClient feed = FeedClient.start(servers.httpAddresses());
                shells) {
            run(clients, feed);
            violations.addAll(clients.violations());
        }
        if (violations.isEmpty() && Restoration.isPartOf(seed)) {
            try {
                report("restore", Restoration.run(servers, options, seed));
            } catch (DeadlinePassedException | IllegalStateException failure) {
                violations.add(new Violation("restore", failure.getMessage()));
            }
        }
        return result(clients, servers.wonElections() - electionsBefore);
    }

    private void run(CheckedClients clients, FeedClient feed)
            throws IOException, InterruptedException, KeeperException {
        clients.watches().checkReconnects();
        clients.shared().startRestricted(servers.connectString());
        shells.start(seed % 2 == 0 ? "lock" : "elect", servers.network().clientConnectString());
        shells.start(seed % 2 == 0 ? "elect" : "lock", servers.connectString());
        try {
            List<List<Fault>> drawn = Fault.draw(seed, options.faults(), options.waves());
            for (List<Fault> faults : drawn.subList(options.skippedWaves(), drawn.size())) {
                clients.abandonSessions("wave-" + waves.size());
                disturb(faults);
                report("watches", clients.watches().problems());
                report("sessions", clients.watches().sessionProblems());
                if (!violations.isEmpty()) {
                    break;
                }
            }
            if (violations.isEmpty()) {
                clients.stop();
                shells.stop(options.nextStep());
                check(clients, feed);
            }
        } catch (DeadlinePassedException late) {
            violations.add(new Violation("recovery", late.getMessage()));
            // The round does not reach its checks, so run those that need no working server.
            clients.reportUndoneWrites();
            violations.addAll(LoggedDamage.find(servers, options.faults()));
        } catch (IllegalStateException failure) {
            violations.add(new Violation("sessions", failure.getMessage() + ": " + failure.getCause()));
        }
    }

    /** Runs all faults of a wave, and returns when they have ended and the servers have recovered. */
    private void disturb(List<Fault> faults) throws IOException, InterruptedException {
        boolean isExclusive = faults.stream().anyMatch(fault -> fault.kind().isExclusive());
        if (upgrade.isPresent() && isExclusive) {
            // Replacing a server would be a second fault. So this one meets the mix of releases after the steps.
            upgrade.get().proceed(waves.size());
            Recovery.awaitStarts(servers, options);
            recoveries.add(Recovery.await(servers, options));
        }
        long fromNanos = System.nanoTime();
        Instant began = Instant.now();
        List<FaultThread> threads = FaultThread.start(faults, servers);
        try {
            if (upgrade.isPresent() && !isExclusive) {
                upgrade.get().proceed(waves.size());
            }
        } finally {
            report("servers", FaultThread.join(threads));
        }
        if (faults.stream().anyMatch(fault -> fault.kind() == FaultKind.FAST_CLOCK)) {
            shells.allowOverlapsSince(began);
        }
        waves.add(new Wave(faults, fromNanos, System.nanoTime()));
        try {
            // A fault that could not end has left servers down or outside the ensemble.
            if (violations.isEmpty()) {
                Recovery.awaitStarts(servers, options);
                recoveries.add(Recovery.await(servers, options));
            }
        } catch (DeadlinePassedException late) {
            report("durability", Recovery.losses(servers.all(), options.nextStep()));
            servers.ids().forEach(servers::checkRunning);
            violations.addAll(servers.problems());
            throw late;
        } finally {
            // The decisive election often comes after the faults, and a wrong leader may prevent the recovery.
            checkElections(faults);
        }
        violations.addAll(servers.problems());
    }

    private void checkElections(List<Fault> faults) throws IOException {
        Map<Integer, String> messages = servers.newMessages();
        // Servers that have lost their data, or have that of another ensemble, may use a term again.
        if (faults.stream().noneMatch(fault -> fault.kind().isExclusive())) {
            report("elections", ElectionChecker.check(messages));
        }
    }

    private void check(CheckedClients clients, FeedClient feed)
            throws IOException, InterruptedException, KeeperException {
        Timeline timeline = clients.check();
        report("locks", shells.problems());
        report("restrictions", clients.shared().restrictionProblems());
        if (!clients.violations().isEmpty()) {
            // The remaining checks would wait for events and deletions that the same fault prevents.
            return;
        }
        clients.awaitOr("feed", () -> feed.missing(timeline.all()));
        report("feed", feed.problems());
        report("feed", EventChecker.check(feed.events(), timeline));
        clients.awaitRemoval(LockingShells::remaining);
    }

    private void report(String check, List<String> found) {
        found.forEach(text -> violations.add(new Violation(check, text)));
    }

    private RoundResult result(CheckedClients clients, int leaderChanges) {
        List<RegisterOperation> operations = clients.shared().operations();
        List<Attempt> attempts = clients.attempts();
        long[] writes = LongStream.concat(
                        operations.stream()
                                .filter(each -> each.kind() == RegisterOperation.Kind.WRITE)
                                .mapToLong(RegisterOperation::answeredNanos),
                        attempts.stream()
                                .filter(Attempt::isAcknowledged)
                                .mapToLong(each -> each.outcome().answeredNanos()))
                .filter(nanos -> nanos != Long.MAX_VALUE)
                .toArray();
        List<Outage> outages = waves.stream()
                .filter(wave -> wave.faults().size() == 1 && upgrade.isEmpty())
                .map(wave -> Outage.of(wave.faults().get(0), writes, wave.fromNanos(), wave.toNanos()))
                .toList();
        return new RoundResult(
                operations.size() + attempts.size() + clients.shared().otherAnswers(),
                waves.stream().flatMap(wave -> wave.faults().stream()).toList(),
                leaderChanges,
                outages,
                recoveries,
                violations);
    }
}
