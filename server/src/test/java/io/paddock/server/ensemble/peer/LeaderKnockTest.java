package io.paddock.server.ensemble.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs on an event loop with a manual clock. */
final class LeaderKnockTest {

    private final EmbeddedChannel time = new EmbeddedChannel();
    private final List<Integer> servers = new ArrayList<>();
    private final List<Consumer<Boolean>> outcomes = new ArrayList<>();
    private final LeaderKnock knock = new LeaderKnock(time.eventLoop(), (server, outcome) -> {
        servers.add(server);
        outcomes.add(outcome);
    });

    @BeforeEach
    void follow() {
        time.freezeTime();
        knock.follow(OptionalInt.of(2));
    }

    private void pass() {
        time.advanceTimeBy(1, TimeUnit.MINUTES);
        time.runScheduledPendingTasks();
    }

    @Test
    void oneCheckRunsAtATimeAndTriesAgainUntilTheLeaderAccepts() {
        knock.begin();
        knock.begin();
        outcomes.get(0).accept(false);
        pass();
        outcomes.get(1).accept(true);
        pass();

        assertThat(servers).containsExactly(2, 2);
        assertThat(knock.refusingMs()).isZero();
    }

    @Test
    void aCheckEndsWithItsLeader() {
        knock.begin();
        knock.follow(OptionalInt.of(3));
        outcomes.get(0).accept(false);
        pass();

        assertThat(servers).containsExactly(2);
        assertThat(knock.refusingMs()).isZero();
    }
}
