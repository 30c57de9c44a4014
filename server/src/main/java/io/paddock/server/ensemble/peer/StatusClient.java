package io.paddock.server.ensemble.peer;

import io.paddock.quorum.Voters;
import io.paddock.raft.Quorum;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.ensemble.protocol.PeerMessage;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.PeerStatusCodec;
import io.paddock.server.process.EventLoops;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Requests the status of servers for a tool, with their encryption and authentication. They record nothing. Thread-safe. */
public final class StatusClient implements AutoCloseable {

    /** No server can have this id. */
    private static final int SENDER = EnsembleMember.ID_MAX + 1;

    private static final long TIMEOUT_MS = 10_000;

    private final PeerMessage.Hello hello;
    private final PeerTransport transport;

    /** A refusal only fails its call, as for a server that has served. */
    private final Acceptance acceptance = new Acceptance(() -> Quorum.of(Voters.NONE), () -> true, (reason, cause) -> {
        throw new IllegalStateException(reason, cause);
    });

    /** Opens no socket. */
    public StatusClient(PeerSettings settings, EventLoops loops) {
        hello = new PeerMessage.Hello(settings.cluster(), SENDER, 0, 0, PeerMessage.Purpose.PROBE);
        transport = new PeerTransport(settings, loops.first());
    }

    /** Asks a server, whatever its release and cluster ID. Fails if it does not answer within some seconds. */
    public CompletableFuture<PeerStatus> status(int server, PeerAddress address) {
        PeerCall call = PeerCall.statusRequest();
        transport.dialAnyRelease(address, new Initiator(hello, server, call, acceptance), call::ended);
        return call.answer()
                .orTimeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .thenApply(status -> PeerStatusCodec.decode(status.array()));
    }

    @Override
    public void close() {
        try {
            transport.close();
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }
}
