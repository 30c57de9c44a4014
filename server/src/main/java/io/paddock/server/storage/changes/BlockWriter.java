package io.paddock.server.storage.changes;

import io.paddock.command.ByteWriter;
import java.io.IOException;

/**
 * Gathers the changes of successive log entries into blocks. Recognises entries that are already recorded, and gaps. Only
 * for the recording thread.
 */
final class BlockWriter {

    /** A longer block is written even if changes of its last entry follow in the next one. */
    private static final int BLOCK_BYTES = 64 << 10;

    private final ChangeLog log;
    private ByteWriter changes = new ByteWriter(0);
    private Mark end;

    BlockWriter(ChangeLog log) {
        this.log = log;
        this.end = log.end();
    }

    /**
     * Adds the changes of an entry. Ignores an entry that is recorded, because a server applies some entries again when
     * it starts. If changes are missing between the recorded ones and this entry, deletes the recorded ones.
     *
     * @param before how far the state was before the entry; the same as {@code after} if there is no entry, and only the
     *     state must match
     * @param after how far it is now
     * @param added the changes of the entry
     * @return whether everything up to {@code after} is recorded, and nothing later
     */
    boolean add(Mark before, Mark after, Iterable<TreeChange> added) throws IOException {
        if (after.index() < end.index()) {
            return false;
        }
        if (after.index() == end.index()) {
            if (!after.isSameState(end)) {
                // Another state has replaced this one, so even a reader that has all changes must read the tree again.
                Cursor next = new Cursor(after.cursor().zxid() + 1, 0);
                restart(new Mark(after.index(), after.digest(), next));
            }
            return true;
        }
        if (!before.isSameState(end)) {
            restart(before);
        }
        for (TreeChange change : added) {
            add(change);
        }
        end = new Mark(after.index(), after.digest(), end.cursor().or(after.cursor()));
        return true;
    }

    /** Deletes all changes so far. */
    void erase() throws IOException {
        restart(end);
    }

    private void restart(Mark mark) throws IOException {
        changes = new ByteWriter(0);
        log.restart(mark);
        end = mark;
    }

    private void add(TreeChange change) throws IOException {
        // The beginning of a long entry may have been recorded before a crash.
        if (end.cursor().isBefore(change.at())) {
            log.acls().note(change);
            ChangeCodec.write(change, changes);
            end = new Mark(end.index(), end.digest(), change.at());
            if (changes.size() >= BLOCK_BYTES) {
                write();
            }
        }
    }

    /** Returns whether changes wait to be written. */
    boolean hasChanges() {
        return changes.size() > 0;
    }

    /** Writes everything, also that there were entries without changes. */
    void write() throws IOException {
        if (!end.equals(log.end())) {
            log.append(new Block(log.end().cursor(), end, changes.toBytes()));
            changes = new ByteWriter(0);
        }
    }
}
