package io.paddock.server.peer;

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

    private static final PeerMessage.Welcome WELCOME = new PeerMessage.Welcome(2, 1, 0, Standing.MEMBER, "");

    private final EmbeddedChannel clock = new EmbeddedChannel();
    private final List<CompletableFuture<PeerMessage.Welcome>> visits = new ArrayList<>();
    private final List<PeerMessage.Welcome> welcomes = new ArrayList<>();
    private final Introductions introductions = new Introductions(clock.eventLoop(), this::visit, welcomes::add);

    private CompletableFuture<PeerMessage.Welcome> visit(int server) {
        CompletableFuture<PeerMessage.Welcome> visit = new CompletableFuture<>();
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

        visits.get(0).complete(WELCOME);
        pass(9);

        assertThat(welcomes).containsExactly(WELCOME);
        assertThat(visits).hasSize(1);
    }

    @Test
    void aServerThatCouldNotBeReachedIsContactedAgain() {
        visits.get(0).completeExceptionally(new IOException("down"));
        pass(3);

        assertThat(visits).hasSize(2);
    }

    @Test
    void theFirstRoundEndsOnlyAfterItsAnswersWereChecked() {
        assertThat(introductions.firstRound()).isNotCompleted();

        visits.get(0).complete(WELCOME);
        pass(1);

        assertThat(welcomes).containsExactly(WELCOME);
        assertThat(introductions.firstRound()).isCompleted();
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            clock.advanceTimeBy(1, TimeUnit.SECONDS);
            clock.runPendingTasks();
        }
    }
}
