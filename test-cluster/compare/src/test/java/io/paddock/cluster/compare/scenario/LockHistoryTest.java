package io.paddock.cluster.compare.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.compare.report.Mark;
import io.paddock.cluster.workload.OfficialClient.StateChange;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("short")
final class LockHistoryTest {
    private static final OptionalLong PASSED = OptionalLong.of(nanos(500));
    private static final long END = nanos(900);

    @ParameterizedTest
    @CsvSource({
        "SyncConnected=0 Disconnected=200 Expired=800, 300",
        "SyncConnected=0 Disconnected=600 Expired=800, -100",
        "SyncConnected=0 Expired=800, -300",
        "SyncConnected=0, -400",
        "SyncConnected=0 Disconnected=100 SyncConnected=200 Disconnected=450, 50",
        "SyncConnected=0 Disconnected=100 SyncConnected=200 Disconnected=700, -200",
        "SyncConnected=0 Disconnected=100 SyncConnected=600 Disconnected=700, -200"
    })
    void theMarginBeginsAtTheEndOfTheHoldersLastConnection(String states, long marginMs) {
        LockHistory history = new LockHistory(4000, states(states), PASSED, END);

        assertThat(history.margin().ms()).hasValue(marginMs);
        assertThat(history.marks(new Journal()).stream().anyMatch(mark -> mark.kind() == Mark.Kind.TWO_HOLDERS))
                .isEqualTo(marginMs < 0);
    }

    @Test
    void aHolderThatKeepsItsLockHasNoMargin() {
        List<StateChange> states = states("SyncConnected=0 Disconnected=100 SyncConnected=200");

        LockHistory history = new LockHistory(4000, states, OptionalLong.empty(), END);

        assertThat(history.margin().ms()).isEmpty();
        assertThat(history.marks(new Journal()))
                .extracting(Mark::kind)
                .containsExactly(Mark.Kind.FIRST_HOLDER, Mark.Kind.FIRST_HOLDER);
    }

    private static List<StateChange> states(String text) {
        return Arrays.stream(text.split(" ", -1))
                .map(each -> each.split("=", -1))
                .map(parts -> new StateChange(KeeperState.valueOf(parts[0]), nanos(Long.parseLong(parts[1]))))
                .toList();
    }

    private static long nanos(long ms) {
        return TimeUnit.MILLISECONDS.toNanos(ms);
    }
}
