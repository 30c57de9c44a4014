package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.paddock.raft.ratis.LogScan;
import io.paddock.raft.ratis.StoppedLog;
import io.paddock.raft.ratis.StoredLog;
import io.paddock.ratis.server.raftlog.segmented.FlushMark;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks how a server starts with the files of a process that died between two file operations. */
@Timeout(300)
class CrashedLogTest {

    /** More entries than the log ever writes between two flushes. */
    private static final long MANY = 400;

    @TempDir
    Path directory;

    private static long firstTerm(long index) {
        return 1;
    }

    /** Entries 0 to 2 belong to term 1, later ones to term 3. */
    private static long laterTerm(long index) {
        return index <= 2 ? 1 : 3;
    }

    private Path log(TestNode node) {
        return node.settings().logDirectory();
    }

    private List<String> segments(TestNode node) throws IOException {
        try (Stream<Path> files = Files.list(log(node))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("log_"))
                    .sorted()
                    .toList();
        }
    }

    /** Restarts the follower and replicates all entries up to {@code last} from a leader. */
    private void goOn(TestNode follower, long first, long last) throws IOException {
        follower.start(StartMode.FOUNDING);
        try (PlayedLeader leader = new PlayedLeader(2, 9, CrashedLogTest::firstTerm, follower)) {
            leader.replicate(first, last);
            Wait.until(
                    "all entries to be applied",
                    () -> follower.state().entries().size() == last);
            assertThat(follower.state().entries()).isEqualTo(PlayedLeader.texts(last));
            assertThat(follower.halts()).isEmpty();
        }
    }

    @Test
    void anInterruptedTruncationIsCompleted() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode follower = ensemble.node(3);
            follower.start(StartMode.FOUNDING);
            try (PlayedLeader first = new PlayedLeader(1, 1, CrashedLogTest::firstTerm, follower);
                    PlayedLeader later = new PlayedLeader(2, 3, CrashedLogTest::laterTerm, follower)) {
                first.append(0, 7, 2);
                later.append(3, 3, 2);
            }
            follower.stop();
            assertThat(segments(follower)).containsExactly("log_0-2", "log_inprogress_3");

            // As if the process was killed after it had truncated the file and before it renamed it.
            FlushMark.ENTRY.store(log(follower), 2);
            Files.delete(log(follower).resolve("log_inprogress_3"));
            Files.move(log(follower).resolve("log_0-2"), log(follower).resolve("log_0-7"));
            follower.start(StartMode.FOUNDING);

            assertThat(segments(follower)).containsExactly("log_0-2");
            follower.stop();
            goOn(follower, 0, 20);
        }
    }

    @Test
    void aSegmentWhoseRenamingWasLostIsRenamedAgain() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode follower = ensemble.node(3);
            follower.start(StartMode.FOUNDING);
            try (PlayedLeader first = new PlayedLeader(1, 1, CrashedLogTest::firstTerm, follower);
                    PlayedLeader later = new PlayedLeader(2, 3, CrashedLogTest::laterTerm, follower)) {
                first.append(0, 2, 2);
                later.append(3, 9, 2);
            }
            follower.stop();
            assertThat(segments(follower)).containsExactly("log_0-2", "log_inprogress_3");

            Files.move(log(follower).resolve("log_0-2"), log(follower).resolve("log_inprogress_0"));
            follower.start(StartMode.FOUNDING);

            assertThat(segments(follower)).containsExactly("log_0-2", "log_inprogress_3");
        }
    }

    /** Stops a follower that has entries up to {@code last}; its state is on disk up to entry 5. */
    private TestNode stoppedFollower(TestEnsemble ensemble, long last) throws IOException {
        TestNode follower = ensemble.node(3);
        follower.start(StartMode.FOUNDING);
        try (PlayedLeader leader = new PlayedLeader(1, 1, CrashedLogTest::firstTerm, follower)) {
            leader.replicate(0, 5);
            Wait.until("five entries", () -> follower.state().entries().size() == 5);
            follower.state().persist();
            leader.replicate(0, last);
        }
        follower.stop();
        return follower;
    }

    private static void damage(Path segment, String text) throws IOException {
        byte[] bytes = Files.readAllBytes(segment);
        int at = new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text);
        assertThat(at).as("the place of %s", text).isPositive();
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.seek(at);
            file.write('?');
        }
    }

    @Test
    void aTailThatWasNeverFlushedIsCutOff() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode follower = stoppedFollower(ensemble, 50);
            Files.write(log(follower).resolve("log_inprogress_0"), new byte[] {9, 8, 1}, StandardOpenOption.APPEND);

            goOn(follower, 0, 60);
        }
    }

    @Test
    void damageToTheLastFlushedRecordsIsNotATornTail() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode follower = stoppedFollower(ensemble, 50);
            Path segment = log(follower).resolve("log_inprogress_0");
            byte[] sound = Files.readAllBytes(segment);
            byte[] flipped = sound.clone();
            flipped[sound.length - 1] ^= 1;
            byte[] zeroed = Arrays.copyOf(Arrays.copyOf(sound, sound.length / 2), sound.length);
            for (byte[] damaged : List.of(flipped, zeroed, Arrays.copyOf(sound, sound.length - 1), new byte[0])) {
                Files.write(segment, damaged);

                assertThatThrownBy(() -> follower.start(StartMode.FOUNDING)).isInstanceOf(DamagedLogException.class);
                assertThat(segment).hasBinaryContent(damaged);
            }
        }
    }

    @Test
    void aLogThatEndsBehindAnEarlierRecordIsDamagedUnlessRaftHasTruncatedIt() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode follower = stoppedFollower(ensemble, 50);
            Path segment = log(follower).resolve("log_inprogress_0");
            byte[] shorter = Files.readAllBytes(segment);
            follower.start(StartMode.FOUNDING);
            try (PlayedLeader leader = new PlayedLeader(1, 1, CrashedLogTest::firstTerm, follower)) {
                leader.append(51, 60, 50);
            }
            follower.stop();
            assertThat(Files.size(segment)).isGreaterThan(shorter.length);
            Files.write(segment, shorter);
            assertThatThrownBy(() -> follower.start(StartMode.FOUNDING)).isInstanceOf(DamagedLogException.class);
            FlushMark.ENTRY.store(log(follower), 50);

            goOn(follower, 0, 70);
        }
    }

    @Test
    void aRecordThatWasFlushedAndIsDamagedStopsTheStartAlsoWithoutTheMark() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode follower = stoppedFollower(ensemble, MANY);
            Files.delete(log(follower).resolve("flushed"));
            damage(log(follower).resolve("log_inprogress_0"), "e40");

            assertThatThrownBy(() -> follower.start(StartMode.FOUNDING))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("the log is damaged")
                    .hasMessageContaining("after entry 39");
        }
    }

    @ParameterizedTest
    @CsvSource({"log_inprogress_0,e4,true", "log_inprogress_0,e40,false", "log_0-50,e40,true"})
    void theViewOfAStoppedLogAndTheStartAgreeOnCorruption(String segment, String entry, boolean isCorrupt)
            throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode follower = stoppedFollower(ensemble, 50);
            Files.delete(log(follower).resolve("flushed"));
            damage(
                    Files.move(
                            log(follower).resolve("log_inprogress_0"),
                            log(follower).resolve(segment)),
                    entry);

            Throwable ofView = catchThrowable(() -> StoppedLog.view(follower.settings(), new LogPosition(1, 5)));
            Throwable ofStart = catchThrowable(() -> follower.start(StartMode.FOUNDING));

            assertThat(Arrays.asList(ofView, ofStart))
                    .allMatch(failure -> isCorrupt ? failure instanceof DamagedLogException : failure == null);
        }
    }

    @Test
    void theScanAndTheStartFindEachFileThatIsMissingOrOld() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, LogLimits.USUAL).start()) {
            TestNode only = ensemble.leader();
            Map<Path, byte[]> earlier = new HashMap<>();
            for (String name : List.of("raft-meta", "raft-meta.conf")) {
                only.write(name);
                earlier.put(
                        log(only).resolve(name), Files.readAllBytes(log(only).resolve(name)));
            }
            only.stop();
            only.start(StartMode.FOUNDING);
            ensemble.leader().write("second term");
            Path segment = log(only).resolve(segments(only).get(1));
            earlier.put(segment, Files.readAllBytes(segment));
            only.write("last".repeat(50_000));
            LogScan scan = new LogScan(new StoredLog(log(only)), only.snapshots(), () -> 0);
            assertThat(scan.run(() -> true)).isEmpty();
            only.stop();
            for (Map.Entry<Path, byte[]> file : earlier.entrySet()) {
                byte[] sound = Files.readAllBytes(file.getKey());
                Files.write(file.getKey(), file.getValue());
                assertThat(scan.run(() -> true))
                        .get()
                        .asString()
                        .contains(file.getKey().toString());
                assertThatThrownBy(() -> only.start(StartMode.FOUNDING)).isInstanceOf(DamagedLogException.class);
                Files.delete(file.getKey());
                assertThat(scan.run(() -> true)).isPresent();
                assertThatThrownBy(() -> only.start(StartMode.FOUNDING)).isInstanceOf(DamagedLogException.class);
                Files.write(file.getKey(), sound);
            }
            Files.delete(log(only).resolve(segments(only).get(0)));
            assertThat(scan.run(() -> true)).get().asString().contains("has entry 0");
        }
    }

    /** Returns a stopped follower with entries up to {@code last} and a received snapshot of the entries up to 99. */
    private TestNode followerWithSnapshot(TestEnsemble ensemble, long last) throws IOException {
        TestNode follower = stoppedFollower(ensemble, last);
        SnapshotFiles snapshots = SnapshotFiles.open(directory.resolve("server3/snapshots"));
        Path target = snapshots.unfinished();
        snapshots.receive(target, PlayedLeader.snapshot(target, 99, CrashedLogTest::firstTerm));
        return follower;
    }

    @Test
    void aReceivedSnapshotIsInstalledByTheNextStart() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode follower = followerWithSnapshot(ensemble, 20);

            goOn(follower, 80, 120);

            assertThat(follower.state().installs()).isEqualTo(1);
        }
    }

    @Test
    void aReceivedSnapshotIsInstalledWhenTheLogIsGoneAlready() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode follower = followerWithSnapshot(ensemble, 20);
            Files.delete(log(follower).resolve("log_inprogress_0"));

            goOn(follower, 80, 120);
        }
    }

    @Test
    void aReceivedSnapshotDoesNotReplaceALogThatGoesFurther() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode follower = followerWithSnapshot(ensemble, 110);

            follower.start(StartMode.FOUNDING);

            assertThat(follower.state().installs()).isZero();
            assertThat(follower.raft().status().lastIndex()).isEqualTo(110);
            assertThat(follower.snapshots().received()).isEmpty();
        }
    }

    /** The first release leaves these files, because it purges the log last. */
    @Test
    void aLogThatEndsBeforeTheSnapshotIsRemoved() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode follower = stoppedFollower(ensemble, 20);
            SnapshotFiles snapshots = SnapshotFiles.open(directory.resolve("server3/snapshots"));
            Path target = snapshots.unfinished();
            snapshots.finish(target, PlayedLeader.snapshot(target, 99, CrashedLogTest::firstTerm));

            goOn(follower, 80, 120);
        }
    }
}
