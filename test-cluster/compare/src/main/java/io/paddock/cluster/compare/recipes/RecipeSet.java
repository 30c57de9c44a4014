package io.paddock.cluster.compare.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.paddock.cluster.faults.locks.KazooLocks;
import io.paddock.cluster.time.Deadline;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.core.config.Configurator;
import org.apache.zookeeper.KeeperException;

/**
 * Curator's three caches, lock, leader latch, {@code PersistentNode} and service discovery, and kazoo's watchers and lock
 * if it is installed. Start the set, cause a trouble, {@link #stir}, end the trouble, and ask for the {@link #unrecovered}.
 *
 * <p>Owned by one thread.
 */
public final class RecipeSet implements Closeable {
    /** The session timeout of each recipe. */
    public static final int SESSION_TIMEOUT_MS = 10_000;

    /** The digest user of each recipe. */
    public static final String USER = "recipes";

    private static final String SPARE = "spare";

    /** Together, these names exceed the 1 MB that a Java client accepts. */
    private static final List<String> LONG_NAMES =
            IntStream.range(0, 24).mapToObj(i -> i + "x".repeat(50_000)).toList();

    private final Znodes znodes = new Znodes("/recipes-" + UUID.randomUUID());
    private final CuratorRecipes curator;
    private final CuratorRecipes outside;
    private final Duration limit;
    private final List<Recipe> recipes = new ArrayList<>();
    private final CuratorFramework witness;
    private final LeaderLatch firstLeader;
    private final LeaderLatch nextLeader;
    private volatile String mark = "";

    private RecipeSet(String servers, String witnessServers, Duration limit, boolean acceptsReadOnly)
            throws InterruptedException {
        this.limit = limit;
        curator = new CuratorRecipes(servers, znodes, acceptsReadOnly);
        outside = new CuratorRecipes(witnessServers, znodes, acceptsReadOnly);
        witness = outside.connect("witness");
        firstLeader = curator.latch();
        nextLeader = curator.latch();
    }

    /**
     * Starts the recipes, and waits until all work.
     *
     * @param witnessServers for the client that changes their znodes
     * @param limit how long a recipe may take to show a change
     */
    public static RecipeSet start(String servers, String witnessServers, Duration limit)
            throws IOException, InterruptedException {
        return start(servers, witnessServers, limit, false);
    }

    /** @param acceptsReadOnly whether the clients also connect to a server without a quorum */
    static RecipeSet start(String servers, String witnessServers, Duration limit, boolean acceptsReadOnly)
            throws IOException, InterruptedException {
        // It would print a stack trace for each failed attempt.
        Configurator.setLevel("org.apache.curator", Level.OFF);
        RecipeSet set = new RecipeSet(servers, witnessServers, limit, acceptsReadOnly);
        try {
            set.begin(servers, acceptsReadOnly);
            return set;
        } catch (InterruptedException | RuntimeException failed) {
            set.close();
            throw failed;
        } catch (Exception failed) {
            set.close();
            throw new IOException("cannot start the recipes: " + failed, failed);
        }
    }

    private void begin(String servers, boolean acceptsReadOnly) throws Exception {
        for (String name : List.of(Znodes.FIRST, SPARE)) {
            witness.create().creatingParentsIfNeeded().forPath(znodes.child(name), new byte[0]);
        }
        recipes.addAll(curator.start(() -> mark));
        recipes.addAll(curator.startMembers(witness));
        if (KazooLocks.obstacle().isEmpty()) {
            recipes.addAll(KazooRecipes.start(servers, znodes, acceptsReadOnly));
        }
        firstLeader.start();
        Deadline.in(limit).await("the first latch leads", firstLeader::hasLeadership);
        List<String> idle = blindTo("before");
        if (!idle.isEmpty()) {
            throw new IllegalStateException("expected that " + idle + " work before the trouble");
        }
    }

    /**
     * Gives each recipe work during the trouble: watches fire, an ephemeral is deleted, and a second latch starts. Only
     * deletes and empties znodes, as a full disk permits, and stops at the first write that the trouble prevents.
     */
    public void stir() throws InterruptedException {
        require(nextLeader::start);
        succeeds(() -> {
            witness.delete().forPath(znodes.member());
            witness.delete().forPath(znodes.child(SPARE));
            witness.setData().forPath(znodes.child(Znodes.FIRST), new byte[0]);
        });
    }

    /** Returns the clients of Curator's recipes, which an application also uses for requests of its own. */
    List<CuratorFramework> clients() {
        return curator.clients();
    }

    /** Returns the znode below which all recipes work. */
    String root() {
        return znodes.root();
    }

    /** Makes the list that the caches follow too long for a Java client. */
    public void growList() throws InterruptedException {
        for (String name : LONG_NAMES) {
            require(() -> witness.create().orSetData().forPath(znodes.child(name), new byte[0]));
        }
    }

    /** Reverses {@link #growList}. */
    public void shrinkList() throws InterruptedException {
        for (String name : LONG_NAMES) {
            require(() -> witness.delete().quietly().forPath(znodes.child(name)));
        }
    }

    /** Returns the names of the recipes that do not work again in time. Call it once, after {@link #stir}. */
    public List<String> unrecovered() throws InterruptedException {
        require(firstLeader::close);
        recipes.add(Recipe.of("LeaderLatch", nextLeader::hasLeadership, nextLeader));
        return blindTo("after");
    }

    private List<String> blindTo(String next) throws InterruptedException {
        require(() -> witness.create().orSetData().forPath(znodes.child(next), next.getBytes(UTF_8)));
        require(() -> witness.setData().forPath(znodes.child(Znodes.FIRST), next.getBytes(UTF_8)));
        mark = next;
        List<Recipe> blind = new ArrayList<>(recipes);
        Deadline deadline = Deadline.in(limit);
        while (!blind.isEmpty() && !deadline.hasPassed()) {
            blind.removeIf(recipe -> recipe.follows().shows(next));
            Deadline.pause();
        }
        return blind.stream().map(Recipe::name).toList();
    }

    /** Repeats a step until the servers accept it. */
    private void require(Step step) throws InterruptedException {
        Deadline deadline = Deadline.in(limit);
        while (!succeeds(step)) {
            if (deadline.hasPassed()) {
                throw new IllegalStateException("expected that the servers accept a change of " + znodes.root());
            }
            Deadline.pause();
        }
    }

    /** Returns false if a server rejects the step, or does not answer it. */
    static boolean succeeds(Step step) throws InterruptedException {
        try {
            step.run();
            return true;
        } catch (KeeperException failed) {
            return false;
        } catch (InterruptedException | RuntimeException other) {
            throw other;
        } catch (Exception unexpected) {
            throw new IllegalStateException(unexpected);
        }
    }

    /** Ends the recipes and their clients. A few small znodes stay. */
    @Override
    public void close() throws IOException {
        try (curator;
                outside) {
            for (Recipe recipe : recipes) {
                recipe.end().close();
            }
        }
    }

    /** A call of Curator, which declares every exception. */
    @FunctionalInterface
    interface Step {
        void run() throws Exception;
    }
}
