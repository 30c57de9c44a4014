package io.paddock.machine;

import static io.paddock.quota.QuotaExcess.Measure.BYTES;
import static io.paddock.quota.QuotaExcess.Measure.COUNT;

import io.paddock.path.ZnodePath;
import io.paddock.quota.QuotaExcess;
import io.paddock.quota.QuotaExcess.Measure;
import io.paddock.quota.QuotaPaths;
import io.paddock.quota.QuotaTable;
import io.paddock.quota.QuotaText;
import io.paddock.store.StateStore;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;

/**
 * Counts the usage of quotas and checks their limits, as ZooKeeper 3.9.5 does: only the nearest quota above a znode
 * counts, and updates of the usage do not change the version of its znode. Only for the apply thread.
 *
 * <p>In contrast to ZooKeeper, a request sees the usage after all requests before it, including earlier parts of the
 * same multi. So limits are exact.
 */
final class QuotaAccounting {

    private static final String NONE = "";

    private final StateStore store;
    private final Overlay overlay;
    private final QuotaTable published;
    private final CostMeter meter;

    /** The limits that the entry has exceeded, with the last value of each. */
    private final Map<String, QuotaExcess> excesses = new LinkedHashMap<>();

    /** Subtrees whose limits the entry has set or removed, or tried to. */
    private final NavigableSet<String> touched = new TreeSet<>();

    QuotaAccounting(StateStore store, Overlay overlay, QuotaTable published, CostMeter meter) {
        this.meter = meter;
        this.store = store;
        this.overlay = overlay;
        this.published = published;
    }

    /** Forgets the entry's changes after they are published. */
    void clear() {
        if (!touched.isEmpty()) {
            touched.clear();
        }
    }

    /** Returns the limits that were exceeded since the last call, once per limit. */
    List<QuotaExcess> takeExcesses() {
        if (excesses.isEmpty()) {
            return List.of();
        }
        List<QuotaExcess> taken = List.copyOf(excesses.values());
        excesses.clear();
        return taken;
    }

    /**
     * Returns whether this much more at {@code path} exceeds a hard limit. Exceeding a soft limit is recorded but
     * allowed. If both are set, only the hard limit counts.
     */
    boolean wouldExceed(String path, long moreCount, long moreBytes) {
        String root = nearest(path);
        if (root.equals(NONE)) {
            return false;
        }
        Pending usage = overlay.reach(QuotaPaths.usageOf(root));
        if (!usage.exists()) {
            return false;
        }
        QuotaText limits = QuotaText.parse(overlay.dataOf(overlay.reach(QuotaPaths.limitsOf(root))));
        QuotaText used = QuotaText.parse(overlay.dataOf(usage));
        return (moreCount != 0
                        && isOver(root, COUNT, used.count() + moreCount, limits.countHardLimit(), limits.count()))
                || (moreBytes != 0
                        && isOver(root, BYTES, used.bytes() + moreBytes, limits.bytesHardLimit(), limits.bytes()));
    }

    private boolean isOver(String root, Measure measure, long current, long hardLimit, long softLimit) {
        boolean isHard = hardLimit > -1;
        long limit = isHard ? hardLimit : softLimit;
        if (limit <= -1 || current <= limit) {
            return false;
        }
        excesses.put(measure + root, new QuotaExcess(root, measure, current, limit, isHard));
        return isHard;
    }

    /** Counts a new znode. */
    void created(String path, int length) {
        noteLimits(path);
        if (QuotaPaths.isUsage(path)) {
            recount(QuotaPaths.rootOf(path), path);
        }
        add(path, 1, length);
    }

    /** Counts a deleted znode. */
    void removed(String path, int length) {
        noteLimits(path);
        add(path, -1, -(long) length);
    }

    /** Counts a change of the data's length. */
    void grown(String path, long moreBytes) {
        add(path, 0, moreBytes);
    }

    private void noteLimits(String path) {
        if (QuotaPaths.isLimits(path)) {
            touched.add(QuotaPaths.rootOf(path));
        }
    }

    private void add(String path, long moreCount, long moreBytes) {
        String root = nearest(path);
        if (root.equals(NONE)) {
            return;
        }
        Pending usage = overlay.reach(QuotaPaths.usageOf(root));
        if (usage.exists()) {
            rewrite(usage, QuotaText.parse(overlay.dataOf(usage)).plus(moreCount, moreBytes));
        }
    }

    private void rewrite(Pending usage, QuotaText text) {
        Bytes data = text.toBytes();
        ZnodeStat stat = usage.znode().stat();
        overlay.replace(usage, stat.withData(data.length(), stat.version(), stat.mzxid(), stat.mtimeMs()), data);
    }

    /**
     * Returns the nearest subtree with limits that contains {@code path}, or {@link #NONE}. Trying each ancestor would
     * take quadratic time in a deep tree. So it takes the last subtree before the path in the order of strings: each
     * subtree that contains the path is a prefix of both.
     */
    private String nearest(String path) {
        if (published.isEmpty() && touched.isEmpty()) {
            return NONE;
        }
        String at = path;
        while (at.length() > 1) {
            meter.addReached(at.length() / Cost.READ_AGAIN_DIVISOR);
            String before = floor(at);
            boolean isAbove = !before.equals(NONE) && ZnodePath.isWithin(at, before);
            if (isAbove && hasLimits(before)) {
                return before;
            }
            at = at.substring(0, at.lastIndexOf('/', isAbove ? before.length() - 1 : commonLength(at, before)));
        }
        return NONE;
    }

    private String floor(String path) {
        String ofPublished = published.floor(path);
        String ofTouched = Objects.requireNonNullElse(touched.floor(path), NONE);
        return ofTouched.compareTo(ofPublished) > 0 ? ofTouched : ofPublished;
    }

    private static int commonLength(String one, String other) {
        int length = 0;
        while (length < one.length() && length < other.length() && one.charAt(length) == other.charAt(length)) {
            length++;
        }
        return length;
    }

    private boolean hasLimits(String root) {
        return touched.contains(root) ? overlay.reach(QuotaPaths.limitsOf(root)).exists() : published.hasLimits(root);
    }

    /** Counts a whole subtree again: the published znodes, and then the changes of the entry. */
    private void recount(String root, String usagePath) {
        // Even for a small subtree, the store searches its unwritten changes.
        meter.addReached(Cost.RECOUNT);
        Sum sum = new Sum();
        Znode top = store.znode(root);
        sum.add(top, 1);
        if (top.stat().numChildren() > 0) {
            store.forEachDescendant(root, path -> {
                Znode znode = store.znode(path);
                meter.addReached(
                        Cost.COUNTED_ZNODE + (path.length() + Cost.ofAcl(znode.acl())) / Cost.READ_AGAIN_DIVISOR);
                sum.add(znode, 1);
            });
        }
        overlay.forEach(pending -> {
            if (ZnodePath.isWithin(pending.path, root)) {
                sum.add(pending.stored, -1);
                sum.add(pending.znode(), 1);
            }
        });
        rewrite(overlay.reach(usagePath), QuotaText.usage(sum.count, sum.bytes));
    }

    /** A number of znodes and of bytes. */
    private static final class Sum {
        private long count;
        private long bytes;

        void add(Znode znode, int times) {
            if (znode.exists()) {
                count += times;
                bytes += (long) times * znode.stat().dataLength();
            }
        }
    }
}
