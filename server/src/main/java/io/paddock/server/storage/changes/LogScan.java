package io.paddock.server.storage.changes;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.Optional;

/** Reads the recorded changes in order, while others are appended. Not thread-safe. */
final class LogScan {

    private final ChangeLog log;
    private final LaterAcls acls;
    private final Cursor begin;
    private Segment segment;
    private long offset;
    private Cursor cursor;

    /**
     * Begins with the first block that has changes after {@code begin}. It may also have earlier ones.
     *
     * @throws LostChangesException if the next changes are not recorded any more
     */
    LogScan(ChangeLog log, Cursor begin) throws IOException, LostChangesException {
        this.log = log;
        segment = log.segmentOf(begin).orElseThrow(() -> new LostChangesException("changes after " + begin));
        this.acls = log.acls();
        this.begin = begin;
        checkAcls(begin);
        offset = segment.offsetBefore(begin);
        cursor = begin;
        for (Optional<Block> block = read(); block.isPresent(); block = read()) {
            if (begin.isBefore(block.get().end().cursor())) {
                cursor = block.get().from();
                return;
            }
            offset += block.get().bytes();
            cursor = block.get().end().cursor();
        }
    }

    /** Returns the end of the last block, from which the next one continues. */
    Cursor cursor() {
        return cursor;
    }

    /**
     * Returns the next block, or nothing if there is none yet.
     *
     * @throws LostChangesException if it was deleted or is damaged
     */
    Optional<Block> next() throws IOException, LostChangesException {
        Optional<Block> next = read();
        if (next.isPresent()) {
            if (!next.get().from().equals(cursor)) {
                throw new LostChangesException(
                        "changes from " + cursor + " to " + next.get().from());
            }
            offset += next.get().bytes();
            cursor = next.get().end().cursor();
        }
        return next;
    }

    /** Returns who may see a change. Call {@link #checkAcls} before passing it on. */
    LaterAcls.Readers readersOf(TreeChange change) {
        return acls.readersOf(change);
    }

    /**
     * Checks that {@link #readersOf} was right for the changes after a place.
     *
     * @throws LostChangesException if an ACL that may hide one of them is not known any more
     */
    void checkAcls(Cursor from) throws LostChangesException {
        if (from.or(begin).isBefore(acls.begin())) {
            throw new LostChangesException("the later ACLs of the changes after " + from);
        }
    }

    /** Reads a block without moving on, except to the next file. */
    private Optional<Block> read() throws IOException, LostChangesException {
        while (true) {
            // A file does not grow after the next one exists, so the order of these two lines matters.
            List<Segment> files = log.from(segment);
            long size = segment.size();
            if (files.isEmpty()) {
                throw new LostChangesException("changes after " + cursor);
            }
            if (offset < size) {
                return Optional.of(readHere());
            }
            if (files.size() == 1) {
                return Optional.empty();
            }
            segment = files.get(1);
            offset = Segment.firstOffset();
        }
    }

    private Block readHere() throws IOException, LostChangesException {
        try {
            return segment.read(offset).orElseThrow(() -> new LostChangesException("damaged changes after " + cursor));
        } catch (ClosedChannelException deleted) {
            throw new LostChangesException("changes after " + cursor);
        }
    }
}
