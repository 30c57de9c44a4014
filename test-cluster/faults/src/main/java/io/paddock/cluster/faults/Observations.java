package io.paddock.cluster.faults;

import io.paddock.cluster.ensemble.IdentityFile;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.clients.OneRequest;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The conditions for which a fault waits between its steps. */
final class Observations {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration REQUEST = Duration.ofSeconds(10);

    private Observations() {}

    /**
     * Waits until a condition of a server holds.
     *
     * @throws IllegalStateException as soon as the server exits
     */
    static void await(ServerProcess server, String what, Deadline.Condition condition) throws InterruptedException {
        String claim = "server " + server.id() + " " + what;
        Deadline.in(TIMEOUT).await(claim + ", see " + server.log(), () -> !server.isAlive() || condition.holds());
        if (!server.isAlive()) {
            throw new IllegalStateException("expected that " + claim + " but it exited, see " + server.log());
        }
    }

    static void awaitWrite(ServerProcess server) throws InterruptedException {
        await(
                server,
                "accepts a write",
                () -> OneRequest.succeeds(server.address(), Requests.setData(1, "/", ""), Deadline.in(REQUEST)));
    }

    /** Waits until a witness can recognise this copy of server {@code id} as old. */
    static void awaitWitness(ServerProcess witness, int id, Path copy) throws InterruptedException {
        await(witness, "has seen a later start of server " + id, () -> IdentityFile.knowsAsOld(witness, id, copy));
    }

    /** Returns a log or another file, with one character for each byte. */
    static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
