package io.paddock.server.replica;

import io.paddock.command.RestoreBatch;
import io.paddock.machine.CoordinationMachine;
import io.paddock.machine.StateBuilder;
import io.paddock.server.files.DataDirectory;
import io.paddock.server.files.PrivateFiles;
import io.paddock.server.migration.SnapshotRestore;
import io.paddock.store.Position;
import io.paddock.store.StateStore;
import io.paddock.store.WriteBehindStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the store for a snapshot that an operator has uploaded, next to the current one. Every server does this when it
 * applies the same log entry, with the same result. The origins stay, and with them the format of the ensemble.
 *
 * <p>Owned by the apply thread, except for {@link #refusal}.
 */
public final class StateRestorer {

    private static final Logger LOG = LoggerFactory.getLogger(StateRestorer.class);

    private final Path work;
    private final Replica.StoreOpener opener;
    private volatile String refusal = "";

    /**
     * @param work a folder for the unfinished store
     * @param opener opens an empty store there
     */
    public StateRestorer(Path work, Replica.StoreOpener opener) {
        this.work = work;
        this.opener = opener;
    }

    /**
     * Builds the store.
     *
     * @param machine the current state, in {@code current}
     * @param target the folder of the new store, which is complete or missing even if the machine crashes
     * @return false if the snapshot is refused; then there is no new store
     */
    boolean build(CoordinationMachine machine, StateStore current, long upload, Path target) throws IOException {
        long begin = System.nanoTime();
        LOG.info("restoring a snapshot, as an operator requested; writes wait until it is done");
        DataDirectory.delete(work);
        PrivateFiles.claimFolder(work);
        Position position = machine.position();
        try (StateStore next = opener.open(work)) {
            StateBuilder state = new StateBuilder(next, position.term(), position.index());
            machine.forEachOrigin((server, incarnation, sequence) -> {
                if (server != RestoreBatch.ORIGIN) {
                    state.addOrigin(server, incarnation, sequence);
                }
            });
            state.addOrigin(RestoreBatch.ORIGIN, upload, RestoreBatch.RESTORED);
            SnapshotRestore.build(current, position, upload, state);
            refusal = "";
        } catch (SnapshotRestore.RefusedException damaged) {
            LOG.warn("the snapshot is not restored: {}", damaged.getMessage());
            refusal = damaged.getMessage();
        }
        if (refusal.isEmpty()) {
            WriteBehindStore.restoreFrom(work, target);
            LOG.info("restored the snapshot in {} ms", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
        }
        DataDirectory.delete(work);
        return refusal.isEmpty();
    }

    /** Returns why this server has refused the last snapshot, or an empty text. Any thread. */
    public String refusal() {
        return refusal;
    }
}
