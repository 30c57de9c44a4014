package io.paddock.server.ensemble.peer;

import io.paddock.raft.FatalHandler;
import io.paddock.raft.Quorum;
import io.paddock.server.ensemble.protocol.PeerMessage;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Stops a starting server if the answers to its hellos show that it can never take part. Owned by the event loop. */
final class Acceptance {
    private final Supplier<Quorum> quorum;
    private final BooleanSupplier hasServed;
    private final FatalHandler fatal;
    private final Set<Integer> otherReleases = new HashSet<>();
    private final Set<Integer> withDuplicate = new HashSet<>();
    private boolean wasWelcomed;

    Acceptance(Supplier<Quorum> quorum, BooleanSupplier hasServed, FatalHandler fatal) {
        this.quorum = quorum;
        this.hasServed = hasServed;
        this.fatal = fatal;
    }

    /** Another server has accepted a connection. */
    void welcomed() {
        wasWelcomed = true;
    }

    /**
     * Another server has refused a connection. A wrong line may name a server of another ensemble, so one refusal counts only
     * if a probe has identified that server before.
     */
    void refused(int server, PeerMessage.Purpose purpose, RefusedException refusal) {
        if (hasServed.getAsBoolean()) {
            return;
        }
        if (refusal.isForSameId()) {
            withDuplicate.add(server);
            if (purpose == PeerMessage.Purpose.JOIN || quorum.get().meetsEveryQuorum(withDuplicate)) {
                fatal.halt("two servers have the same id", refusal);
            }
        } else if (refusal.isForVersion() && !wasWelcomed) {
            otherReleases.add(server);
            if (quorum.get().isMetBy(otherReleases)) {
                fatal.halt("this release is too old or too new for the ensemble", refusal);
            }
        }
    }
}
