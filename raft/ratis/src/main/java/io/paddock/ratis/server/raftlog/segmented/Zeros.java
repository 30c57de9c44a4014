package io.paddock.ratis.server.raftlog.segmented;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * The content of preallocated space, which marks the end of a segment for readers: {@link
 * SegmentedRaftLogFormat#getTerminator()}, 0. Ratis has no such class.
 */
final class Zeros {
    /** The kernel keeps what one call writes as one piece if it can, and each later write to it costs time for all pages of its piece. */
    private static final int PIECE_BYTES = 1 << 16;

    private static final ByteBuffer PIECE =
            ByteBuffer.allocateDirect(PIECE_BYTES).asReadOnlyBuffer();

    private Zeros() {}

    /** Fills a part of a file, and leaves the channel's position as it is. */
    static void write(FileChannel channel, long begin, long length) throws IOException {
        for (long done = 0; done < length; ) {
            ByteBuffer zeros = PIECE.duplicate();
            zeros.limit((int) Math.min(PIECE_BYTES, length - done));
            done += channel.write(zeros, begin + done);
        }
    }
}
