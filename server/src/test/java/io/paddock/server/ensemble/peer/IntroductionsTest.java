package io.paddock.server.ensemble.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IntroductionsTest {

    private final EmbeddedChannel clock = new EmbeddedChannel();
    private final List<CompletableFuture<Void>> visits = new ArrayList<>();
    private final Introductions introductions = new Introductions(clock.eventLoop(), this::visit);

    private CompletableFuture<Void> visit(int server) {
        CompletableFuture<Void> visit = new CompletableFuture<>();
        visits.add(visit);
        return visit;
    }

    @BeforeEach
    void introduce() {
        clock.freezeTime();
        introductions.toAll(Set.of(2));
    }

    /** With little CPU time, more and more TLS handshakes slowed each other down, and the ensemble never recovered. */
    @Test
    void aSlowServerGetsNoSecondConnectionAndItsLateAnswerCounts() {
        pass(9);
        assertThat(visits).hasSize(1);
        assertThat(introductions.firstRound()).as("the start does not wait").isCompleted();

        visits.get(0).complete(null);
        pass(9);

        assertThat(visits).hasSize(1);
    }

    @Test
    void aServerThatCouldNotBeReachedIsContactedAgain() {
        visits.get(0).completeExceptionally(new IOException("down"));
        pass(3);

        assertThat(visits).hasSize(2);
    }

    @Test
    void aServerThatAppearsIsContactedAtOnce() {
        visits.get(0).completeExceptionally(new IOException("down"));
        clock.runPendingTasks();

        introductions.hasAppeared(2);

        assertThat(visits).hasSize(2);
    }

    @Test
    void aServerIsContactedAgainOnceAfterEachOfItsStarts() {
        visits.get(0).complete(null);
        pass(1);

        introductions.hasStarted(2, 5);
        pass(3);
        visits.get(1).complete(null);
        pass(1);
        introductions.hasStarted(2, 5);
        pass(3);

        assertThat(visits).hasSize(2);
    }

    @Test
    void theFirstRoundEndsOnlyAfterItsAnswersWereChecked() {
        assertThat(introductions.firstRound()).isNotCompleted();

        visits.get(0).complete(null);
        pass(1);

        assertThat(introductions.firstRound()).isCompleted();
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            clock.advanceTimeBy(1, TimeUnit.SECONDS);
            clock.runPendingTasks();
        }
    }
}
