package io.paddock.server.storage.zookeeper;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.compression.DecompressionException;
import io.netty.handler.codec.compression.Snappy;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** Decompresses the stream format of snappy-java, which ZooKeeper uses: a header, and blocks after their lengths. */
final class SnappyInput extends InputStream {

    private static final long MAGIC = 0x82_53_4e_41_50_50_59_00L;
    private static final int VERSIONS_BYTES = 8;
    private static final int BLOCK_BYTES_MAX = 4 << 20;

    private final DataInputStream in;
    private final Snappy snappy = new Snappy();
    private final ByteBuf block = Unpooled.buffer(32 << 10, BLOCK_BYTES_MAX);

    SnappyInput(InputStream compressed) throws IOException {
        in = new DataInputStream(compressed);
        if (in.readLong() != MAGIC) {
            throw new IOException("it is not compressed with snappy");
        }
        in.skipNBytes(VERSIONS_BYTES);
    }

    @Override
    public int read() throws IOException {
        return fill() ? block.readUnsignedByte() : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (!fill()) {
            return -1;
        }
        int count = Math.min(length, block.readableBytes());
        block.readBytes(bytes, offset, count);
        return count;
    }

    private boolean fill() throws IOException {
        while (!block.isReadable()) {
            byte[] prefix = in.readNBytes(Integer.BYTES);
            if (prefix.length < Integer.BYTES) {
                return false;
            }
            int length = ByteBuffer.wrap(prefix).getInt();
            if (length < 0 || length > BLOCK_BYTES_MAX) {
                throw new IOException("a compressed block has " + length + " bytes");
            }
            byte[] compressed = new byte[length];
            in.readFully(compressed);
            try {
                snappy.reset();
                snappy.decode(Unpooled.wrappedBuffer(compressed), block.clear());
            } catch (DecompressionException | IndexOutOfBoundsException damaged) {
                throw new IOException("a compressed block is damaged", damaged);
            }
        }
        return true;
    }
}
