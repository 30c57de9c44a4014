package io.paddock.server.request.wire;

import io.netty.buffer.ByteBuf;
import io.paddock.compact.Texts;

/**
 * A long part of a frame. It is encoded only when the client reads it. So long replies are not copied under the publish
 * lock, and do not take memory twice.
 *
 * <p>Owned by its {@link Outbox}. Its contents never change.
 */
abstract class LongPart {

    private long left;

    LongPart(long length) {
        left = length;
    }

    /** Returns the number of remaining bytes. */
    final long left() {
        return left;
    }

    /** Appends the next bytes: at least one, and at most as many as fit into {@code out}. */
    final void writeTo(ByteBuf out) {
        int begin = out.writerIndex();
        write(out);
        left -= out.writerIndex() - begin;
    }

    abstract void write(ByteBuf out);

    /** The bytes of an array. */
    static final class OfBytes extends LongPart {
        private final byte[] bytes;
        private int next;

        OfBytes(byte[] bytes) {
            super(bytes.length);
            this.bytes = bytes;
        }

        @Override
        void write(ByteBuf out) {
            int count = Math.min(out.writableBytes(), bytes.length - next);
            out.writeBytes(bytes, next, count);
            next += count;
        }
    }

    /** Texts, each after its length. */
    static final class OfTexts extends LongPart {
        private final Texts.Cursor cursor;
        /** The rest of the current text, whose length has been written. */
        private int from;

        private int end;

        OfTexts(Texts texts) {
            super(texts.utf8Bytes() + (long) texts.size() * Integer.BYTES);
            cursor = texts.frozen().cursor();
        }

        @Override
        void write(ByteBuf out) {
            while (true) {
                int count = Math.min(out.writableBytes(), end - from);
                if (count > 0) {
                    out.writeBytes(cursor.array(), from, count);
                    from += count;
                }
                if (from < end || out.writableBytes() < Integer.BYTES || !cursor.next()) {
                    return;
                }
                out.writeInt(cursor.length());
                from = cursor.offset();
                end = from + cursor.length();
            }
        }
    }
}
