package io.paddock.server.request.wire;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.paddock.budget.MemoryBudget;

/**
 * The outgoing queue of a connection: the bytes of all replies and events, in order.
 *
 * <p>Thread-safe. Its order is that of the publish lock, which all callers hold: the event loop shared, the apply
 * thread exclusively. The exceptions are pings and handshakes, whose position does not matter.
 *
 * <p>Long parts of frames, such as the data of a znode, are encoded only when they are taken. Until then they count
 * against the memory budget. So do the encoded bytes, until they are {@link #sent}. If there is no memory for an event,
 * the queue {@link #hasOverflowed overflows}.
 */
public final class Outbox {

    private static final int FIRST_BYTES = 512;
    /** The maximum size of a portion while there are long parts. */
    private static final int PORTION_BYTES = 32 << 10;
    /** With less room than this, a portion is full. The shortest piece of a long part fits into more. */
    private static final int ROOM_BYTES_MIN = 64;

    /** Each connection may hold this much without the budget. */
    private static final int UNCOUNTED_BYTES_MAX = 4 << 10;
    /** Netty doubles a buffer, but adds at most this much. */
    private static final int GROWTH_BYTES_MAX = 4 << 20;

    private final ByteBufAllocator allocator;
    private final MemoryBudget budget;

    @GuardedBy("this")
    private ByteBuf waiting = Unpooled.EMPTY_BUFFER;

    @GuardedBy("this")
    private final LongParts longParts = new LongParts();

    /** Whether {@link #waiting} wraps the bytes of a {@link Made}, so that nothing can be appended. */
    @GuardedBy("this")
    private boolean isMade;

    @GuardedBy("this")
    private boolean isClosed;

    @GuardedBy("this")
    private boolean hasLongXids;

    @GuardedBy("this")
    private KnownErrors errors = KnownErrors.ZOOKEEPER;

    /** The memory of the last buffer that was taken, until it is sent. */
    @GuardedBy("this")
    private int sendingBytes;

    /** The unsent memory that the budget includes. */
    @GuardedBy("this")
    private long countedBytes;

    private volatile boolean hasOverflowed;

    /** Whether the last {@link #take} left something. */
    private volatile boolean hasMore;

    /** Creates an empty queue whose long parts count against {@code budget}. */
    public Outbox(ByteBufAllocator allocator, MemoryBudget budget) {
        this.allocator = allocator;
        this.budget = budget;
    }

    /** A frame that can encode itself. */
    public interface Frame {
        /** Appends everything after the length of the frame. */
        void writeTo(BodyWriter out);

        /** Appends everything to a buffer at once, regardless of its length. */
        default void writeTo(ByteBuf out) {
            writeTo(new BodyWriter(out));
        }
    }

    /**
     * An encoded event for many connections. If nothing else waits, its bytes are not copied.
     *
     * @param bytes the frame with its length and an xid of 32 bits; not copied
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Made(byte[] bytes) implements Frame {
        @Override
        public void writeTo(BodyWriter out) {
            out.xid(ReplyWriter.XID_EVENT);
            out.raw(bytes, 2 * Integer.BYTES);
        }
    }

    /** Gives all later frames xids of 64 bits. */
    synchronized void useLongXids() {
        hasLongXids = true;
    }

    /** Limits the errors in all later frames. */
    synchronized void use(KnownErrors known) {
        errors = known;
    }

    /** Appends a frame. Does nothing once closed. Returns the number of its bytes without the length field. */
    public synchronized int append(Frame frame) {
        if (isClosed) {
            return 0;
        }
        if (frame instanceof Made event && !hasRoom(event.bytes().length)) {
            hasOverflowed = true;
            drop();
            return 0;
        }
        int length = add(frame);
        count();
        return length;
    }

    @GuardedBy("this")
    private boolean hasRoom(int length) {
        if (length <= waiting.writableBytes()) {
            return true;
        }
        long growth = Math.max(length, Math.min(waiting.capacity(), GROWTH_BYTES_MAX));
        return unsentBytes() + growth <= UNCOUNTED_BYTES_MAX || !budget.refusesUnsent(growth, unsentBytes());
    }

