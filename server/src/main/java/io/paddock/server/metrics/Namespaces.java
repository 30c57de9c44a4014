package io.paddock.server.metrics;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Counts reads, writes and quota errors by namespace, which is the first element of a path, or the root of a tenant. Sizes are those of ZooKeeper
 * 3.9.5. Thread-safe. Only the first use of a namespace takes a lock.
 */
public final class Namespaces {
    /** The number of namespaces that get a label of their own. */
    public static final int LABELS_MAX = 100;

    /** The label of all further namespaces, and of those with long names. */
    public static final String OTHER = "_other";

    private static final int NAME_CHARS_MAX = 100;
    private static final int STAT_BYTES = 68;
    private static final int SLOT_BITS = 9;
    private static final int SLOTS = 1 << SLOT_BITS;
    private static final int HASH_FACTOR = 0x9e3779b9;

    private volatile Table table = new Table();

    private volatile Tenants tenants = new Tenants(Map.of(), new int[0]);

    /** @param depths the numbers of elements that their roots have */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Tenants(Map<String, Counts> byRoot, int[] depths) {}

    /** The metrics of one label. */
    public record Counts(String label, Summary reads, Summary writes, LongAdder quotaErrors) {
        private Counts(String label) {
            this(label, new Summary(), new Summary(), new LongAdder());
        }
    }

    /** Gives each of these subtrees a label of its own, which is its path without the first slash. */
    public synchronized void useTenants(Collection<String> roots) {
        Map<String, Counts> byRoot = new HashMap<>();
        roots.forEach(root -> byRoot.put(
                root, Objects.requireNonNullElseGet(tenants.byRoot().get(root), () -> new Counts(root.substring(1)))));
        int[] depths = roots.stream()
                .mapToInt(root ->
                        (int) root.chars().filter(letter -> letter == '/').count())
                .distinct()
                .sorted()
                .toArray();
        tenants = new Tenants(byRoot, depths);
    }

    private Counts of(String path) {
        Tenants known = tenants;
        int end = 0;
        int reached = 0;
        for (int depth : known.depths()) {
            for (; reached < depth && end < path.length(); reached++) {
                int slash = path.indexOf('/', end + 1);
                end = slash < 0 ? path.length() : slash;
            }
            Counts found = known.byRoot().get(path.substring(0, end));
            if (found != null) {
                return found;
            }
        }
        return table.of(path);
    }

    /** A read of an existing znode has returned so many bytes of data or names. */
    public void read(String path, long bytes) {
        if (path.length() > 1) {
            of(path).reads().add(path.length() + bytes + STAT_BYTES);
        }
    }

    /** A znode was created, deleted or set, with so many bytes of data. */
    public void written(String path, long bytes) {
        if (path.length() > 1) {
            of(path).writes().add(path.length() + bytes);
        }
    }

    /** A quota has rejected a write. */
    public void quotaExceeded(String path) {
        if (path.length() > 1) {
            of(path).quotaErrors().increment();
        }
    }

    /** Returns the number of writes that quotas have rejected, in all namespaces. */
    public long quotaErrors() {
        return all().stream().mapToLong(counts -> counts.quotaErrors().sum()).sum();
    }

    /** Returns the label of a path, which may become a new one. */
    public String labelOf(String path) {
        return of(path).label();
    }

    /** Returns the metrics, sorted by label. */
    public List<Counts> all() {
        Map<String, Counts> ofTenants = tenants.byRoot();
        Stream<Counts> others = IntStream.range(0, SLOTS)
                .mapToObj(table.slots::get)
                .filter(counts -> counts != null && !ofTenants.containsKey("/" + counts.label()));
        return Stream.concat(others, ofTenants.values().stream())
                .sorted(Comparator.comparing(Counts::label))
                .toList();
    }

    /** Forgets the labels too, so that those of deleted znodes make room. */
    synchronized void reset() {
        table = new Table();
        Set<String> roots = tenants.byRoot().keySet();
        tenants = new Tenants(Map.of(), new int[0]);
        useTenants(roots);
    }

    /** A hash table that only grows, and finds a part of a path without a copy of it. */
    private static final class Table {
        private final AtomicReferenceArray<Counts> slots = new AtomicReferenceArray<>(SLOTS);
        private final AtomicInteger labels = new AtomicInteger();
        private final Counts other = new Counts(OTHER);

        Table() {
            slots.set(slotOf("/" + OTHER, OTHER.length()), other);
        }

        Counts of(String path) {
            int slash = path.indexOf('/', 1);
            int length = (slash < 0 ? path.length() : slash) - 1;
            if (length > NAME_CHARS_MAX) {
                return other;
            }
            boolean isFull = labels.get() == LABELS_MAX;
            int slot = slotOf(path, length);
            Counts found = slots.get(slot);
            // Another thread may have just taken a free slot for another name.
            if (found != null && isOf(found, path, length)) {
                return found;
            }
            return isFull ? other : add(path, length);
        }

        private synchronized Counts add(String path, int length) {
            int slot = slotOf(path, length);
            if (slots.get(slot) == null && labels.get() < LABELS_MAX) {
                slots.set(slot, new Counts(path.substring(1, 1 + length)));
                labels.incrementAndGet();
            }
            return Objects.requireNonNullElse(slots.get(slot), other);
        }

        /** Returns the slot with this namespace, or the free one for it. */
        private int slotOf(String path, int length) {
            int hash = 0;
            for (int i = 1; i <= length; i++) {
                hash = 31 * hash + path.charAt(i);
            }
            int slot = (hash * HASH_FACTOR) >>> (Integer.SIZE - SLOT_BITS);
            for (Counts taken = slots.get(slot); taken != null && !isOf(taken, path, length); taken = slots.get(slot)) {
                slot = (slot + 1) % SLOTS;
            }
            return slot;
        }

        private static boolean isOf(Counts counts, String path, int length) {
            return counts.label().length() == length && path.startsWith(counts.label(), 1);
        }
    }
}
