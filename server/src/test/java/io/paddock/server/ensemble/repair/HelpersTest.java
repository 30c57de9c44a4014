package io.paddock.server.ensemble.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.ensemble.peer.PeerReport;
import io.paddock.server.ensemble.peer.PeerReport.Phase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HelpersTest {

    /** A word for each voter: * is the damaged server itself, L leads, F follows, d is damaged, x is lost, - is down. */
    @ParameterizedTest
    @CsvSource({
        "* L F, true",
        "* F F, false",
        "* L -, false",
        "* L Fx, false",
        "* Ld F, false",
        "* Fd L, true",
        "Fd * L, false",
        "* F, true",
        "* Fd, false",
        "* L F F -, true",
        "* L F - -, false",
        "* L F -, false",
    })
    void aDamagedServerGivesUpItsDataOnlyIfTheOthersHaveAQuorumWithoutIt(String servers, boolean canRepair) {
        String[] words = servers.split(" ", -1);
        Set<Integer> voters = new HashSet<>();
        Map<Integer, PeerReport> reports = new HashMap<>();
        int self = 0;
        for (int id = 0; id < words.length; id++) {
            String word = words[id];
            voters.add(id);
            if (word.equals("*")) {
                self = id;
            } else if (!word.equals("-")) {
                Phase phase = word.startsWith("L") ? Phase.LEADING : Phase.RUNNING;
                reports.put(id, new PeerReport(phase, word.contains("x"), word.contains("d"), true, 1, Set.of(), 0));
            }
        }

        assertThat(new Helpers(self, voters, reports).canRepair()).isEqualTo(canRepair);
    }
}
