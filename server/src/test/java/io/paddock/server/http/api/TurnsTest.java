package io.paddock.server.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.time.Deadline;
import io.paddock.tree.Bytes;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class TurnsTest {
    private final Turns turns = new Turns(2, 1);
    private final BlockingQueue<String> admitted = new LinkedBlockingQueue<>();

    @Test
    void theBacklogOfOneCallerDoesNotDelayAnother() throws Exception {
        turns.take(caller("busy"));
        awaitingTurn("busy");

        turns.take(caller("quiet"));
        awaitingTurn("third");
        assertThat(admitted).isEmpty();
        turns.leave(caller("busy"));

        assertThat(admitted.take()).isEqualTo("third");
        turns.leave(caller("quiet"));
        assertThat(admitted.take()).isEqualTo("busy");
    }

    @Test
    void anInterruptedRequestKeepsNoTurn() throws Exception {
        turns.take(caller("one"));
        turns.take(caller("two"));
        Thread waiting = awaitingTurn("three");

        waiting.interrupt();
        assertThat(admitted.take()).isEqualTo("interrupted");
        turns.leave(caller("one"));

        turns.take(caller("three"));
    }

    private Thread awaitingTurn(String user) throws InterruptedException {
        Thread thread = Thread.ofPlatform().daemon().start(() -> {
            try {
                turns.take(caller(user));
                admitted.add(user);
            } catch (InterruptedException stopped) {
                admitted.add("interrupted");
            }
        });
        Deadline.in(Duration.ofMinutes(1)).await("the request waits", () -> thread.getState() == Thread.State.WAITING);
        return thread;
    }

    private static Caller caller(String user) {
        return new Caller(
                InetAddress.getLoopbackAddress(), List.of(), false, Bytes.of(user.getBytes(StandardCharsets.UTF_8)));
    }
}
