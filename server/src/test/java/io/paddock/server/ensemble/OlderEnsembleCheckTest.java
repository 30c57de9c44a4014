package io.paddock.server.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.PeerStatusCodec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OlderEnsembleCheckTest {
    private static final Map<String, String> STATUSES = Map.of(
            "unnamed", "",
            "old", "release=0.6.0 format=7\nfigure format 7\nfigure condition.zxid 9",
            "unfinalized", "release=0.7.0 format=8\nfigure format 5\nfigure condition.zxid 9",
            "finalized", "release=0.7.0 format=8\nfigure format 8\nfigure condition.zxid 9",
            "starting", "release=0.7.0 format=8",
            "new", "release=0.7.0 format=8\nfigure format 1\nfigure condition.zxid 0",
            "aboutToRaise", "release=0.8.0 format=8\nfigure format 5\nfigure condition.zxid 9",
            "raised", "release=0.8.0 format=8\nfigure format 8\nfigure condition.zxid 9");

    @ParameterizedTest
    @CsvSource({
        "'', starts",
        "unnamed, server 2 runs a release before 0.7.0",
        "aboutToRaise old, server 3 runs a release before 0.7.0",
        "unfinalized old, server 3 runs a release before 0.7.0",
        "starting unfinalized, server 3 still writes format 5",
        "unfinalized finalized, starts",
        "starting new, starts",
        "aboutToRaise aboutToRaise, starts",
        "old raised, starts"
    })
    void aServerExitsOnlyForARunningEnsembleThatIsNotRaised(String peers, String outcome) {
        assertThat(OlderEnsembleCheck.obstacle(ClusterId.NONE, answers(peers)).orElse("starts"))
                .startsWith(outcome);
    }

    @Test
    void statisticsFromBeforeTheFinalizationDoNotStopAServer() {
        Queue<String> rounds = new ArrayDeque<>(List.of("unfinalized", "finalized"));

        Optional<String> obstacle = OlderEnsembleCheck.confirmedObstacle(
                        ClusterId.NONE, () -> CompletableFuture.completedFuture(answers(rounds.remove())))
                .toCompletableFuture()
                .join();

        assertThat(obstacle).isEmpty();
        assertThat(rounds).isEmpty();
    }

    private static Map<Integer, PeerStatus> answers(String peers) {
        Map<Integer, PeerStatus> answers = new TreeMap<>();
        for (String peer : peers.split(" ", -1)) {
            if (!peer.isEmpty()) {
                byte[] status = STATUSES.get(peer).getBytes(StandardCharsets.UTF_8);
                answers.put(answers.size() + 2, PeerStatusCodec.decode(status));
            }
        }
        return answers;
    }
}
