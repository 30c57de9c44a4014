package io.paddock.cluster.extreme;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.past.PastClient;
import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.past.PastStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;

/** Creates a tree of one shape, uses it, and deletes it. All clients are in the same phase at a time. */
final class ExtremeRound {

    private static final int NO_NODE = -101;

    /**
     * OK, the loss of a connection, the refusals for limits (BadArguments, NotEmpty, InvalidACL, ThrottledOp), and what
     * follows from them (NoNode, NodeExists).
     */
    private static final Set<Integer> ALLOWED = Set.of(0, Sender.CONNECTION_LOSS, -8, -111, -114, -127, NO_NODE, -110);

    private static final int PAUSED_WATCHERS = 50;

    private final LocalEnsemble ensemble;
    private final int pausedWatchers;
    private final boolean mayRefuseAll;
    private final boolean hasManySubtrees;
    private final Map<Integer, Long> errors = new ConcurrentSkipListMap<>();
    private final Map<Script, Sender> clients = new LinkedHashMap<>();

    private interface Phase {
        void run(Script script, Sender sender) throws IOException, InterruptedException;
    }

    /** @param name the beginning of all paths */
    ExtremeRound(LocalEnsemble ensemble, String name, Shape shape) {
        this.ensemble = ensemble;
        this.pausedWatchers = shape.has(Dimension.WATCHES) ? PAUSED_WATCHERS : 0;
        this.mayRefuseAll = shape.has(Dimension.IDENTITIES);
        this.hasManySubtrees = shape.hasManySubtrees();
        for (int i = 0; i < shape.clients(); i++) {
            Script script = new Script(shape, name + "-" + i);
            int turn = name.hashCode() + (shape.usesOneServer() ? 0 : i);
            ServerProcess server =
                    ensemble.server(1 + Math.floorMod(turn, ensemble.servers().size()));
            clients.put(script, new Sender(server.address(), script.logins().toList(), errors));
        }
    }

    /**
     * Runs the round, and returns the number of replies with each error.
     *
     * @param inBetween runs while the tree exists
     */
    Map<Integer, Long> run(Callable<?> inBetween) throws Exception {
        try (PausedWatchers watchers = new PausedWatchers()) {
            for (int i = 0; i < pausedWatchers; i++) {
                watchers.add(ensemble.server(1).address());
            }
            runAll((script, sender) -> sender.send(script.creation()));
            AtomicBoolean hasLeaves = new AtomicBoolean();
            runAll((script, sender) -> hasLeaves.compareAndSet(false, sender.send(Stream.of(script.firstLeaf())) == 0));
            assertThat(hasLeaves.get() || mayRefuseAll || errors.containsKey(Sender.CONNECTION_LOSS))
                    .as("the servers accept leaves: %s", errors)
                    .isTrue();
            long created = Long.decode(ensemble.server(1)
                    .words()
                    .answer("srvr")
                    .lines()
                    .filter(line -> line.startsWith("Zxid: "))
                    .findFirst()
                    .orElse("0")
                    .replace("Zxid: ", ""));
            runAll((script, sender) -> sender.send(script.use()));
            runAll((script, sender) -> sender.sendAsClickHouse(script.useAsClickHouse()));
            runAll((script, sender) -> sender.send(script.watchesAgain()));
            runAll((script, sender) -> sender.endSession());
            inBetween.call();
            if (hasManySubtrees) {
                runAll(this::deleteAllAtOnce);
            }
            runAll((script, sender) -> sender.send(script.treeDeletion()));
            runAll(ExtremeRound::deleteTheRest);
            readPast(created);
        } finally {
            for (Sender sender : clients.values()) {
                sender.close();
            }
        }
        assertThat(errors.keySet()).contains(0).isSubsetOf(ALLOWED);
        return errors;
    }

    /** A replay may exceed a limit, but must end, and must leave its server running. */
    private void readPast(long zxid) throws Exception {
        try (OfficialClient client =
                OfficialClient.connect(ensemble.server(1).connectString(), Sender.SESSION_TIMEOUT_MS)) {
            PastClient past = new PastClient(client.zookeeper());
            for (String query : clients.keySet().iterator().next().pastQueries(zxid)) {
                PastStatus status = past.await(query);
                past.get(status.id() + "/end");
                System.out.println("  " + query + ": " + status.state() + " " + status.message());
                assertThat(status)
                        .matches(end -> end.state() == PastStatus.State.DONE
                                || end.message().matches(".*(reaches back only|larger heap|result exceeds).*"));
            }
        } catch (KeeperException.ConnectionLossException election) {
            errors.merge(Sender.CONNECTION_LOSS, 1L, Long::sum);
        }
        assertThat(ensemble.servers()).allMatch(ServerProcess::isAlive);
    }

    /** The first client deletes all trees, because the requests of several clients seldom meet in one entry. */
    private void deleteAllAtOnce(Script script, Sender sender) throws IOException, InterruptedException {
        if (script.equals(clients.keySet().iterator().next())) {
            sender.send(clients.keySet().stream().map(Script::recursiveRemoval));
        }
    }

    private static void deleteTheRest(Script script, Sender sender) throws IOException, InterruptedException {
        for (String root : script.roots()) {
            int error = sender.send(Stream.of(Operation.read(OpCode.EXISTS, root)));
            while (error != NO_NODE) {
                boolean isComplete = sender.send(script.deletion()) != Sender.CONNECTION_LOSS;
                error = sender.send(Stream.of(Operation.read(OpCode.EXISTS, root)));
                assertThat(isComplete && error == 0)
                        .as("%s outlives its deletion", root)
                        .isFalse();
            }
        }
        sender.endSession();
    }

    private void runAll(Phase phase) throws InterruptedException, ExecutionException {
        ExecutorService threads = Executors.newFixedThreadPool(clients.size());
        try {
            List<Callable<Void>> tasks = new ArrayList<>();
            clients.forEach((script, sender) -> tasks.add(() -> {
                phase.run(script, sender);
                return null;
            }));
            List<Future<Void>> results = threads.invokeAll(tasks, 15, TimeUnit.MINUTES);
            assertThat(ensemble.servers())
                    .as("the servers in %s", ensemble.folder())
                    .allMatch(ServerProcess::isAlive);
            for (Future<Void> result : results) {
                result.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }
}
