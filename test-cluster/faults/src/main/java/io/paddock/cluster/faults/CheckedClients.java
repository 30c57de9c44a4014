package io.paddock.cluster.faults;

import io.paddock.cluster.checker.FinalState;
import io.paddock.cluster.checker.HistoryChecker;
import io.paddock.cluster.checker.ReplicaChecker;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.check.Anomalies;
import io.paddock.cluster.faults.check.EventChecker;
import io.paddock.cluster.faults.check.RegisterChecker;
import io.paddock.cluster.faults.check.RegisterOperation;
import io.paddock.cluster.faults.check.Seen;
import io.paddock.cluster.faults.check.SumChecker;
import io.paddock.cluster.faults.check.Timeline;
import io.paddock.cluster.faults.clients.AbandonedSessions;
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
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;

/** The clients of one round that work with Paddock and ZooKeeper alike, and the checks of what they saw. Owned by one thread. */
final class CheckedClients implements AutoCloseable {
    private static final int WRITING_CLIENTS = 3;
    private static final int DELETES_AT_ONCE = 100;

    private final Servers servers;
    private final SoakOptions options;
    private final List<Seen> first;
    private final Workload workload;
    private final WatchingClient watches;
    private final SharedClients clients;
    private final Set<Violation> violations = new LinkedHashSet<>();
    private final Set<Attempt> lost = new HashSet<>();
    private OptionalLong stoppedNanos = OptionalLong.empty();

    private CheckedClients(Servers servers, SoakOptions options, long seed, String direct)
            throws IOException, InterruptedException, KeeperException {
        this.servers = servers;
        this.options = options;
        int timeoutMs = options.sessionTimeoutMs();
        clients = new SharedClients(seed, timeoutMs, options.pace());
        first = Undisturbed.run(options.nextStep(), this::replaceZnodes);
        workload = Workload.start(direct, WRITING_CLIENTS, timeoutMs);
        try {
            watches = Undisturbed.run(
                    options.nextStep(),
                    () -> WatchingClient.start(servers.network().clientConnectString(), timeoutMs));
        } catch (IOException | InterruptedException | KeeperException | RuntimeException e) {
            workload.close();
            throw e;
        }
    }

    /**
     * Replaces the znodes of the previous round, and starts the clients.
     *
     * @param direct the addresses for half of the clients; the others connect through the network of the servers
     */
    static CheckedClients start(Servers servers, SoakOptions options, long seed, String direct)
            throws IOException, InterruptedException, KeeperException {
        CheckedClients started = new CheckedClients(servers, options, seed, direct);
        try {
            int leader = servers.leader().map(servers.all()::indexOf).orElse(0);
            started.clients.start(direct, servers.network().clientConnectString(), leader);
            return started;
        } catch (IOException | InterruptedException | RuntimeException e) {
            started.close();
            throw e;
        }
    }

    private List<Seen> replaceZnodes() throws IOException, InterruptedException, KeeperException {
        try (OfficialClient control = OfficialClient.connect(servers.connectString(), options.sessionTimeoutMs())) {
            for (String root : control.zookeeper().getChildren("/", false)) {
                if (!root.equals("zookeeper")) {
                    ZKUtil.deleteRecursive(control.zookeeper(), "/" + root, DELETES_AT_ONCE);
                }
            }
            return SharedClients.create(control.zookeeper());
        }
    }

    SharedClients shared() {
        return clients;
    }

    WatchingClient watches() {
        return watches;
    }

    List<Attempt> attempts() {
        return workload.attempts();
    }

    /** Leaves a session with an ephemeral on each server. */
    void abandonSessions(String name) throws InterruptedException {
        for (ServerProcess server : servers.all()) {
            AbandonedSessions.abandon(server.address(), name + "-on-" + server.id());
        }
    }

    /** Waits until writes succeed again, and stops the requests on shared znodes. */
    void stop() throws InterruptedException {
        workload.awaitRounds(1, options.nextStep());
        stoppedNanos = OptionalLong.of(System.nanoTime());
        clients.stop();
    }

    /** Runs all checks, after {@link #stop}. Returns the versions of the registers. */
    Timeline check() throws IOException, InterruptedException, KeeperException {
        RegisterClient last = clients.further(servers.connectString());
        List<Seen> quiet = last.readAll(options.nextStep());
        awaitOr("watches", () -> watches.missing(quiet));
        watches.settle(options.nextStep());
        last.writeAll(options.nextStep());
        for (ServerProcess server : servers.all()) {
            clients.further(server.connectString()).readAll(options.nextStep());
        }
        report("sessions", clients.problems());
        report("locks", clients.lockProblems());
        RegisterChecker.Result registers = RegisterChecker.check(first, operations());
        report("registers", registers.violations());
        report("sum", SumChecker.check(operations(), Registers.ACCOUNTS, Registers.TOTAL));
        checkWatches(registers.timeline());
        awaitRemoval(AbandonedSessions::remaining);
        checkWorkload();
        return registers.timeline();
    }

