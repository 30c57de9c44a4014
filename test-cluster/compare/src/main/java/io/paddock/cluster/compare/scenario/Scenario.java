package io.paddock.cluster.compare.scenario;

import io.paddock.cluster.compare.recipes.GreedyClient;
import io.paddock.cluster.faults.kernel.Volume;
import io.paddock.cluster.faults.machine.FaultyMachine;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;

/**
 * One situation into which both systems are led.
 *
 * @param name the name on the command line and in the report
 * @param description the situation, and what must hold in it
 * @param schedule the seed of random faults; empty for a named scenario
 * @param steps causes the faults
 * @param groups its own ensemble, if it needs one
 */
public record Scenario(String name, String description, OptionalLong schedule, Steps steps, Optional<Groups> groups) {
    private static final String STALLED_DISK = "stalled-disk";
    private static final String FROZEN_VOLUME = "frozen-volume";
    private static final String CLASS_OF_CURATOR = "/org/apache/curator/x/discovery/ServiceDiscovery.class";

    /** The scenarios that measure the margins of locks. */
    public static final List<Scenario> MARGINS = List.of(
            of(
                    "lock-leader-cut",
                    "Holders of locks are at the leader, and all packets between it and the other servers are dropped.",
                    MarginScenarios.atLeader(MarginScenarios::dropPackets)),
            of(
                    "lock-leader-reset",
                    "Holders of locks are at the leader, whose connections to the other servers are reset and refused.",
                    MarginScenarios.atLeader(MarginScenarios::refuseConnections)),
            of(
                    "lock-follower-cut",
                    "Holders of locks are at a follower, and all packets between it and the other servers are dropped.",
                    MarginScenarios.atFollower(MarginScenarios::dropPackets)),
            of(
                    "lock-flapping-link",
                    "Holders of locks are at a follower, whose connections to the other servers are refused for 1.5 ticks in every 2.",
                    MarginScenarios.atFollower(MarginScenarios::flap)),
            of(
                    "lock-blocked-port",
                    "Holders of locks are at a follower, and the peer port is blocked between it and the other servers.",
                    MarginScenarios.atFollower(MarginScenarios::blockPort)));

    /** The other scenarios that run by default. */
    public static final List<Scenario> GENERAL = List.of(
            of(
                    "leader-killed",
                    "The leader's process is killed, and starts again after the election.",
                    ServerScenarios::killLeader),
            of(
                    "leader-paused",
                    "The leader is suspended, as in a long garbage collection, and continues after the election.",
                    ServerScenarios::pauseLeader),
            of(
                    "leader-cut-off",
                    "The leader is in the minority of a partition. Its clients still reach it.",
                    ServerScenarios::cutOffLeader),
            of(
                    "one-way-partition",
                    "The leader can send to the other servers, but receives nothing from them.",
                    ServerScenarios::cutOneWay),
            of(
                    "quorum-lost",
                    "A majority is killed and returns. No write may succeed in between.",
                    ServerScenarios::loseQuorum),
            of(
                    "uncommitted-write",
                    "The leader dies with a write that is only in its own log, and returns as a follower.",
                    RequestScenarios::leaveUncommittedWrite),
            of(
                    "write-order",
                    "The leader dies amid the writes of one client. They must take effect in order, without a gap.",
                    RequestScenarios::interruptWrites),
            of(
                    "deposed-leader",
                    "A client sends sync and a read to the old leader, after the new one has acknowledged a write.",
                    RequestScenarios::syncAtDeposedLeader),
            of(
                    "lagging-server",
                    "A client moves to a server that lacks its last write. It must not see the older state.",
                    RequestScenarios::moveToLaggingServer),
            of(
                    "session-expiry",
                    "Across an election, a live session keeps its ephemeral, and an abandoned one expires, but not early.",
                    SessionScenarios::expireSession),
            of(
                    "lock",
                    "The holder of a lock is cut off with the leader. Its writes must fail once another client has the lock.",
                    SessionScenarios::passLock),
            of(
                    "watches",
                    "Znodes change after an election, while a client that watches them is away. Each watch must fire once.",
                    SessionScenarios::missChanges),
            of("empty-disk", "The leader dies and returns without its data.", ServerScenarios::wipeLeader),
            of(
                    STALLED_DISK,
                    "Every fsync of the leader blocks, while its process and network keep working.",
                    ServerScenarios::stallDisk),
            of(
                    "membership-change",
                    "An operator removes the leader just as it is cut off, and adds it again later.",
                    ServerScenarios::changeMembership),
            of(
                    "blocked-port",
                    "Nothing reaches the leader's second port: ZooKeeper's election port, Paddock's peer port.",
                    ServerScenarios::blockPort),
            of(
                    FROZEN_VOLUME,
                    "The file system with the leader's data and log file is frozen, as for a snapshot of its volume.",
                    ServerScenarios::freezeVolume));

