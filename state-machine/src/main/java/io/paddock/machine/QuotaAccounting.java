package io.paddock.machine;

import static io.paddock.quota.QuotaExcess.Measure.BYTES;
import static io.paddock.quota.QuotaExcess.Measure.COUNT;

import io.paddock.acl.Acl;
import io.paddock.command.FormatFeature;
import io.paddock.path.ZnodePath;
import io.paddock.quota.QuotaExcess;
import io.paddock.quota.QuotaExcess.Measure;
import io.paddock.quota.QuotaPaths;
import io.paddock.quota.QuotaTable;
import io.paddock.quota.QuotaText;
import io.paddock.quota.StrictSize;
import io.paddock.store.StateStore;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeOwner;
import io.paddock.tree.ZnodeStat;
import java.util.HashMap;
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

    /** The quotas that the entry has used, by their subtrees. */
    private final Map<String, Quota> quotas = new HashMap<>();

    /**
     * The last look-up among the published quotas, which holds for all paths from {@link #lastFloor} to this one. A write
     * asks twice, and the next ones are mostly in the same subtree.
     */
    private String lastPath = NONE;

    private String lastFloor = NONE;
    private boolean knowsStrict;

    /** A change of the usage. Only a strict quota needs its {@link StrictSize}. */
    record Growth(int count, long dataBytes, long owner, Acl before, Acl after) {
        static Growth ofNew(long owner, Acl acl, int length) {
            return new Growth(1, length, owner, Acl.NONE, acl);
        }

        static Growth ofRemoved(Znode last) {
            return new Growth(-1, -(long) last.stat().dataLength(), last.stat().owner(), last.acl(), Acl.NONE);
        }

        static Growth ofData(long moreBytes) {
            return new Growth(0, moreBytes, ZnodeOwner.PERSISTENT, Acl.NONE, Acl.NONE);
        }

        static Growth ofAcl(Acl before, Acl after) {
            return new Growth(0, 0, ZnodeOwner.PERSISTENT, before, after);
        }

        private boolean isNone() {
            return count == 0 && dataBytes == 0 && before.equals(after);
        }

        private boolean isOfAcl() {
            return count == 0 && !after.equals(before);
        }

        private long bytes(String path, boolean isStrict) {
            if (!isStrict) {
                return dataBytes;
            }
            long ofZnodes = count == 0 ? 0 : count * StrictSize.withoutData(path, owner, Acl.NONE);
            return dataBytes + ofZnodes + StrictSize.of(after) - StrictSize.of(before);
        }
    }

    QuotaAccounting(StateStore store, Overlay overlay, QuotaTable published, CostMeter meter) {
        this.meter = meter;
        this.store = store;
        this.overlay = overlay;
        this.published = published;
    }

    void beginEntry(int format) {
        knowsStrict = FormatFeature.TENANTS.isIn(format);
    }

    /** Forgets the entry's changes after they are published. */
    void clear() {
        lastPath = NONE;
        if (!touched.isEmpty()) {
            touched.clear();
        }
        if (!quotas.isEmpty()) {
            quotas.clear();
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
     * Returns whether this growth at {@code path} exceeds a hard limit. Exceeding a soft limit is recorded but allowed. If
     * both are set, only the hard limit counts.
     *
     * @param isEnforced whether quotas apply that are not strict
     */
    boolean wouldExceed(String path, Growth growth, boolean isEnforced) {
        String root = (knowsStrict ? !growth.isNone() : isEnforced) ? nearest(path) : NONE;
        if (root.equals(NONE)) {
            return false;
        }
        Quota quota = quotas.computeIfAbsent(root, Quota::new);
        Pending usage = overlay.reach(quota.usage.path);
        if (!usage.exists()) {
            return false;
        }
        QuotaText limits = quota.limits.of(overlay.reach(quota.limits.path));
        QuotaText used = quota.usage.of(usage);
        boolean isStrict = knowsStrict && used.isStrict();
        if (!isEnforced && !isStrict) {
            return false;
        }
        long moreBytes = growth.bytes(path, isStrict);
        // ZooKeeper 3.9.5 also rejects a write that shrinks a subtree beyond its limit.
        boolean countsBytes = isStrict ? moreBytes > 0 : moreBytes != 0;
        return (growth.count() != 0
                        && isOver(root, COUNT, used.count() + growth.count(), limits.countHardLimit(), limits.count()))
                || (countsBytes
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
    void created(String path, Growth growth) {
        noteLimits(path);
        if (QuotaPaths.isUsage(path)) {
            recount(QuotaPaths.rootOf(path), path);
        }
        add(path, growth);
    }

    /** Counts a deleted znode. */
    void removed(String path, Znode last) {
        noteLimits(path);
        add(path, Growth.ofRemoved(last));
    }

    /** Counts a new ACL, unless it would exceed a strict quota. Returns whether it fits. */
    boolean takeAcl(String path, Acl before, Acl after) {
        Growth growth = Growth.ofAcl(before, after);
        if (wouldExceed(path, growth, false)) {
            return false;
        }
        if (knowsStrict && growth.bytes(path, true) != 0) {
            add(path, growth);
        }
        return true;
    }

    private void noteLimits(String path) {
        if (QuotaPaths.isLimits(path)) {
            touched.add(QuotaPaths.rootOf(path));
        }
    }

    /** Counts a change of a znode. */
    void add(String path, Growth growth) {
        // In earlier formats, such a change counts towards the cost of its entry.
        String root = knowsStrict && growth.isNone() ? NONE : nearest(path);
        if (root.equals(NONE)) {
            return;
        }
        ParsedText text = quotas.computeIfAbsent(root, Quota::new).usage;
        Pending usage = overlay.reach(text.path);
        if (usage.exists()) {
            QuotaText used = text.of(usage);
            boolean isStrict = knowsStrict && used.isStrict();
            if (isStrict || !growth.isOfAcl()) {
                QuotaText next = used.plus(growth.count(), growth.bytes(path, isStrict));
                rewrite(usage, next);
                text.remember(usage, next);
            }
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
        if (path.compareTo(lastPath) > 0 || path.compareTo(lastFloor) < 0) {
            lastPath = path;
            lastFloor = published.floor(path);
        }
        String ofTouched = Objects.requireNonNullElse(touched.floor(path), NONE);
        return ofTouched.compareTo(lastFloor) > 0 ? ofTouched : lastFloor;
    }

    private static int commonLength(String one, String other) {
        int length = 0;
        while (length < one.length() && length < other.length() && one.charAt(length) == other.charAt(length)) {
            length++;
        }
        return length;
    }

    /** Takes a result of {@link #floor}, which is either published or touched. */
    private boolean hasLimits(String root) {
        return !touched.contains(root)
                || overlay.reach(QuotaPaths.limitsOf(root)).exists();
    }

    /** Counts a whole subtree again: the published znodes, and then the changes of the entry. */
    private void recount(String root, String usagePath) {
        // Even for a small subtree, the store searches its unwritten changes.
        meter.addReached(Cost.RECOUNT);
        Sum sum = new Sum(knowsStrict
                && QuotaText.parse(overlay.dataOf(overlay.reach(usagePath))).isStrict());
        Znode top = store.znode(root);
        sum.add(root, top, 1);
        if (top.stat().numChildren() > 0) {
            store.forEachDescendant(root, path -> {
                Znode znode = store.znode(path);
                meter.addReached(
                        Cost.COUNTED_ZNODE + (path.length() + Cost.ofAcl(znode.acl())) / Cost.READ_AGAIN_DIVISOR);
                sum.add(path, znode, 1);
            });
        }
        overlay.forEach(pending -> {
            if (ZnodePath.isWithin(pending.path, root)) {
                sum.add(pending.path, pending.stored, -1);
                sum.add(pending.path, pending.znode(), 1);
            }
        });
        rewrite(
                overlay.reach(usagePath),
                sum.isStrict ? QuotaText.strictUsage(sum.count, sum.bytes) : QuotaText.usage(sum.count, sum.bytes));
    }

    /** The two znodes of a quota. */
    private final class Quota {
        private final ParsedText limits;
        private final ParsedText usage;

        Quota(String root) {
            limits = new ParsedText(QuotaPaths.limitsOf(root));
            usage = new ParsedText(QuotaPaths.usageOf(root));
        }
    }

    /** The text of a znode, parsed once for each of its states. Each change or rollback gives it another {@link Znode}. */
    private final class ParsedText {
        private final String path;
        private Znode state = Znode.ABSENT;
        private QuotaText text = QuotaText.UNSET;

        ParsedText(String path) {
            this.path = path;
        }

        @SuppressWarnings("ReferenceEquality")
        QuotaText of(Pending pending) {
            if (pending.znode() == state) {
                meter.addReached(state.stat().dataLength());
            } else {
                remember(pending, QuotaText.parse(overlay.dataOf(pending)));
            }
            return text;
        }

        void remember(Pending pending, QuotaText current) {
            state = pending.znode();
            text = current;
        }
    }

    /** A number of znodes and of bytes. */
    private static final class Sum {
        private final boolean isStrict;
        private long count;
        private long bytes;

        Sum(boolean isStrict) {
            this.isStrict = isStrict;
        }

        void add(String path, Znode znode, int times) {
            if (znode.exists()) {
                count += times;
                bytes -= times * Growth.ofRemoved(znode).bytes(path, isStrict);
            }
        }
    }
}
