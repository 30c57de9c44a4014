package io.paddock.raft.ratis;

import io.paddock.raft.Checkpoint;
import io.paddock.raft.DamagedLogException;
import io.paddock.raft.DeviceReader;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import io.paddock.raft.SnapshotFiles;
import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.server.raftlog.segmented.FlushMark;
import io.paddock.ratis.server.storage.MembersFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log on disk, as the repair of a store needs it: which snapshots it continues, and how one becomes its base. No method
 * changes term or vote. Those that change files are only for a server whose Raft does not run.
 *
 * @param directory see {@link io.paddock.raft.RaftSettings#logDirectory}
 */
public record StoredLog(Path directory) {

    private static final Logger LOG = LoggerFactory.getLogger(StoredLog.class);

    /** Returns whether entries or a membership are on disk. */
    public boolean exists() throws IOException {
        return DurableFiles.exists(new MetadataFiles(directory).membersFile()) || hasSegments();
    }

    /** Deletes the {@link FlushMark}s if the device cannot read them. They may be missing, but must be writable in place. */
    public void deleteUnreadableMark() throws IOException {
        Path file = directory.resolve("flushed");
        Optional<String> damage = DurableFiles.exists(file) ? new DeviceReader().damageIn(file) : Optional.empty();
        if (damage.isPresent()) {
            LOG.warn("{}, so it counts as corrupt; check the disk", damage.get());
            Files.delete(file);
            DurableFiles.forceDirectory(directory);
        }
    }

    /** Returns false while the newest checkpoint stands for the whole log, as after the installation of a snapshot. */
    public boolean hasSegments() throws IOException {
        return !LogFiles.segments(directory).isEmpty();
    }

    /** Returns the entry that a state must include to replace the store, or -1 if an empty one will do. Reads only file names. */
    public long neededIndex(SnapshotFiles snapshots) throws IOException {
        List<LogFiles.Segment> segments = LogFiles.segments(directory);
        return segments.isEmpty() ? snapshots.newestIndex() : segments.get(0).first() - 1;
    }

    /**
     * Like {@link #neededIndex}, but first completes what a crash has interrupted, and reads all entries.
     *
     * @param applied an entry that this server is known to have applied, or -1
     * @throws DamagedLogException if entries are corrupt or missing
     */
    public long verify(SnapshotFiles snapshots, long applied) throws IOException {
        SnapshotInstallation.complete(snapshots, directory, LogPosition.START);
        new MetadataFiles(directory).members();
        LogTailCheck.Extent log = new LogTailCheck(directory, applied).run();
        StoppedLog.requireWhole(LogFiles.segments(directory));
        long newest = snapshots.newestIndex();
        if (Math.max(log.last(), newest) < applied) {
            throw new DamagedLogException("the end of the log is missing: " + directory + " lacks entry " + applied);
        }
        LogTailCheck.requireFlushed(directory, Math.max(log.last(), newest));
        return log.isEmpty() || log.last() < newest ? newest : log.first() - 1;
    }

    /** Returns the last membership that this server has applied; empty if it has none. */
    public List<RaftMember> members() throws IOException {
        return RatisTypes.members(new MetadataFiles(directory).members().getConfigurationEntry());
    }

    /** Returns whether the log has the last entry of a snapshot, or begins right after it. */
    public boolean continues(LogPosition snapshot) throws IOException {
        List<LogFiles.Segment> segments = LogFiles.segments(directory);
        return !segments.isEmpty()
                && (segments.get(0).first() == snapshot.index() + 1 || LogFiles.holds(directory, snapshot));
    }

    /**
     * Makes a snapshot of another server the only checkpoint. The log stays if it continues the snapshot. Otherwise each of
     * its entries is in the snapshot or was never committed, and the snapshot replaces it as a leader's would.
     *
     * @param copy a verified snapshot at {@link SnapshotFiles#unfinished}, which includes the entry that {@link #verify} has
     *     returned. Keep the original until this returns, and repeat both calls after a crash
     */
    public void adopt(Checkpoint copy, SnapshotFiles snapshots) throws IOException {
        for (Checkpoint own : snapshots.newestFirst()) {
            snapshots.drop(own);
        }
        Path sentMembers = copy.directory().resolve(SnapshotFiles.MEMBERS);
        if (continues(copy.position())) {
            Files.deleteIfExists(sentMembers);
            storeMembersUpTo(copy.position().index());
            snapshots.finish(copy.directory(), copy.position());
            return;
        }
        if (DurableFiles.exists(sentMembers)) {
            SnapshotInstallation.attachMembers(copy, MetadataFiles.membersIn(sentMembers));
        }
        snapshots.receive(copy.directory(), copy.position());
        SnapshotInstallation.complete(snapshots, directory, LogPosition.START);
    }

    /** Ratis stores a membership when it applies the entry, and it will purge these entries without applying them. */
    private void storeMembersUpTo(long index) throws IOException {
        LogEntryProto members = new MetadataFiles(directory).members();
        for (LogFiles.Segment segment : LogFiles.segments(directory)) {
            try (SegmentReader reader = new SegmentReader(segment.file(), segment.first())) {
                while (reader.lastIndex() < index && reader.next()) {
                    if (reader.entry().hasConfigurationEntry() && reader.lastIndex() >= members.getIndex()) {
                        members = reader.entry();
                    }
                }
            }
        }
        if (members.hasConfigurationEntry()) {
            new MetadataFiles(directory).replaceMembers(members);
        }
    }

    /** Returns the contents for {@link SnapshotFiles#MEMBERS}, if a membership is stored. */
    public Optional<byte[]> membersToSend() throws IOException {
        return Optional.of(new MetadataFiles(directory).members())
                .filter(LogEntryProto::hasConfigurationEntry)
                .map(MembersFile::encode);
    }
}
