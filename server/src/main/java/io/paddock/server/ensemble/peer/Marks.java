package io.paddock.server.ensemble.peer;

import io.paddock.raft.FatalHandler;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Reveals copies of a data folder that were taken while the server ran, such as snapshots of a volume. A running server raises
 * a number on its disk for each other server, and that server records it. A copy has a lower one. See
 * docs/decisions/0001-wiped-servers.md. Thread-safe.
 */
final class Marks {

    private final IdentityMarker identity;
    private final SeenServers seen;
    private final Confirmations confirmations;
    private final Executor blocking;
    private final FatalHandler fatal;

    Marks(
            IdentityMarker identity,
            SeenServers seen,
            Confirmations confirmations,
            Executor blocking,
            FatalHandler fatal) {
        this.identity = identity;
        this.seen = seen;
        this.confirmations = confirmations;
        this.blocking = blocking;
        this.fatal = fatal;
    }

    /** Raises the marks of this server. Leaves out servers that have not confirmed this start: they may know of a later one. */
    CompletionStage<Void> raise() {
        return CompletableFuture.runAsync(() -> write(() -> identity.raiseMarks(confirmations.confirmed())), blocking);
    }

    /** Records the mark in a status of another server, in the background. */
    void record(int server, PeerStatus status) {
        Long mark = status.marks().get(identity.server());
        long history = status.report().map(PeerReport::history).orElse(0L);
        if (mark != null && confirmations.ownHistory().isSharedBy(server, history)) {
            blocking.execute(() -> write(() -> seen.recordMark(server, mark)));
        }
    }

    private void write(Confirmations.Change change) {
        try {
            change.run();
        } catch (IOException failed) {
            fatal.halt("could not record which servers have connected", failed);
        }
    }
}
