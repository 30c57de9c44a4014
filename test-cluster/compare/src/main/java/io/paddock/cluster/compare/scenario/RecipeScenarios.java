package io.paddock.cluster.compare.scenario;

import io.paddock.cluster.compare.recipes.GreedyClient;
import io.paddock.cluster.compare.recipes.RecipeSet;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.network.Network;
import io.paddock.cluster.faults.network.Way;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The troubles from which the recipes of a {@link RecipeSet} must recover. */
final class RecipeScenarios {
    private static final int FLOOD_WRITES = 100;

    private RecipeScenarios() {}

    /** Causes a trouble, and records its end with {@link Scene#fault}. */
    @FunctionalInterface
    interface Trouble {
        void cause(Scene scene, RecipeSet recipes) throws IOException, InterruptedException;
    }

    /** The recipes know only one follower, so they cannot avoid its trouble. */
    static Scenario.Steps atFollower(Trouble trouble) {
        return scene -> run(scene, scene.servers().server(scene.follower()).connectString(), trouble);
    }

    /** The recipes know all servers, and reach them through the network. */
    static Scenario.Steps anywhere(Trouble trouble) {
        return scene -> run(scene, scene.servers().network().clientConnectString(), trouble);
    }

    /** Like {@link #atFollower}, and that server has a JVM option meanwhile. */
    static Scenario.Steps atFollowerWith(String option, Trouble trouble) {
        return scene -> {
            restartFollower(scene, List.of(option));
            atFollower(trouble).run(scene);
            restartFollower(scene, List.of());
        };
    }

    private static void restartFollower(Scene scene, List<String> options) throws IOException, InterruptedException {
        scene.journal().step("server " + scene.follower() + " restarts with the options " + options);
        scene.servers().kill(scene.follower());
        scene.servers().start(scene.follower(), options);
        scene.recover();
    }

    private static void run(Scene scene, String servers, Trouble trouble) throws IOException, InterruptedException {
        String direct =
                scene.servers().all().stream().map(ServerProcess::connectString).collect(Collectors.joining(","));
        try (RecipeSet recipes = RecipeSet.start(servers, direct, scene.stepLimit())) {
            trouble.cause(scene, recipes);
            recipes.stir();
            TimeUnit.MILLISECONDS.sleep(scene.conditions().faultLength().toMillis());
            scene.recover();
            List<String> unrecovered = recipes.unrecovered();
            scene.journal().step(unrecovered.isEmpty() ? "all recipes work" : unrecovered + " do not work");
            // Paddock need only recover where ZooKeeper does, so a failure there leaves nothing to compare.
            scene.require(unrecovered.isEmpty() || scene.servers().isPaddock(), unrecovered + " recover");
            scene.check(unrecovered.isEmpty(), unrecovered + " did not recover after the trouble had ended");
        }
    }

    static void growList(Scene scene, RecipeSet recipes) throws InterruptedException {
        scene.fault("the list of children passes 1 MB", () -> {
            scene.journal().step("the list shrinks");
            recipes.shrinkList();
        });
        recipes.growList();
    }

    static void killLeader(Scene scene, RecipeSet recipes) throws IOException, InterruptedException {
        scene.kill(scene.leader());
    }

    static void cutOffLeader(Scene scene, RecipeSet recipes) throws IOException {
        scene.cutOff(scene.leader());
    }

    static void cutOffFollower(Scene scene, RecipeSet recipes) throws IOException {
        scene.cutOff(scene.follower());
    }

    static void loseQuorum(Scene scene, RecipeSet recipes) throws IOException, InterruptedException {
        for (int id : scene.majority()) {
            scene.kill(id);
        }
    }

    static void expireSessions(Scene scene, RecipeSet recipes) throws IOException, InterruptedException {
        scene.block(
                scene.servers().ids().stream()
                        .map(id -> new Way(Network.CLIENTS, id))
                        .toList(),
                "no request reaches a server");
        TimeUnit.MILLISECONDS.sleep(RecipeSet.SESSION_TIMEOUT_MS);
    }

    static void takeMemory(Scene scene, RecipeSet recipes) throws IOException, InterruptedException {
        RawClient greedy =
                GreedyClient.at(scene.servers().server(scene.follower()).address(), scene.stepLimit());
        scene.fault("another client's watches take the memory for clients", greedy::close);
    }

    static void flood(Scene scene, RecipeSet recipes) throws IOException, InterruptedException {
        RawClient writer =
                RawClient.openSession(scene.servers().server(scene.follower()).address(), Scene.LONG_SESSION_MS);
        scene.fault("another client sends more writes than the throttle admits", writer::close);
        writer.send(IntStream.rangeClosed(1, FLOOD_WRITES)
                .mapToObj(xid -> Requests.setData(xid, "/", ""))
                .toList());
    }
}
