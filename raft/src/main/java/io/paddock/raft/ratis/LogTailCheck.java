package io.paddock.raft.ratis;

import io.paddock.raft.DamagedLogException;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.ratis.LogFiles.Segment;
import io.paddock.ratis.server.raftlog.segmented.FlushMark;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the log before Ratis reads it, and completes what the last process could not.
 *
 * <p>After a power loss the end of the segment that was being written may be torn: those bytes were never flushed, so
 * they were never acknowledged and may be removed. Ratis can only refuse every damage or cut at any. So the torn tail
 * is cut off here, and Ratis refuses all else. A record before the {@link FlushMark} was flushed. So was one that the
 * state has applied, or that is followed by more records than are ever written between two flushes. If such a record is
 * damaged, the disk has lost data. Any other one is cut off. Unless it is a {@link TornEnd}, it may have been
 * flushed too, and the cut leaves a {@link CutTail}.
 *
 * <p>Ratis shortens a segment first and gives it its new name then. One that ends before the index in its name was
 * shortened by a process that died in between.
 */
final class LogTailCheck {

    private static final Logger LOG = LoggerFactory.getLogger(LogTailCheck.class);

    /**
     * The range of entries in the log.
     *
     * @param first its first entry, -1 when it holds none
     * @param last its last entry, -1 when it holds none
     */
    record Extent(long first, long last) {
        static final Extent NONE = new Extent(-1, -1);

        boolean isEmpty() {
            return last < 0;
        }
    }

    private final Path directory;
    private final long appliedIndex;

    LogTailCheck(Path directory, long appliedIndex) {
        this.directory = directory;
        this.appliedIndex = appliedIndex;
    }

    /** Repairs what a crash explains. Fails when something is damaged that no crash explains. */
    Extent run() throws IOException {
        List<Segment> segments = LogFiles.segments(directory);
        if (segments.isEmpty()) {
            return Extent.NONE;
        }
        for (int i = 0; i + 1 < segments.size(); i++) {
            if (segments.get(i).last().isEmpty()) {
                close(segments.get(i), segments.get(i + 1).first() - 1);
            }
        }
        long first = segments.get(0).first();
        long last = check(segments.get(segments.size() - 1));
        if (last >= first && last > FlushMark.ENTRY.in(directory)) {
            // From now on, this server may acknowledge all of them.
            DurableFiles.force(
                    LogFiles.segments(directory).get(segments.size() - 1).file());
            FlushMark.ENTRY.store(directory, last);
        }
        return segments.size() == 1 && last < first ? Extent.NONE : new Extent(first, last);
    }

    /** A segment that another one follows was closed, but a power loss undid its new name. */
    private void close(Segment segment, long expectedLast) throws IOException {
        try (SegmentReader reader = new SegmentReader(segment.file(), segment.first())) {
            while (reader.next()) {
                // Only its end matters.
            }
            if (reader.lastIndex() == expectedLast) {
                rename(segment, expectedLast);
            }
        }
    }

    /** The last entry of the newest segment. */
    private long check(Segment newest) throws IOException {
        try (SegmentReader reader = new SegmentReader(newest.file(), newest.first())) {
            while (reader.next()) {
                if (newest.last().filter(last -> last == reader.lastIndex()).isPresent()) {
                    requireRepairable(newest, reader);
                    return reader.lastIndex();
                }
            }
            requireRepairable(newest, reader);
            if (newest.last().isPresent()) {
                rename(newest, reader.lastIndex());
            } else if (reader.isDamaged()) {
                cut(newest, reader);
            }
            return reader.lastIndex();
        }
    }

    /**
     * Fails unless the newest segment is complete, or a crash explains its end. Changes no file.
     *
     * @param reader has reached the last readable entry
     */
    void requireRepairable(Segment newest, SegmentReader reader) throws IOException {
        if (reader.lastIndex() < FlushMark.ENTRY.in(directory) || !isRepairable(newest, reader)) {
            throw damaged(newest, reader);
        }
    }

    /** Fails if entries after {@code last}, the end of log and checkpoints, were flushed. */
    static void requireFlushed(Path directory, long last) throws IOException {
        if (last < FlushMark.ENTRY.in(directory)) {
            throw new DamagedLogException("the log is damaged: no file " + directory.resolve("log_*") + " has entry "
                    + (last + 1) + ", although it was flushed");
        }
    }

    private boolean isRepairable(Segment newest, SegmentReader reader) throws IOException {
        boolean endsWithRecord = reader.bytes() == Files.size(newest.file()) && reader.bytes() > 0;
        if (newest.last().isPresent()) {
            return reader.lastIndex() >= newest.last().get()
                    || (endsWithRecord && reader.lastIndex() >= Math.max(newest.first(), appliedIndex));
        }
        return !reader.isDamaged()
                || (reader.lastIndex() >= appliedIndex && !LostRecords.follow(newest.file(), reader));
    }

    private void rename(Segment segment, long last) throws IOException {
        Path name = LogFiles.closedName(directory, segment.first(), last);
        LOG.info("{} ends with entry {}: renaming it to {}", segment.file(), last, name.getFileName());
        DurableFiles.move(segment.file(), name);
    }

    static IOException damaged(Segment segment, SegmentReader reader) {
        return new DamagedLogException("the log is damaged: " + segment.file() + " is not readable after entry "
                + reader.lastIndex() + ", although later entries were flushed");
    }

    /**
     * Returns whether the cut of the newest segment may remove acknowledged entries.
     *
     * @param reader has reached the last readable entry
     */
    static boolean endsCorrupt(Segment newest, SegmentReader reader) throws IOException {
        return newest.last().isEmpty() && reader.isDamaged() && !TornEnd.isAt(newest.file(), reader.bytes());
    }

    private void cut(Segment segment, SegmentReader reader) throws IOException {
        if (endsCorrupt(segment, reader)) {
            new CutTail(directory).record(new MetadataFiles(directory).term());
            LOG.warn(
                    "{} is corrupt after entry {}: no interrupted write explains its end"
                            + "; check the disk, and see docs/recover/servers.md#one-server-has-corrupt-files",
                    segment.file(),
                    reader.lastIndex());
        }
        LOG.warn(
                "{} ends in {} bytes that are no whole entry, after entry {}; truncating them",
                segment.file(),
                Files.size(segment.file()) - reader.bytes(),
                reader.lastIndex());
        try (FileChannel channel = FileChannel.open(segment.file(), StandardOpenOption.WRITE)) {
            channel.truncate(reader.bytes());
            channel.force(true);
        }
    }
}
