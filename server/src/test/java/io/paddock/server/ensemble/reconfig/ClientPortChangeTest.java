package io.paddock.server.ensemble.reconfig;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.EnsembleMember;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientPortChangeTest {

    @ParameterizedTest
    @CsvSource({
        ";3, ;3;4, true, accepted",
        ";3, ;3;4, false, finalize the upgrade",
        ";3, '', false, accepted",
        ";;4, :observer;;4, true, accepted",
        ";3;4, ;;4, true, cannot close",
        ";3;4, ;3, true, cannot close"
    })
    void aReconfigNeitherClosesAPortNorConfusesEarlierReleases(
            String before, String wanted, boolean isFormatReached, String outcome) {
        var change = new ClientPortChange(
                List.of(EnsembleMember.parse(1, "h:1:2" + before)), List.of(EnsembleMember.parse(1, "h:1:2" + wanted)));

        assertThat(change.obstacle(isFormatReached).orElse("accepted")).contains(outcome);
    }
}
