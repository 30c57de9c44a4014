package io.paddock.server.ensemble.peer;

import io.paddock.raft.FatalHandler;
import java.util.HashSet;
import java.util.Set;
import java.util.function.IntSupplier;

/** Stops this server if the answers to its hellos show that it can never take part. Owned by the event loop. */
final class Acceptance {

    private final IntSupplier servers;
    private final FatalHandler fatal;
    private final Set<Integer> otherReleases = new HashSet<>();
    private boolean wasWelcomed;

    /** @param servers returns the size of the ensemble */
    Acceptance(IntSupplier servers, FatalHandler fatal) {
        this.servers = servers;
        this.fatal = fatal;
    }

    /** Another server has accepted a connection. */
    void welcomed() {
        wasWelcomed = true;
    }

    /**
     * Another server has refused a connection. Servers of incompatible releases refuse each other, so only a server that
     * is alone against a majority exits.
     */
    void refused(int server, RefusedException refusal) {
        if (refusal.isForSameId()) {
            fatal.halt("two servers have the same id", refusal);
        } else if (refusal.isForVersion() && !wasWelcomed) {
            otherReleases.add(server);
            if (otherReleases.size() > servers.getAsInt() / 2) {
                fatal.halt("this release is too old or too new for the ensemble", refusal);
            }
        }
    }
}
