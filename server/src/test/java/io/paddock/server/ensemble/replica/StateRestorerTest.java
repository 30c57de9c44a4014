package io.paddock.server.ensemble.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.acl.Acl;
import io.paddock.backupfile.ForgedBackup;
import io.paddock.command.ClusterMetadata.RestoreOutcome;
import io.paddock.command.Command;
import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.quota.QuotaText;
import io.paddock.quota.StrictSize;
import io.paddock.server.storage.backup.CurrentTree;
import io.paddock.server.storage.backup.DryRunVerdict;
import io.paddock.server.storage.backup.DryRunVerdict.Stage;
import io.paddock.server.storage.backup.PreparedTree;
import io.paddock.server.storage.backup.UploadNeeds;
import io.paddock.store.Position;
import io.paddock.store.StoreCheck;
import io.paddock.store.StoreSettings;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The trial of an upload, and the batches that restore or refuse it. */
@Tag("long")
final class StateRestorerTest {

    private static final long TIME_MS = 1_800_000_000_000L;
    private static final RestoreDryRun.Limits LIMITS = new RestoreDryRun.Limits(0xfffff, 100_000);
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

    private DryRunVerdict verdictOn(ForgedBackup backup) throws IOException {
        server.upload(backup.bytes());
        DryRunVerdict verdict = server.verify(LIMITS);
        server.write(new Command.DeleteTree("/zookeeper/restore", 1_000));
        return verdict;
    }

