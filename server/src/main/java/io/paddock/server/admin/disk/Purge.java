package io.paddock.server.admin.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.paddock.command.ControlRecord;
import io.paddock.raft.DeviceReader;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.RaftNode;
import io.paddock.raft.SnapshotFiles;
import io.paddock.server.ensemble.Membership;
import io.paddock.server.ensemble.Replication;
import io.paddock.server.ensemble.protocol.DescribePurge;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.changes.ChangeFeed;
import io.paddock.server.storage.past.PastKeeper;
import io.paddock.session.Owner;
import io.paddock.store.StateStore;
import io.paddock.store.StoreException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out a {@link ControlRecord.Purge} on this server. Only the end is recorded, so it begins again after a
 * failure or a restart. One thread calls {@link #step}; the other methods are thread-safe.
 *
 * <p>A deleted value stays in log segments, tables, checkpoints and the change feed, all of which go only as whole files.
 * Removing single values would change committed entries, and so the outcome of a replay. Encrypting each znode with its
 * own key would slow every write.
 *
 * <p>The record numbers each purge, so a server that was down learns of it too. The server ends its open segment, rewrites
 * its store, and makes a snapshot. It checks that no earlier segment or checkpoint remains, and only then records the
 * number. After a snapshot from another server, it purges again, because the sender may not have finished.
 */
public final class Purge {

    private static final Logger LOG = LoggerFactory.getLogger(Purge.class);

    /** These may be the best copy or the way back, so only an operator deletes them. */
    private static final Pattern COPIES =
            Pattern.compile("damaged.*|replacement|takeover|version-2.*|zookeeper-(retired|before-paddock)");

    private enum Phase {
        END_SEGMENT,
        REWRITE_STORE,
        RELEASE_LOG
    }

    private final RaftNode raft;
    private final PastKeeper past;
    private final DataDirectory data;
    private final SnapshotFiles snapshots;
    private final PublishedState published;
    private final Optional<ChangeFeed> changes;
    private final LogMarks marks;
    private volatile long completed;
    private volatile String obstacle = "";
    private Phase phase = Phase.END_SEGMENT;
    private long number;

    /** The last entry that may have deleted data, and the last one at which a checkpoint may have. */
    private long logIndex;

    private long storeIndex;

    /** A snapshot from another server may replace this store by one with deleted data. */
    private int storeNumber;

    Purge(Replication replication, Membership membership, PublishedState published, Optional<ChangeFeed> changes)
            throws IOException {
        this.raft = replication.raft();
        this.past = replication.past();
        this.data = past.files().data();
        this.snapshots = membership.snapshots();
        this.published = published;
        this.changes = changes;
        this.marks = new LogMarks(replication.batcher(), new Owner(membership.id(), 0));
        String stored = DurableFiles.exists(data.purged())
                ? new String(DeviceReader.readOrZeros(data.purged()), ISO_8859_1).strip()
                : "";
        this.completed = stored.matches("\\d{1,18}") ? Long.parseLong(stored) : 0;
    }

    /** Returns whether this server has applied a purge that it has not completed. */
    public boolean isDue() {
        return published.machine().metadata().lastPurge() > completed();
    }

    /** See {@link DataDirectory#forgetPurge}. */
    private long completed() {
        return completed == 0 || Files.notExists(data.purged()) ? 0 : completed;
    }

    /** Returns the progress, and the directories that a purge leaves alone. */
    public DescribePurge.Reply describe() {
        Stream<Path> kept = Stream.of(data.root(), data.logRoot())
                .distinct()
                .flatMap(root -> Stream.ofNullable(root.toFile().listFiles()))
                .flatMap(Arrays::stream)
                .filter(file -> COPIES.matcher(file.getName()).matches())
                .map(File::toPath);
        return new DescribePurge.Reply(
                completed(),
                obstacle,
                Stream.concat(kept, data.temporary().stream())
                        .filter(path -> DataDirectory.bytesIn(path) > 0)
                        .map(Path::toString)
                        .sorted()
                        .toList());
    }

    /** Does the next step. The pause between two steps lets followers fetch the entries that it deletes. */
    void step(DiskSpace space) throws IOException, InterruptedException {
        if (marks.isPending()) {
            return;
        }
        try {
            obstacle = switch (phase) {
                case END_SEGMENT -> endSegment();
                case REWRITE_STORE -> rewriteStore(space);
                case RELEASE_LOG -> releaseLog(space);
            };
        } catch (IOException | StoreException failed) {
            obstacle = SystemErrors.explain(failed);
            throw failed;
        }
    }

    private String endSegment() throws IOException {
        // The entry with the purge sets the number before the position.
        published.lock().lockShared();
        try {
            number = published.machine().metadata().lastPurge();
            logIndex = published.machine().position().index();
        } finally {
            published.lock().unlockShared();
        }
        storeNumber = data.newestStore();
        raft.endSegment();
        marks.send();
        phase = Phase.REWRITE_STORE;
        return "";
    }

    private String rewriteStore(DiskSpace space) {
        if (!space.hasRoomToRewrite()) {
            return "its disk has no room for a second copy of the store";
        }
        if (!published.read(StateStore::rewrite)) {
            return "a backup or a check is reading its store";
        }
        changes.ifPresent(ChangeFeed::erase);
        storeIndex = published.machine().position().index();
        marks.send();
        phase = Phase.RELEASE_LOG;
        return "";
    }

    private String releaseLog(DiskSpace space) throws IOException, InterruptedException {
        if (data.newestStore() != storeNumber) {
            return endSegment();
        }
        if (!space.hasRoomForSnapshot()) {
            return "its disk is full";
        }
        if (changes.isPresent() && !changes.get().finishErasing()) {
            return "its change feed is behind";
        }
        if (DataDirectory.bytesIn(data.replay()) > 0) {
            return "an operator is reading its past";
        }
        raft.releaseUpTo(storeIndex);
        if (past.files().log().firstLive().orElse(Long.MAX_VALUE) <= logIndex
                || snapshots.newestFirst().stream()
                        .anyMatch(old -> old.position().index() <= storeIndex)) {
            // If Raft has restarted, it has continued the old segment.
            storeIndex = published.machine().position().index();
            raft.endSegment();
            marks.send();
            return "another server or a check is reading its snapshot";
        }
        past.forget(number <= completed);
        DurableFiles.forceDirectory(past.files().log().live());
        DurableFiles.forceDirectory(data.store(storeNumber));
        DurableFiles.replace(data.purged(), (number + "\n").getBytes(ISO_8859_1));
        if (data.newestStore() != storeNumber) {
            data.forgetPurge();
            return endSegment();
        }
        completed = number;
        phase = Phase.END_SEGMENT;
        LOG.info("purged deleted data from the log, the store, the past and the change feed");
        return "";
    }
}
