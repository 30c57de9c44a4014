package io.paddock.server.migration.command;

import io.paddock.server.migration.command.MigrationCheck.Finding;
import io.paddock.server.migration.command.MigrationCheck.Level;
import io.paddock.server.process.MemoryGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Compares Paddock's need for memory with what the machine, or its container, has left next to ZooKeeper.
 *
 * @param root the directory that contains {@code proc} and {@code sys}
 */
record FreeMemory(Path root) {
    /** About what a server with an empty tree needs in addition to its heap and cache. */
    private static final long BASE_BYTES = 150L << 20;

    /** Heap and cache fill only with use, so exceeding the free memory with them is a risk and no certain failure. */
    Finding compareWith(long heapAndCacheBytes) throws IOException {
        Optional<Long> availableKib = number(Path.of("/proc/meminfo"), "MemAvailable:");
        if (availableKib.isEmpty()) {
            return new Finding(Level.CHANGES, "cannot see how much memory is free next to ZooKeeper");
        }
        long inContainer = Long.MAX_VALUE;
        for (MemoryGroup group : MemoryGroup.withParents(textOf(Path.of(MemoryGroup.MEMBERSHIP)))) {
            inContainer = Math.min(inContainer, leftIn(group));
        }
        // This process ends before the server starts.
        long own = number(Path.of("/proc/self/status"), "RssAnon:").orElse(0L) << 10;
        long free = Math.min(availableKib.get() << 10, inContainer) + own;
        long needed = BASE_BYTES + heapAndCacheBytes;
        String text = "Paddock may use " + (needed >> 20) + " MB of memory, and " + (free >> 20) + " MB are free";
        if (free >= needed) {
            return new Finding(Level.OK, text);
        }
        return new Finding(
                free < BASE_BYTES ? Level.PREVENTS : Level.CHANGES,
                text + ", so the kernel may kill it or ZooKeeper: lower PADDOCK_HEAP, or free some memory");
    }

    private long leftIn(MemoryGroup group) throws IOException {
        Optional<Long> limit = number(group.limit(), "");
        long cached = number(group.statistics(), group.totalPrefix() + "inactive_file")
                        .orElse(0L)
                + number(group.statistics(), group.totalPrefix() + "active_file")
                        .orElse(0L);
        return limit.isEmpty()
                ? Long.MAX_VALUE
                : limit.get() - number(group.usage(), "").orElse(0L) + cached;
    }

    /** A number of 19 digits stands for no limit. */
    private Optional<Long> number(Path file, String label) throws IOException {
        return Pattern.compile("(?m)^" + label + "\\s*(\\d{1,18})\\b")
                .matcher(textOf(file))
                .results()
                .map(match -> Long.valueOf(match.group(1)))
                .findFirst();
    }

    private String textOf(Path absolute) throws IOException {
        Path file = Path.of(root.toString(), absolute.toString());
        return Files.isReadable(file) ? Files.readString(file) : "";
    }
}
