package io.paddock.server.ensemble.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.LogContent;
import io.paddock.server.ensemble.admission.ServerRecord.Condition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The record takes over the files of releases before 0.4.0. */
final class EarlierFilesTest {
    private static final String OLDEST_IDENTITY =
            "format=1\ncluster=main\nserver=1\nincarnation=103\nhadHistory=true\n";
    private static final String IDENTITY = OLDEST_IDENTITY + "announced=90\nannounced.2=103\nhistory=abd abd\n";
    private static final String SEEN = "paddock seen servers 1\nserver 2 200\nremoved 3 300\nmark 2 207\nmember 2\n";

    @TempDir
    Path directory;

    @Test
    void anIdentityWithoutAnnouncementsHasAnnouncedItsLastStartToAll() throws IOException {
        ServerRecord record = readWith("identity", OLDEST_IDENTITY);

        assertThat(record.condition()).isEqualTo(Condition.SOUND);
        assertThat(record.log()).isEqualTo(LogContent.ENTRIES);
        assertThat(record.clusterId()).isEqualTo(ClusterId.NONE);
        assertThat(record.counters().announcedTo(2)).isEqualTo(103);
    }

    @Test
    void theRecordReplacesAllFilesAndKeepsTheirContent() throws IOException {
        write("seen-servers", SEEN);
        write("raft/votes-after-term", "7");
        write("diverged", "its tree differs\n");

        write("raft/next_segment", "");
        write("identity", IDENTITY);

        EarlierFiles.convert(file(), directory.resolve("raft"));

        ServerRecord record = file().read();
        assertThat(record.clusterId()).isEqualTo(0xabd);
        assertThat(record.counters())
                .isEqualTo(new RollbackCounters(
                        103, 90, Map.of(2, 103L), Map.of(2, 207L, 3, 300L), Map.of(2, 200L, 3, 300L)));
        assertThat(record.termMin()).isEqualTo(7);
        assertThat(record.condition()).isEqualTo(Condition.FENCED);
        assertThat(record.reason()).isEqualTo("its tree differs");
        assertThat(directory.toFile().list()).containsOnly("identity", "raft");
        assertThat(directory.resolve("raft")).isEmptyDirectory();
    }

    @Test
    void aFileThatACrashHasLeftNextToTheRecordIsIgnored() throws IOException {
        ServerRecord record = readWith("identity", IDENTITY);
        file().write(record);

        assertThat(readWith("raft/votes-after-term", String.valueOf(Long.MAX_VALUE)))
                .isEqualTo(record);
        EarlierFiles.convert(file(), directory.resolve("raft"));
        assertThat(file().read()).isEqualTo(record);
        assertThat(directory.resolve("raft")).isEmptyDirectory();
    }

    @Test
    void aRecordedLossStays() throws IOException {
        assertThat(readWith("identity", IDENTITY + "loss=its log is missing\n").loss())
                .contains("its log is missing");
    }

    @Test
    void aWithheldVoteOrItsCorruptFileCountsAsALoss() throws IOException {
        write("identity", IDENTITY);

        for (String term : List.of(String.valueOf(Long.MAX_VALUE), "", "7x")) {
            assertThat(readWith("raft/votes-after-term", term).condition()).isEqualTo(Condition.OUTDATED);
        }
    }

    @Test
    void corruptSeenServersCountAsALossAndKeepTheirReadableLines() throws IOException {
        write("identity", IDENTITY);

        ServerRecord record = readWith("seen-servers", SEEN + "serv");

        assertThat(record.condition()).isEqualTo(Condition.OUTDATED);
        assertThat(record.counters().seenOf(2)).isEqualTo(207);
    }

    @Test
    void corruptSeenServersDoNotStopAServerWithoutPeers() throws IOException {
        write("identity", OLDEST_IDENTITY);

        assertThat(readWith("seen-servers", "").condition()).isEqualTo(Condition.SOUND);
    }

    @Test
    void aClusterIdWhoseTwoCopiesDifferIsDropped() throws IOException {
        assertThat(readWith("identity", IDENTITY.replace("abd abd", "abd abf")).clusterId())
                .isEqualTo(ClusterId.NONE);
    }

    private RecordFile file() {
        return new RecordFile(directory, directory.resolve("raft"), "main", 1);
    }

    private ServerRecord readWith(String name, String text) throws IOException {
        write(name, text);
        return file().read();
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve("raft"));
        Files.writeString(directory.resolve(name), text);
    }
}
