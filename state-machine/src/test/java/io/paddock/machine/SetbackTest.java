package io.paddock.machine;

import static io.paddock.machine.MachineFixture.creating;
import static io.paddock.machine.MachineFixture.creatingTtl;
import static io.paddock.machine.MachineFixture.setting;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.command.ClockHistory;
import io.paddock.command.ClockHistory.Period;
import io.paddock.command.Command;
import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.command.Entry;
import io.paddock.command.Setback;
import io.paddock.command.SteadyTime;
import io.paddock.outcome.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SetbackTest {
    private static final long NOW_MS = 1_000_000;
    private static final long AHEAD_MS = 30_000_000;

    private MachineFixture fixture = MachineFixture.withSession();

    @Test
    void beforeFormat8AnEarlierEntryGetsTheTimeOfTheLog() {
        moveTo(7);
        write("/ahead", AHEAD_MS);

        assertThat(write("/now", NOW_MS)).isEqualTo(AHEAD_MS);
        assertThat(fixture.machine.metadata().setback()).isEqualTo(Setback.NONE);
    }

    @Test
    void anEarlierEntrySetsTheTimeBackUnlessItIsOnlyOutOfOrder() {
        moveTo(8);
        write("/ahead", AHEAD_MS);

        assertThat(write("/late", AHEAD_MS - Setback.IGNORED_MS)).isEqualTo(AHEAD_MS);
        assertThat(write("/now", NOW_MS)).isEqualTo(NOW_MS);
    }

    @Test
    void theRecordOfASetbackSurvivesRestartsAndSmallAdjustments() {
        moveTo(8);
        write("/ahead", AHEAD_MS);
        write("/now", NOW_MS);
        write("/adjusted", NOW_MS - 5_000);
        fixture = fixture.restarted();
        assertThat(fixture.machine.metadata().setback()).isEqualTo(new Setback(AHEAD_MS, NOW_MS, 0));

        write("/returned", AHEAD_MS + 1);
        write("/later", AHEAD_MS + 2);
        long digest = fixture.machine.position().digest();
        fixture = fixture.restarted();

        assertThat(fixture.machine.metadata().setback()).isEqualTo(new Setback(AHEAD_MS, NOW_MS, AHEAD_MS + 1));
        assertThat(fixture.machine.position().digest()).isEqualTo(digest);
    }

    @Test
    void aTtlZnodeFromTheFutureCanBeRemovedUnlessItWasWrittenAgain() {
        moveTo(8);
        fixture.timeMs = AHEAD_MS;
        fixture.submit(creatingTtl("/unused", 50));
        fixture.submit(creatingTtl("/used", 50));

        fixture.timeMs = NOW_MS;
        fixture.submit(setting("/used", "fresh"));

        assertThat(fixture.submit(0, new Command.RemoveUnused("/unused")).error())
                .isEqualTo(ErrorCode.OK);
        assertThat(fixture.submit(0, new Command.RemoveUnused("/used")).error()).isEqualTo(ErrorCode.BAD_VERSION);
    }

    @Test
    void theHistoryOfTheClockSurvivesARestart() {
        moveTo(9);
        fixture.apply(new Entry(NOW_MS, new SteadyTime(1, NOW_MS), List.of()));
        write("/before", NOW_MS);
        fixture.apply(new Entry(AHEAD_MS, new SteadyTime(2, NOW_MS + 1), List.of()));
        write("/ahead", AHEAD_MS);
        fixture.apply(new Entry(NOW_MS - 5_000, new SteadyTime(2, NOW_MS + 2), List.of()));

        fixture = fixture.restarted();

        long zxid = fixture.stat("/before").mzxid();
        assertThat(fixture.machine.metadata().clock())
                .isEqualTo(new ClockHistory(
                        2,
                        -5_002,
                        List.of(
                                new Period(zxid - 1, 0, 0, NOW_MS),
                                new Period(zxid, 0, 0, NOW_MS + 1),
                                new Period(zxid + 1, AHEAD_MS - NOW_MS - 1, 0, NOW_MS + 2))));
    }

    private void moveTo(int wanted) {
        for (int format = 2; format <= wanted; format++) {
            fixture.apply(
                    new Entry(fixture.timeMs, List.of(ControlCodec.toBatch(new ControlRecord.SetFormat(format)))));
        }
    }

    private long write(String path, long timeMs) {
        fixture.timeMs = timeMs;
        fixture.submit(creating(path));
        return fixture.stat(path).ctimeMs();
    }
}
