package io.paddock.cluster.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.http.EventStream;
import io.paddock.cluster.shell.ShellProgram;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.HandshakeReply;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Requests;
import io.paddock.command.EnsembleFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server is lost after its last backup, and a new one takes its place while the clients keep running. */
final class NewServersTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int TIMEOUT_MS = 20_000;
    private static final int GONE = 410;
    private static final int UNAVAILABLE = 503;

    @TempDir
    Path folder;

    /** The state of a client of the lost server. */
    private record Seen(HandshakeReply session, long zxid) {}

    @Test
    void clientsAndReadersThatHaveSeenMoreThanTheBackupBeginAgain() throws Exception {
        Path file = folder.resolve("app.snapshot");
        Seen seen = saveAndGoOn(file);
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.PADDOCK, 1)
                .embedded()
                .withConfig("paddock.httpApi", "true")
                .withConfig("admin.serverAddress", "127.0.0.1");
        try (LocalEnsemble next = LocalEnsemble.prepare(settings)) {
            ServerProcess server = next.server(1);
            int httpPort = FreePorts.next();
            server.startWith(List.of("-Dzookeeper.admin.serverPort=" + httpPort));
            next.awaitServing();
            Deadline.in(TIMEOUT).await("the new server writes the newest format", () -> hasNewestFormat(server));
            Deadline.in(TIMEOUT).await("the HTTP API serves", () -> resume(httpPort, seen) != UNAVAILABLE);
            assertThat(resume(httpPort, seen)).as("before the restore").isEqualTo(GONE);

            String printed =
                    new ShellProgram(next.connectString()).run("snapshot", "restore", file.toString(), "--yes");

            assertThat(printed).contains("Restored ");
            assertThat(resume(httpPort, seen)).as("after the restore").isEqualTo(GONE);
            Handshake old = Handshake.forSession(seen.session(), TIMEOUT_MS, seen.zxid());
            assertThat(isAccepted(server, old)).as("the old session").contains(false);
            Handshake fresh = new Handshake(seen.zxid(), TIMEOUT_MS, 0, old.password(), old.readOnly());
            assertThat(isAccepted(server, fresh)).as("a new session").contains(true);
        }
    }

    /** Each start is an election, which moves the zxid to another term. */
    private static Seen saveAndGoOn(Path file) throws Exception {
        try (LocalEnsemble lost =
                LocalEnsemble.start(EnsembleSettings.of(ServerKind.PADDOCK, 1).embedded())) {
            assertThat(new ShellProgram(lost.connectString()).run("snapshot", "save", file.toString()))
                    .contains("Saved ");
            lost.server(1).stop();
            lost.server(1).start();
            lost.awaitServing();
            try (RawClient client = RawClient.openSession(lost.server(1).address(), TIMEOUT_MS)) {
                long zxid = client.call(Requests.create(1, "/later", "", 0), Deadline.in(TIMEOUT))
                        .zxid();
                return new Seen(client.session(), zxid);
            }
        }
    }

    private static boolean hasNewestFormat(ServerProcess server) {
        try {
            return Integer.toString(EnsembleFormat.CURRENT)
                    .equals(server.words().monitor().get("zk_format"));
        } catch (IOException notServing) {
            return false;
        }
    }

    private static int resume(int httpPort, Seen seen) {
        InetSocketAddress http = new InetSocketAddress(InetAddress.getLoopbackAddress(), httpPort);
        try (EventStream stream = EventStream.open(http, "me:secret", "/", "0x" + Long.toHexString(seen.zxid()))) {
            return stream.status();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Returns nothing if the server closes the connection without an answer, after which a client only tries again. */
    private static Optional<Boolean> isAccepted(ServerProcess server, Handshake handshake) throws Exception {
        try (RawClient client = RawClient.connect(server.address())) {
            return client.handshake(handshake, Deadline.in(TIMEOUT)).map(HandshakeReply::isAccepted);
        }
    }
}
