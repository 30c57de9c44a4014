package io.paddock.backupfile;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;

/** Buffers a stream, and computes the checksum of the consumed bytes a buffer at a time. Not thread-safe. */
final class ChecksummedInput {

    private static final int BUFFER_BYTES = 1 << 16;

    private final InputStream in;
    private final MessageDigest digest = BackupWriter.checksum();

    /** The bytes before its position are consumed, but not yet in the digest. */
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES).limit(0);

    ChecksummedInput(InputStream in) {
        this.in = in;
    }

    /** Returns the buffer, from which the caller may consume these few bytes. */
    ByteBuffer require(int bytes) throws IOException {
        if (buffer.remaining() < bytes && !fill(bytes)) {
            throw new EOFException();
        }
        return buffer;
    }

    private boolean fill(int bytes) throws IOException {
        dropConsumed();
        while (buffer.limit() < bytes) {
            int read = in.read(buffer.array(), buffer.limit(), BUFFER_BYTES - buffer.limit());
            if (read < 0) {
                return false;
            }
            buffer.limit(buffer.limit() + read);
        }
        return true;
    }

    private void dropConsumed() {
        digest.update(buffer.array(), 0, buffer.position());
        buffer.compact().flip();
    }

    int readInt() throws IOException {
        return require(Integer.BYTES).getInt();
    }

    /** Takes memory in proportion to the bytes that arrive, because the length may be wrong. */
    byte[] readBytes(int length) throws IOException {
        byte[] bytes = new byte[Math.min(length, BUFFER_BYTES)];
        int read = 0;
        while (read < length) {
            if (read == bytes.length) {
                bytes = Arrays.copyOf(bytes, (int) Math.min(length, 2L * read));
            }
            int more = Math.min(require(1).remaining(), bytes.length - read);
            buffer.get(bytes, read, more);
            read += more;
        }
        return bytes;
    }

    /** Returns the bytes that were consumed last, or none if they are no longer in the buffer. */
    byte[] last(long length) {
        int end = buffer.position();
        return Arrays.copyOfRange(buffer.array(), length <= end ? end - (int) length : end, end);
    }

    /** Consumes these bytes if they are next in the buffer. */
    boolean skip(byte[] expected) {
        int end = buffer.position() + expected.length;
        boolean isNext = end <= buffer.limit()
                && Arrays.equals(buffer.array(), buffer.position(), end, expected, 0, expected.length);
        if (isNext) {
            buffer.position(end);
        }
        return isNext;
    }

    /** Returns whether the rest of the stream is exactly the checksum of the consumed bytes. */
    boolean endsWithChecksum() throws IOException {
        dropConsumed();
        byte[] expected = digest.digest();
        return !fill(expected.length + 1) && skip(expected);
    }
}
