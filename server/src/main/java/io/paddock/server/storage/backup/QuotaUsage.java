package io.paddock.server.storage.backup;

import io.paddock.path.ZnodePath;
import io.paddock.quota.QuotaPaths;
import io.paddock.quota.QuotaTable;
import io.paddock.quota.QuotaText;
import io.paddock.store.StateEditor;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeStat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Takes the ephemerals of a backup out of the usage of its quotas. Not thread-safe. */
final class QuotaUsage {

    private final QuotaTable quotas = new QuotaTable();
    private final Map<String, Long> strictBytes = new TreeMap<>();
    private final StateEditor state;

    QuotaUsage(StateEditor state) {
        this.state = state;
    }

    /** Takes the path of each restored znode, before the first {@link #subtract}. */
    void note(String path) {
        quotas.note(path);
    }

    boolean hasQuotas() {
        return !quotas.isEmpty();
    }

    void subtract(String path, int dataLength) {
        nearest(path).ifPresent(root -> subtract(state, root, 1, dataLength));
    }

    /** Adds up what only a strict quota counts of an ephemeral. */
    void noteStrictSize(String path, int bytes) {
        nearest(path).ifPresent(root -> strictBytes.merge(root, (long) bytes, Long::sum));
    }

    /** Writes those sums for {@link #subtractStrictSizes}. */
    void writeStrictSizes(Path file) throws IOException {
        try (PathFile sums = new PathFile(file)) {
            for (Map.Entry<String, Long> sum : strictBytes.entrySet()) {
                for (long rest = sum.getValue(); rest > 0; rest -= Integer.MAX_VALUE) {
                    sums.add(sum.getKey(), (int) Math.min(Integer.MAX_VALUE, rest));
                }
            }
        }
    }

    /** Only a format with strict quotas may do this, because servers of the previous release do not. */
    static void subtractStrictSizes(Path file, StateEditor state) throws IOException {
        PathFile.read(file, (root, bytes) -> {
            if (QuotaText.parse(state.data(QuotaPaths.usageOf(root))).isStrict()) {
                subtract(state, root, 0, bytes);
            }
        });
    }

    /** As when a znode is deleted, only the nearest quota counts it. */
    private Optional<String> nearest(String path) {
        String root = path;
        while (!ZnodePath.isRoot(root) && !quotas.hasLimits(root)) {
            root = ZnodePath.parentOf(root);
        }
        return !ZnodePath.isRoot(root) && state.znode(QuotaPaths.usageOf(root)).exists()
                ? Optional.of(root)
                : Optional.empty();
    }

    private static void subtract(StateEditor state, String root, int count, int bytes) {
        String usage = QuotaPaths.usageOf(root);
        Bytes data = QuotaText.parse(state.data(usage)).plus(-count, -bytes).toBytes();
        ZnodeStat stat = state.znode(usage).stat();
        state.replace(usage, stat.withData(data.length(), stat.version(), stat.mzxid(), stat.mtimeMs()), data);
    }
}
