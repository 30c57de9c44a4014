package io.paddock.server.ensemble.replica;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Remembers across the death of the process which entry it was applying. The JVM ends at once when its heap is used up,
 * so the index must be in a file before. The file is mapped into memory, which makes that a plain store. It is never
 * flushed, because the entry is not the cause of a crash of the machine.
 *
 * <p>Owned by the apply thread.
 */
final class ApplyMarker {

    /*
     * Four longs: the version, the entry in progress, the entry at which the last process died, and how many died there.
     * An entry is stored as its index plus one, so that zeros mean none.
     */
    private static final long VERSION = 1;
    private static final int CURRENT = Long.BYTES;
    private static final int FAILED = 2 * Long.BYTES;
    private static final int FAILURES = 3 * Long.BYTES;
    private static final int BYTES = 4 * Long.BYTES;

    private final ByteBuffer marks;

    private ApplyMarker(ByteBuffer marks) {
        this.marks = marks;
    }

    /** Opens or creates the file, and counts a failure if the last process ended within an entry. */
    static ApplyMarker open(Path file) throws IOException {
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            if (channel.size() < BYTES) {
                // A store to a hole in the file would fail if the disk is full.
                channel.write(ByteBuffer.allocate(BYTES), 0);
            }
            ByteBuffer marks = channel.map(FileChannel.MapMode.READ_WRITE, 0, BYTES);
            long current = marks.getLong(CURRENT);
            if (marks.getLong(0) != VERSION) {
                marks.putLong(FAILED, 0).putLong(0, VERSION);
            } else if (current != 0) {
                marks.putLong(FAILURES, current == marks.getLong(FAILED) ? marks.getLong(FAILURES) + 1 : 1);
                marks.putLong(FAILED, current);
            }
            return new ApplyMarker(marks.putLong(CURRENT, 0));
        }
    }

    /** Marks an entry as in progress. Returns how many processes in a row have died at it. */
    long begin(long index) {
        marks.putLong(CURRENT, index + 1);
        return marks.getLong(FAILED) == index + 1 ? marks.getLong(FAILURES) : 0;
    }

    /** Marks the entry in progress as applied. */
    void end() {
        if (marks.getLong(FAILED) == marks.getLong(CURRENT)) {
            marks.putLong(FAILED, 0);
        }
        marks.putLong(CURRENT, 0);
    }
}
