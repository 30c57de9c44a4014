package io.paddock.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.paddock.acl.AclEntry;
import io.paddock.acl.Identity;
import io.paddock.command.Command.CreateForm;
import io.paddock.outcome.ErrorCode;
import io.paddock.session.Owner;
import io.paddock.tree.Bytes;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Random batches and entries survive encoding and decoding. */
class CommandCodecPropertyTest {

    private static final long SEED = Long.getLong("paddock.seed", 1);

    private final Random random = new Random(SEED);

    @Test
    void aBatchSurvivesARoundTrip() {
        for (int i = 0; i < 500; i++) {
            Batch batch = batch();

            assertAll("seed " + SEED + ": " + batch, () -> {
                byte[] bytes = CommandCodec.encodeBatch(batch);
                assertThat(CommandCodec.decodeBatch(bytes)).isEqualTo(batch);
                assertThat(CommandCodec.decodeBatch(ByteBuffer.wrap(bytes))).isEqualTo(batch);
                assertThat(CommandCodec.decodeHead(bytes).requests())
                        .isEqualTo(batch.requests().size());
            });
        }
    }

    @Test
    void anEntrySurvivesARoundTrip() {
        for (int i = 0; i < 200; i++) {
            long timeMs = anyLong();
            List<Batch> batches = List.of(batch(), batch());

            assertAll("seed " + SEED + ": " + timeMs + ", " + batches, () -> {
                byte[] bytes = EntryCodec.encodeEntry(
                        timeMs, batches.stream().map(CommandCodec::encodeBatch).toList());
                assertThat(EntryCodec.decodeEntry(ByteBuffer.wrap(bytes))).isEqualTo(new Entry(timeMs, batches));
            });
        }
    }

    @Test
    void noRequestExceedsItsEstimatedLengthInABatch() {
        for (int i = 0; i < 500; i++) {
            Batch batch = batch();

            assertAll("seed " + SEED + ": " + batch, () -> {
                int empty = CommandCodec.encodeBatch(without(batch)).length;
                long bound = batch.requests().stream()
                        .mapToLong(CommandCodec::lengthMax)
                        .sum();
                assertThat((long) CommandCodec.encodeBatch(batch).length).isLessThanOrEqualTo(empty + bound);
            });
        }
    }

    private static Batch without(Batch batch) {
        return new Batch(batch.server(), batch.incarnation(), batch.sequence(), batch.enforcesQuotas(), List.of());
    }

    private Batch batch() {
        return new Batch(random.nextInt(1, 255), anyLong(), anyLong(), random.nextBoolean(), upTo(12, this::request));
    }

    private Request request() {
        return new Request(random.nextLong(-3, 4), owner(), upTo(3, () -> new Identity(text(), text())), command());
    }

    private Owner owner() {
        return new Owner(random.nextInt(1, 4), anyLong());
    }

    private Command command() {
        return switch (random.nextInt(10)) {
            case 0 -> new Command.Multi(upTo(5, this::part));
            case 1 -> new Command.SetAcl(text(), acl(), anyInt());
            case 2 -> new Command.CreateSession(data(), anyInt());
            case 3 -> new Command.AttachSession(data(), anyInt());
            case 4 -> new Command.ExpireSession(anyLong(), owner());
            case 5 -> new Command.RemoveUnused(text());
            case 6 -> new Command.SetEnsemble(data());
            case 7 -> random.nextBoolean() ? new Command.Sync() : new Command.CloseSession();
            default -> part();
        };
    }

    private Command part() {
        return switch (random.nextInt(5)) {
            case 0 -> new Command.Delete(text(), anyInt());
            case 1 -> new Command.SetData(text(), data(), anyInt());
            case 2 -> new Command.Check(text(), anyInt());
            case 3 -> new Command.Refused(oneOf(List.of(ErrorCode.values())));
            default -> {
                CreateForm form = oneOf(List.of(CreateForm.values()));
                yield new Command.Create(form, text(), data(), acl(), anyInt(), form == CreateForm.TTL ? anyLong() : 0);
            }
        };
    }

    private List<AclEntry> acl() {
        return upTo(3, () -> new AclEntry(anyInt(), text(), text()));
    }

    /** Few enough that some repeat, with chars of one and of two bytes and halves of pairs. */
    private String text() {
        return String.join("", upTo(4, () -> oneOf(List.of("/", "a", "\u00ff", "\u0100", "\ud800", "\udc00", "\0"))));
    }

    private Bytes data() {
        byte[] bytes = new byte[random.nextInt(201) >> random.nextInt(4)];
        random.nextBytes(bytes);
        return random.nextBoolean() ? Bytes.NULL : Bytes.of(bytes);
    }

    /** Of any magnitude, and often an extreme. */
    private long anyLong() {
        return random.nextInt(8) == 0
                ? oneOf(List.of(Long.MIN_VALUE, -1L, 0L, Long.MAX_VALUE))
                : random.nextLong() >> random.nextInt(Long.SIZE);
    }

    private int anyInt() {
        return (int) (anyLong() >> (random.nextBoolean() ? Integer.SIZE : 0));
    }

    private <T> List<T> upTo(int sizeMax, Supplier<T> element) {
        return Stream.generate(element).limit(random.nextInt(sizeMax + 1)).toList();
    }

    private <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
