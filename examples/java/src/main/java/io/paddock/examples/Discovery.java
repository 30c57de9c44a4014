package io.paddock.examples;

import java.util.stream.Collectors;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheAccessor;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.framework.recipes.nodes.PersistentNode;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.CreateMode;

/** Registers one instance of a service, and prints all instances whenever they change. */
public final class Discovery {
    private static final String PATH = "/services/billing";

    private Discovery() {}

    /** Takes the connect string and this instance's address, and runs until the process is stopped. */
    public static void main(String[] arguments) throws Exception {
        String ownPath = ZKPaths.makePath(PATH, arguments[1]);
        // PersistentNode creates the ephemeral again whenever it is missing, as after a session expiry.
        try (CuratorFramework client = Sessions.open(arguments[0]);
                PersistentNode registration =
                        new PersistentNode(client, CreateMode.EPHEMERAL, false, ownPath, new byte[0]);
                CuratorCache cache = CuratorCache.build(client, PATH)) {
            CuratorCacheListener listener = CuratorCacheListener.builder()
                    .forInitialized(() -> print(cache))
                    .forAll((type, before, after) -> print(cache))
                    .afterInitialized()
                    .build();
            cache.listenable().addListener(listener);
            registration.start();
            cache.start();
            Thread.currentThread().join();
        }
    }

    private static void print(CuratorCache cache) {
        String addresses = cache.stream()
                .filter(CuratorCacheAccessor.parentPathFilter(PATH))
                .map(child -> ZKPaths.getNodeFromPath(child.getPath()))
                .sorted()
                .collect(Collectors.joining(" "));
        System.out.println("instances: " + addresses);
    }
}
