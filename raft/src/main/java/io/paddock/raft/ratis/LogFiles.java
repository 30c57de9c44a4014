package io.paddock.raft.ratis;

import io.paddock.raft.DurableFiles;
import io.paddock.raft.LogPosition;
import io.paddock.ratis.server.raftlog.segmented.FlushMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of the log, for use while Ratis does not run. */
final class LogFiles {

    private static final Pattern CLOSED = Pattern.compile("log_(\\d+)-(\\d+)");
    private static final Pattern OPEN = Pattern.compile("log_inprogress_(\\d+)");

    private LogFiles() {}

    /**
     * A file of the log.
     *
     * @param first the index of its first entry
     * @param last that of its last entry, if the file's name contains it
     */
    record Segment(Path file, long first, Optional<Long> last) {}

    /** The segments in {@code directory} by index; none if there is no such directory. */
    static List<Segment> segments(Path directory) throws IOException {
        if (!DurableFiles.isDirectory(directory)) {
            return new ArrayList<>();
        }
        List<Segment> segments = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            files.forEach(file -> segment(file).ifPresent(segments::add));
        }
        segments.sort(Comparator.comparingLong(Segment::first));
        return segments;
    }

    private static Optional<Segment> segment(Path file) {
        String name = file.getFileName().toString();
        Matcher closed = CLOSED.matcher(name);
        if (closed.matches()) {
            return Optional.of(
                    new Segment(file, Long.parseLong(closed.group(1)), Optional.of(Long.parseLong(closed.group(2)))));
        }
        Matcher open = OPEN.matcher(name);
        return open.matches()
                ? Optional.of(new Segment(file, Long.parseLong(open.group(1)), Optional.empty()))
                : Optional.empty();
    }

    /** The name of a closed segment with these entries. */
    static Path closedName(Path directory, long first, long last) {
        return directory.resolve("log_" + first + "-" + last);
    }

    /** Whether the log holds exactly this entry. */
    static boolean holds(Path directory, LogPosition entry) throws IOException {
        List<Segment> before = segments(directory).stream()
                .filter(segment -> segment.first() <= entry.index())
                .toList();
        if (before.isEmpty()) {
            return false;
        }
        Segment segment = before.get(before.size() - 1);
        try (SegmentReader reader = new SegmentReader(segment.file(), segment.first())) {
            while (reader.next()) {
                if (reader.lastIndex() == entry.index()) {
                    return reader.lastTerm() == entry.term();
                }
            }
            return false;
        }
    }

    /** Deletes all segments. When this returns, they are gone after a power loss too. */
    static void deleteAll(Path directory) throws IOException {
        List<Segment> segments = segments(directory);
        if (!segments.isEmpty()) {
            FlushMark.ENTRY.store(directory, FlushMark.NONE);
            for (Segment segment : segments) {
                Files.delete(segment.file());
            }
            DurableFiles.forceDirectory(directory);
        }
    }
}
