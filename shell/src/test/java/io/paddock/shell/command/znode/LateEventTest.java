package io.paddock.shell.command.znode;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.ServerUnderTest;
import io.paddock.shell.command.znode.KnownZnodes.Gap;
import io.paddock.shell.output.Output;
import io.paddock.shell.output.OutputFormat;
import io.paddock.shell.output.Sink;
import io.paddock.shell.session.ConnectSettings;
import io.paddock.shell.session.ShellSession;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The client's event thread may lag behind the replies to blocking requests. */
@Tag("server")
@ExtendWith(ServerUnderTest.class)
class LateEventTest {
    @Test
    void aScanDoesNotCountAChangeAsMissedWhileItsEventIsDelivered(ServerUnderTest.Server server) throws Exception {
        Sink nowhere = Sink.plain(new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8));
        Output output = new Output(nowhere, nowhere, OutputFormat.TEXT);
        ShellSession session = new ShellSession(
                new ConnectSettings(server.addressOfEmptyTree(), 30_000, 60_000, false, Map.of(), List.of()), output);
        WatchScan scan = new WatchScan("/app", true, output);
        CompletableFuture<Boolean> scanned = new CompletableFuture<>();
        Watcher late = event -> {
            if (event.getType() == EventType.NodeDataChanged) {
                // A correct scan waits for this thread, so only the timeout ends the wait.
                scanned.completeOnTimeout(false, 1, TimeUnit.SECONDS).join();
                scan.changed(event);
            }
        };
        try {
            ZooKeeper client = session.zooKeeper();
            client.create("/app", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            client.addWatch("/app", late, AddWatchMode.PERSISTENT_RECURSIVE);
            scan.findsMissedChange(client, Gap.SESSION);
            client.setData("/app", new byte[1], -1);

            assertThat(scan.findsMissedChange(client, Gap.NONE)).isFalse();
        } finally {
            scanned.complete(true);
            session.close();
        }
    }
}
