package io.paddock.cluster.fault;

import static io.paddock.cluster.fault.FaultTrial.soon;

import io.paddock.cluster.ensemble.EnsembleExtension;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.membership.Administrator;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.time.DeadlinePassedException;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.HandshakeReply;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A server loses its disk after a start during which its clock was ahead. It returns with the right time. */
final class CorrectedClockTest {
    private static final int TIMEOUT_MS = 10_000;

    @RegisterExtension
    static final EnsembleExtension SERVERS = new EnsembleExtension(
            Administrator.admittedTo(EnsembleSettings.of(ServerKind.PADDOCK, 3).embedded()));

    @Test
    void aServerThatHealsItselfAcceptsWrites() throws Exception {
        ServerProcess server = SERVERS.ensemble().server(2);
        restartADayAhead(server);
        server.stop();
        server.wipe();

        server.start();

        awaitWrite(server);
    }

    @Test
    void aServerThatIsAddedAgainAcceptsWrites() throws Exception {
        LocalEnsemble ensemble = SERVERS.ensemble();
        ServerProcess server = ensemble.server(3);
        restartADayAhead(server);
        try (Administrator admin = Administrator.connect(ensemble.server(1).connectString())) {
            admin.remove(server.id());
            server.stop();
            server.wipe();
            server.start();
            admin.add(ensemble.line(server.id(), "participant"));
        }

        awaitWrite(server);
    }

    /** The incarnation in this file is all that a clock leaves behind of a start. Files of 0.3.0 need no checksum. */
    private static void restartADayAhead(ServerProcess server) throws IOException, InterruptedException {
        server.stop();
        Path identity = server.dataFolder().resolve("identity");
        long tomorrowMs = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
        Files.writeString(
                identity,
                Files.readString(identity)
                        .replaceAll("(?m)^(checksum|condition)=.*\n", "")
                        .replaceFirst("incarnation=\\d+", "incarnation=" + tomorrowMs));
        server.start();
        awaitWrite(server);
    }

    private static void awaitWrite(ServerProcess server) throws InterruptedException {
        Deadline deadline = soon();
        deadline.await(server + " accepts a write", () -> acceptsWrite(server, deadline));
    }

    private static boolean acceptsWrite(ServerProcess server, Deadline deadline) throws InterruptedException {
        try (RawClient client = RawClient.connect(server.address())) {
            boolean hasSession = client.handshake(Handshake.forNewSession(TIMEOUT_MS), deadline)
                    .filter(HandshakeReply::isAccepted)
                    .isPresent();
            return hasSession
                    && client.call(Requests.setData(1, "/", "written"), deadline)
                                    .error()
                            == 0;
        } catch (IOException | DeadlinePassedException notYet) {
            return false;
        }
    }
}
