package io.paddock.server.config;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Everything other than its text on which a configuration depends. It is passed in, so that parsing is a pure function.
 *
 * @param systemProperties the system properties; those that start with {@code zookeeper.} are settings
 * @param files reads {@code myid} and the other files that the configuration names
 * @param heapBytesMax the maximum heap of this process
 */
public record ConfigEnvironment(Map<String, String> systemProperties, TextFiles files, long heapBytesMax) {
    /** Copies the properties. */
    public ConfigEnvironment {
        systemProperties = Map.copyOf(systemProperties);
    }

    /** Reads small text files. */
    @FunctionalInterface
    public interface TextFiles {
        /**
         * Returns the text of the file, or empty if it does not exist.
         *
         * @throws ConfigException if it exists but cannot be read
         */
        Optional<String> read(Path path) throws ConfigException;

        /** Returns whether the file exists. */
        default boolean exists(Path path) throws ConfigException {
            return read(path).isPresent();
        }
    }
}
