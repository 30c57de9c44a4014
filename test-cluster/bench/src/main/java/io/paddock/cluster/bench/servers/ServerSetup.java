package io.paddock.cluster.bench.servers;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings of servers that the benchmark starts.
 *
 * @param size the number of servers; 1 means a standalone server
 * @param heap the maximum heap of each server, in the format of {@code -Xmx}
 * @param config additional settings for zoo.cfg
 * @param roundTrip the delay of a message and its reply between two servers
 * @param environment additional variables of the processes
 */
public record ServerSetup(
        int size, String heap, Map<String, String> config, Duration roundTrip, Map<String, String> environment) {
    /** Checks the number of servers and copies the settings. */
    public ServerSetup {
        if (size < 1) {
            throw new IllegalArgumentException("expected at least one server but got " + size);
        }
        config = Map.copyOf(config);
    }

    /** Creates settings without additional variables. */
    public ServerSetup(int size, String heap, Map<String, String> config, Duration roundTrip) {
        this(size, heap, config, roundTrip, Map.of());
    }

    /** Creates settings without a delay. */
    public ServerSetup(int size, String heap, Map<String, String> config) {
        this(size, heap, config, Duration.ZERO);
    }

    /** Returns a copy with another number of servers. */
    public ServerSetup withSize(int newSize) {
        return new ServerSetup(newSize, heap, config, roundTrip, environment);
    }

    /** Returns a copy with one more setting for zoo.cfg. */
    public ServerSetup with(String key, String value) {
        Map<String, String> more = new TreeMap<>(config);
        more.put(key, value);
        return new ServerSetup(size, heap, more, roundTrip, environment);
    }
}
