package io.paddock.server.storage.changes;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The recorded changes on disk, in files of equal length. When there are too many, the oldest one is deleted.
 *
 * <p>One thread opens the log, appends and closes it. Any thread may read, see {@link LogScan}.
 */
final class ChangeLog implements Closeable {

    /** The number of files. */
    static final int SEGMENTS = 16;

    private static final String SUFFIX = ".changes";
    private static final Mark NOTHING = new Mark(Long.MIN_VALUE, 0, Cursor.after(0));

    private final Path folder;
    private final long bytesMax;
    private final long aclBytesMax;
    private volatile LaterAcls acls;
    private volatile List<Segment> segments = List.of();
    private volatile Mark end = NOTHING;

    private ChangeLog(Path folder, long bytesMax, long aclBytesMax) {
        this.aclBytesMax = aclBytesMax;
        this.acls = new LaterAcls(aclBytesMax);
        this.folder = folder;
        this.bytesMax = bytesMax;
    }

    /**
     * Opens the log in a folder. Changes that were being written when the process or the machine crashed are missing.
     *
     * @param bytesMax the limit for all files
     * @param aclBytesMax the limit for the memory of {@link LaterAcls}
     * @throws IOException if the disk fails
     */
    static ChangeLog open(Path folder, long bytesMax, long aclBytesMax) throws IOException {
        Files.createDirectories(folder);
        ChangeLog log = new ChangeLog(folder, bytesMax, aclBytesMax);
        log.recover();
        log.recoverAcls();
        return log;
    }

    /** Keeps the last files up to the first one that is damaged at its beginning. Only the last one may be incomplete. */
    private void recover() throws IOException {
        List<Segment> found = new ArrayList<>();
        boolean isLost = false;
        for (Path file : files()) {
            Optional<Segment> segment = isLost ? Optional.empty() : Segment.open(file);
            if (segment.isPresent()) {
                end = found.isEmpty() ? segment.get().repair() : end;
                found.add(0, segment.get());
            } else {
                isLost = !found.isEmpty();
                Files.delete(file);
            }
        }
        segments = List.copyOf(found);
    }

    /** Reads all changes. A damaged block may have contained an ACL, so nobody can read the changes before its end. */
    private void recoverAcls() throws IOException {
        for (Segment segment : segments) {
            long offset = Segment.firstOffset();
            for (Optional<Block> block = segment.read(offset); block.isPresent(); block = segment.read(offset)) {
                ChangeCodec.read(block.get().changes(), acls::note);
                offset += block.get().bytes();
            }
            if (offset < segment.size()) {
                int next = segments.indexOf(segment) + 1;
                acls.dropUpTo((next < segments.size() ? segments.get(next).start() : end).cursor());
            }
        }
    }

    /** Returns the ACLs that hide recorded changes. The writer passes each change to it before appending the change. */
    LaterAcls acls() {
        return acls;
    }

    /** Returns the files, the newest first. */
    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().endsWith(SUFFIX))
                    .sorted((one, other) -> other.compareTo(one))
                    .toList();
        }
    }

    /** Returns how far changes are recorded. */
    Mark end() {
        return end;
    }

    /** Returns the place from which on all changes can be read. */
    Cursor begin() {
        List<Segment> current = segments;
        return current.isEmpty()
                ? NOTHING.cursor()
                : current.get(0).start().cursor().or(acls.begin());
    }

    /** Returns the length of all files. */
    long bytes() {
        return segments.stream().mapToLong(Segment::size).sum();
    }

    /** Deletes everything, and continues after {@code mark}. */
    void restart(Mark mark) throws IOException {
        List<Segment> lost = segments;
        segments = List.of();
        acls = new LaterAcls(aclBytesMax);
        for (Segment segment : lost) {
            segment.delete();
        }
        begin(mark);
    }

    private void begin(Mark mark) throws IOException {
        // An index is at least -1.
        Path file = folder.resolve(String.format(Locale.ROOT, "%016x%s", mark.index() + 1, SUFFIX));
        List<Segment> more = new ArrayList<>(segments);
        more.add(Segment.create(file, mark));
        segments = List.copyOf(more);
        end = mark;
    }

    /** Appends a block, which must continue the last one. */
    void append(Block block) throws IOException {
        if (!block.from().equals(end.cursor())) {
            throw new IllegalStateException("expected changes after " + end.cursor() + " but got " + block.from());
        }
        Segment last = segments.get(segments.size() - 1);
        last.append(block);
        end = block.end();
        if (last.size() >= bytesMax / SEGMENTS && end.index() > last.start().index()) {
            // Only the last file may be incomplete after a crash.
            last.force();
            begin(end);
        }
        while (bytes() > bytesMax && segments.size() > 1) {
            Segment oldest = segments.get(0);
            segments = List.copyOf(segments.subList(1, segments.size()));
            oldest.delete();
            acls.dropUpTo(segments.get(0).start().cursor());
        }
    }

    /** Returns the last file that begins at or before {@code cursor}, or nothing if later changes are missing. */
    Optional<Segment> segmentOf(Cursor cursor) {
        List<Segment> current = segments;
        for (int i = current.size() - 1; i >= 0; i--) {
            if (!cursor.isBefore(current.get(i).start().cursor())) {
                return Optional.of(current.get(i));
            }
        }
        return Optional.empty();
    }

    /** Returns a place before {@code cursor}, by up to about {@code bytes}, but none before {@link #begin}. */
    Cursor placeBefore(Cursor cursor, long bytes) {
        return segments.stream()
                .filter(segment -> segment.start().cursor().isBefore(cursor))
                .reduce((earlier, later) -> later)
                .map(segment -> segment.placeBefore(cursor, bytes).or(begin()))
                .orElseGet(this::begin);
    }

    /** Returns a file and the one after it, if any, or nothing if the file was deleted. */
    List<Segment> from(Segment segment) {
        List<Segment> current = segments;
        int at = current.indexOf(segment);
        return at < 0 ? List.of() : current.subList(at, Math.min(at + 2, current.size()));
    }

    /** Waits until everything is on disk. */
    @Override
    public void close() throws IOException {
        for (Segment segment : segments) {
            segment.force();
            segment.close();
        }
    }
}