    /** The named scenarios, in the order in which they run. */
    public static final List<Scenario> NAMED =
            Stream.concat(GENERAL.stream(), MARGINS.stream()).toList();

    /** The scenarios that run only if the user names them, because they take long or start ensembles of their own. */
    public static final List<Scenario> ON_REQUEST = List.of(
            of(
                    "zone-lost",
                    "The leader is cut off together with " + ZoneScenario.CLIENTS
                            + " clients of all servers, for three ticks longer than syncLimit.",
                    ZoneScenario::loseZone),
            new Scenario(
                    "weights",
                    "Of three servers, the one with weight 10 is cut off. It must serve, and the other two must not.",
                    OptionalLong.empty(),
                    scene -> ServerScenarios.cutOffQuorum(scene, List.of(1)),
                    Optional.of(Groups.HEAVY_FIRST)),
            new Scenario(
                    "groups",
                    "Of nine servers in three groups, two in each of two groups are cut off. They must serve, and the other five must not.",
                    OptionalLong.empty(),
                    scene -> ServerScenarios.cutOffQuorum(scene, List.of(1, 2, 4, 5)),
                    Optional.of(Groups.THREE_OF_THREE)));

    /** The scenarios from which real recipes must recover. They run only on request. */
    public static final List<Scenario> RECIPES = List.of(
            of(
                    "recipes-long-list",
                    "A list of children passes 1 MB, and shrinks again. Recipes must recover.",
                    RecipeScenarios.atFollower(RecipeScenarios::growList)),
            of(
                    "recipes-leader-killed",
                    "The leader is killed, which Paddock hides from the clients of followers. Recipes must recover.",
                    RecipeScenarios.atFollower(RecipeScenarios::killLeader)),
            of(
                    "recipes-leader-cut",
                    "The leader is cut off from the other servers, but not from its clients. Recipes must recover.",
                    RecipeScenarios.anywhere(RecipeScenarios::cutOffLeader)),
            of(
                    "recipes-follower-cut",
                    "A follower is cut off, so that its clients move, and then returns. Recipes must recover.",
                    RecipeScenarios.anywhere(RecipeScenarios::cutOffFollower)),
            of(
                    "recipes-quorum-lost",
                    "A majority is killed and returns. Recipes must recover.",
                    RecipeScenarios.anywhere(RecipeScenarios::loseQuorum)),
            of(
                    "recipes-expiry",
                    "All sessions expire at once. Recipes must recover.",
                    RecipeScenarios.anywhere(RecipeScenarios::expireSessions)),
            of(
                    "recipes-memory",
                    "Another client takes all the memory that Paddock has for watches and ephemerals. Recipes must recover.",
                    RecipeScenarios.atFollowerWith(GreedyClient.SMALL_BUDGET, RecipeScenarios::takeMemory)),
            of(
                    "recipes-throttle",
                    "Another client floods a server that admits one request at a time. Recipes must recover.",
                    RecipeScenarios.atFollowerWith(
                            "-Dzookeeper.request_throttle_max_requests=1", RecipeScenarios::flood)));

    /** Returns each scenario that a user can name. */
    public static Stream<Scenario> known() {
        return Stream.of(NAMED, RECIPES, ON_REQUEST).flatMap(List::stream);
    }

    private static Scenario of(String name, String description, Steps steps) {
        return new Scenario(name, description, OptionalLong.empty(), steps, Optional.empty());
    }

    /** Returns the random faults of a seed. */
    public static Scenario ofSchedule(long seed) {
        return new Scenario(
                "schedule-" + seed,
                "Random faults from the seed " + seed + ", several of them at once.",
                OptionalLong.of(seed),
                scene -> scene.runSchedule(seed),
                Optional.empty());
    }

    /** Returns whether each server must have a file system of its own. */
    boolean needsVolumes() {
        return name.equals(FROZEN_VOLUME);
    }

    /** Returns why this machine cannot run the scenario. */
    Optional<String> obstacle() {
        if (needsVolumes() && !Volume.isPossible()) {
            return Optional.of("Freezing a file system needs root, loop devices, e2fsprogs and a C compiler (cc).");
        }
        if (RECIPES.contains(this) && Scenario.class.getResource(CLASS_OF_CURATOR) == null) {
            return Optional.of(
                    "Recipes need Curator, which the self-contained packages and the image lack. Run them from paddock-VERSION.tar.gz, or copy its lib/compare/lib/curator-*.jar into the same directory here.");
        }
        return name.equals(STALLED_DISK) && !FaultyMachine.isPossible()
                ? Optional.of("Stalling a disk needs a C compiler (cc) and the C library's headers.")
                : Optional.empty();
    }

    /** The steps of a scenario. An exception means that they did not reach the intended situation. */
    @FunctionalInterface
    interface Steps {
        void run(Scene scene) throws IOException, InterruptedException, KeeperException;
    }
}
