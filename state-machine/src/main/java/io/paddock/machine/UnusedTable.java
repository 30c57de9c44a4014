package io.paddock.machine;

import io.paddock.command.ClockHistory;
import io.paddock.command.FormatFeature;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeOwner;
import io.paddock.tree.ZnodeStat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.ToLongFunction;

/**
 * The containers and TTL znodes. With this table, the leader finds the unused ones without reading the tree.
 *
 * <p>The apply thread writes it, and any thread may read it without a lock. Its contents lead to proposals only, which
 * are checked again when they are applied.
 */
final class UnusedTable {

    /** The memory for each znode in addition to its path. */
    private static final int ZNODE_BYTES = 160;

    /** Only the stats, because an ACL may be very long. */
    private final Map<String, ZnodeStat> znodes = new ConcurrentSkipListMap<>();

    private long heapBytes;

    void note(String path, Znode znode) {
        if (isWatched(znode) && znodes.put(path, znode.stat()) == null) {
            heapBytes += heapBytes(path);
        }
    }

    void noteRemoval(String path, Znode last) {
        if (isWatched(last) && znodes.remove(path) != null) {
            heapBytes -= heapBytes(path);
        }
    }

    /** Returns roughly how much memory the table takes. Requires the publish lock. */
    long heapBytes() {
        return heapBytes;
    }

    static long heapBytes(String path) {
        return ZNODE_BYTES + (long) path.length();
    }

    private static boolean isWatched(Znode znode) {
        long owner = znode.stat().owner();
        if (owner >= 0) {
            return false;
        }
        ZnodeOwner.Kind kind = ZnodeOwner.kindOf(owner);
        return kind == ZnodeOwner.Kind.CONTAINER || kind == ZnodeOwner.Kind.TTL;
    }

    /** See {@link CoordinationMachine#unused}. */
    List<String> unused(ToLongFunction<ZnodeStat> ageMs, long neverUsedMsMax, int limit) {
        List<String> paths = new ArrayList<>();
        for (Map.Entry<String, ZnodeStat> entry : znodes.entrySet()) {
            if (paths.size() == limit) {
                break;
            }
            if (isUnused(entry.getValue(), ageMs, neverUsedMsMax)) {
                paths.add(entry.getKey());
            }
        }
        return paths;
    }

    private static boolean isUnused(ZnodeStat stat, ToLongFunction<ZnodeStat> ageMs, long neverUsedMsMax) {
        if (stat.numChildren() > 0) {
            return false;
        }
        if (ZnodeOwner.kindOf(stat.owner()) == ZnodeOwner.Kind.TTL) {
            return ageMs.applyAsLong(stat) > ZnodeOwner.ttlMs(stat.owner());
        }
        return stat.childCreates() != 0 || (neverUsedMsMax > 0 && ageMs.applyAsLong(stat) > neverUsedMsMax);
    }

    /** Returns whether a TTL znode may have expired. Without steady times, only the leader knows the age of one that a wrong clock has dated ahead. */
    static boolean isOutlived(ZnodeStat stat, long nowMs, int format, ClockHistory clock) {
        if (clock.isKnown()) {
            return nowMs - clock.skewMs() - clock.writtenMs(stat.mzxid(), stat.mtimeMs())
                    > ZnodeOwner.ttlMs(stat.owner());
        }
        return nowMs - stat.mtimeMs() > ZnodeOwner.ttlMs(stat.owner())
                || (FormatFeature.TIME_SETBACK.isIn(format) && stat.mtimeMs() > nowMs);
    }
}
