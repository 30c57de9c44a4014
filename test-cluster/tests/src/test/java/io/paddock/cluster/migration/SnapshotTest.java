package io.paddock.cluster.migration;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.backupfile.BackupWriter;
import io.paddock.backupfile.SavedAclEntry;
import io.paddock.backupfile.SavedStat;
import io.paddock.backupfile.SavedZnode;
import io.paddock.cluster.checker.ReplicaChecker;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.shell.ShellProgram;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.command.EnsembleFormat;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A snapshot of an ensemble under load shows a single point in time. ZooKeeper can start from it, and a running
 * ensemble can switch to it.
 */
final class SnapshotTest {
    private static final int TIMEOUT_MS = 20_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int HUGE_BYTES = 20 << 20;
    private static final int ACCOUNTS = 10;
    private static final int TRANSFERS_MIN = 50;
    private static final String EXTENDED_TYPES = "-Dzookeeper.extendedTypesEnabled=true";

    @TempDir
    Path folder;

    @Test
    void aBackupPreservesEveryStatAndTheSumOfTheAccounts() throws Exception {
        Path file = folder.resolve("app.snapshot");
        SortedMap<String, SampleTree.Seen> before;
        EnsembleSettings scheduled = paddock(3)
                .embedded()
                .withConfig("paddock.backupIntervalHours", "1")
                .withConfig("paddock.backupDir", folder.toString());
        try (LocalEnsemble first = LocalEnsemble.start(scheduled)) {
            ShellProgram shell = new ShellProgram(first.connectString());
            readScheduled(shell);
            try (OfficialClient client = OfficialClient.connect(first.connectString(), TIMEOUT_MS)) {
                SampleTree.fill(client.zookeeper(), "/first");
                SampleTree.change(client.zookeeper(), "/first");
                client.zookeeper().create("/own", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                before = SampleTree.read(client.zookeeper());
                before.remove("/own");
                openAccounts(client.zookeeper());

                AtomicInteger transfers = new AtomicInteger();
                CompletableFuture<Void> isSaved = new CompletableFuture<>();
                CompletableFuture<Void> load =
                        CompletableFuture.runAsync(() -> transfer(client.zookeeper(), transfers, isSaved));
                String printed = shell.run("snapshot", "save", file.toString());
                isSaved.complete(null);
                load.join();

                assertThat(printed).contains("Saved ", " znodes as of zxid 0x");
                assertThat(transfers).hasValueGreaterThanOrEqualTo(TRANSFERS_MIN);
            }
            assertThat(shell.run("snapshot", "inspect", file.toString())).contains("ephemerals  1", "/first/many");
            assertSavedToStandardOutput(shell);
        }
        assertThat(sumOfExport(file)).isZero();
        Path converted = folder.resolve("zookeeper");
        String printed =
                new ShellProgram("127.0.0.1:1").run("snapshot", "to-zookeeper", file.toString(), converted.toString());
        assertThat(printed).contains("Start ZooKeeper with dataDir=" + converted);
        assertPrivate(file);
        assertPrivate(converted);

        EnsembleSettings zooKeeper =
                EnsembleSettings.of(ServerKind.ZOOKEEPER, 1).withJvmArgument(EXTENDED_TYPES);
        try (LocalEnsemble next = LocalEnsemble.prepare(zooKeeper)) {
            copyInto(next.server(1), converted);
            next.server(1).start();
            next.awaitServing();
            assertSame(next, before);
        }
        try (LocalEnsemble next = LocalEnsemble.start(paddock(3))) {
            refuseAHugeZnode(next);
            restoreInto(next, file);
            assertSame(next, before);
        }
    }

    private void assertSavedToStandardOutput(ShellProgram shell) throws Exception {
        Path piped = Files.write(folder.resolve("piped.snapshot"), shell.standardOutput("snapshot", "save", "-"));
        assertThat(shell.run("snapshot", "inspect", piped.toString())).contains("/first/many");
        assertThat(shell.runWithoutReader("snapshot", "save", "-"))
                .startsWith("1 ")
                .contains("the reader of standard output has gone")
                .doesNotContain("Saved");
    }

    private static void assertPrivate(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .as("%s", file)
                        .endsWith("------");
            }
        }
    }

    private void readScheduled(ShellProgram shell) throws Exception {
        List<Path> files = new ArrayList<>();
        Deadline.in(TIMEOUT).await("each server has saved a backup", () -> {
            files.clear();
            try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, "server-[123]-*.snapshot")) {
                found.forEach(files::add);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return files.size() == 3;
        });
        assertThat(shell.run("snapshot", "verify", files.get(0).toString())).contains(" can be restored: ");
    }

    /** The file is well-formed and small, and no request can write its znode. */
    private void refuseAHugeZnode(LocalEnsemble ensemble) throws Exception {
        for (ServerProcess server : ensemble.servers()) {
            Deadline.in(TIMEOUT)
                    .await(
                            "the new ensemble writes the newest format",
                            () -> Integer.toString(EnsembleFormat.CURRENT).equals(format(server)));
        }
        ByteArrayOutputStream part = new ByteArrayOutputStream();
        for (String path : List.of("/", "/zeros", "/zookeeper", "/zookeeper/quota")) {
            byte[] data = new byte[path.equals("/zeros") ? HUGE_BYTES : 0];
            SavedStat stat = new SavedStat(0, 0, 0, 0, 0, 0, 0, 0, 0);
            SavedZnode znode = new SavedZnode(path, data, stat, List.of(new SavedAclEntry(31, "world", "anyone")));
            BackupWriter.encode(znode, new DataOutputStream(part));
        }
        Path huge = folder.resolve("huge.snapshot");
        BackupWriter writer = new BackupWriter(Files.newOutputStream(huge), "zxid=1\ntime=1\nznodes=4\nbytes=1\n");
        writer.add(part.toByteArray());
        writer.finish();

        String printed =
                new ShellProgram(ensemble.connectString()).run("snapshot", "restore", huge.toString(), "--yes");

        assertThat(printed).contains("nothing changed", "/zeros is larger than a jute.maxbuffer of 1048575 bytes");
    }

    /** Replaces the tree while one server is down. Kills another one before it can have written the new tree. */
    private void restoreInto(LocalEnsemble ensemble, Path file) throws Exception {
        ensemble.server(3).stop();
        long zxid;
        try (OfficialClient client = OfficialClient.connect(ensemble.connectString(), TIMEOUT_MS)) {
            SampleTree.fill(client.zookeeper(), "/other");
            Stat stat = new Stat();
            client.zookeeper().create("/lock", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL, stat);
            zxid = stat.getCzxid();

            String printed =
                    new ShellProgram(ensemble.connectString()).runWithInput(file, "snapshot", "restore", "-", "--yes");

            assertThat(printed).contains("Restored ", " znodes as of ");
            ensemble.server(2).kill9();
            ensemble.server(2).start();
            ensemble.server(3).start();
            ensemble.awaitServing();
            Deadline.in(TIMEOUT).await("the session ends", client::isExpired);
        }
        ReplicaChecker.awaitEqual(
                ensemble.servers().stream().map(ServerProcess::words).toList(), Deadline.in(TIMEOUT));
        try (OfficialClient client = OfficialClient.connect(ensemble.connectString(), TIMEOUT_MS)) {
            Stat stat = new Stat();
            client.zookeeper().create("/lock", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL, stat);
            assertThat(stat.getCzxid()).isGreaterThan(zxid);
        }
    }

    private static String format(ServerProcess server) {
        try {
            return server.words().monitor().getOrDefault("zk_format", "");
        } catch (IOException notServing) {
            return "";
        }
    }

    /** Exports the accounts from the snapshot, without a server. */
    private int sumOfExport(Path file) throws Exception {
        String accounts = new ShellProgram("127.0.0.1:1")
                .run("export", "--from", file.toString(), "/accounts", "--format", "properties");
        List<Integer> balances = accounts.lines()
                .filter(line -> line.matches("\\d+ ?= ?-?\\d+"))
                .map(line ->
                        Integer.valueOf(line.substring(line.indexOf('=') + 1).strip()))
                .toList();
        assertThat(balances).as(accounts).hasSize(ACCOUNTS);
        return balances.stream().mapToInt(Integer::intValue).sum();
    }

    private static EnsembleSettings paddock(int servers) {
        return EnsembleSettings.of(ServerKind.PADDOCK, servers).withJvmArgument(EXTENDED_TYPES);
    }

    private static void copyInto(ServerProcess server, Path converted) throws Exception {
        Files.createDirectories(server.dataFolder());
        ZooKeeperImport.copy(converted.resolve("version-2"), server.dataFolder().resolve("version-2"));
    }

    private static void openAccounts(ZooKeeper client) throws Exception {
        client.create("/accounts", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        for (int i = 0; i < ACCOUNTS; i++) {
            client.create("/accounts/" + i, text(0), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }

    private static byte[] text(int number) {
        return String.valueOf(number).getBytes(US_ASCII);
    }

    /** Repeatedly moves one coin from one account to another, in transactions. A balance may be negative. */
    private static void transfer(ZooKeeper client, AtomicInteger transfers, CompletableFuture<Void> isSaved) {
        int[] balances = new int[ACCOUNTS];
        while (!isSaved.isDone() || transfers.get() < TRANSFERS_MIN) {
            int from = transfers.get() * 7 % ACCOUNTS;
            int to = (from + 3) % ACCOUNTS;
            balances[from]--;
            balances[to]++;
            try {
                client.multi(List.of(
                        Op.setData("/accounts/" + from, text(balances[from]), -1),
                        Op.setData("/accounts/" + to, text(balances[to]), -1)));
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
            transfers.incrementAndGet();
        }
    }

    private static void assertSame(LocalEnsemble ensemble, SortedMap<String, SampleTree.Seen> before) throws Exception {
        try (OfficialClient client = OfficialClient.connect(ensemble.connectString(), TIMEOUT_MS)) {
            SortedMap<String, SampleTree.Seen> after = SampleTree.read(client.zookeeper());
            int sum = 0;
            for (int i = 0; i < ACCOUNTS; i++) {
                sum += Integer.parseInt(after.remove("/accounts/" + i).data().orElseThrow());
            }
            after.remove("/accounts");
            assertThat(sum).isZero();
            assertThat(after).isEqualTo(before);
            assertThat(client.zookeeper()
                            .create(
                                    "/first/many/n-",
                                    null,
                                    ZooDefs.Ids.OPEN_ACL_UNSAFE,
                                    CreateMode.PERSISTENT_SEQUENTIAL))
                    .isEqualTo("/first/many/n-0000000031");
        }
    }
}
