package io.paddock.server.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.command.ClusterMetadata;
import io.paddock.machine.CoordinationMachine;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.PeerStatusCodec;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OlderEnsembleCheckTest {
    private static final String LEADS = "\nphase=LEADING lost=false log=true term=2 voters=2 damaged=false history=0";
    private static final Map<String, String> STATUSES = Map.of(
            "0.1.0", "",
            "0.6.0", "release=0.6.0 format=7",
            "0.6.0-leader", "release=0.6.0 format=7" + LEADS,
            "0.7.0", "release=0.7.0 format=8",
            "0.7.0-leader", "release=0.7.0 format=8" + LEADS,
            "0.8.0", "release=0.8.0 format=8",
            "0.8.0-leader", "release=0.8.0 format=8" + LEADS);

    @ParameterizedTest
    @CsvSource({
        "true, '', starts",
        "true, 0.1.0, server 2 runs a release before 0.7.0",
        "true, 0.8.0 0.6.0, server 3 runs a release before 0.7.0",
        "true, 0.7.0 0.6.0-leader, server 3 runs a release before 0.7.0",
        "true, 0.8.0 0.7.0, server 3 runs 0.7.0",
        "true, 0.7.0-leader, server 2 runs 0.7.0",
        "true, 0.8.0 0.8.0, starts",
        "true, 0.6.0 0.7.0 0.8.0-leader, starts",
        "false, 0.6.0, server 2 runs a release before 0.7.0",
        "false, 0.7.0 0.7.0-leader, starts"
    })
    void aServerExitsOnlyForARunningEnsembleThatIsNotRaised(boolean hasOldData, String peers, String outcome) {
        Optional<ClusterMetadata> stored =
                Optional.of(CoordinationMachine.metadataOf(noOrigins -> {})).filter(any -> hasOldData);

        assertThat(OlderEnsembleCheck.obstacle(stored, answers(peers)).orElse("starts"))
                .startsWith(outcome);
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
