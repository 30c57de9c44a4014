package io.paddock.backupfile;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/**
 * Writes one gzip member (RFC 1952) whose pieces are compressed independently, so that several threads can share the
 * work. Each piece ends at a byte boundary and without a final block, which makes their sequence one deflate stream.
 * Not thread-safe.
 */
final class GzipPieces {

    /** The magic number, the method deflate, no flags and no time, and an unknown operating system. */
    private static final byte[] HEADER = {0x1f, (byte) 0x8b, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, (byte) 0xff};

    /** An empty deflate block with fixed codes, marked as the last one. */
    private static final short FINAL_BLOCK = 3;

    private static final int BUFFER_BYTES = 1 << 16;
    private static final int WAITING_BYTES_MAX = 4 << 20;

    private record Piece(int length, CompletableFuture<ByteArrayOutputStream> compressed) {}

    private final OutputStream out;
    private final Executor compressors;
    private final Queue<Piece> waiting = new ArrayDeque<>();
    private final CRC32 crc = new CRC32();
    private long waitingBytes;
    private long totalBytes;

    GzipPieces(OutputStream target, Executor compressors) throws IOException {
        this.out = new BufferedOutputStream(target, BUFFER_BYTES);
        this.compressors = compressors;
        out.write(HEADER);
    }

    /** Adds bytes, which must not change afterwards. */
    void add(byte[] piece) throws IOException {
        waiting.add(new Piece(piece.length, CompletableFuture.supplyAsync(() -> compress(piece), compressors)));
        crc.update(piece);
        totalBytes += piece.length;
        waitingBytes += piece.length;
        while (!waiting.isEmpty()
                && (waitingBytes > WAITING_BYTES_MAX
                        || waiting.element().compressed().isDone())) {
            writeOldest();
        }
    }

    private static ByteArrayOutputStream compress(byte[] piece) {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        byte[] buffer = new byte[BUFFER_BYTES];
        Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
        try {
            deflater.setInput(piece);
            int length;
            do {
                length = deflater.deflate(buffer, 0, buffer.length, Deflater.SYNC_FLUSH);
                compressed.write(buffer, 0, length);
            } while (length == buffer.length);
            return compressed;
        } finally {
            deflater.end();
        }
    }

    private void writeOldest() throws IOException {
        Piece oldest = waiting.remove();
        waitingBytes -= oldest.length();
        oldest.compressed().join().writeTo(out);
    }

    /** Completes the member and closes the stream. */
    void finish() throws IOException {
        while (!waiting.isEmpty()) {
            writeOldest();
        }
        ByteBuffer end = ByteBuffer.allocate(Short.BYTES + 2 * Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        out.write(end.putShort(FINAL_BLOCK)
                .putInt((int) crc.getValue())
                .putInt((int) totalBytes)
                .array());
        out.close();
    }
}
