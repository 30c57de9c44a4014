package io.paddock.cluster.compare.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.ChildData;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.nodes.PersistentNode;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.curator.x.discovery.ServiceCache;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.curator.x.discovery.ServiceType;
import org.apache.curator.x.discovery.details.InstanceSerializer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;

/** Starts Curator's recipes as an application does, with a few retries. Owned by one thread at a time. */
final class CuratorRecipes implements Closeable {
    private static final int RETRY_MS = 100;
    private static final int RETRIES = 3;

    private final String servers;
    private final Znodes znodes;
    private final boolean acceptsReadOnly;
    private final List<CuratorFramework> clients = new CopyOnWriteArrayList<>();

    CuratorRecipes(String servers, Znodes znodes, boolean acceptsReadOnly) {
        this.acceptsReadOnly = acceptsReadOnly;
        this.servers = servers;
        this.znodes = znodes;
    }

    /** Returns a new, connected client that ends with this object. */
    CuratorFramework connect(String user) throws InterruptedException {
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(servers)
                .sessionTimeoutMs(RecipeSet.SESSION_TIMEOUT_MS)
                .connectionTimeoutMs(RecipeSet.SESSION_TIMEOUT_MS)
                .retryPolicy(new ExponentialBackoffRetry(RETRY_MS, RETRIES))
                .authorization("digest", (user + ":password").getBytes(UTF_8))
                .canBeReadOnly(acceptsReadOnly)
                // The tracker would replace the given servers.
                .ensembleTracker(false)
                .build();
        clients.add(client);
        client.start();
        if (!client.blockUntilConnected(1, TimeUnit.MINUTES)) {
            throw new IllegalStateException("expected a connection to " + servers);
        }
        return client;
    }

    List<CuratorFramework> clients() {
        return List.copyOf(clients);
    }

    private CuratorFramework connect() throws InterruptedException {
        return connect(RecipeSet.USER);
    }

    /** @param mark returns the newest mark */
    List<Recipe> start(Supplier<String> mark) throws Exception {
        return List.of(pathChildrenCache(), treeCache(), curatorCache(), serviceCache(), lock(mark));
    }

    @SuppressWarnings("deprecation") // Many applications still use it.
    private Recipe pathChildrenCache() throws Exception {
        var cache = new org.apache.curator.framework.recipes.cache.PathChildrenCache(connect(), znodes.list(), true);
        cache.start();
        return cache("PathChildrenCache", path -> Optional.ofNullable(cache.getCurrentData(path)), cache);
    }

    @SuppressWarnings("deprecation") // Many applications still use it.
    private Recipe treeCache() throws Exception {
        var cache = new org.apache.curator.framework.recipes.cache.TreeCache(connect(), znodes.list());
        cache.start();
        return cache("TreeCache", path -> Optional.ofNullable(cache.getCurrentData(path)), cache);
    }

    private Recipe curatorCache() throws InterruptedException {
        CuratorCache cache = CuratorCache.build(connect(), znodes.list());
        cache.start();
        return cache("CuratorCache", cache::get, cache);
    }

    private Recipe cache(String name, Function<String, Optional<ChildData>> cached, Closeable end) {
        Recipe.Follows follows = mark -> cached.apply(znodes.child(mark)).isPresent()
                && cached.apply(znodes.child(Znodes.FIRST))
                        .filter(first -> mark.equals(new String(first.getData(), UTF_8)))
                        .isPresent();
        return new Recipe(name, follows, end);
    }

    private Recipe serviceCache() throws Exception {
        ServiceCache<String> cache =
                discovery().serviceCacheBuilder().name(Znodes.LIST).build();
        cache.start();
        // The first child and the newest one both have the mark as their data.
        Recipe.Follows follows = mark -> cache.getInstances().stream()
                        .filter(each -> each.getId().equals(mark))
                        .count()
                == 2;
        return new Recipe("ServiceCache", follows, cache);
    }

    private ServiceDiscovery<String> discovery() throws Exception {
        ServiceDiscovery<String> discovery = ServiceDiscoveryBuilder.builder(String.class)
                .client(connect())
                .basePath(znodes.root())
                .serializer(new IdSerializer())
                .build();
        discovery.start();
        return discovery;
    }

    /** Takes and releases a lock again and again, whatever fails. */
    private Recipe lock(Supplier<String> mark) throws InterruptedException {
        InterProcessMutex mutex = new InterProcessMutex(connect(), znodes.lock());
        AtomicReference<String> heldAt = new AtomicReference<>("");
        Thread thread = new Thread(() -> contend(mutex, mark, heldAt), "recipe-lock");
        thread.setDaemon(true);
        thread.start();
        return new Recipe("InterProcessMutex", wanted -> wanted.equals(heldAt.get()), thread::interrupt);
    }

    private static void contend(InterProcessMutex mutex, Supplier<String> mark, AtomicReference<String> heldAt) {
        try {
            while (true) {
                String before = mark.get();
                if (acquires(mutex)) {
                    heldAt.set(before);
                    // Curator goes on deleting the znode in the background if this fails.
                    RecipeSet.succeeds(mutex::release);
                }
                TimeUnit.MILLISECONDS.sleep(2L * RETRY_MS);
            }
        } catch (InterruptedException | IllegalStateException closed) {
            // The recipe or its client has ended. An earlier end shows as a lock that does not recover.
            heldAt.set("");
        }
    }

    private static boolean acquires(InterProcessMutex mutex) throws InterruptedException {
        try {
            return RecipeSet.succeeds(mutex::acquire);
        } catch (NullPointerException noPath) {
            // Curator 5.9.0 fails like this if the retry of its create loses the connection too.
            return false;
        }
    }

    /** Starts the recipes that keep an ephemeral in place, which {@code witness} looks for. */
    List<Recipe> startMembers(CuratorFramework witness) throws Exception {
        List<Recipe> recipes = new ArrayList<>();
        PersistentNode node = new PersistentNode(connect(), CreateMode.EPHEMERAL, false, znodes.member(), new byte[0]);
        node.start();
        recipes.add(Recipe.of("PersistentNode", () -> exists(witness, znodes.member()), node));
        ServiceDiscovery<String> discovery = discovery();
        discovery.registerService(instance("own", "instance"));
        recipes.add(Recipe.of("ServiceDiscovery", () -> exists(witness, znodes.registration()), discovery));
        return recipes;
    }

    private static boolean exists(CuratorFramework witness, String path) {
        try {
            return witness.getZookeeperClient().getZooKeeper().exists(path, false) != null;
        } catch (KeeperException unknown) {
            return false;
        } catch (Exception failed) {
            throw new IllegalStateException("cannot look for " + path, failed);
        }
    }

    /** Returns a latch with a connected client. The caller starts and closes it. */
    LeaderLatch latch() throws InterruptedException {
        return new LeaderLatch(connect(), znodes.latch());
    }

    private static ServiceInstance<String> instance(String service, String id) {
        return new ServiceInstance<>(service, id, "127.0.0.1", 1, null, null, 0, ServiceType.DYNAMIC, null, true);
    }

    @Override
    public void close() {
        clients.parallelStream().forEach(CuratorFramework::close);
    }

    /** Stores only the id of an instance, so that any child of the list is one. */
    private static final class IdSerializer implements InstanceSerializer<String> {
        @Override
        public byte[] serialize(ServiceInstance<String> instance) {
            return instance.getId().getBytes(UTF_8);
        }

        @Override
        public ServiceInstance<String> deserialize(byte[] bytes) {
            return instance(Znodes.LIST, new String(bytes, UTF_8));
        }
    }
}
