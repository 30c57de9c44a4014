package io.paddock.cluster.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.traffic.ScriptFile;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands reject these files and arguments before they start a server. */
@Tag("surface")
final class UnusableTrafficTest {
    private static final String RECORDING = """
            # Paddock recording, format 1
            ann open timeout=400000 readOnly=no server=0
            ann exists path=$/a%20b watch=1 # got -101
            # end of recording
            """;

    @TempDir
    private Path directory;

    @Test
    void aRecordingThatIsCutAtAnyByteIsRejected() throws Exception {
        Path file = Files.writeString(directory.resolve("recording"), RECORDING);
        assertThat(ScriptFile.open(file).description()).endsWith("2 steps");

        for (int length = 0; length < RECORDING.length() - 1; length++) {
            Files.writeString(file, RECORDING.substring(0, length));

            assertThatThrownBy(() -> ScriptFile.open(file)).hasMessageStartingWith(file.toString());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            '# Paddock recording, format 2'           | in another format
            tickTime=2000                             | line 1: expected a session and its action
            ann open server=0                         | line 1: expected timeout=...
            ann open timeout=1 readOnly=x server=0    | expected one of [absent, no, yes]
            ann delete path=$ version=x               | expected a number
            ann sync path=%2                          | two hex digits
            ann setACL path=$ acl=[31] version=0      | permissions:scheme:id
            ann multi {                               | expected an operation
            """)
    void aForeignFileIsNamed(String content, String reason) throws Exception {
        Path file = Files.writeString(directory.resolve("foreign"), content);

        CommandRun.of("replay", file).expect(2, file.toString(), reason);
    }

    @ParameterizedTest
    @CsvSource({
        "snapshot.0, 0, empty",
        "snapshot.0, 100, ends too early",
        "log.1, 9, not a ZooKeeper",
        "log.1, 18, cut off",
        "log.1, 5000, cut off"
    })
    void aCutFileOfZooKeeperIsNamed(String name, int length, String reason) throws Exception {
        Path file = WrittenLog.into(directory, 1).resolve(name);
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.setLength(length);
        }

        CommandRun.of("replay", directory).expect(2, file.toString(), reason);
    }

    @ParameterizedTest
    @CsvSource({"snapshot.0, 0", "snapshot.0, 100", "log.1, 0", "log.1, 25", "log.1, 100"})
    void aCorruptFileOfZooKeeperIsNamed(String name, int offset) throws Exception {
        Path file = WrittenLog.into(directory, 1).resolve(name);
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(offset);
            open.write('!');
        }

        CommandRun.of("replay", directory).expect(2, file.toString());
    }

    @Test
    void aSourceWithoutASnapshotIsNamed() throws Exception {
        CommandRun.of("replay", directory).expect(2, directory + " has no ZooKeeper snapshot");
        CommandRun.of("replay", directory.resolve("none")).expect(2, "none: no such file");
        CommandRun.of("replay", WrittenLog.into(directory, 1).resolve("log.1"))
                .expect(2, "log.1", "name their directory");
    }

    @Test
    void aReplayThatCannotWriteItsReportDoesNotStart() throws Exception {
        Path file = Files.writeString(directory.resolve("recording"), RECORDING);
        Files.createDirectories(directory.resolve("report.html/occupied"));

        CommandRun.of("replay", "--report", directory, file).expect(2, "cannot write the report to " + directory);
    }

    @Test
    void aFailedStartOfARecordingChangesNoFile() throws Exception {
        Path earlier = Files.writeString(directory.resolve("earlier"), RECORDING);
        String server = "127.0.0.1:" + FreePorts.next();

        CommandRun.of("record", "--listen", "127.0.0.1:0", "--server", server, earlier)
                .expect(2, "earlier exists");
        CommandRun.of("record", "--listen", "127.0.0.1:0", "--server", server, directory.resolve("new"))
                .expect(2, "cannot copy / from " + server);

        assertThat(earlier).hasContent(RECORDING);
        assertThat(directory.resolve("new")).doesNotExist();
    }
}