    private static void restore(RestoringServer into, ForgedBackup backup) throws IOException {
        long upload = into.upload(backup.bytes());
        into.apply(ControlCodec.encode(new ControlRecord.RestoreVerified(into.version())));
        assertThat(into.machine().metadata().lastRestore()).isEqualTo(new RestoreOutcome(upload, true));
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

    /** In format 8, a server of 0.7.0 restores the same backup, and must get the same state. */
    @ParameterizedTest
    @ValueSource(ints = {8, 9})
    void onlyAFormatWithTenantsTakesTheNamesOfEphemeralsOutOfAStrictQuota(int format) throws IOException {
        String usage = "/zookeeper/quota/a/zookeeper_stats";
        for (int next = server.machine().format() + 1; next <= format; next++) {
            server.apply(ControlCodec.encode(new ControlRecord.SetFormat(next)));
        }

        restore(
                server,
                new ForgedBackup()
                        .with("/a")
                        .with("/a/own", 5, ForgedBackup.SESSION)
                        .with("/zookeeper/quota/a")
                        .with("/zookeeper/quota/a/zookeeper_limits")
                        .withText(usage, QuotaText.strictUsage(2, 1000).toString()));

        long nameBytes = format == 9 ? StrictSize.withoutData("/a/own", ForgedBackup.SESSION, Acl.OPEN) : 0;
        assertThat(QuotaText.parse(server.read().get(usage).data()))
                .isEqualTo(QuotaText.strictUsage(1, 995 - nameBytes));
    }

    @Test
    void theTrialRefusesATreeThatThisServerCannotHold() throws IOException {
        ForgedBackup containers = new ForgedBackup();
        for (int i = 0; i < 1_000; i++) {
            containers.with("/c" + i, 0, Long.MIN_VALUE);
        }

        assertThat(verdictOn(containers).reason()).contains("paddock.clientBytesMax allows 100000");
        assertThat(verdictOn(new ForgedBackup().with("/zeros", 3 << 20, 0)))
                .isEqualTo(new DryRunVerdict(
                        Stage.REFUSED, "the znode /zeros is larger than a jute.maxbuffer of 1048575 bytes allows"));
    }

    @Test
    void anUploadThatChangedAfterItsTrialOrWasRefusedIsNotRestored() throws IOException {
        byte[] file = new ForgedBackup().with("/a").bytes();
        long upload = server.upload(file);
        long verified = server.version();
        server.write(new Command.SetData("/zookeeper/restore/0000000000", Bytes.of(file), -1));

        server.apply(ControlCodec.encode(new ControlRecord.RestoreVerified(verified)));
        server.apply(ControlCodec.encode(new ControlRecord.RejectUpload(upload)));
        server.apply(ControlCodec.encode(new ControlRecord.RestoreVerified(server.version())));

        assertThat(server.read()).doesNotContainKey("/a");
        assertThat(server.machine().metadata().lastRestore()).isEqualTo(new RestoreOutcome(upload, false));
    }

    /** The expected numbers come from 0.3.0, which builds the whole store when it applies the entry. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void withAndWithoutATrialTheStateIsThatOfEarlierReleases(boolean hasTrial) throws IOException {
        server.upload(new ForgedBackup()
                .with("/a", 300, 0)
                .with("/a/container", 256, Long.MIN_VALUE)
                .with("/a/own", 5, ForgedBackup.SESSION)
                .withAcl("/a-", "name")
                .with("/zookeeper/config", 400, 0)
                .with("/zookeeper/config/note")
                .with("/zookeeper/config/own", 0, ForgedBackup.SESSION)
                .with("/zookeeper/quota/a")
                .with("/zookeeper/quota/a/zookeeper_limits")
                .with("/zookeeper/quota/a/zookeeper_stats", 300, 0)
                .with("/zookeeper/restore")
                .with("/zookeeper/restore/0000000000")
                .bytes());
        if (hasTrial) {
            assertThat(server.verify(LIMITS).stage()).isEqualTo(Stage.PASSED);
        }
        server.write(new Command.SetData("/zookeeper/config", Bytes.of(new byte[500]), -1));

        server.apply(ControlCodec.encode(new ControlRecord.RestoreVerified(server.version())));

        assertThat(server.machine().position())
                .isEqualTo(new Position(1, 4, 909_980_467_200_001L, TIME_MS, 55_944_367_029_825_028L, 11, 1243));
        assertThat(server.machine().unused(time -> 1, 0, 9)).containsExactly("/a/container");
        assertThat(server.store().check(StoreCheck.COMPLETE)).isEmpty();
        assertThat(server.trialDirectory()).doesNotExist();
    }

    @Test
    void theTreeOfATrialIsNotUsedForAChangedUpload() throws IOException {
        server.upload(new ForgedBackup().with("/tried").bytes());
        server.verify(LIMITS);
        Bytes other = Bytes.of(new ForgedBackup().with("/other").bytes());
        server.write(new Command.SetData("/zookeeper/restore/0000000000", other, -1));

        server.apply(ControlCodec.encode(new ControlRecord.RestoreVerified(server.version())));

        assertThat(server.read()).containsKey("/other").doesNotContainKey("/tried");
        assertThat(server.trialDirectory()).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"*, true", "*.sst, false"})
    void theTreeOfATrialIsBuiltAgainIfItsFilesHaveChanged(String names, boolean isDeleted) throws IOException {
        server.upload(new ForgedBackup().with("/a").bytes());
        server.verify(LIMITS);
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(server.trialDirectory().resolve("store"), names)) {
            for (Path file : files) {
                if (isDeleted) {
                    Files.delete(file);
                } else {
                    Files.write(file, Arrays.copyOf(Files.readAllBytes(file), (int) Files.size(file) - 1));
                }
            }
        }

        server.apply(ControlCodec.encode(new ControlRecord.RestoreVerified(server.version())));

        assertThat(server.read()).containsKey("/a");
        assertThat(server.store().check(StoreCheck.COMPLETE)).isEmpty();
    }

    @Test
    void theIntactTreeOfATrialIsUsed() throws IOException {
        server.upload(new ForgedBackup().with("/a").bytes());
        server.verify(LIMITS);

        assertThat(server.trial().take(server.version(), folder.resolve("taken")))
                .isPresent();
    }

    @Test
    void theTreeOfATrialIsDeletedWithItsUpload() throws IOException {
        verdictOn(new ForgedBackup());

        server.trial().discardUnused(System.nanoTime());

        assertThat(server.trialDirectory()).doesNotExist();
    }

    @Test
    void theTreeOfATrialWaitsForAnHourAndIsThenBuiltAgain() throws IOException {
        server.upload(new ForgedBackup().with("/a").bytes());
        server.verify(LIMITS);

        server.trial().discardUnused(System.nanoTime());
        assertThat(server.trialDirectory()).exists();
        server.trial().discardUnused(System.nanoTime() + TimeUnit.MINUTES.toNanos(61));
        assertThat(server.trialDirectory()).doesNotExist();
        server.apply(ControlCodec.encode(new ControlRecord.RestoreVerified(server.version())));

        assertThat(server.read()).containsKey("/a");
    }

    @Test
    void aTreeThatNeedsMoreThanHalfOfTheFreeSpaceIsRefused() throws IOException {
        server.upload(new ForgedBackup().with("/a", 60_000, 0).bytes());
        UploadNeeds needs = new UploadNeeds(LIMITS.requestBytesMax(), LIMITS.tableBytesMax(), 100_000);

        assertThatThrownBy(() -> PreparedTree.verified(CurrentTree.in(server.store()), needs, folder))
                .hasMessageEndingWith("bytes of disk space, and 100000 are free");
    }

    @Test
    void aRefusalAfterTheRestoreChangesNothing() throws IOException {
        long upload = server.upload(new ForgedBackup().bytes());

        server.apply(ControlCodec.encode(new ControlRecord.RestoreVerified(server.version())));
        server.apply(ControlCodec.encode(new ControlRecord.RejectUpload(upload)));

        assertThat(server.machine().metadata().lastRestore()).isEqualTo(new RestoreOutcome(upload, true));
    }

    @Test
    void aRestoreWorksAfterARestoreBatchWithAnImpossibleUploadNumber() throws IOException {
        server.apply(ControlCodec.encode(new ControlRecord.RestoreUpload(99_999_999_999_999_999L)));

        restore(server, new ForgedBackup().with("/a"));

        assertThat(server.read()).containsKey("/a");
    }

    @Test
    void restoresContinueAfterABackupWithAVeryHighZxid() throws IOException {
        restore(server, new ForgedBackup().asOf(999_999_999_999_999_999L));
        server.create("/later", new byte[0]);

        long upload = server.upload(server.save());
        assertThat(server.verify(LIMITS).stage()).isEqualTo(Stage.PASSED);
        server.apply(ControlCodec.encode(new ControlRecord.RestoreVerified(server.version())));

        assertThat(server.machine().metadata().lastRestore()).isEqualTo(new RestoreOutcome(upload, true));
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
