package io.paddock.cluster.migration;

import static io.paddock.cluster.migration.Machine.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.packages.Installation;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/zookeeper/migrate.md with the scripts of the release archive, on three machines under load. */
final class MigratePageTest {
    private static final Path PAGE = Path.of("..", "..", "docs/zookeeper/migrate.md");
    private static final Pattern COMMAND = Pattern.compile("(?m)^ {4,}(bin/paddock migrate (\\w+) .*)$");
    private static final String CONFIG = "/etc/zookeeper/zoo.cfg";
    private static final String STOP = "sudo systemctl stop zookeeper";

    @TempDir
    private static Path folder;

    private static Installation installation;

    @BeforeAll
    static void install() throws Exception {
        installation = Installation.unpackInto(folder);
    }

    @Test
    void theCommandsOfThePageMoveAnEnsembleToPaddockAndBack() throws Exception {
        List<MatchResult> commands =
                COMMAND.matcher(Files.readString(PAGE)).results().toList();
        assertThat(commands)
                .extracting(command -> command.group(2))
                .containsSubsequence("check", "prepare", "switch", "finalize", "back");
        assertThat(commands)
                .extracting(command -> command.group(1))
                .allMatch(line -> line.contains(CONFIG))
                .anyMatch(line -> line.contains(STOP));

        Site.run(Site.settings(3), site -> {
            site.startZooKeepers(site.machines());
            try (Applications applications = new Applications(site)) {
                for (MatchResult command : commands) {
                    runEverywhere(site, command.group(1));
                    followUp(site, command.group(2));
                    applications.check(command.group(1));
                }
                assertThat(site.machines().stream().filter(MigratePageTest::hasWarmedUp))
                        .containsExactly(site.machines().get(0));
            } finally {
                for (Machine machine : site.machines()) {
                    installation.run(
                            "bin/stop-server.sh", machine.paddock().config().toString());
                }
            }
        });
    }

    @Test
    void aSwitchThatFailsDoesNotCancelAnotherOneThatWaits() throws Exception {
        Site.run(Site.settings(1), site -> {
            Machine machine = site.machines().get(0);
            site.startZooKeepers(site.machines());
            String config = machine.paddock().config().toString();
            try {
                ChildCommand.Result result = run("""
                        { bin/paddock migrate switch CONFIG; echo "first: $?"; } | while read -r line; do
                          echo "$line"
                          if [[ $line == 'Waiting for ZooKeeper'* && -z ${done:-} ]]; then
                            done=yes
                            bin/paddock migrate finalize CONFIG </dev/null
                            bin/paddock migrate switch --stop false CONFIG </dev/null
                            kill ZOOKEEPER
                          fi
                        done
                        """.replace("CONFIG", config)
                        .replace("ZOOKEEPER", Long.toString(machine.zooKeeper().pid())));

                assertThat(result.output())
                        .contains("with status 1. If ZooKeeper stops here", "first: 0")
                        .contains("Paddock has not served here yet", "it moves version-2 aside");
            } finally {
                installation.run("bin/stop-server.sh", config);
            }
        });
    }

    private static boolean hasWarmedUp(Machine machine) {
        return contentOf(machine.paddock().dataFolder().resolve("paddock.log").toFile(), UTF_8)
                .contains("trying the switch with empty servers");
    }

    private ChildCommand.Result run(String command) throws IOException, InterruptedException {
        return run(command, Site.NO_WARM_UP);
    }

    private ChildCommand.Result run(String command, String option) throws IOException, InterruptedException {
        return ChildCommand.run(List.of(
                "env",
                "--chdir=" + installation.home(),
                "JAVA_HOME=" + System.getProperty("java.home"),
                "PADDOCK_HEAP=128m",
                "SERVER_JVMFLAGS=" + Site.SCRIPT_OPTIONS + " " + option,
                "bash",
                "-c",
                command));
    }

    private static void followUp(Site site, String step) throws Exception {
        if (step.equals("switch")) {
            for (Machine machine : site.machines()) {
                Deadline.in(TIMEOUT)
                        .await(
                                machine.paddock() + " has a role",
                                () -> machine.paddock().words().role().isPresent());
                assertThat(machine.paddock().dataFolder().resolve("version-2")).doesNotExist();
                machine.zooKeeper().awaitExit(Deadline.in(TIMEOUT));
                machine.assertThatZooKeeperCannotStart();
            }
        } else if (step.equals("finalize")) {
            for (Machine machine : site.machines()) {
                NightlyJob.awaitFailureIn(machine.paddock().dataFolder());
            }
        } else if (step.equals("back")) {
            site.resumeZooKeepers();
        }
    }

    private void runEverywhere(Site site, String line) throws Exception {
        List<Callable<ChildCommand.Result>> runs = new ArrayList<>();
        for (Machine machine : site.machines()) {
            String command = line.replace(CONFIG, machine.paddock().config().toString())
                    .replace(STOP, "kill " + machine.zooKeeper().pid());
            // The machines are alike, so one runs the warm-up.
            runs.add(() -> run(command, machine.paddock().id() == 1 ? "" : Site.NO_WARM_UP));
        }
        ExecutorService terminals = Executors.newFixedThreadPool(runs.size());
        try {
            for (Future<ChildCommand.Result> run : terminals.invokeAll(runs)) {
                assertThat(run.get().status()).as(run.get().output()).isZero();
            }
        } finally {
            terminals.shutdownNow();
        }
    }
}
