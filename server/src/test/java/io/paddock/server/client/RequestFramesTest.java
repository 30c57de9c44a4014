package io.paddock.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import org.junit.jupiter.api.Test;

class RequestFramesTest {

    private static final int FRAME_BYTES = 900_000;
    private static final int READ_BYTES = 64 << 10;
    private static final int FRAMES = 200;

    private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true);
    private final RequestFrames frames = new RequestFrames();

    /** The end of one request comes together with the beginning of the next, so there is never a moment without unread bytes. */
    @Test
    void aClientThatNeverPausesTakesNoMoreMemoryThanItsRequests() {
        long sent = 0;
        int taken = 0;
        long directBytesMax = 0;
        while (taken < FRAMES) {
            frames.add(allocator, bytes(sent, READ_BYTES));
            sent += READ_BYTES;
            if (frames.hasLength()) {
                assertThat(frames.length()).isEqualTo(FRAME_BYTES);
                frames.expect(allocator, FRAME_BYTES);
            }
            while (frames.hasLength() && frames.hasFrame(FRAME_BYTES)) {
                assertThat(frames.next().readableBytes()).isEqualTo(FRAME_BYTES);
                taken++;
            }
            frames.trim(allocator, false);
            directBytesMax = Math.max(directBytesMax, allocator.metric().usedDirectMemory());
        }
        frames.close();

        assertThat(directBytesMax).isLessThan(6L * FRAME_BYTES);
        assertThat(allocator.metric().usedDirectMemory()).isZero();
    }

    @Test
    void whileMemoryIsScarceAShortRestDoesNotKeepALongBuffer() {
        frames.add(allocator, bytes(0, Integer.BYTES + FRAME_BYTES + 100));
        frames.next();
        frames.trim(allocator, false);
        assertThat(frames.capacity()).isGreaterThan(FRAME_BYTES);

        frames.trim(allocator, true);

        assertThat(allocator.metric().usedDirectMemory()).isEqualTo(100);
        assertThat(frames.length()).isEqualTo(FRAME_BYTES);
        frames.close();
    }

    /** The next bytes of an endless row of frames. */
    private ByteBuf bytes(long from, int count) {
        ByteBuf out = allocator.directBuffer(count);
        ByteBuf frame = Unpooled.buffer(Integer.BYTES + FRAME_BYTES)
                .writeInt(FRAME_BYTES)
                .writeZero(FRAME_BYTES);
        while (out.isWritable()) {
            int at = (int) ((from + out.readableBytes()) % frame.readableBytes());
            out.writeBytes(frame, at, Math.min(out.writableBytes(), frame.readableBytes() - at));
        }
        return out;
    }
}
