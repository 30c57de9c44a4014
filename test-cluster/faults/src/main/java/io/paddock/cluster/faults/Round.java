package io.paddock.cluster.faults;

import io.paddock.cluster.checker.FinalState;
import io.paddock.cluster.checker.HistoryChecker;
import io.paddock.cluster.checker.ReplicaChecker;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.Setup.Feature;
import io.paddock.cluster.faults.check.EventChecker;
import io.paddock.cluster.faults.check.RegisterChecker;
import io.paddock.cluster.faults.check.RegisterOperation;
import io.paddock.cluster.faults.check.Seen;
import io.paddock.cluster.faults.check.SumChecker;
import io.paddock.cluster.faults.clients.AbandonedSessions;
import io.paddock.cluster.faults.clients.FeedClient;
import io.paddock.cluster.faults.clients.LockingShells;
import io.paddock.cluster.faults.clients.RegisterClient;
import io.paddock.cluster.faults.clients.Registers;
import io.paddock.cluster.faults.clients.SharedClients;
import io.paddock.cluster.faults.clients.WatchingClient;
import io.paddock.cluster.history.Attempt;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.time.DeadlinePassedException;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.cluster.workload.WorkNodes;
import io.paddock.cluster.workload.Workload;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;

/**
 * Runs clients while faults happen, and checks what they saw. The clients start with new znodes, which the round deletes at
 * the end. Owned by one thread; used once.
 */
final class Round {
    private static final int WRITING_CLIENTS = 3;
    private static final int DELETES_AT_ONCE = 100;

    private final Servers servers;
    private final SoakOptions options;
    private final Setup setup;
    private final Optional<Upgrade> upgrade;
    private final long seed;
    private final SharedClients clients;
    private final LockingShells shells;
    private final List<Wave> waves = new ArrayList<>();
    private final List<Violation> violations = new ArrayList<>();
    private final List<Duration> recoveries = new ArrayList<>();
    private List<Seen> first = List.of();
    private List<Attempt> attempts = List.of();

    /** Faults that happened at about the same time, with the time of the first begin and the last end. */
    private record Wave(List<Fault> faults, long fromNanos, long toNanos) {}

    private Round(Servers servers, SoakOptions options, Setup setup, long seed) {
        this.setup = setup;
        this.upgrade = setup.has(Feature.UPGRADE) ? Optional.of(new Upgrade(servers, options, seed)) : Optional.empty();
        this.servers = servers;
        this.options = options;
        this.seed = seed;
        this.clients = new SharedClients(seed, options.sessionTimeoutMs(), options.pace());
        this.shells = new LockingShells(servers.folder().resolve("shells-" + seed));
    }

    /** Runs one round with the faults of this seed. */
    static RoundResult run(Servers servers, SoakOptions options, Setup setup, long seed)
            throws IOException, InterruptedException, KeeperException {
        return new Round(servers, options, setup, seed).run();
    }

    private RoundResult run() throws IOException, InterruptedException, KeeperException {
        int electionsBefore = servers.wonElections();
        try (Workload workload = Undisturbed.run(options.nextStep(), this::prepare);
                WatchingClient watches = Undisturbed.run(
                        options.nextStep(),
                        () -> WatchingClient.start(
                                servers.network().clientConnectString(), options.sessionTimeoutMs()));
                FeedClient feed = FeedClient.start(servers.httpAddresses());
                clients;
                shells) {
            run(workload, watches, feed);
            attempts = workload.attempts();
        }
        if (violations.isEmpty() && Restoration.isPartOf(seed)) {
            try {
                report("restore", Restoration.run(servers, options, seed));
            } catch (DeadlinePassedException | IllegalStateException failure) {
                violations.add(new Violation("restore", failure.getMessage()));
            }
        }
        return result(servers.wonElections() - electionsBefore);
    }

    /** Deletes the znodes of the previous round, creates new ones and starts the workload. */
    private Workload prepare() throws IOException, InterruptedException, KeeperException {
        try (OfficialClient control = OfficialClient.connect(servers.connectString(), options.sessionTimeoutMs())) {
            for (String root : control.zookeeper().getChildren("/", false)) {
                if (!root.equals("zookeeper")) {
                    ZKUtil.deleteRecursive(control.zookeeper(), "/" + root, DELETES_AT_ONCE);
                }
            }
            first = SharedClients.create(control.zookeeper());
            return Workload.start(servers.connectString(), WRITING_CLIENTS, options.sessionTimeoutMs());
        }
    }

    private void run(Workload workload, WatchingClient watches, FeedClient feed)
            throws IOException, InterruptedException, KeeperException {
        clients.start(servers.connectString(), servers.network().clientConnectString());
        shells.start(seed % 2 == 0 ? "lock" : "elect", servers.network().clientConnectString());
        shells.start(seed % 2 == 0 ? "elect" : "lock", servers.connectString());
        try {
            for (List<Fault> faults : Fault.draw(seed, options.faults(), options.waves())) {
                disturb(faults.stream()
                        .filter(fault -> upgrade.isEmpty() || fault.kind().suitsFirstRelease())
                        .toList());
                if (!violations.isEmpty()) {
                    break;
                }
            }
            if (violations.isEmpty()) {
                workload.awaitRounds(1, options.nextStep());
                clients.stop();
                shells.stop(options.nextStep());
                check(workload, watches, feed);
            }
        } catch (DeadlinePassedException late) {
            violations.add(new Violation("recovery", late.getMessage()));
        } catch (IllegalStateException failure) {
            violations.add(new Violation("sessions", failure.getMessage() + ": " + failure.getCause()));
        }
    }

