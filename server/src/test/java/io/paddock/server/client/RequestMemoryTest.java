package io.paddock.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.budget.HeldMemory;
import io.paddock.budget.MemoryBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RequestMemoryTest {

    private static final int LONG = 900_000;

    private final MemoryBudget budget = new MemoryBudget(100 * LONG);
    private final List<Integer> readLater = new ArrayList<>();
    private final AtomicInteger delayed = new AtomicInteger();
    private final RequestMemory memory =
            new RequestMemory(budget, Runnable::run, readLater::add, delayed::incrementAndGet);

    /** Others' writes wait behind those of a client that sends hundreds of megabytes in one go. */
    @Test
    void theNextLongRequestIsReadWhenEarlierOnesAreDone() {
        assertThat(memory.isHeldFor(LONG)).isTrue();
        HeldMemory first = memory.take();
        assertThat(memory.isHeldFor(LONG)).isTrue();
        HeldMemory second = memory.take();

        assertThat(memory.isHeldFor(LONG)).isFalse();
        assertThat(memory.isAwaited()).isTrue();
        assertThat(memory.isHeldFor(1)).as("a short one needs nothing").isTrue();

        first.release();
        assertThat(readLater).containsExactly(LONG);
        assertThat(memory.isHeldFor(LONG)).isTrue();
        assertThat(memory.isAwaited()).isFalse();

        second.release();
        memory.close();
        assertThat(budget.bytes()).isZero();
    }

    @Test
    void aRequestThatWaitsForTheMemoryOfOtherClientsIsCountedOnce() {
        budget.holdNow(budget.bytesMax());

        assertThat(memory.isHeldFor(LONG)).isFalse();
        assertThat(memory.isHeldFor(LONG)).isFalse();
        assertThat(delayed).hasValue(1);

        budget.release(budget.bytesMax());
        assertThat(readLater).containsExactly(LONG);
    }
}
