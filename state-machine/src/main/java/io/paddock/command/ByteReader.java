package io.paddock.command;

import io.paddock.tree.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads what {@link ByteWriter} wrote. Checks every length against the remaining bytes before using it. Throws a {@link
 * CorruptEntryException} for invalid bytes. For one thread and one use.
 */
public final class ByteReader {

    private final byte[] bytes;
    private final int end;
    private int at;

    /** Reads from the index {@code from} up to {@code to}. */
    public ByteReader(byte[] bytes, int from, int to) {
        this.bytes = bytes;
        at = from;
        end = to;
    }

    /** Returns the number of bytes that are left. */
    public int left() {
        return end - at;
    }

    void expectEnd() {
        if (at != end) {
            throw corrupt(left() + " unexpected bytes follow the end");
        }
    }

    /** Reads a byte as a number from 0 to 255. */
    public int readByte() {
        if (at >= end) {
            throw corrupt("the data ends too early");
        }
        return bytes[at++] & 0xff;
    }

    long readFixedLong() {
        require(Long.BYTES);
        long value = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            value = value << Byte.SIZE | (bytes[at++] & 0xff);
        }
        return value;
    }

    /** Reads a number. */
    public long readUnsigned() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            int next = readByte();
            value |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                return value;
            }
        }
        throw corrupt("a number is longer than ten bytes");
    }

    /** Reads a signed number. */
    public long readSigned() {
        long value = readUnsigned();
        return value >>> 1 ^ -(value & 1);
    }

    /** Reads a signed number that fits into an int. */
    public int readInt() {
        long value = readSigned();
        if (value != (int) value) {
            throw corrupt("expected an int but got " + value);
        }
        return (int) value;
    }

    /** Reads a number of elements that have at least {@code bytesMin} bytes each. */
    public int readCount(int bytesMin) {
        long count = readUnsigned();
        if (count < 0 || count > left() / bytesMin) {
            throw corrupt("the count " + Long.toUnsignedString(count) + " exceeds the remaining " + left() + " bytes");
        }
        return (int) count;
    }

    /** Reads a text. */
    public String readText() {
        long header = readUnsigned();
        long length = header >>> 1;
        boolean isWide = (header & 1) != 0;
        if (length > left() / (isWide ? Character.BYTES : 1)) {
            throw corrupt("the text length " + length + " exceeds the remaining " + left() + " bytes");
        }
        int size = (int) length;
        return isWide ? readWideText(size) : readNarrowText(size);
    }

    private String readNarrowText(int size) {
        String text = new String(bytes, at, size, StandardCharsets.ISO_8859_1);
        at += size;
        return text;
    }

    private String readWideText(int size) {
        char[] chars = new char[size];
        for (int i = 0; i < size; i++) {
            chars[i] = (char) ((bytes[at] & 0xff) << Byte.SIZE | (bytes[at + 1] & 0xff));
            at += Character.BYTES;
        }
        return new String(chars);
    }

    /** Reads data, which may be null. */
    public Bytes readData() {
        long header = readUnsigned();
        if (header == 0) {
            return Bytes.NULL;
        }
        return Bytes.of(readRaw(header - 1));
    }

    /** Moves past data without copying it. */
    public void skipData() {
        long header = readUnsigned();
        if (header != 0) {
            require(header - 1);
            at += (int) (header - 1);
        }
    }

    private byte[] readRaw(long length) {
        require(length);
        byte[] raw = Arrays.copyOfRange(bytes, at, at + (int) length);
        at += (int) length;
        return raw;
    }

    /** Returns a reader for the next {@code length} bytes and skips them here. */
    ByteReader readPart(long length) {
        require(length);
        ByteReader part = new ByteReader(bytes, at, at + (int) length);
        at += (int) length;
        return part;
    }

    private void require(long length) {
        if (length < 0 || length > left()) {
            throw corrupt(
                    "the length " + Long.toUnsignedString(length) + " exceeds the remaining " + left() + " bytes");
        }
    }

    /** Returns an exception that names the current position. */
    public CorruptEntryException corrupt(String what) {
        return new CorruptEntryException("corrupt at byte " + at + " of " + end + ": " + what);
    }
}
