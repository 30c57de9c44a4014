package io.paddock.server.ensemble.reconfig;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.EnsembleMember;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientPortChangeTest {

    @ParameterizedTest
    @CsvSource({
        ";3, ;3;4, accepted",
        ";3, '', accepted",
        ";;4, :observer;;4, accepted",
        ";3;4, ;;4, cannot close",
        ";3;4, ;3, cannot close"
    })
    void aReconfigClosesNoPort(String before, String wanted, String outcome) {
        var change = new ClientPortChange(
                List.of(EnsembleMember.parse(1, "h:1:2" + before)), List.of(EnsembleMember.parse(1, "h:1:2" + wanted)));

        assertThat(change.obstacle().orElse("accepted")).contains(outcome);
    }
}
