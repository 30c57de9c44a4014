package io.paddock.server.ensemble.replica;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReleaseTest {

    @Test
    void aStatusNamesTheRelease() {
        Release release = new Release("0.2.0", 3);

        assertThat(Release.in("RaftStatus[role=LEADER]\n" + release.line())).contains(release);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "release= format=2", "release=1 format=99999999999"})
    void aStatusWithoutThatLineIsOfTheFirstRelease(String status) {
        assertThat(Release.in("RaftStatus[role=LEADER]\n" + status)).contains(Release.FIRST);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "clock 1798113600000\n"})
    void aStartingServerIsNotTakenForTheFirstRelease(String status) {
        assertThat(Release.in(status)).isEmpty();
    }
}
