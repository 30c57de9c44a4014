package io.paddock.budget;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {

    private final MemoryBudget budget = new MemoryBudget(100);
    private final List<String> turns = new ArrayList<>();

    @Test
    void waitingRequestsGetMemoryInTheOrderOfTheirArrival() {
        assertThat(budget.hold(80, () -> turns.add("never"))).isTrue();
        assertThat(budget.hold(50, () -> turns.add("second"))).isFalse();
        assertThat(budget.hold(10, () -> turns.add("third")))
                .as("does not overtake")
                .isFalse();
        assertThat(turns).isEmpty();

        budget.release(80);

        assertThat(turns).containsExactly("second", "third");
        assertThat(budget.bytes()).isEqualTo(60);
    }

    @Test
    void aLoneRequestMayExceedTheBudget() {
        assertThat(budget.hold(1_000, () -> {})).isTrue();
        assertThat(budget.hold(1, () -> turns.add("next"))).isFalse();

        budget.release(1_000);

        assertThat(turns).containsExactly("next");
    }

    @Test
    void aReleaseInPartsFreesNoMoreThanWasHeld() {
        budget.holdNow(60);
        assertThat(budget.hold(30, () -> {})).isTrue();

        budget.release(30);
        budget.release(30);
        budget.release(0);

        assertThat(budget.bytes()).isEqualTo(30);
        assertThat(budget.hold(80, () -> turns.add("after the other")))
                .as("another request still holds memory")
                .isFalse();
        budget.release(30);
        assertThat(turns).containsExactly("after the other");
    }

    @Test
    void aReplyDoesNotWaitForTheRequestsThatWaitForIt() {
        assertThat(budget.holdRequest(80, () -> {})).isTrue();
        assertThat(budget.holdRequest(80, () -> turns.add("request"))).isFalse();

        assertThat(budget.hold(50, () -> {})).isTrue();
        assertThat(budget.hold(50, () -> turns.add("reply"))).isFalse();
        budget.release(50);
        budget.release(50);
        budget.releaseRequest(80);

        assertThat(turns).containsExactly("reply", "request");
    }

    @Test
    void repliesDoNotStarveARequest() {
        assertThat(budget.hold(50, () -> {})).isTrue();
        assertThat(budget.holdRequest(80, () -> turns.add("request"))).isFalse();
        assertThat(budget.hold(10, () -> turns.add("reply"))).isFalse();

        budget.release(50);

        assertThat(turns).containsExactly("request", "reply");
    }

    @Test
    void aClosedShareCountsNothing() {
        MemoryBudget.Share share = new MemoryBudget.Share(budget, 10);
        share.set(50);

        share.close();
        share.set(40);

        assertThat(budget.bytes()).isZero();
    }

    @Test
    void lastingMemoryIsRefusedBeforeAllIsUsedUp() {
        budget.addLasting(70);

        assertThat(budget.refuses(5)).isFalse();
        assertThat(budget.refuses(6)).isTrue();
        assertThat(budget.hold(30, () -> {})).as("a request has its part").isTrue();
    }

    @Test
    void aClientThatHoldsLittleIsRefusedLastingMemoryLast() {
        MemoryBudget large = new MemoryBudget(100_000);
        large.addLasting(76_000);

        assertThat(large.refuses(50, 100)).isTrue();
        assertThat(large.refuses(50, 0)).isFalse();

        large.addLasting(12_000);
        assertThat(large.refuses(50, 0)).isTrue();
    }

    @Test
    void aShareIsReportedInSteps() {
        MemoryBudget.Share share = new MemoryBudget.Share(budget, 10);

        share.set(9);
        assertThat(budget.bytes()).isZero();
        share.set(12);
        assertThat(budget.bytes()).isEqualTo(12);
        share.set(3);
        assertThat(budget.bytes()).isEqualTo(12);
        share.set(0);
        assertThat(budget.bytes()).isZero();
    }

    @Test
    void concurrentThreadsAllGetMemoryAndLeakNone() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            List<Future<?>> all = new ArrayList<>();
            for (int thread = 0; thread < 4; thread++) {
                int bytes = 30 + thread * 10;
                all.add(threads.submit(() -> {
                    for (int i = 0; i < 20_000; i++) {
                        Semaphore turn = new Semaphore(0);
                        if (!budget.hold(bytes, turn::release)) {
                            turn.acquireUninterruptibly();
                        }
                        budget.release(bytes);
                    }
                }));
            }
            for (Future<?> each : all) {
                each.get();
            }
        } finally {
            threads.shutdownNow();
        }
        assertThat(budget.bytes()).isZero();
    }
}
