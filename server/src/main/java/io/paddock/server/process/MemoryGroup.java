package io.paddock.server.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files of a Linux control group that may limit the memory of this process. They need not exist.
 *
 * @param totalPrefix begins the lines of {@link #statistics} that include the groups below
 */
public record MemoryGroup(Path limit, Path usage, String totalPrefix) {
    /** The file that names the groups of this process. */
    public static final String MEMBERSHIP = "/proc/self/cgroup";

    /**
     * Returns the groups of this process and all their parents, in both versions of cgroups. In a container, the root may be
     * the only one that is visible.
     *
     * @param membership the content of {@link #MEMBERSHIP}
     */
    public static List<MemoryGroup> withParents(String membership) {
        List<MemoryGroup> groups = new ArrayList<>();
        for (Path group : directories("/sys/fs/cgroup", membership, "0:")) {
            groups.add(new MemoryGroup(group.resolve("memory.max"), group.resolve("memory.current"), ""));
        }
        for (Path group : directories("/sys/fs/cgroup/memory", membership, "[0-9]+:(?:[a-z_]+,)*memory(?:,[a-z_]+)*")) {
            groups.add(new MemoryGroup(
                    group.resolve("memory.limit_in_bytes"), group.resolve("memory.usage_in_bytes"), "total_"));
        }
        return groups;
    }

    private static List<Path> directories(String mount, String membership, String hierarchy) {
        Matcher line = Pattern.compile("(?m)^" + hierarchy + ":(/.*)").matcher(membership);
        List<Path> directories = new ArrayList<>();
        for (Path group = Path.of(line.find() ? line.group(1) : "/"); group != null; group = group.getParent()) {
            directories.add(Path.of(mount + group));
        }
        return directories;
    }

    /** Returns the file that divides the usage into kinds. */
    public Path statistics() {
        return limit.resolveSibling("memory.stat");
    }
}
