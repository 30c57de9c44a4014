package io.paddock.server.ensemble.repair;

import io.paddock.raft.Checkpoint;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.LogPosition;
import io.paddock.raft.SnapshotFiles;
import io.paddock.raft.ratis.StoredLog;
import io.paddock.server.ensemble.replica.VerifiedSnapshots;
import io.paddock.server.storage.PrivateFiles;
import io.paddock.store.StoreCheck;
import io.paddock.store.WriteBehindStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replaces the store by a verified state on this server's disk, from which Raft applies the rest of the log. */
record StoreRebuild(DamagedFiles files, StoredLog log, SnapshotFiles snapshots) {

    private static final Logger LOG = LoggerFactory.getLogger(StoreRebuild.class);

    /** Returns the fetched snapshot that waits for its installation, if it includes the needed entry. */
    Optional<Checkpoint> fetched(long needed) throws IOException {
        return DurableFiles.exists(files.replacement())
                ? SnapshotFiles.open(files.replacement())
                        .newest()
                        .filter(found -> found.position().includes(needed))
                : Optional.empty();
    }

    /** Returns the newest sound checkpoint of this server that includes the needed entry. */
    Optional<Checkpoint> own(long needed, StoreCheck check) {
        return snapshots.newestFirst().stream()
                .filter(checkpoint -> checkpoint.position().includes(needed))
                .filter(checkpoint ->
                        VerifiedSnapshots.damageIn(checkpoint, check).isEmpty())
                .findFirst();
    }

    static boolean isSound(Checkpoint checkpoint) {
        return VerifiedSnapshots.damageIn(checkpoint, StoreCheck.COMPLETE).isEmpty();
    }

    /** Replaces the closed store by a verified snapshot of another server. */
    void fromFetched(Checkpoint fetched) throws IOException {
        // First, so that no start compares the old store with a log that is half replaced.
        files.setAsideStore();
        files.data().forgetPurge();
        Checkpoint copy = new Checkpoint(snapshots.unfinished(), fetched.position());
        WriteBehindStore.restoreFrom(fetched.directory(), copy.directory());
        log.adopt(copy, snapshots);
        finish("the snapshot of another server at entry " + fetched.position().index());
    }

    /** Replaces the closed store by a verified checkpoint, or by an empty one for {@link LogPosition#START}. */
    void fromOwn(LogPosition base) throws IOException {
        files.setAsideStore();
        for (Checkpoint checkpoint : snapshots.newestFirst()) {
            if (checkpoint.position().index() > base.index()) {
                snapshots.drop(checkpoint);
            }
        }
        finish(base.index() < 0 ? "its whole log" : "its checkpoint at entry " + base.index());
    }

    private void finish(String source) throws IOException {
        Path store = files.data().store(files.data().newestStore());
        snapshots.newest().ifPresent(base -> WriteBehindStore.restoreFrom(base.directory(), store));
        PrivateFiles.claimFolder(store);
        files.complete();
        DurableFiles.deleteTree(files.replacement());
        LOG.warn(
                "this server rebuilds its store from {}, and has moved the previous one to {}; check the disk",
                source,
                files.folder());
        files.deleteIfSpaceIsShort();
    }
}
