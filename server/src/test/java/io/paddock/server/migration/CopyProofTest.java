package io.paddock.server.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.Acl;
import io.paddock.backupfile.SavedStat;
import io.paddock.backupfile.SavedZnode;
import io.paddock.backupfile.ZooKeeperSnapshot;
import io.paddock.server.storage.backup.TreeRecords;
import io.paddock.server.storage.zookeeper.ZooKeeperCopy;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files have three znodes at the zxid 5, as those of ZooKeeper 3.4. */
class CopyProofTest {
    @TempDir
    private Path folder;

    private ZooKeeperCopy copy;

    private record FixedZooKeeper(long zxid, long znodes, String log) implements CopyProof.Source {
        @Override
        public ZooKeeperAnswer ask() throws IOException {
            if (zxid < 0) {
                throw new IOException("it has only a TLS port");
            }
            return new ZooKeeperAnswer(zxid, znodes, false, false);
        }

        @Override
        public Optional<Path> strayLog() {
            return log.isEmpty() ? Optional.empty() : Optional.of(Path.of(log));
        }
    }

    @BeforeEach
    void load() throws IOException {
        new ZooKeeperSnapshot().write(Files.newOutputStream(folder.resolve("snapshot.5")), Map.of(), taker -> {
            for (String path : List.of("/", "/zookeeper", "/zookeeper/quota")) {
                taker.take(new SavedZnode(
                        path, new byte[0], new SavedStat(0, 0, 0, 0, 0, 0, 0, 0, 0), TreeRecords.saved(Acl.OPEN)));
            }
        });
        copy = ZooKeeperCopy.load(
                new ZooKeeperFolders(folder, folder),
                folder.resolve("copy"),
                cause -> {
                    throw new AssertionError(cause);
                },
                (znodes, total) -> {});
    }

    @AfterEach
    void close() throws IOException {
        copy.close();
    }

    @ParameterizedTest
    @CsvSource({
        "5, 3, '', ACCEPTED, have 3 znodes at 0x5",
        "0x100000000, 3, '', ACCEPTED, Not proved: the zxid",
        "6, 3, '', REFUTED, its files end at 0x5",
        "4, 3, '', REFUTED, the files continue to 0x5",
        "-1, 3, '', ACCEPTED, Not proved: the present zxid",
        "-1, 3, /other/log.1, REFUTED, writes to /other/log.1",
        "5, 4, '', REFUTED, its files have 3",
        "5, 3, /other/log.1, REFUTED, writes to /other/log.1"
    })
    void theVerdictOfTheRunningZooKeeperOutlastsBothProcesses(
            long zxid, long znodes, String log, CopyProof.Outcome outcome, String text) throws IOException {
        FixedZooKeeper zooKeeper = new FixedZooKeeper(zxid, znodes, log);
        CopyProof proof = new CopyProof(folder.resolve("refuted"), zooKeeper);

        CopyProof.Verdict verdict = CopyProof.Verdict.PENDING;
        for (long nowMs = 0; nowMs < 20_000; nowMs += 100) {
            verdict = proof.step(copy, nowMs);
        }

        assertThat(verdict.outcome()).isEqualTo(outcome);
        assertThat(verdict.lines().get(0)).contains(text);
        assertThat(new CopyProof(folder.resolve("refuted"), zooKeeper)
                        .afterStop(copy)
                        .outcome())
                .isEqualTo(outcome);
    }
}
