package io.paddock.server.storage.zookeeper;

import io.paddock.machine.StateBuilder;
import io.paddock.path.ZnodePath;
import io.paddock.quota.QuotaPaths;
import io.paddock.quota.QuotaText;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeStat;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Counts the usage of quotas in a tree that is being copied. That in ZooKeeper's files is out of date. Not thread-safe. */
final class QuotaUsages {

    private final StateBuilder state;
    private final Map<String, Usage> usages = new HashMap<>();
    private int rootLengthMax;

    private static final class Usage {
        private long count;
        private long bytes;

        private void add(long moreCount, long moreBytes) {
            count += moreCount;
            bytes += moreBytes;
        }
    }

    QuotaUsages(StateBuilder state) {
        this.state = state;
    }

    /** Counts the subtrees of all quotas. */
    void countAll() {
        state.descendants(ZnodePath.QUOTA).forEach(this::countIfUsage);
    }

    void created(String path, int length) {
        add(path, 1, length);
        countIfUsage(path);
    }

    void deleted(String path, int length) {
        if (QuotaPaths.isUsage(path)) {
            usages.remove(QuotaPaths.rootOf(path));
        }
        add(path, -1, -(long) length);
    }

    /** Adds to every quota above the znode, as ZooKeeper does when it starts. */
    void add(String path, long moreCount, long moreBytes) {
        for (int end = Math.min(path.length(), rootLengthMax); end > 1; end = path.lastIndexOf('/', end - 1)) {
            Usage usage = end == path.length() || path.charAt(end) == '/' ? usages.get(path.substring(0, end)) : null;
            if (usage != null) {
                usage.add(moreCount, moreBytes);
            }
        }
    }

    private void countIfUsage(String path) {
        if (!QuotaPaths.isUsage(path)) {
            return;
        }
        String root = QuotaPaths.rootOf(path);
        Usage usage = new Usage();
        if (state.znode(root).exists()) {
            Consumer<String> counter =
                    below -> usage.add(1, state.znode(below).stat().dataLength());
            counter.accept(root);
            state.forEachDescendant(root, counter);
        }
        usages.put(root, usage);
        rootLengthMax = Math.max(rootLengthMax, root.length());
    }

    /** Writes each usage into its znode. */
    void write() {
        usages.forEach((root, usage) -> {
            String path = QuotaPaths.usageOf(root);
            Bytes data = QuotaText.usage(usage.count, usage.bytes).toBytes();
            ZnodeStat stat = state.znode(path).stat();
            state.replace(path, stat.withData(data.length(), stat.version(), stat.mzxid(), stat.mtimeMs()), data);
        });
    }
}
