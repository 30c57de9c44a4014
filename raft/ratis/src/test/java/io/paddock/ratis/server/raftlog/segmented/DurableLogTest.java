package io.paddock.ratis.server.raftlog.segmented;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.ratis.util.FileUtils;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Observes flushes with the JVM's flight recorder. */
final class DurableLogTest {

    @TempDir
    private Path directory;

    private interface Work {
        void run() throws IOException;
    }

    @Test
    void aRenamedFileKeepsItsNameAfterALossOfPower() throws Exception {
        Path open = Files.createFile(directory.resolve("log_inprogress_0"));

        assertThat(flushed(() -> FileUtils.move(open, directory.resolve("log_0-7"))))
                .contains(directory.toString());
    }

    @Test
    void aNewSegmentOfTheLogSurvivesALossOfPower() throws Exception {
        Path segment = directory.resolve("log_inprogress_0");

        assertThat(flushed(() -> open(segment, false))).contains(directory.toString());
    }

    @Test
    void theNextProcessFlushesTheEntriesOfAKilledOne() throws Exception {
        Path segment = directory.resolve("log_inprogress_0");
        open(segment, false);

        assertThat(flushed(() -> open(segment, true))).contains(segment.toString());
    }

    private static void open(Path segment, boolean append) throws IOException {
        new SegmentedRaftLogOutputStream(segment.toFile(), append, 10_000, 4_000, ByteBuffer.allocate(1_000)).close();
    }

    private List<String> flushed(Work work) throws IOException {
        Path events = directory.resolve("events.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            work.run();
            recording.stop();
            recording.dump(events);
        }
        return RecordingFile.readAllEvents(events).stream()
                .map(event -> event.getString("path"))
                .toList();
    }
}
