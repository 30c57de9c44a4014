package io.paddock.server.storage.past;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.PastSettings;
import io.paddock.server.process.LogRecorder;
import io.paddock.server.storage.DataDirectory;
import io.paddock.store.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays the part of Raft with files of 1,000 bytes: a snapshot each hour, after ten entries. */
final class PastKeeperTest {
    private static final long HOUR_MS = 3_600_000;
    private static final PastSettings ROOMY = new PastSettings(24, 1 << 20);

    @TempDir
    private Path directory;

    private PastFiles files;
    private PastKeeper keeper;
    private long nowMs;
    private long next;

    @BeforeEach
    void createLog() throws IOException {
        DataDirectory data = new DataDirectory(directory.resolve("data"), directory.resolve("log"));
        files = PastFiles.in(data, Files.createDirectories(data.log()));
        Files.write(openSegment(), new byte[1000]);
        Files.write(Files.createDirectory(directory.resolve("checkpoint")).resolve("shared.sst"), new byte[50_000]);
    }

    private Path openSegment() {
        return files.log().live().resolve("log_inprogress_" + next);
    }

    private void start(PastSettings settings) throws IOException {
        keeper = new PastKeeper(files, settings, next - 1, () -> nowMs, Runnable::run);
    }

    private void snapshots(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            nowMs += HOUR_MS;
            keeper.keep(directory.resolve("checkpoint"), new Position(1, next + 9, next + 9, nowMs, 0, 0, 0));
            purge();
        }
    }

    private void purge() throws IOException {
        Files.delete(openSegment());
        next += 10;
        Files.write(openSegment(), new byte[1000]);
    }

    private List<Long> bases() throws IOException {
        return files.bases().stream().map(Base::index).toList();
    }

    @Test
    void anIdleServerDeletesItsPastOnTime() throws IOException {
        start(ROOMY);
        snapshots(2);
        Map<Long, List<Long>> byHour = new TreeMap<>();

        for (nowMs = 24 * HOUR_MS; nowMs <= 26 * HOUR_MS; nowMs += HOUR_MS) {
            keeper.expire();
            byHour.put(nowMs / HOUR_MS, bases());
        }

        assertThat(byHour).isEqualTo(Map.of(24L, List.of(-1L, 9L, 19L), 25L, List.of(9L, 19L), 26L, List.of(19L)));
        assertThat(files.log().keptSegments()).doesNotContainKey(0L);
        assertThat(keeper.isCut()).isFalse();
    }

    @Test
    void aCheckpointFromAClockThatWasAheadDoesNotKeepThePast() throws IOException {
        start(ROOMY);
        keeper.keep(directory.resolve("checkpoint"), new Position(1, 9, 9, 1000 * HOUR_MS, 0, 0, 0));
        purge();
        snapshots(1);

        nowMs += 24 * HOUR_MS;
        keeper.expire();

        assertThat(bases()).containsExactly(19L);
    }

    @ParameterizedTest(name = "restarts: {0}")
    @ValueSource(booleans = {false, true})
    void theCorrectionOfAClockThatWasFarBehindKeepsThePast(boolean restarts) throws IOException {
        nowMs = 1000 * HOUR_MS;
        start(ROOMY);
        snapshots(2);
        nowMs -= 500 * HOUR_MS;
        snapshots(2);

        nowMs += 500 * HOUR_MS;
        if (restarts) {
            start(ROOMY);
        }
        snapshots(1);
        assertThat(bases()).containsExactly(-1L, 9L, 19L, 29L, 39L, 49L);

        nowMs = 1026 * HOUR_MS;
        keeper.expire();
        assertThat(bases()).containsExactly(39L, 49L);
    }

    @ParameterizedTest(name = "restarts: {0}")
    @ValueSource(booleans = {false, true})
    void aClockThatJumpsAheadShortensThePastOnlyWithAWarning(boolean restarts) throws IOException {
        start(ROOMY);
        snapshots(2);
        nowMs += 1000 * HOUR_MS;

        try (LogRecorder log = LogRecorder.of(PastKeeper.class)) {
            if (restarts) {
                start(ROOMY);
                keeper.logChanged();
            }
            keeper.expire();

            assertThat(log.texts()).singleElement().asString().contains("its clock has jumped ahead");
        }
        assertThat(keeper.isCut()).isFalse();
        nowMs -= 1000 * HOUR_MS;
        assertThat(keeper.isCut()).isTrue();
    }

    @Test
    void theLimitCountsNoTableThatTheNewestCheckpointShares() throws IOException {
        start(new PastSettings(24, 2500));

        snapshots(4);

        assertThat(bases()).containsExactly(19L, 29L, 39L);
        assertThat(files.log().keptSegments()).containsOnlyKeys(20L, 30L);
        assertThat(keeper.bytes()).isEqualTo(2000);
        assertThat(keeper.isCut()).isTrue();
    }

    @Test
    void aFillingDiskTakesTheOldestPartFirst() throws IOException {
        start(ROOMY);
        snapshots(2);

        try (LogRecorder log = LogRecorder.of(PastKeeper.class)) {
            assertThat(keeper.shrink()).isTrue();
            assertThat(log.texts())
                    .singleElement()
                    .asString()
                    .contains("a disk is running out of space. Free disk space");
        }
        assertThat(bases()).containsExactly(9L, 19L);
        assertThat(keeper.shrink()).isTrue();
        assertThat(keeper.shrink()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"data", "log"})
    void aStartOnAFullDiskGivesUpThePast(String full) throws IOException {
        start(ROOMY);
        snapshots(2);

        PastFiles.makeRoomToStart(files.data(), file -> 1L << 30);
        assertThat(bases()).hasSize(3);
        PastFiles.makeRoomToStart(
                files.data(), file -> file.toPath().startsWith(directory.resolve(full)) ? 0 : 1L << 30);

        assertThat(files.data().past()).doesNotExist();
        assertThat(files.data().pastLog()).doesNotExist();
    }

    @Test
    void thePastBeginsAnewAfterAnEarlierReleaseHasPurgedTheLog() throws IOException {
        start(ROOMY);
        snapshots(1);

        purge();
        start(ROOMY);
        snapshots(1);

        assertThat(bases()).containsExactly(29L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"off", "no log", "older store", "moved log"})
    void aStartDeletesAPastThatItMustNotUse(String reason) throws IOException {
        start(ROOMY);
        snapshots(1);
        if (reason.equals("no log")) {
            Files.delete(openSegment());
        }
        if (reason.equals("moved log")) {
            DataDirectory moved = new DataDirectory(files.data().root(), directory);
            files = PastFiles.in(moved, Files.move(files.data().log(), moved.log()));
        }
        next = reason.equals("older store") ? 5 : next;

        start(reason.equals("off") ? new PastSettings(0, 1) : ROOMY);

        assertThat(files.data().past()).doesNotExist();
        assertThat(files.data().pastLog()).doesNotExist();
    }

    @Test
    void aRestartKeepsAPastThatBeginsWithAnInstalledSnapshot() throws IOException {
        purge();
        nowMs = HOUR_MS;
        start(ROOMY);
        keeper.keep(directory.resolve("checkpoint"), new Position(1, 9, 9, nowMs, 0, 0, 0));

        start(ROOMY);
        keeper.logChanged();

        assertThat(bases()).containsExactly(9L);
        assertThat(keeper.isCut()).isFalse();
    }

    @Test
    void aSegmentIsLinkedAgainInACopyOfTheDirectory() throws IOException {
        start(ROOMY);
        keeper.keep(directory.resolve("checkpoint"), new Position(1, 3, 3, 1, 0, 0, 0));
        Files.delete(openSegment());
        Files.write(openSegment(), new byte[1234]);

        snapshots(1);

        assertThat(files.log().keptSegments().get(0L)).hasSize(1234);
    }

    @Test
    void thinningKeepsTheBeginningAndTheWholeLog() throws IOException {
        start(ROOMY);
        snapshots(3);

        keeper.thin();

        assertThat(bases()).containsExactly(-1L, 9L, 29L);
        assertThat(files.log().keptSegments()).containsOnlyKeys(0L, 10L, 20L);
    }

    @Test
    void aFailureDoesNotReachRaft() throws IOException {
        start(ROOMY);

        keeper.keep(directory.resolve("missing"), new Position(1, 3, 3, 1, 0, 0, 0));

        assertThat(keeper.oldest()).isEmpty();
        assertThat(files.data().past()).doesNotExist();
    }
}
