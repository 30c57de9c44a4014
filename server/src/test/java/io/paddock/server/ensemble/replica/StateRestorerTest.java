package io.paddock.server.ensemble.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.backupfile.ForgedBackup;
import io.paddock.command.Command;
import io.paddock.command.RestoreBatch;
import io.paddock.command.RestoreBatch.Outcome;
import io.paddock.server.storage.backup.TrialVerdict;
import io.paddock.server.storage.backup.TrialVerdict.Stage;
import io.paddock.store.StoreSettings;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The trial of an upload, and the batches that restore or refuse it. */
final class StateRestorerTest {

    private static final long TIME_MS = 1_800_000_000_000L;
    private static final RestoreTrial.Limits LIMITS = new RestoreTrial.Limits(0xfffff, 100_000);
    /** The caches with which servers fill a store. */
    private static final StoreSettings FILLING =
            StoreSettings.DEFAULT.withCaches(4 << 20, 1 << 20).withGenerations(4 << 20, 2_000, 8 << 20);

    @TempDir
    private Path folder;

    private RestoringServer server;

    @BeforeEach
    void start() {
        server = new RestoringServer(folder.resolve("server"), FILLING, TIME_MS);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private TrialVerdict verdictOn(ForgedBackup backup) throws IOException {
        server.upload(backup.bytes());
        TrialVerdict verdict = server.verify(LIMITS);
        server.write(new Command.DeleteTree("/zookeeper/restore", 1_000));
        return verdict;
    }

    private static void restore(RestoringServer into, ForgedBackup backup) throws IOException {
        long upload = into.upload(backup.bytes());
        into.apply(RestoreBatch.ofVerified(into.version()));
        assertThat(into.machine().lastRestore()).isEqualTo(new Outcome(upload, true));
        into.openSession();
    }

    @Test
    void sixtyThousandTopicsWithOneChildEachAreRestored() throws IOException {
        ForgedBackup backup = new ForgedBackup().with("/topics");
        for (int i = 0; i < 60_000; i++) {
            backup.with("/topics/topic-" + i).with("/topics/topic-" + i + "/partitions");
        }

        restore(server, backup);

        assertThat(server.machine().position().znodes()).isEqualTo(120_005);
    }

    @Test
    void theTrialRefusesATreeThatThisServerCannotHold() throws IOException {
        ForgedBackup containers = new ForgedBackup();
        for (int i = 0; i < 1_000; i++) {
            containers.with("/c" + i, 0, Long.MIN_VALUE);
        }

        assertThat(verdictOn(containers).reason()).contains("paddock.clientBytesMax allows 100000");
        assertThat(verdictOn(new ForgedBackup().with("/zeros", 3 << 20, 0)))
                .isEqualTo(new TrialVerdict(
                        Stage.REFUSED, "the znode /zeros is larger than a jute.maxbuffer of 1048575 bytes allows"));
    }

    @Test
    void theTrialNamesATreeThatEarlierReleasesRestoreWrongly() throws IOException {
        ForgedBackup many = new ForgedBackup();
        for (int i = 0; i < 2_000; i++) {
            many.with("/n" + i).with("/n" + i + "/child");
        }

        assertThat(verdictOn(new ForgedBackup().with("/a"))).isEqualTo(new TrialVerdict(Stage.PASSED, ""));
        assertThat(verdictOn(many)).isEqualTo(new TrialVerdict(Stage.PASSED, "so many znodes"));
        assertThat(verdictOn(new ForgedBackup().withAcl("/a", "\ud83d\ude00")).reason())
                .contains("beyond U+FFFF");
    }

    @Test
    void anUploadThatChangedAfterItsTrialOrWasRefusedIsNotRestored() throws IOException {
        byte[] file = new ForgedBackup().with("/a").bytes();
        long upload = server.upload(file);
        long verified = server.version();
        server.write(new Command.SetData("/zookeeper/restore/0000000000", Bytes.of(file), -1));

        server.apply(RestoreBatch.ofVerified(verified));
        server.apply(RestoreBatch.refusing(upload));
        server.apply(RestoreBatch.ofVerified(server.version()));

        assertThat(server.read()).doesNotContainKey("/a");
        assertThat(server.machine().lastRestore()).isEqualTo(new Outcome(upload, false));
    }

    @Test
    void aRefusalAfterTheRestoreChangesNothing() throws IOException {
        long upload = server.upload(new ForgedBackup().bytes());

        server.apply(RestoreBatch.ofVerified(server.version()));
        server.apply(RestoreBatch.refusing(upload));

        assertThat(server.machine().lastRestore()).isEqualTo(new Outcome(upload, true));
    }

    @Test
    void aRestoreWorksAfterARestoreBatchWithAnImpossibleUploadNumber() throws IOException {
        server.apply(RestoreBatch.of(99_999_999_999_999_999L));

        restore(server, new ForgedBackup().with("/a"));

        assertThat(server.read()).containsKey("/a");
    }

    @Test
    void restoresContinueAfterABackupWithAVeryHighZxid() throws IOException {
        restore(server, new ForgedBackup().asOf(999_999_999_999_999_999L));
        server.create("/later", new byte[0]);

        long upload = server.upload(server.save());
        assertThat(server.verify(LIMITS).stage()).isEqualTo(Stage.PASSED);
        server.apply(RestoreBatch.ofVerified(server.version()));

        assertThat(server.machine().lastRestore()).isEqualTo(new Outcome(upload, true));
    }

    @Test
    void aRestoredEnsembleIsAheadOfAllEarlierHistoriesOfItsBackup() throws IOException {
        restore(server, new ForgedBackup());
        long first = server.machine().lastZxid();

        try (RestoringServer later = new RestoringServer(folder.resolve("later"), FILLING, TIME_MS + 1_000)) {
            restore(later, new ForgedBackup());

            assertThat(first >>> Integer.SIZE).as("elections").isGreaterThan(100_000);
            assertThat(later.machine().lastZxid()).isBetween(first + 1_000_000, 1L << 53);
        }
    }

    @Test
    void aTreeFromAnImportWithoutConfigurationGetsTheCurrentOne() throws IOException {
        restore(server, new ForgedBackup().without("/zookeeper/config"));

        assertThat(server.read()).containsKey("/zookeeper/config");
        assertThat(server.read().get("/zookeeper").znode().stat().numChildren()).isEqualTo(2);
    }
}
