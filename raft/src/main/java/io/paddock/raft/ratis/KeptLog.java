package io.paddock.raft.ratis;

import io.paddock.raft.DurableFiles;
import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The log together with segments that Raft has purged. A kept segment is a hard link, named after its first entry. It
 * follows the file while that grows, is truncated or is renamed. Raft may run meanwhile.
 *
 * @param live see {@link io.paddock.raft.RaftSettings#logDirectory}
 * @param kept a directory on the same file system
 */
public record KeptLog(Path live, Path kept) {
    private static final String PREFIX = "segment-";
    private static final int ATTEMPTS = 3;

    /** Receives entries. */
    public interface Taker {
        /** Takes an entry of the state machine, and returns whether to continue. */
        boolean take(byte[] entry, long term, long index) throws IOException;
    }

    /** Returns the first entry that Raft has, unless it has no segment. */
    public OptionalLong firstLive() throws IOException {
        return LogFiles.segments(live).stream()
                .mapToLong(LogFiles.Segment::first)
                .min();
    }

    /** Durably keeps the segments up to the one with this committed entry. */
    public void keepUpTo(long index) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                link(index);
                DurableFiles.forceDirectory(kept);
                return;
            } catch (NoSuchFileException renamed) {
                if (attempt == ATTEMPTS) {
                    throw renamed;
                }
            }
        }
    }

    private void link(long index) throws IOException {
        for (LogFiles.Segment segment : LogFiles.segments(live)) {
            Path name = kept.resolve(PREFIX + segment.first());
            // In a copy of the data directory, the two names are different files, of which only one grows.
            if (segment.first() <= index && !(DurableFiles.exists(name) && Files.isSameFile(name, segment.file()))) {
                Files.deleteIfExists(name);
                Files.createLink(name, segment.file());
            }
        }
    }

    /** Returns the kept segments by their first entry. */
    public NavigableMap<Long, Path> keptSegments() throws IOException {
        NavigableMap<Long, Path> found = new TreeMap<>();
        if (DurableFiles.isDirectory(kept)) {
            try (Stream<Path> files = Files.list(kept)) {
                files.map(file -> file.getFileName().toString())
                        .filter(name -> name.matches(PREFIX + "\\d{1,18}"))
                        .forEach(
                                name -> found.put(Long.parseLong(name.substring(PREFIX.length())), kept.resolve(name)));
            }
        }
        return found;
    }

    /** Returns whether a segment begins after the entry that follows this one. */
    public boolean continuesBeyond(long index) throws IOException {
        return segments().higherKey(index + 1) != null;
    }

    private NavigableMap<Long, Path> segments() throws IOException {
        // In this order, because a segment is kept before it is purged.
        List<LogFiles.Segment> current = LogFiles.segments(live);
        NavigableMap<Long, Path> all = keptSegments();
        current.forEach(segment -> all.put(segment.first(), segment.file()));
        return all;
    }

    /**
     * Passes on the entries after {@code after} up to {@code last}, from one segment.
     *
     * @return the last entry that was read; {@code after} if the next one is not readable at the moment
     */
    public long read(long after, long last, Taker taker) throws IOException {
        NavigableMap<Long, Path> all = segments();
        Map.Entry<Long, Path> segment = all.floorEntry(after + 1);
        if (segment == null) {
            return after;
        }
        long end = Math.min(last, Objects.requireNonNullElse(all.higherKey(after + 1), Long.MAX_VALUE) - 1);
        SegmentReader reader;
        try {
            reader = new SegmentReader(segment.getValue(), segment.getKey());
        } catch (NoSuchFileException renamedOrPurged) {
            return after;
        }
        try (reader) {
            boolean continues = true;
            while (continues && reader.lastIndex() < end && reader.next()) {
                LogEntryProto entry = reader.entry();
                if (entry.getIndex() > after && entry.hasStateMachineLogEntry()) {
                    continues = taker.take(
                            entry.getStateMachineLogEntry().getLogData().toByteArray(),
                            entry.getTerm(),
                            entry.getIndex());
                }
            }
            return Math.max(after, reader.lastIndex());
        }
    }
}
