package io.paddock.examples;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.cache.ChildData;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;

/** Prints a setting at the start and whenever it changes. */
public final class Configuration {
    private static final String PATH = "/config/greeting";

    private Configuration() {}

    /** Takes the connect string, and runs until the process is stopped. */
    public static void main(String[] arguments) throws Exception {
        // The cache keeps its last value while disconnected, and reads the znode again after each reconnect.
        try (CuratorFramework client = Sessions.open(arguments[0]);
                CuratorCache cache = CuratorCache.build(client, PATH, CuratorCache.Options.SINGLE_NODE_CACHE)) {
            CuratorCacheListener listener = CuratorCacheListener.builder()
                    .forInitialized(() -> print(cache))
                    .forAll((type, before, after) -> print(cache))
                    .afterInitialized()
                    .build();
            cache.listenable().addListener(listener);
            cache.start();
            Thread.currentThread().join();
        }
    }

    private static void print(CuratorCache cache) {
        String value = cache.get(PATH)
                .map(ChildData::getData)
                .map(data -> new String(data, UTF_8))
                .orElse("(not set)");
        System.out.println("greeting: " + value);
    }
}
