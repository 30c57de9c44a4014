package io.paddock.server.admin.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.Quorum;
import io.paddock.server.ensemble.peer.PeerStatuses;
import io.paddock.server.ensemble.protocol.PeerReport;
import io.paddock.server.ensemble.protocol.PeerReport.Phase;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.ServerStats;
import io.paddock.server.ensemble.protocol.Stat;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class VoterDisksTest {

    private static final Quorum QUORUM = Quorum.majorityOf(Set.of(1, 2, 3));

    private final Map<Integer, CompletableFuture<PeerStatus>> answers = new HashMap<>();
    private long nowSeconds;
    private int requests;
    private boolean hasLeader = true;
    private final PeerStatuses statuses = new PeerStatuses(this::answer, () -> TimeUnit.SECONDS.toNanos(nowSeconds));
    private final VoterDisks voters = new VoterDisks(1, statuses, () -> hasLeader);

    static CompletableFuture<PeerStatus> status(Phase phase, long spareBytes) {
        return status(phase, ServerStats.NONE.with(Stat.DISK_SPARE_BYTES, spareBytes));
    }

    private static CompletableFuture<PeerStatus> status(Phase phase, ServerStats stats) {
        PeerReport report = new PeerReport(phase, false, false, true, 1, Set.of(), 0);
        return CompletableFuture.completedFuture(new PeerStatus(
                Optional.empty(), Optional.of(report), List.of(), stats, Map.of(), OptionalLong.empty()));
    }

    private CompletableFuture<PeerStatus> answer(int server) {
        requests++;
        return answers.getOrDefault(server, status(Phase.RUNNING, 8000));
    }

    private void fill(int... servers) {
        for (int server : servers) {
            answers.put(server, status(Phase.RUNNING, -1));
        }
    }

    @Test
    void aFullObserverBlocksNothingAndAsksTheVotersAgainAsTheLogGrows() {
        VoterDisks observer = new VoterDisks(4, statuses, () -> true);
        assertThat(observer.blocking(QUORUM, -1, 0)).isEmpty();

        fill(2, 3);

        assertThat(observer.blocking(QUORUM, -1, 500)).isEmpty();
        assertThat(observer.blocking(QUORUM, -1, 2000)).containsExactly(2, 3);
    }

    @Test
    void votersWithRoomAreNotAskedBetweenTheExchangesOfStatuses() {
        assertThat(voters.blocking(QUORUM, 1, 0)).isEmpty();
        fill(2, 3);
        nowSeconds = 20;
        assertThat(voters.blocking(QUORUM, 1, 0)).isEmpty();

        statuses.ask(2);
        statuses.ask(3);

        assertThat(voters.blocking(QUORUM, 1, 0)).containsExactly(2, 3);
        assertThat(requests).isEqualTo(4);
    }

    @Test
    void theFirstWriteAfterAnIdleTimeDoesNotWaitForTheNextExchange() {
        assertThat(voters.blocking(QUORUM, 1, 0)).isEmpty();
        fill(2, 3);
        nowSeconds = 20;

        assertThat(voters.blocking(QUORUM, 1, 1)).containsExactly(2, 3);
    }

    @Test
    void freedSpaceIsNoticedWithinASecond() {
        fill(2, 3);
        assertThat(voters.blocking(QUORUM, 1, 0)).containsExactly(2, 3);

        answers.clear();
        nowSeconds++;

        assertThat(voters.blocking(QUORUM, 1, 0)).isEmpty();
    }

    @Test
    void onlyAVoterThatTakesPartCountsAsHavingRoom() {
        fill(2);
        answers.put(3, status(Phase.RUNNING, ServerStats.NONE));
        assertThat(voters.blocking(QUORUM, 1, 0)).isEmpty();

        answers.put(3, status(Phase.STARTING, ServerStats.NONE));
        nowSeconds++;
        assertThat(voters.blocking(QUORUM, 1, 0)).containsExactly(2);

        answers.put(3, CompletableFuture.failedFuture(new IOException("down")));
        nowSeconds++;
        assertThat(voters.blocking(QUORUM, 1, 0)).containsExactly(2);
    }

    @Test
    void aSilentVoterHasOnlyOneOpenRequest() {
        answers.put(3, new CompletableFuture<>());
        voters.blocking(QUORUM, -1, 0);

        nowSeconds++;
        voters.blocking(QUORUM, -1, 0);

        assertThat(requests).isEqualTo(3);
    }

    @Test
    void anElectionRejectsNoWriteWhileAQuorumHasRoom() {
        fill(2);
        assertThat(voters.blocking(QUORUM, 1, 0)).isEmpty();

        hasLeader = false;

        assertThat(voters.blocking(QUORUM, 1, 0)).isEmpty();
    }

    @Test
    void aRejectionLastsOnceTheDeathOfTheLeaderHasCausedIt() {
        fill(2);
        assertThat(voters.blocking(QUORUM, 1, 0)).isEmpty();
        answers.put(3, CompletableFuture.failedFuture(new IOException("down")));

        hasLeader = false;
        List<Integer> duringElection = voters.blocking(QUORUM, 1, 0);
        hasLeader = true;
        List<Integer> afterElection = voters.blocking(QUORUM, 1, 0);
        nowSeconds++;

        assertThat(afterElection).containsAll(duringElection);
        assertThat(voters.blocking(QUORUM, 1, 0)).containsExactly(2);
    }

    @Test
    void aServerWithoutALeaderAsksNobody() {
        hasLeader = false;

        assertThat(voters.blocking(QUORUM, -1, 0)).containsExactly(1);
        assertThat(requests).isZero();
    }
}
