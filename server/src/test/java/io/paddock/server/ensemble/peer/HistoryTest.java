package io.paddock.server.ensemble.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.command.HistoryBatch;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(longs = {0, -1, 123_456_789_012_345L})
    void historiesDifferOnlyIfTheirIdentitiesProveIt(long random) {
        long founded = HistoryBatch.forNewState(random);
        long upgraded = HistoryBatch.forUsedState(random);

        assertThat(History.differ(founded, founded)).isFalse();
        assertThat(History.differ(founded, upgraded)).isTrue();
        assertThat(History.differ(HistoryBatch.NONE, founded)).isFalse();
        assertThat(History.differ(History.UNNAMED, History.UNNAMED)).isFalse();
        assertThat(History.differ(upgraded, History.UNNAMED))
                .as("a server that lags during the upgrade")
                .isFalse();
        assertThat(History.differ(founded, History.UNNAMED))
                .as("old data next to a new ensemble")
                .isTrue();
        assertThat(HistoryBatch.branchOf(founded, random))
                .isGreaterThan(founded)
                .matches(HistoryBatch::isFromTheStart);
    }

    @Test
    void anEmptyServerKeepsTheHistoryOfItsFirstLeaderAlsoAfterARestart() throws IOException {
        IdentityMarker identity = IdentityMarker.open(directory, "test", 1, 1);
        History first = new History(identity, () -> {});
        first.adopt(7);
        first.adopt(9);
        identity.write();

        History second = new History(IdentityMarker.open(directory, "test", 1, 2), () -> {});

        assertThat(second.isSharedBy(2, 7)).isTrue();
        assertThat(second.isSharedBy(3, 9)).isFalse();
    }
}
