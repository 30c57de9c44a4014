package io.paddock.cluster.bench.servers;

import io.paddock.cluster.bench.measure.BenchFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A limit on the memory of each server, including its page cache. Linux enforces it with cgroups of version 1 or 2.
 *
 * @param size the limit, such as {@code 1g}
 * @param parent the cgroup in which to create the servers' cgroups; by default that of this process, so that its limits
 *     still apply to them
 */
public record MemoryLimit(String size, Optional<Path> parent) {
    /** Creates a cgroup with this limit and without swap, and returns its directory, which the caller deletes. */
    Path createGroup(String name) {
        try {
            Path base = parent.isPresent() ? parent.get() : groupOf(Files.readString(Path.of("/proc/self/cgroup")));
            Path group = Files.createDirectory(base.resolve(name));
            try {
                limit(group);
            } catch (IOException e) {
                Files.delete(group);
                throw e;
            }
            return group;
        } catch (IOException e) {
            throw new BenchFailure(
                    "cannot create a cgroup of " + size + ": " + e
                            + "; pass --cgroup with a writable cgroup whose children have the memory controller,"
                            + " or --memory none to do without",
                    e);
        }
    }

    /** Returns the directory of the memory cgroup that the content of {@code /proc/self/cgroup} names. */
    static Path groupOf(String membership) {
        Matcher versionOne = Pattern.compile("(?m)^\\d+:memory:(.*)").matcher(membership);
        if (versionOne.find()) {
            return Path.of("/sys/fs/cgroup/memory", versionOne.group(1));
        }
        Matcher versionTwo = Pattern.compile("(?m)^0::(.*)").matcher(membership);
        return Path.of("/sys/fs/cgroup", versionTwo.find() ? versionTwo.group(1) : "");
    }

    private void limit(Path group) throws IOException {
        if (set(group.resolve("memory.max"), size)) {
            set(group.resolve("memory.swap.max"), "0");
        } else if (set(group.resolve("memory.limit_in_bytes"), size)) {
            set(group.resolve("memory.swappiness"), "0");
        } else {
            throw new IOException(group + " has no memory controller");
        }
    }

    private static boolean set(Path file, String value) throws IOException {
        boolean exists = Files.exists(file);
        if (exists) {
            Files.writeString(file, value);
        }
        return exists;
    }
}