    /** Returns all requests on registers, each as strict as the product promises. ZooKeeper's sync may be stale. */
    private List<RegisterOperation> operations() {
        if (!servers.isPaddock()) {
            return clients.operations().stream()
                    .map(RegisterOperation::asUnsynced)
                    .toList();
        }
        return servers.hasLinearizableReads()
                ? clients.operations().stream().map(RegisterOperation::asSynced).toList()
                : clients.operations();
    }

    private void checkWatches(Timeline timeline) throws InterruptedException {
        awaitOr("watches", () -> watches.missing(timeline.newest()));
        // Before ZooKeeper 3.9, an event does not name its transaction.
        if (servers.isPaddock() || watches.events().stream().allMatch(event -> event.zxid() >= 0)) {
            awaitOr("watches", () -> watches.missingPersistent(timeline.newest()));
            report("watches", EventChecker.check(watches.events(), timeline));
        }
        report("watches", watches.problems());
        report("sessions", watches.sessionProblems());
    }

    private void report(String check, List<String> found) {
        found.forEach(text -> violations.add(new Violation(check, text)));
    }

    /** Reports what remains after the time in which the servers must recover and abandoned sessions must end. */
    void awaitOr(String check, Remaining remaining) throws InterruptedException {
        Deadline deadline = Deadline.in(
                Duration.ofSeconds(options.recoverySeconds()).plusMillis(2L * AbandonedSessions.TIMEOUT_MS));
        try {
            deadline.await(check, () -> remaining.list().isEmpty());
        } catch (DeadlinePassedException late) {
            report(check, remaining.list());
        }
    }

    /** Reports those of the ephemerals that outlast their sessions. */
    void awaitRemoval(Ephemerals ephemerals) throws InterruptedException {
        awaitOr("ephemerals", () -> remaining(ephemerals));
    }

    private List<String> remaining(Ephemerals ephemerals) throws InterruptedException {
        try (OfficialClient reader = OfficialClient.connect(servers.connectString(), options.sessionTimeoutMs())) {
            return ephemerals.list(reader.zookeeper()).stream()
                    .map(name -> "the ephemeral of a client that disappeared still exists: " + name)
                    .toList();
        } catch (IOException | KeeperException failed) {
            return List.of("the ephemerals could not be read: " + failed);
        }
    }

    private void checkWorkload() throws IOException, InterruptedException, KeeperException {
        workload.stop();
        Set<FinalState> states = new HashSet<>();
        for (ServerProcess server : servers.all()) {
            FinalState state = workload.read(server.connectString());
            states.add(state);
            lost.addAll(HistoryChecker.lostWrites(workload.attempts(), state, WorkNodes.SEQUENCE));
            report("history", HistoryChecker.check(workload.attempts(), state, WorkNodes.SEQUENCE));
        }
        if (states.size() > 1) {
            violations.add(new Violation("replicas", "the servers returned " + states.size() + " different trees"));
        }
        if (workload.hasLostSession()) {
            violations.add(new Violation("sessions", "the session of a client that sent pings expired"));
        }
        if (servers.isPaddock()) {
            checkDigests();
        }
    }

    private void checkDigests() throws InterruptedException {
        try {
            ReplicaChecker.awaitEqual(
                    servers.all().stream().map(ServerProcess::words).toList(), options.nextStep());
        } catch (IllegalStateException different) {
            violations.add(new Violation("replicas", different.getMessage()));
        }
    }

    List<Violation> violations() {
        return List.copyOf(violations);
    }

    /** Reports and returns the lost writes that the replies alone prove. */
    List<RegisterOperation> reportUndoneWrites() {
        List<RegisterOperation> undone = Anomalies.lostWrites(clients.operations());
        report(
                "registers",
                undone.stream()
                        .map(write -> "an acknowledged write is lost: " + write)
                        .toList());
        return undone;
    }

    /** Returns the results. Lost writes count even if the run ended before the checks. */
    Evidence evidence(Optional<String> failure) {
        List<RegisterOperation> operations = clients.operations();
        List<RegisterOperation> undone = reportUndoneWrites();
        violations.addAll(servers.problems());
        return new Evidence(
                stoppedNanos.orElseGet(System::nanoTime),
                operations,
                Anomalies.staleReads(operations),
                lost.size() + undone.size(),
                clients.stateChanges(),
                violations.stream()
                        .map(each -> each.check() + ": " + each.text())
                        .toList(),
                failure);
    }

    @Override
    public void close() {
        clients.close();
        watches.close();
        workload.close();
    }

    /** Lists what is still wrong. */
    @FunctionalInterface
    interface Remaining {
        List<String> list() throws InterruptedException;
    }

    /** Lists the ephemerals of clients that have disappeared. */
    @FunctionalInterface
    interface Ephemerals {
        List<String> list(ZooKeeper zookeeper) throws KeeperException, InterruptedException;
    }
}
