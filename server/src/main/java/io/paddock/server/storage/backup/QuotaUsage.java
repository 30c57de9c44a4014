package io.paddock.server.storage.backup;

import io.paddock.path.ZnodePath;
import io.paddock.quota.QuotaPaths;
import io.paddock.quota.QuotaTable;
import io.paddock.quota.QuotaText;
import io.paddock.store.StateEditor;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeStat;
import java.util.function.UnaryOperator;

/** Takes the ephemerals of a backup out of the usage of its quotas. Not thread-safe. */
final class QuotaUsage {

    private final QuotaTable quotas = new QuotaTable();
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
        change(path, used -> used.plus(-1, -dataLength));
    }

    /** Subtracts what only a strict quota counts. */
    void subtractStrictSize(String path, int bytes) {
        change(path, used -> used.isStrict() ? used.plus(0, -bytes) : used);
    }

    /** As when a znode is deleted, only the nearest quota counts it. */
    private void change(String path, UnaryOperator<QuotaText> change) {
        String root = path;
        while (!ZnodePath.isRoot(root) && !quotas.hasLimits(root)) {
            root = ZnodePath.parentOf(root);
        }
        String usage = QuotaPaths.usageOf(root);
        if (ZnodePath.isRoot(root) || !state.znode(usage).exists()) {
            return;
        }
        Bytes data = change.apply(QuotaText.parse(state.data(usage))).toBytes();
        ZnodeStat stat = state.znode(usage).stat();
        state.replace(usage, stat.withData(data.length(), stat.version(), stat.mzxid(), stat.mtimeMs()), data);
    }
}
