package io.paddock.cluster.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The usual ways to back up ZooKeeper's files. */
public enum NightlyJob {
    TAR("tar czf \"$out/nightly.tgz\" version-2"),
    COPY("cp -r version-2 \"$out\""),
    NEWEST_FILE("cp \"$(find . -type f '(' -name 'snapshot.*' -o -name 'log.*' ')' | sort | tail -n 1)\" \"$out\"");

    private final String command;

    NightlyJob(String command) {
        this.command = command;
    }

    /** Waits until a server that serves has moved {@code version-2} aside, and expects every job to fail then. */
    public static void awaitFailureIn(Path directory) throws IOException, InterruptedException {
        Deadline.in(Machine.TIMEOUT)
                .await(
                        "version-2 leaves " + directory,
                        () -> Files.notExists(directory.resolve("version-2"))
                                && !hasOriginalNames(directory.resolve("zookeeper-retired/1")));
        assertThat(succeedingIn(directory)).isEmpty();
    }

    private static boolean hasOriginalNames(Path retired) {
        String[] names = retired.toFile().list((parent, name) -> name.matches("(snapshot|log)\\..*"));
        return names != null && names.length > 0;
    }

    /** Runs all jobs in a {@code dataDir} or {@code dataLogDir}, and returns those that exit with status 0. */
    public static List<NightlyJob> succeedingIn(Path directory) throws IOException, InterruptedException {
        List<NightlyJob> succeeded = new ArrayList<>();
        for (NightlyJob job : values()) {
            String script = "out=$(mktemp -d) && trap 'rm -r \"$out\"' EXIT && cd \"$1\" && " + job.command;
            if (ChildCommand.run(List.of("bash", "-c", script, "bash", directory.toString()))
                            .status()
                    == 0) {
                succeeded.add(job);
            }
        }
        return succeeded;
    }
}