    /** Runs all faults of a wave, and returns when they have ended and the servers have recovered. */
    private void disturb(List<Fault> faults) throws IOException, InterruptedException {
        for (ServerProcess server : servers.all()) {
            AbandonedSessions.abandon(server.address(), "wave-" + waves.size() + "-on-" + server.id());
        }
        long fromNanos = System.nanoTime();
        Instant began = Instant.now();
        List<FaultThread> threads = FaultThread.start(faults, servers);
        try {
            if (upgrade.isPresent()) {
                upgrade.get().proceed(waves.size());
            }
        } finally {
            report("servers", FaultThread.join(threads));
        }
        if (faults.stream().anyMatch(fault -> fault.kind() == FaultKind.FAST_CLOCK)) {
            shells.allowOverlapsSince(began);
        }
        waves.add(new Wave(faults, fromNanos, System.nanoTime()));
        // A fault that could not end has left servers down or outside the ensemble.
        if (violations.isEmpty()) {
            recoveries.add(Recovery.await(servers, options));
        }
        violations.addAll(servers.problems());
    }

    private void check(Workload workload, WatchingClient watches, FeedClient feed)
            throws IOException, InterruptedException, KeeperException {
        RegisterClient last = clients.further(servers.connectString());
        List<Seen> quiet = last.readAll(options.nextStep());
        awaitOr("watches", () -> watches.missing(quiet));
        watches.settle(options.nextStep());
        last.writeAll(options.nextStep());
        for (ServerProcess server : servers.all()) {
            clients.further(server.connectString()).readAll(options.nextStep());
        }
        List<RegisterOperation> operations = operations();
        report("sessions", clients.problems());
        report("locks", clients.lockProblems());
        report("locks", shells.problems());
        report("restrictions", clients.restrictionProblems());
        RegisterChecker.Result registers = RegisterChecker.check(first, operations);
        report("registers", registers.violations());
        report("sum", SumChecker.check(operations, Registers.ACCOUNTS, Registers.TOTAL));

        awaitOr("watches", () -> watches.missing(registers.timeline().newest()));
        awaitOr("watches", () -> watches.missingPersistent(registers.timeline().newest()));
        report("watches", watches.problems());
        report("watches", EventChecker.check(watches.events(), registers.timeline()));
        awaitOr("feed", () -> feed.missing(registers.timeline().all()));
        report("feed", feed.problems());
        report("feed", EventChecker.check(feed.events(), registers.timeline()));
        awaitOr("ephemerals", this::remainingEphemerals);
        checkWorkload(workload);
    }

    /** Returns all requests on registers. With linearizable reads, each read is as good as one after a sync. */
    private List<RegisterOperation> operations() {
        return setup.has(Feature.LINEARIZABLE)
                ? clients.operations().stream().map(RegisterOperation::asSynced).toList()
                : clients.operations();
    }

    private void report(String check, List<String> found) {
        found.forEach(text -> violations.add(new Violation(check, text)));
    }

    /** Reports what remains after the time in which the servers must recover and abandoned sessions must end. */
    private void awaitOr(String check, Remaining remaining) throws InterruptedException {
        Deadline deadline = Deadline.in(
                Duration.ofSeconds(options.recoverySeconds()).plusMillis(2L * AbandonedSessions.TIMEOUT_MS));
        try {
            deadline.await(check, () -> remaining.list().isEmpty());
        } catch (DeadlinePassedException late) {
            report(check, remaining.list());
        }
    }

    private List<String> remainingEphemerals() throws InterruptedException {
        try (OfficialClient reader = OfficialClient.connect(servers.connectString(), options.sessionTimeoutMs())) {
            return Stream.concat(
                            AbandonedSessions.remaining(reader.zookeeper()).stream(),
                            LockingShells.remaining(reader.zookeeper()).stream())
                    .map(name -> "the ephemeral of a client that disappeared still exists: " + name)
                    .toList();
        } catch (IOException | KeeperException failed) {
            return List.of("the ephemerals could not be read: " + failed);
        }
    }

    private void checkWorkload(Workload workload) throws IOException, InterruptedException, KeeperException {
        workload.stop();
        Set<FinalState> states = new HashSet<>();
        for (ServerProcess server : servers.all()) {
            FinalState state = workload.read(server.connectString());
            states.add(state);
            report("history", HistoryChecker.check(workload.attempts(), state, WorkNodes.SEQUENCE));
        }
        if (states.size() > 1) {
            violations.add(new Violation("replicas", "the servers returned " + states.size() + " different trees"));
        }
        if (workload.hasLostSession()) {
            violations.add(new Violation("sessions", "the session of a client that sent pings expired"));
        }
        try {
            ReplicaChecker.awaitEqual(
                    servers.all().stream().map(ServerProcess::words).toList(), options.nextStep());
        } catch (IllegalStateException different) {
            violations.add(new Violation("replicas", different.getMessage()));
        }
    }

    private RoundResult result(int leaderChanges) {
        List<RegisterOperation> operations = operations();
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
                operations.size() + attempts.size() + clients.otherAnswers(),
                waves.stream().flatMap(wave -> wave.faults().stream()).toList(),
                leaderChanges,
                outages,
                recoveries,
                violations);
    }

    /** Lists what is still wrong. */
    @FunctionalInterface
    private interface Remaining {
        List<String> list() throws InterruptedException;
    }
}
