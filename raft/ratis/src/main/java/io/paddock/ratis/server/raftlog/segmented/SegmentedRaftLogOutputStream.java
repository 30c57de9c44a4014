package io.paddock.ratis.server.raftlog.segmented;

import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import io.paddock.ratis.util.DurableNames;
import io.paddock.ratis.util.PureJavaCrc32C;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;

/**
 * Writes entries to the log's open segment. It replaces Ratis' class, which preallocates space of 4 MB at a time, also for long entries, while the
 * writes wait.
 */
public final class SegmentedRaftLogOutputStream implements Closeable {

    /** Preallocation writes every byte twice. From this length, that costs more than changing the length of the file. */
    private static final int LONG_BYTES = 1 << 15;

    private static final int FIRST_ROOM_BYTES = 1 << 16;

    private static final int SUM_BYTES = Integer.BYTES;

    private final String name;
    private final FileChannel mark;
    private final BufferedWriteChannel out;
    private final PureJavaCrc32C sum = new PureJavaCrc32C();
    private final long segmentBytesMax;
    private final long preallocatedBytes;
    private long lastIndex = FlushMark.NONE;
    private long markedIndex = FlushMark.NONE;

    public SegmentedRaftLogOutputStream(
            File file, boolean append, long segmentBytesMax, long preallocatedBytes, ByteBuffer buffer)
            throws IOException {
        this.name = "SegmentedRaftLogOutputStream(" + file.getName() + ")";
        this.segmentBytesMax = segmentBytesMax;
        this.preallocatedBytes = preallocatedBytes;
        this.mark = FlushMark.open(file.getAbsoluteFile().getParentFile().toPath());
        try {
            this.out = BufferedWriteChannel.open(file, append, buffer);
            if (!append) {
                out.writeToChannel(SegmentedRaftLogFormat.getHeaderBytebuffer());
                out.flush();
                DurableNames.force(file.toPath());
            }
        } catch (IOException failed) {
            try (mark) {
                throw failed;
            }
        }
    }

    /** Puts an entry into the buffer: its length, itself, and the checksum of both. */
    public void write(LogEntryProto entry) throws IOException {
        int length = entry.getSerializedSize();
        int summed = CodedOutputStream.computeUInt32SizeNoTag(length) + length;
        makeRoom(summed + SUM_BYTES);
        out.writeToBuffer(summed + SUM_BYTES, buffer -> {
            int begin = buffer.position();
            CodedOutputStream encoder = CodedOutputStream.newInstance(buffer);
            encoder.writeUInt32NoTag(length);
            entry.writeTo(encoder);
            // Moves the buffer's position behind what was written, so that an entry that differs from its declared size
            // is noticed.
            encoder.flush();
            sum.reset();
            sum.update(buffer.duplicate().flip().position(begin));
            buffer.putInt((int) sum.getValue());
        });
        lastIndex = entry.getIndex();
    }

    /** All that was written is on disk when this returns. */
    public void flush() throws IOException {
        out.flush();
        if (lastIndex != markedIndex) {
            FlushMark.ENTRY.write(mark, lastIndex);
            if (markedIndex == FlushMark.NONE) {
                // The loss of the whole segment then shows after a power loss too.
                mark.force(false);
            }
            markedIndex = lastIndex;
        }
    }

    /** Flushes before it returns; Ratis calls it where {@code raft.server.log.async-flush.enabled} is set, which Paddock does not. */
    CompletableFuture<Void> asyncFlush(ExecutorService executor) throws IOException {
        flush();
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void close() throws IOException {
        try (mark;
                out) {
            flush();
        }
    }

    private void makeRoom(int length) throws IOException {
        out.preallocateIfNecessary(length, this::preallocate);
    }

    /** Doubles the preallocated space, up to the usual step and to the end of the segment. */
    private long preallocate(FileChannel channel, long needed) throws IOException {
        long size = channel.size();
        long room = Math.min(Math.min(Math.max(size, FIRST_ROOM_BYTES), preallocatedBytes), segmentBytesMax - size);
        if (needed >= room || needed >= LONG_BYTES) {
            return 0;
        }
        Zeros.write(channel, size, room);
        return room;
    }

    @Override
    public String toString() {
        return name;
    }
}
