package io.paddock.ratis.util;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/** The checksum of the log's records, by the JDK's CRC32C, which uses the processor's instruction. Ratis' class does the same with tables. */
public class PureJavaCrc32C implements Checksum {
    private final CRC32C sum = new CRC32C();

    /** Creates the checksum of no bytes. */
    public PureJavaCrc32C() {}

    @Override
    public long getValue() {
        return sum.getValue();
    }

    @Override
    public void reset() {
        sum.reset();
    }

    @Override
    public void update(byte[] bytes, int offset, int length) {
        sum.update(bytes, offset, length);
    }

    /** Adds what remains of the buffer, and moves its position to the limit. */
    @Override
    public void update(ByteBuffer buffer) {
        sum.update(buffer);
    }

    @Override
    public final void update(int lowestByte) {
        sum.update(lowestByte);
    }
}
