package io.paddock.server.request.wire;

import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Deque;

/** The long parts of the frames in an {@link Outbox}, with their positions among the other bytes. */
final class LongParts {

    private final Deque<Placed> parts = new ArrayDeque<>(1);
    private long bytes;

    private record Placed(int place, LongPart part) {}

    /** Adds a part at the current end of {@code out}. */
    void add(ByteBuf out, LongPart part) {
        parts.add(new Placed(out.writerIndex(), part));
        bytes += part.left();
    }

    boolean isEmpty() {
        return parts.isEmpty();
    }

    /** Returns the number of remaining bytes in all parts. */
    long bytes() {
        return bytes;
    }

    /** Returns the position of the first part among the other bytes. */
    int place() {
        return parts.element().place();
    }

    /** Appends the next bytes of the first part. */
    void writeTo(ByteBuf out) {
        LongPart first = parts.element().part();
        long before = first.left();
        first.writeTo(out);
        bytes -= before - first.left();
        if (first.left() == 0) {
            parts.remove();
        }
    }

    void clear() {
        parts.clear();
        bytes = 0;
    }
}
