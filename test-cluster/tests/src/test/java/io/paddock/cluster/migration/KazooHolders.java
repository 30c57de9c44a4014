package io.paddock.cluster.migration;

import static io.paddock.cluster.migration.Machine.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildDialogue;
import io.paddock.cluster.client.Clients;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.ZooKeeper;

/** Two clients of kazoo, which holding.py runs and checks. */
final class KazooHolders implements Application {
    private static final String PYTHON = "/usr/bin/python3";
    private static final Path SCRIPT = Path.of("src", "test", "resources", "kazoo", "holding.py");

    private final ChildDialogue script;

    KazooHolders(String connectString) throws IOException, InterruptedException {
        Clients.require("kazoo (Debian's python3-kazoo)", List.of(PYTHON, "-c", "import kazoo.client"));
        script = ChildDialogue.with(
                List.of(PYTHON, SCRIPT.toString(), connectString, Integer.toString(Site.SESSION_TIMEOUT_MS / 1000)));
    }

    @Override
    public void check(String stage, List<ZooKeeper> servers) throws IOException, InterruptedException {
        ask(stage);
    }

    @Override
    public void release() throws IOException, InterruptedException {
        ask("release");
    }

    private void ask(String line) throws IOException, InterruptedException {
        String answer = "holds " + line;
        script.send(line);
        Deadline deadline = Deadline.in(TIMEOUT);
        while (!script.unread().contains(answer)
                && !script.unread().contains("AssertionError")
                && !deadline.hasPassed()) {
            Deadline.pause();
        }
        assertThat(script.unread()).contains(answer);
    }

    @Override
    public void close() throws IOException {
        script.close();
    }
}