    @GuardedBy("this")
    private long unsentBytes() {
        return (long) waiting.capacity() + sendingBytes;
    }

    @GuardedBy("this")
    private void count() {
        long bytes = unsentBytes() > UNCOUNTED_BYTES_MAX ? unsentBytes() : 0;
        if (bytes != countedBytes) {
            long change = bytes - countedBytes;
            countedBytes = bytes;
            budget.addUnsent(change);
        }
    }

    @GuardedBy("this")
    private int add(Frame frame) {
        if (frame instanceof Made made && waiting.capacity() == 0 && !hasLongXids) {
            waiting = Unpooled.wrappedBuffer(made.bytes());
            isMade = true;
            return made.bytes().length - Integer.BYTES;
        }
        if (waiting.capacity() == 0 || isMade) {
            ByteBuf before = waiting;
            waiting =
                    allocator.directBuffer(FIRST_BYTES + before.readableBytes()).writeBytes(before);
            before.release();
            isMade = false;
        }
        return write(frame);
    }

    @GuardedBy("this")
    private int write(Frame frame) {
        int begin = waiting.writerIndex();
        long longBytes = longParts.bytes();
        waiting.writeInt(0);
        frame.writeTo(new BodyWriter(waiting, longParts, hasLongXids, errors));
        long added = longParts.bytes() - longBytes;
        int length = Math.toIntExact(waiting.writerIndex() - begin - Integer.BYTES + added);
        waiting.setInt(begin, length);
        if (added > 0) {
            budget.holdNow(added);
        }
        return length;
    }

    /** Returns the number of waiting bytes, without long parts. */
    public synchronized int backlog() {
        return waiting.readableBytes();
    }

    /** Returns whether the last {@link #take} left something, because there are long parts. Thread-safe. */
    public boolean hasMore() {
        return hasMore;
    }

    /** Returns whether the queue has closed because there was no memory for an event. The connection must end then. */
    public boolean hasOverflowed() {
        return hasOverflowed;
    }

    /** Records that the socket has accepted the taken bytes. */
    public synchronized void sent() {
        sendingBytes = 0;
        count();
    }

    /**
     * Returns the waiting bytes or the next portion of them, or an empty buffer. The caller must release it, and takes
     * more only when it is sent.
     */
    public synchronized ByteBuf take() {
        if (!longParts.isEmpty()) {
            return takePortion();
        }
        ByteBuf taken = waiting;
        waiting = Unpooled.EMPTY_BUFFER;
        isMade = false;
        hasMore = false;
        sendingBytes = taken.capacity();
        count();
        return taken;
    }

    @GuardedBy("this")
    private ByteBuf takePortion() {
        long longBytes = longParts.bytes();
        ByteBuf portion = allocator.directBuffer(PORTION_BYTES, PORTION_BYTES);
        while (portion.writableBytes() >= ROOM_BYTES_MIN && !longParts.isEmpty()) {
            int before = longParts.place() - waiting.readerIndex();
            if (before > 0) {
                portion.writeBytes(waiting, Math.min(before, portion.writableBytes()));
            } else {
                longParts.writeTo(portion);
            }
        }
        if (longParts.isEmpty() && waiting.readableBytes() <= portion.writableBytes()) {
            // The end of the frame needs no packet of its own.
            portion.writeBytes(waiting);
            waiting.release();
            waiting = Unpooled.EMPTY_BUFFER;
        }
        hasMore = waiting.isReadable() || !longParts.isEmpty();
        count();
        budget.release(longBytes - longParts.bytes());
        return portion;
    }

    /** Drops the waiting bytes and everything that is appended later. */
    public synchronized void close() {
        drop();
        sent();
    }

    /** Taken bytes stay in memory until the connection has ended. */
    @GuardedBy("this")
    private void drop() {
        isClosed = true;
        budget.release(longParts.bytes());
        longParts.clear();
        waiting.release();
        waiting = Unpooled.EMPTY_BUFFER;
        count();
    }
}
