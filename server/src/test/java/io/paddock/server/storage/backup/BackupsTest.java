package io.paddock.server.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.acl.Acl;
import io.paddock.server.config.BackupSettings;
import io.paddock.store.FrozenTree;
import io.paddock.store.Position;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupsTest {

    private static final long ZXID = 0x1_0000_0017L;
    private static final long FREE_BYTES = 1_000_000;

    @TempDir
    private Path data;

    private long seconds = Instant.parse("2026-12-24T08:00:00Z").getEpochSecond();
    private boolean isServing = true;
    private List<String> paths = List.of("/", "/zookeeper", "/zookeeper/quota");
    /** How much each look at the free space finds less than the one before. */
    private long usedEachTime;

    private long freeBytes = FREE_BYTES;

    /** Has no thread of its own. */
    private static final class DirectWorker extends AbstractExecutorService {
        private final Executor runner;

        DirectWorker(Executor runner) {
            this.runner = runner;
        }

        @Override
        public void execute(Runnable task) {
            runner.execute(task);
        }

        @Override
        public void shutdown() {}

        @Override
        public List<Runnable> shutdownNow() {
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return false;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return true;
        }
    }

    /** The znodes in {@link #paths}, each in a part of its own. */
    private final class Tree implements FrozenTree {
        @Override
        public Position position() {
            return new Position(1, 2, ZXID, 1000, 0, paths.size(), 900_000);
        }

        @Override
        public void read(String after, Taker taker) {
            Znode znode = new Znode(new ZnodeStat(1, 2, 3, 4, 5, 6, 7, 8, 0, 0, 0), Acl.OPEN, 0);
            int next = paths.indexOf(after) + 1;
            if (next < paths.size()) {
                taker.take(paths.get(next), znode, Bytes.of(new byte[300_000]));
            }
        }

        @Override
        public void close() {}
    }

    private Backups start(int kept) {
        Backups.Host host = new Backups.Host(
                () -> isServing,
                () -> Instant.ofEpochSecond(seconds),
                () -> TimeUnit.SECONDS.toNanos(seconds),
                folder -> freeBytes -= usedEachTime,
                Runnable::run);
        BackupSettings settings = new BackupSettings(data.resolve("backups"), 24, kept);
        BackupFolder folder = new BackupFolder(settings.folder(), 1);
        return new Backups(settings, folder, Tree::new, "1.2", host, new DirectWorker(Runnable::run));
    }

    private List<String> files() {
        try (Stream<Path> files = Files.list(data.resolve("backups"))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aDirectoryThatHangsDelaysNobodyAndIsUsedAgainWhenItAnswers() throws IOException {
        // Each thread that touches the directory stays here until the test runs its task.
        Queue<Runnable> stuck = new ArrayDeque<>();
        Backups.Host host = new Backups.Host(
                () -> true,
                () -> Instant.ofEpochSecond(seconds),
                () -> TimeUnit.SECONDS.toNanos(seconds),
                folder -> FREE_BYTES,
                stuck::add);
        BackupSettings settings = new BackupSettings(data.resolve("backups"), 24, 1);
        Backups backups = new Backups(
                settings, new BackupFolder(settings.folder(), 1), Tree::new, "1.2", host, new DirectWorker(stuck::add));

        backups.runIfDue();
        assertThat(backups.directory().hangs()).isFalse();
        seconds += 10;

        assertThat(backups.directory().hangs()).isTrue();
        assertThatThrownBy(backups::saved).hasMessageEndingWith("has not answered for 10 s");
        assertThat(settings.folder()).doesNotExist();
        assertThat(stuck).as("the schedule and one listing").hasSize(2);

        stuck.remove().run();
        stuck.remove().run();
        backups.runIfDue();
        stuck.remove().run();

        assertThat(files()).hasSize(1);
        assertThat(backups.directory().hangs()).isFalse();
    }

    @Test
    void aNameWithAnImpossibleDateIsNoBackup() throws IOException {
        Path foreign =
                Files.createDirectories(data.resolve("backups")).resolve("server-1-20261399T080000Z-0x1.snapshot");
        Files.createFile(foreign);

        Backups backups = start(1);
        backups.runIfDue();

        assertThat(backups.saved()).hasSize(1);
        assertThat(foreign).exists();
    }

    @Test
    void anUnexpectedFailureEndsOnlyThisBackup() {
        Backups backups = start(1);
        paths = new AbstractList<>() {
            @Override
            public String get(int index) {
                throw new IllegalStateException("expected by a test");
            }

            @Override
            public int size() {
                return 1;
            }
        };

        backups.runIfDue();

        assertThat(backups.lastFailure()).contains("expected by a test");
        assertThat(backups.isRunning()).isFalse();
        assertThat(files()).isEmpty();
    }

    @Test
    void aServerThatStartedEmptyKeepsTheBackupsOfItsLostData() throws IOException {
        Path lost = Files.createDirectories(data.resolve("backups"))
                .resolve("server-1-20261201T080000Z-0x500000001.snapshot");
        Files.createFile(lost);

        start(1).runIfDue();

        assertThat(files()).hasSize(2);
        assertThat(lost).exists();
    }

    @Test
    void onlyTheOwnerCanReadABackup() throws IOException {
        start(2).runIfDue();

        Path folder = data.resolve("backups");
        assertThat(Files.getPosixFilePermissions(folder)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(Files.getPosixFilePermissions(folder.resolve(files().get(0))))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void theNewestBackupsAreKeptAndARestartContinuesTheSchedule() throws IOException {
        Backups backups = start(2);
        backups.runIfDue();
        backups.runIfDue();
        assertThat(files()).containsExactly("server-1-20261224T080000Z-0x100000017.snapshot");

        Files.createFile(data.resolve("backups/server-1-20261223T080000Z-0x1.snapshot.part"));
        Files.createFile(data.resolve("backups/server-2-20261223T080000Z-0x1.snapshot"));
        seconds += TimeUnit.HOURS.toSeconds(23);
        backups = start(2);
        backups.runIfDue();
        assertThat(files()).hasSize(3);
        assertThat(backups.ageSeconds()).isEqualTo(TimeUnit.HOURS.toSeconds(23));

        for (int day = 0; day < 2; day++) {
            seconds += TimeUnit.HOURS.toSeconds(24);
            backups.runIfDue();
        }
        assertThat(files())
                .containsExactly(
                        "server-1-20261226T070000Z-0x100000017.snapshot",
                        "server-1-20261227T070000Z-0x100000017.snapshot",
                        "server-2-20261223T080000Z-0x1.snapshot");
        assertThat(backups.ageSeconds()).isZero();
    }

    @Test
    void backupsFromTheTimeOfAWrongClockNeitherStopTheScheduleNorOutliveNewerOnes() throws IOException {
        Files.createDirectories(data.resolve("backups"));
        Files.createFile(data.resolve("backups/server-1-20361224T080000Z-0x1.snapshot"));
        Files.createFile(data.resolve("backups/server-1-20361225T080000Z-0x2.snapshot"));

        Backups backups = start(2);
        backups.runIfDue();
        assertThat(files())
                .containsExactly(
                        "server-1-20261224T080000Z-0x100000017.snapshot", "server-1-20361225T080000Z-0x2.snapshot");

        seconds += TimeUnit.HOURS.toSeconds(24);
        backups.runIfDue();
        assertThat(files())
                .containsExactly(
                        "server-1-20261224T080000Z-0x100000017.snapshot",
                        "server-1-20261225T080000Z-0x100000017.snapshot");
    }

    @Test
    void backupsOfUnlistedClientsNeitherReplaceOthersNorDelayTheSchedule() {
        Backups backups = start(1);
        backups.runIfDue();

        for (int hour = 0; hour < 3; hour++) {
            seconds += TimeUnit.HOURS.toSeconds(8);
            backups.begin(Series.UNLISTED);
        }

        String unlisted = "server-1-20261225T080000Z-0x100000017-unlisted.snapshot";
        assertThat(files()).containsExactly("server-1-20261224T080000Z-0x100000017.snapshot", unlisted);
        start(1).runIfDue();
        assertThat(files()).containsExactly(unlisted, "server-1-20261225T080000Z-0x100000017.snapshot");
    }

    /** The server itself could not go on with a full disk. */
    @Test
    void aBackupThatWouldFillTheDiskLeavesTheOldOnesAndIsTriedAgain() {
        Backups backups = start(1);
        backups.runIfDue();
        List<String> before = files();

        usedEachTime = FREE_BYTES / 3;
        seconds += TimeUnit.HOURS.toSeconds(24);
        backups.runIfDue();
        assertThat(files()).isEqualTo(before);

        usedEachTime = 0;
        backups.runIfDue();
        assertThat(backups.ageSeconds()).isEqualTo(TimeUnit.HOURS.toSeconds(24));
        seconds += TimeUnit.HOURS.toSeconds(1);
        backups.runIfDue();
        assertThat(files()).containsExactly("server-1-20261225T090000Z-0x100000017.snapshot");
    }

    @Test
    void aBackupThatCouldNotBeRestoredLeavesTheOldOnes() {
        Backups backups = start(1);
        backups.runIfDue();
        List<String> before = files();

        paths = List.of("/", "/zookeeper", "/lost/child", "/zookeeper/quota");
        seconds += TimeUnit.HOURS.toSeconds(24);
        backups.runIfDue();

        assertThat(files()).hasSize(1).isEqualTo(before);
        assertThat(backups.lastFailure()).contains("failed its verification", "/lost has children");
    }

    @Test
    void aFolderThatCannotBeMadeIsNamedAtTheStart() throws IOException {
        Files.createFile(data.resolve("backups"));

        assertThat(start(1).lastFailure()).contains(data.resolve("backups").toString());
    }

    @Test
    void aServerOutOfServiceSavesNoBackup() {
        isServing = false;

        start(1).runIfDue();

        assertThat(files()).isEmpty();
    }
}
