package io.paddock.server.request.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.paddock.budget.MemoryBudget;
import io.paddock.compact.TextSet;
import io.paddock.compact.Texts;
import io.paddock.outcome.Change;
import io.paddock.tree.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OutboxTest {

    private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(false);
    private final MemoryBudget budget = new MemoryBudget(1 << 20);
    private final Outbox outbox = new Outbox(allocator, budget);
    private final Outbox.Frame event = ReplyWriter.event(Change.Kind.DATA_CHANGED, "/a", 7);

    @AfterEach
    void theOutboxReleasesAllItsBuffers() {
        outbox.close();
        assertThat(allocator.metric().usedDirectMemory()).isZero();
        assertThat(allocator.metric().usedHeapMemory()).isZero();
    }

    @Test
    void aSharedEventIsTheSameForEachClient() {
        Outbox other = new Outbox(allocator, budget);
        int length = outbox.append(event);
        other.append(event);
        other.append(number(1));

        byte[] first = taken(outbox);

        assertThat(first).hasSize(length + Integer.BYTES);
        assertThat(taken(other)).startsWith(first).endsWith(0, 0, 0, 4, 0, 0, 0, 1);
        other.close();
    }

    @Test
    void takenFramesLeaveTheOutbox() {
        outbox.append(event);
        outbox.append(number(1));
        taken(outbox);

        assertThat(outbox.backlog()).isZero();
        outbox.append(number(2));
        assertThat(taken(outbox)).containsExactly(0, 0, 0, 4, 0, 0, 0, 2);
    }

    @Test
    void eventsOverflowOnlyTheOutboxesThatAreNotRead() {
        Outbox.Frame longEvent = ReplyWriter.event(Change.Kind.CREATED, "/" + "x".repeat(10_000), 7);
        List<Outbox> paused =
                Stream.generate(() -> new Outbox(allocator, budget)).limit(10).toList();

        for (int i = 0; i < 100; i++) {
            paused.forEach(other -> other.append(longEvent));
            outbox.append(longEvent);
            assertThat(taken(outbox)).hasSizeGreaterThan(10_000);
            assertThat(allocator.metric().usedDirectMemory()).isLessThan(budget.bytesMax());
        }

        assertThat(paused).allMatch(Outbox::hasOverflowed);
        assertThat(outbox.hasOverflowed()).isFalse();
    }

    @Test
    void takenBytesCountUntilTheyAreSent() {
        outbox.append(ReplyWriter.event(Change.Kind.CREATED, "/" + "x".repeat(10_000), 7));

        taken(outbox);

        assertThat(budget.bytes()).isGreaterThan(10_000);
        outbox.sent();
        assertThat(budget.bytes()).isZero();
    }

    @Test
    void takenBytesCountAfterAnOverflowUntilTheConnectionHasEnded() {
        Outbox.Frame longEvent = ReplyWriter.event(Change.Kind.CREATED, "/" + "x".repeat(400_000), 7);
        outbox.append(longEvent);
        taken(outbox);

        outbox.append(longEvent);

        assertThat(outbox.hasOverflowed()).isTrue();
        assertThat(budget.bytes()).isGreaterThan(400_000);
        outbox.close();
        assertThat(budget.bytes()).isZero();
    }

    @Test
    void aClosedOutboxAcceptsNoFrames() {
        outbox.append(event);
        outbox.close();

        assertThat(outbox.append(event)).isZero();
        assertThat(outbox.append(number(1))).isZero();
        assertThat(outbox.backlog()).isZero();
    }

    @Test
    void framesOfAllKindsLeaveInOrder() {
        long seed = Long.getLong("paddock.seed", 1);
        Random random = new Random(seed);
        List<Byte> expected = new ArrayList<>();
        List<Byte> got = new ArrayList<>();
        byte[] eventBytes = eventBytes();
        for (int i = 0; i < 1_000; i++) {
            switch (random.nextInt(3)) {
                case 0 -> {
                    assertThat(outbox.append(event)).isEqualTo(eventBytes.length - Integer.BYTES);
                    add(expected, eventBytes);
                }
                case 1 -> {
                    assertThat(outbox.append(number(i))).isEqualTo(Integer.BYTES);
                    add(expected, new byte[] {0, 0, 0, 4, 0, 0, (byte) (i >> 8), (byte) i});
                }
                default -> add(got, taken(outbox));
            }
        }
        add(got, taken(outbox));
        assertThat(got).as("seed %d", seed).isEqualTo(expected);
    }

    /** The client gets the frames in order whichever part is long, and a part holds memory until it is sent. */
    @Test
    void longPartsLeaveInPortionsAndInOrder() {
        byte[] data = new byte[100_000];
        Arrays.fill(data, (byte) 7);
        TextSet names = new TextSet();
        for (int i = 0; i < 10_000; i++) {
            names.add("n" + i);
        }
        outbox.append(number(1));
        int dataLength = outbox.append(out -> {
            out.data(Bytes.of(data));
            out.number(2);
        });
        int namesLength = outbox.append(out -> out.texts((Texts) names));
        names.remove("n5");
        names.add("later");
        outbox.append(number(3));
        assertThat(budget.bytes()).isGreaterThan(data.length);

        ByteBuf all = Unpooled.buffer();
        int portions = 0;
        do {
            byte[] portion = taken(outbox);
            assertThat(portion).hasSizeLessThanOrEqualTo(32 << 10);
            all.writeBytes(portion);
            portions++;
        } while (outbox.hasMore());

        assertThat(portions).isGreaterThan(4);
        assertThat(budget.bytes()).isZero();
        assertThat(all.readInt()).isEqualTo(Integer.BYTES);
        assertThat(all.readInt()).isEqualTo(1);
        assertThat(all.readInt()).isEqualTo(dataLength).isEqualTo(data.length + 2 * Integer.BYTES);
        assertThat(all.readInt()).isEqualTo(data.length);
        assertThat(ByteBufUtil.getBytes(all.readSlice(data.length))).isEqualTo(data);
        assertThat(all.readInt()).isEqualTo(2);
        assertThat(all.readInt()).isEqualTo(namesLength);
        assertThat(all.readInt()).isEqualTo(10_000);
        for (int i = 0; i < 10_000; i++) {
            assertThat(all.readString(all.readInt(), UTF_8)).isEqualTo("n" + i);
        }
        assertThat(all.readInt()).isEqualTo(Integer.BYTES);
        assertThat(all.readInt()).isEqualTo(3);
        assertThat(all.isReadable()).isFalse();
    }

    @Test
    void theEndOfAFrameLeavesWithItsLongPart() {
        outbox.append(out -> {
            out.data(Bytes.of(new byte[50_000]));
            out.number(2);
        });

        int length = taken(outbox).length + taken(outbox).length;

        assertThat(length).isEqualTo(50_000 + 3 * Integer.BYTES);
        assertThat(outbox.hasMore()).isFalse();
        assertThat(budget.bytes()).isZero();
    }

    /** A client may read thousands of znodes in one request, and each is short. */
    @Test
    void manyShortPartsOfALongFrameAreEncodedOnlyWhenTheyAreSent() {
        Bytes data = Bytes.of(new byte[5_000]);
        Outbox.Frame frame = out -> {
            for (int i = 0; i < 100; i++) {
                out.number(i);
                out.data(data);
            }
        };
        ByteBuf expected = Unpooled.buffer();
        frame.writeTo(expected);

        int length = outbox.append(frame);
        int backlog = outbox.backlog();

        ByteBuf got = Unpooled.buffer();
        do {
            got.writeBytes(taken(outbox));
        } while (outbox.hasMore());
        assertThat(backlog).isLessThan(50_000);
        assertThat(got.readInt()).isEqualTo(length);
        assertThat(ByteBufUtil.getBytes(got)).isEqualTo(ByteBufUtil.getBytes(expected));
    }

    private byte[] eventBytes() {
        outbox.append(event);
        return taken(outbox);
    }

    private static Outbox.Frame number(int number) {
        return out -> out.number(number);
    }

    private static void add(List<Byte> list, byte[] bytes) {
        for (byte b : bytes) {
            list.add(b);
        }
    }

    private static byte[] taken(Outbox outbox) {
        ByteBuf bytes = outbox.take();
        try {
            return ByteBufUtil.getBytes(bytes);
        } finally {
            bytes.release();
        }
    }
}
