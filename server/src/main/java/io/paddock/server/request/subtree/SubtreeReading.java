package io.paddock.server.request.subtree;

import io.paddock.store.FrozenTree;
import io.paddock.store.StoreException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * A subtree as of one zxid, which a client reads page by page. The root comes first, each parent comes before its
 * children, and the children of one parent follow each other in the order of their UTF-8 bytes.
 *
 * <p>Between two pages, a reading holds a frozen tree and a few paths, but no thread and no znodes. It releases them
 * after its last page, or when the server ends it. Thread-safe; its methods may wait for the disk.
 */
public final class SubtreeReading implements AutoCloseable {

    /** A size of pages that takes a few milliseconds to read. */
    public static final int PAGE_BYTES = 500_000;

    private final Keeper keeper;
    private final FrozenTree tree;
    private final Walk walk;
    private final Pace pace;

    private String placeOfLastPage = "";
    private volatile long heldChars;
    private volatile Optional<String> endReason = Optional.empty();

    /** The part of the server that bounds a reading. */
    interface Keeper {
        /** Returns why the reading may not continue, if anything has changed since its beginning. */
        Optional<String> obstacle();

        /** Notes that the reading has returned a page. */
        void used(SubtreeReading reading);

        /** Notes that the reading has ended, and closes its frozen tree. May be called again. */
        void release(SubtreeReading reading);
    }

    SubtreeReading(Keeper keeper, FrozenTree tree, Walk walk, Pace pace) {
        this.keeper = keeper;
        this.tree = tree;
        this.walk = walk;
        this.pace = pace;
        this.heldChars = walk.heldChars();
    }

    /** Returns the zxid of the last write that the subtree shows. */
    public long zxid() {
        return tree.position().zxid();
    }

    /** Returns whether the last page is still to come. */
    public synchronized boolean hasNext() {
        return !walk.isDone();
    }

    /**
     * Returns the next page, which may be empty. The first page has the root. After the last page, the reading is closed.
     *
     * @param bytesMax the limit for the sum of {@link Member#bytes}, which only a page with a single znode exceeds
     * @throws ReadingException if the server has ended the reading
     * @throws StoreException if the disk fails
     */
    public List<Member> next(int bytesMax) throws ReadingException {
        List<Member> page = nextAndStayOpen(bytesMax);
        if (!hasNext()) {
            close();
        }
        return page;
    }

    /** Like {@link #next}, for a caller that may {@link #rewind} after the last page. */
    List<Member> nextAndStayOpen(int bytesMax) throws ReadingException {
        requireOpen();
        try {
            long beginNanos = System.nanoTime();
            List<Member> page = read(bytesMax);
            long restNanos = pace.restNanosAfter(System.nanoTime() - beginNanos);
            keeper.used(this);
            LockSupport.parkNanos(restNanos);
            return page;
        } catch (StoreException failed) {
            requireOpen();
            close();
            throw failed;
        }
    }

    private void requireOpen() throws ReadingException {
        keeper.obstacle().ifPresent(this::end);
        Optional<String> reason = endReason;
        if (reason.isPresent()) {
            throw ReadingException.lost(reason.get());
        }
    }

    private synchronized List<Member> read(int bytesMax) {
        placeOfLastPage = walk.place();
        List<Member> page = walk.next(bytesMax);
        heldChars = walk.heldChars() + placeOfLastPage.length();
        return page;
    }

    /** Lets the next page begin where the last one began. */
    synchronized void rewind() {
        walk.returnTo(placeOfLastPage);
    }

    /** Leaves the descendants of a znode out of the next pages, or of none for an empty path. */
    synchronized void leaveOut(String path) {
        walk.leaveOut(path);
    }

    boolean hasEnded() {
        return endReason.isPresent();
    }

    long heldChars() {
        return heldChars;
    }

    /** Ends the reading. A later call of {@link #next} reports the first reason. */
    void end(String reason) {
        if (endReason.isEmpty()) {
            endReason = Optional.of(reason);
        }
        keeper.release(this);
    }

    /** Ends the reading early. A second call has no effect. */
    @Override
    public void close() {
        end("its client has closed it");
    }
}
