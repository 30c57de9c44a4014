package io.paddock.store;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads what {@link RecordWriter} wrote. Throws a {@link StoreException} if a record ends early or has extra bytes,
 * because it is damaged.
 */
final class RecordReader {

    private final byte[] bytes;
    private final int end;
    private final String what;
    private final byte version;
    private int offset;

    /**
     * Reads a record whose version this program must know.
     *
     * @param what the kind of record, for messages
     */
    RecordReader(byte[] bytes, String what) {
        this(bytes, 0, bytes.length, what);
    }

    /** Reads a record of {@code length} bytes that starts at {@code offset}. */
    RecordReader(byte[] bytes, int offset, int length, String what) {
        this.bytes = bytes;
        this.offset = offset;
        this.end = offset + length;
        this.what = what;
        version = readByte();
        FormatVersion.check(version, what);
    }

    /** Returns the version of the record. */
    byte version() {
        return version;
    }

    byte readByte() {
        need(1);
        return bytes[offset++];
    }

    long readFixed() {
        need(8);
        long value = 0;
        for (int i = 0; i < 8; i++) {
            value = (value << 8) | (bytes[offset++] & 0xff);
        }
        return value;
    }

    long readVariable() {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            byte next = readByte();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new StoreException("the " + what + " holds a number of more than ten bytes: it is damaged");
    }

    long readSigned() {
        long value = readVariable();
        return (value >>> 1) ^ -(value & 1);
    }

    int readInt() {
        return (int) readSigned();
    }

    String readText() {
        int size = readSize();
        String text = new String(bytes, offset, size, StandardCharsets.UTF_8);
        offset += size;
        return text;
    }

    byte[] readSized() {
        int size = readSize();
        offset += size;
        return Arrays.copyOfRange(bytes, offset - size, offset);
    }

    /** Skips what {@link #readSized} would read. */
    void skipSized() {
        int size = readSize();
        offset += size;
    }

    /** Returns the remaining bytes. */
    byte[] readRest() {
        byte[] rest = Arrays.copyOfRange(bytes, offset, end);
        offset = end;
        return rest;
    }

    /** Returns the current offset. */
    int offset() {
        return offset;
    }

    /** Returns the number of remaining bytes. */
    int left() {
        return end - offset;
    }

    /** Checks that no bytes remain. */
    void end() {
        if (offset != end) {
            throw new StoreException("the " + what + " is damaged: it has " + (end - offset) + " extra bytes");
        }
    }

    /** Reads a length and checks it against the remaining bytes. */
    int readSize() {
        long size = readVariable();
        if (size < 0 || size > end - offset) {
            throw new StoreException("the " + what + " ends in the middle of " + size + " bytes: it is damaged");
        }
        return (int) size;
    }

    private void need(int size) {
        if (end - offset < size) {
            throw new StoreException("the " + what + " ends too early: it is damaged");
        }
    }
}
