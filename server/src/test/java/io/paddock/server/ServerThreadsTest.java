package io.paddock.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ServerThreadsTest {
    @ParameterizedTest
    @CsvSource({"1,2", "2,2", "4,2", "8,4", "64,32"})
    void halfOfTheProcessorsServeClients(int processors, int loops) {
        assertThat(ServerThreads.usualLoops(processors)).isEqualTo(loops);
    }

    @Test
    void aReplyAfterTheLoopsHaveStoppedDoesNotHaltTheServer() throws Exception {
        List<Throwable> halts = new CopyOnWriteArrayList<>();
        RuntimeException early = new RejectedExecutionException();
        try (ServerThreads threads = ServerThreads.start(1, (reason, cause) -> halts.add(cause))) {
            awaitFailure(threads, () -> {
                throw early;
            });
            threads.loops().close();
            awaitFailure(threads, () -> threads.loops().first().execute(() -> {}));
        }

        assertThat(halts).containsExactly(early);
    }

    private static void awaitFailure(ServerThreads threads, Runnable task) throws Exception {
        Thread thread = threads.operations().submit(Thread::currentThread).get();
        threads.operations().execute(task);
        thread.join();
    }
}
