package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class HaltTest {

    @TempDir
    Path directory;

    @Test
    void anExceptionInApplyHaltsTheProcess() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, LogLimits.USUAL).start()) {
            TestNode only = ensemble.leader();
            only.state().poison("bad");

            var _ = only.submit("bad");

            Wait.until("the halt", () -> !only.halts().isEmpty());
            assertThat(only.halts()).hasSize(1);
            assertThat(only.halts().get(0))
                    .contains("could not apply the entry")
                    .contains("poisoned by bad");
        }
    }

    @Test
    void aCleanStopDoesNotHaltTheProcess() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL).start()) {
            TestNode leader = ensemble.leader();

            leader.stop();

            assertThat(leader.halts()).isEmpty();
        }
    }

    @Test
    void aTornTailIsCutOff() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, LogLimits.USUAL).start()) {
            TestNode only = ensemble.leader();
            List<String> written = RaftNodeTest.writeMany(only, "x", 10);
            only.state().persist();
            Path mark = newestSegment().resolveSibling("flushed");
            byte[] beforeTheWrite = Files.readAllBytes(mark);
            only.write("torn");
            only.stop();
            Files.write(mark, beforeTheWrite);
            damageLastByteOf(newestSegment(), 0);

            only.start(StartMode.FOUNDING);

            ensemble.leader();
            assertThat(only.write("after")).isEqualTo(SubmitOutcome.APPLIED);
            assertThat(only.state().entries())
                    .startsWith(written.toArray(String[]::new))
                    .endsWith("after");
        }
    }

    @Test
    void damageToAnAppliedEntryIsNotATornTail() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, LogLimits.USUAL).start()) {
            TestNode only = ensemble.leader();
            RaftNodeTest.writeMany(only, "x", 10);
            only.state().persist();
            only.stop();
            damageLastByteOf(newestSegment(), 200);

            assertThatThrownBy(() -> only.start(StartMode.FOUNDING))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("the log is damaged");
        }
    }

    @Test
    void damageToAnOlderSegmentIsRefused() throws IOException {
        LogLimits smallSegments = new LogLimits(1 << 20, 1 << 30, 1_000_000, 1 << 30, 1_000_000, 16 * 1024);
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, smallSegments).start()) {
            TestNode only = ensemble.leader();
            String filling = "y".repeat(4_000);
            for (int i = 0; i < 20; i++) {
                only.write(filling);
            }
            only.stop();
            Path oldest = segments("log_0-").get(0);
            byte[] sound = Files.readAllBytes(oldest);
            // The header, the length of the first record, its first tag, and a value.
            for (int at : new int[] {0, 8, 9, sound.length - 1_000}) {
                byte[] damaged = sound.clone();
                damaged[at] ^= 0x55;
                assertRefused(only, oldest, damaged);
            }
            assertRefused(only, oldest, Arrays.copyOf(sound, sound.length / 2));
            Files.write(oldest, sound);
            Path term = oldest.resolveSibling("raft-meta");
            String vote = Files.readString(term);
            assertRefused(only, term, vote.replace("votedFor=1", "votedFor=3").getBytes(StandardCharsets.UTF_8));
            for (String damaged : List.of("", "term=1x\nvotedFor=1\n", "term=1\nvotedFos=1\n")) {
                assertRefused(only, term, damaged.getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private static void assertRefused(TestNode node, Path file, byte[] damaged) throws IOException {
        Files.write(file, damaged);

        assertThatThrownBy(() -> node.start(StartMode.FOUNDING))
                .isInstanceOf(DamagedLogException.class)
                .hasMessageContaining(file.toString());
    }

    @Test
    void aStateWithoutItsLogDoesNotStart() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, LogLimits.USUAL).start()) {
            TestNode only = ensemble.leader();
            RaftNodeTest.writeMany(only, "x", 10);
            only.state().persist();
            only.stop();
            DurableFiles.deleteTree(directory.resolve("server1/log"));

            assertThatThrownBy(() -> only.start(StartMode.FOUNDING))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("the log is missing");
        }
    }

    private Path newestSegment() throws IOException {
        return segments("log_inprogress_").get(0);
    }

    private List<Path> segments(String prefix) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("server1/log"))) {
            return files.filter(f -> f.getFileName().toString().startsWith(prefix))
                    .sorted()
                    .toList();
        }
    }

    /** Damages the byte that is {@code before} bytes before the last one that is not padding. */
    private static void damageLastByteOf(Path segment, int before) throws IOException {
        byte[] bytes = Files.readAllBytes(segment);
        int last = bytes.length - 1;
        while (bytes[last] == 0) {
            last--;
        }
        bytes[last - before] ^= 0x55;
        Files.write(segment, bytes);
    }
}
