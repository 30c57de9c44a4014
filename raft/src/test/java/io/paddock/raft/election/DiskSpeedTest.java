package io.paddock.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class DiskSpeedTest {
    private final DiskSpeed disk = new DiskSpeed();
    private long nowMs = -5_000;

    @Test
    void aDiskIsSlowOnlyAfterTwoSlowPeriods() {
        fsyncs(19, 400);
        assertThat(disk.isSlow()).isFalse();

        fsyncs(1, 400);

        assertThat(disk.slowMs(nowMs)).isEqualTo(400);
    }

    @Test
    void occasionalLongFsyncsDoNotMakeADiskSlow() {
        for (int i = 0; i < 20; i++) {
            fsyncs(1, 5_000);
            fsyncs(5, 2);
            assertThat(disk.isSlow()).isFalse();
        }
    }

    @Test
    void timeWithoutACpuDoesNotCountWhicheverThreadWakesFirst() {
        disk.look(nowMs, RoleMonitor.LOOK_MS);
        for (int i = 0; i < 40; i++) {
            nowMs += 3_000;
            if (i % 2 == 0) {
                disk.look(nowMs, RoleMonitor.LOOK_MS);
            }
            disk.flushed(2_950, nowMs);

            assertThat(disk.look(nowMs, RoleMonitor.LOOK_MS)).isEqualTo(50);
            assertThat(disk.isSuspect(nowMs)).isFalse();
        }
    }

    @Test
    void aSlowDiskStaysSuspectUntilItIsClearlyFaster() {
        fsyncs(20, 400);

        pass(600_000);
        assertThat(disk.isSuspect(nowMs)).isTrue();
        assertThat(disk.slowMs(nowMs)).isZero();
        fsyncs(200, 80);
        assertThat(disk.isSuspect(nowMs)).isTrue();
        fsyncs(400, 20);
        assertThat(disk.isSuspect(nowMs)).isFalse();
    }

    @Test
    void oneStallIsReportedAtOnceAndForgivenAfterAMinute() {
        fsyncs(1, 3_000);

        assertThat(disk.atMostMs()).isEqualTo(3_000);
        assertThat(disk.atLeastMs()).isZero();
        assertThat(disk.isSuspect(nowMs + 59_000)).isTrue();
        assertThat(disk.isSuspect(nowMs + 60_000)).isFalse();
    }

    private void fsyncs(int count, long tookMs) {
        for (int i = 0; i < count; i++) {
            pass(tookMs);
            disk.flushed(tookMs, nowMs);
        }
    }

    private void pass(long ms) {
        for (long left = ms; left > 0; left -= RoleMonitor.LOOK_MS) {
            nowMs += Math.min(left, RoleMonitor.LOOK_MS);
            disk.look(nowMs, RoleMonitor.LOOK_MS);
        }
    }
}
