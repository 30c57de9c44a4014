package io.paddock.cluster.migration;

import static io.paddock.cluster.migration.Machine.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;

import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.command.EnsembleFormat;
import io.paddock.server.storage.DataDirectory;
import io.paddock.shell.EmbeddedShell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Three real ZooKeepers become Paddock servers by an import, and then ZooKeepers again. */
final class ImportedEnsembleTest {
    private static final String PATIENT = "--connect-timeout=60000";

    @Test
    void anImportedEnsembleIsLikeANewOneFailsOldBackupJobsAndCanGoBack() throws Exception {
        Site.run(Site.settings(3).withSteadyLeader().withConfig("reconfigEnabled", "true"), site -> {
            List<Machine> machines = site.machines();
            site.separateTransactionLogs();
            site.startZooKeepers(machines.subList(0, 2));
            EmbeddedShell shell = new EmbeddedShell(machines.get(0).paddock().connectString(), "");
            shell.run(PATIENT, "create", "/old", "from ZooKeeper");
            machines.get(1).zooKeeper().stop();
            machines.get(0).zooKeeper().stop();

            importTwice(machines.get(0), machines.get(1), machines.get(2));
            machines.get(1).startPaddock();
            site.awaitPaddock(machines);
            Deadline.in(TIMEOUT)
                    .await(
                            "three voters",
                            () -> EmbeddedShell.outputOf(shell.servers(), "config")
                                            .split(":participant", -1)
                                            .length
                                    == 4);

            for (Machine machine : machines) {
                assertThat(machine.paddock().words().answer("mntr"))
                        .containsPattern("(?m)_format\t" + EnsembleFormat.CURRENT + "$");
            }
            restoreABackup(machines.get(0), shell);
            failOldBackupJobs(machines.get(0), shell);
            shell.run(PATIENT, "create", "/new", "from Paddock");
            for (Machine machine : machines) {
                machine.goBack();
            }
            site.resumeZooKeepers();

            for (Machine machine : machines) {
                assertThat(EmbeddedShell.outputOf(machine.zooKeeper().connectString(), "-c", "get /old; get /new"))
                        .contains("from ZooKeeper", "from Paddock");
            }
        });
    }

    /** The second server must not serve a tree of its own, not even while the first one is down. */
    private static void importTwice(Machine first, Machine second, Machine empty) throws Exception {
        assertThat(ZooKeeperImport.run(first.paddock(), 0))
                .contains("it moves version-2 aside", "paddock.backupIntervalHours=24");
        ZooKeeperImport.run(second.paddock(), 0);
        ServerProcess rival = second.paddock();
        second.startPaddock();
        assertThatItWaits(second, "Start servers 1, 3");
        assertThatThrownBy(second::finish).hasMessageContaining("has not served since its start");
        assertThat(rival.dataFolder().resolve("version-2")).isNotEmptyDirectory();
        rival.stop();

        first.startPaddock();
        first.awaitStatus("waiting-for-peers");
        empty.startPaddock();
        first.awaitStatus("serving");
        empty.awaitStatus("serving");
        first.paddock().stop();
        second.startPaddock();
        assertThatItWaits(second, "has the data of another ensemble");
        rival.stop();

        first.startPaddock();
        rival.wipe();
        DataDirectory.delete(logDirectory(second));
        Files.createDirectory(logDirectory(second));
    }

    private static void assertThatItWaits(Machine machine, String remedy) throws InterruptedException {
        BooleanSupplier isLogged =
                () -> contentOf(machine.paddock().log().toFile(), UTF_8).contains(remedy);
        machine.awaitStatus("waiting-for-peers", "serving");
        Deadline.in(TIMEOUT)
                .await(remedy, () -> isLogged.getAsBoolean() || machine.status().startsWith("serving"));
        assertThat(machine.status()).startsWith("waiting-for-peers");
    }

    private static Path logDirectory(Machine machine) {
        return machine.paddock().config().resolveSibling("datalog");
    }

    private static void restoreABackup(Machine machine, EmbeddedShell shell) {
        String file = machine.paddock().config().resolveSibling("app.snapshot").toString();
        shell.run(PATIENT, "snapshot", "save", file);
        shell.run(PATIENT, "delete", "/old");
        assertThat(shell.run(PATIENT, "snapshot", "restore", file, "--yes")).contains("Restored");
    }

    private static void failOldBackupJobs(Machine machine, EmbeddedShell shell) throws Exception {
        List<Path> directories = List.of(machine.paddock().dataFolder(), logDirectory(machine));
        for (Path directory : directories) {
            NightlyJob.awaitFailureIn(directory);
        }
        Deadline.in(TIMEOUT)
                .await("the notice ends", () -> health(shell).matches("(?s)(?!.*version-2).*No server has a backup.*"));
        machine.paddock().stop();
        machine.assertThatZooKeeperCannotStart();
        assertThat(machine.zooKeeper().log()).content().contains("DirectoryNotEmptyException");
        machine.startPaddock();
        machine.awaitStatus("serving");
        for (Path directory : directories) {
            NightlyJob.awaitFailureIn(directory);
        }
    }

    private static String health(EmbeddedShell shell) {
        return EmbeddedShell.outputOf(shell.servers(), "health", "-p");
    }
}
