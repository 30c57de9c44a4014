package io.paddock.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClockHistoryTest {
    private static final long HOUR_MS = 3_600_000;

    @Test
    void anEntryWithASteadyTimeAndADoubtHasTheseBytes() {
        ControlRecord doubt = new ControlRecord.ClockDoubt(9);
        byte[] bytes = EntryCodec.encodeEntry(0x1000, new SteadyTime(5, 0x1003), List.of(ControlCodec.encode(doubt)));

        assertThat(HexFormat.of().formatHex(bytes))
                .isEqualTo("02" + "0000000000001000" + "0505" + "010a" + "01f1ffffff0709010000");
        assertThat(EntryCodec.decodeEntry(ByteBuffer.wrap(bytes)))
                .isEqualTo(new Entry(0x1000, new SteadyTime(5, 0x1003), List.of(ControlCodec.toBatch(doubt))));
        assertThat(EntryCodec.timeMsOf(ByteBuffer.wrap(bytes), 0)).isEqualTo(0x1000);
    }

    @Test
    void theZxidTellsWhichOfTwoEqualTimesIsMeant() {
        ClockHistory history = after(after(ClockHistory.NONE, 0, 2 * HOUR_MS, 0), 10, 2 * HOUR_MS, HOUR_MS);

        assertThat(history.writtenMs(10, 2 * HOUR_MS + 5)).isEqualTo(5);
        assertThat(history.writtenMs(11, 2 * HOUR_MS + 5)).isEqualTo(HOUR_MS + 5);
    }

    @Test
    void aRestoredZnodeIsAsYoungAsAnyKnownJumpAllowsButNoYoungerThanTheRestore() {
        ClockHistory corrected = after(after(ClockHistory.NONE, 0, 0, 0), 10, 2 * HOUR_MS, HOUR_MS);

        ClockHistory history = after(
                corrected, 99, 4 * HOUR_MS, 3 * HOUR_MS, ControlCodec.toBatch(new ControlRecord.RestoreVerified(1)));

        assertThat(history.writtenMs(50, 5)).isEqualTo(5);
        assertThat(history.writtenMs(50, 9 * HOUR_MS)).isEqualTo(3 * HOUR_MS);
        assertThat(history.writtenMs(100, 5 * HOUR_MS)).isEqualTo(4 * HOUR_MS);
    }

    private static ClockHistory after(ClockHistory history, long zxid, long timeMs, long steadyMs, Batch... batches) {
        return history.after(new Entry(timeMs, new SteadyTime(1, steadyMs), List.of(batches)), timeMs, zxid, 0);
    }
}
