package io.paddock.cluster.bench.steady;

import io.paddock.cluster.wire.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Makes the requests of the load, the same ones for every side. Owned by one thread at a time. */
final class Traffic {
    static final int PER_SECOND = 400;

    private static final int STEPS_PER_WRITE = 5;
    static final int PARENTS_MAX = 1000;
    private static final int BATCH_ZNODES = 100;
    private static final int FILL_PER_SECOND = 5000;
    private static final int STEPS_PER_BATCH = PER_SECOND * BATCH_ZNODES / FILL_PER_SECOND;

    private final SplittableRandom random = new SplittableRandom(1);
    private final int parents;
    private final int leaves;
    private final int valueBytes;
    private boolean isOnLeaves;

    Traffic(int leaves, int valueBytes) {
        this.parents = Math.min(PARENTS_MAX, leaves);
        this.leaves = leaves;
        this.valueBytes = valueBytes;
    }

    /** Returns the requests that create the small tree, whose znodes later become the parents of the leaves. */
    List<Call> smallTree(long dueNanos) {
        return IntStream.range(0, parents)
                .mapToObj(number -> Call.create(parent(number), Bytes.EMPTY, Call.PERSISTENT, dueNanos))
                .toList();
    }

    /** Returns the read or write of a step. */
    Call request(long step, long dueNanos) {
        String path = isOnLeaves ? leaf(random.nextInt(leaves)) : parent(random.nextInt(parents));
        return isWrite(step) ? Call.write(path, value(), dueNanos) : Call.read(path, dueNanos);
    }

    static boolean isWrite(long step) {
        return step % STEPS_PER_WRITE == 0;
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns the number of steps that create all leaves. */
    long fillSteps() {
        return (leaves + BATCH_ZNODES - 1L) / BATCH_ZNODES * STEPS_PER_BATCH;
    }

    /** Returns the multi that creates the next leaves, if this step has one. */
    Optional<Call> batch(long step, long dueNanos) {
        if (step % STEPS_PER_BATCH != 0) {
            return Optional.empty();
        }
        int first = Math.toIntExact(step / STEPS_PER_BATCH * BATCH_ZNODES);
        List<Call> parts = IntStream.range(first, Math.min(leaves, first + BATCH_ZNODES))
                .mapToObj(number -> Call.create(leaf(number), value(), Call.PERSISTENT, dueNanos))
                .toList();
        return Optional.of(Call.multi(parts, dueNanos));
    }

    /** Spreads all further requests over the leaves. */
    void moveToLeaves() {
        isOnLeaves = true;
    }

    static Call registration(long dueNanos) {
        return Call.create(parent(0) + "/client-", Bytes.EMPTY, Call.EPHEMERAL_SEQUENTIAL, dueNanos);
    }

    private static String parent(int number) {
        return "/p" + number;
    }

    private String leaf(int number) {
        return leaf(number, parents);
    }

    static String leaf(int number, int parents) {
        return parent(number % parents) + "/leaf-" + number;
    }

    /** Every value differs, so that compression does not reduce the bytes written. */
    private Bytes value() {
        byte[] value = new byte[valueBytes];
        random.nextBytes(value);
        return Bytes.copyOf(value);
    }
}
