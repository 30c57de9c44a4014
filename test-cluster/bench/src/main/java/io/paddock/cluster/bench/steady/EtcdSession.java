package io.paddock.cluster.bench.steady;

import io.netty.buffer.ByteBuf;
import io.paddock.cluster.wire.OpCode;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Does for etcd what a {@link ScheduledSession} does for ZooKeeper. The session is a connection and a lease, which it
 * renews three times in its timeout. Owned by the connector's thread, except {@link #submit}.
 */
final class EtcdSession implements Session {
    private static final long RENEWAL_MS = ScheduledSession.TIMEOUT_MS / 3;

    private final Connector connector;
    private final List<InetSocketAddress> servers;
    private final Ledger ledger;
    private final Queue<Call> waiting = new ArrayDeque<>();
    private Optional<GrpcConnection> open = Optional.empty();
    private Optional<GrpcConnection> newest = Optional.empty();
    private int nextServer;
    private long lease;
    private boolean isEnding;

    private EtcdSession(Connector connector, List<InetSocketAddress> servers, int number, Ledger ledger) {
        this.connector = connector;
        this.servers = servers;
        this.nextServer = number;
        this.ledger = ledger;
    }

    /** Starts to open a session. Its number selects the first server. */
    static EtcdSession open(Connector connector, List<InetSocketAddress> servers, int number, Ledger ledger) {
        EtcdSession session = new EtcdSession(connector, servers, number, ledger);
        connector.execute(session::connect);
        connector.retry(session::renew, RENEWAL_MS);
        return session;
    }

    @Override
    public void submit(Call call) {
        ledger.submitted();
        connector.execute(() -> {
            waiting.add(call);
            sendWaiting();
        });
    }

    private void connect() {
        InetSocketAddress server = servers.get(nextServer++ % servers.size());
        connector
                .connectWithFrames(server, GrpcConnection.frames(), new GrpcConnection(this::connected, this::ended))
                .addListener(attempt -> {
                    if (!attempt.isSuccess()) {
                        ended(attempt.cause().toString());
                    }
                });
    }

    private void connected(GrpcConnection connection) {
        newest = Optional.of(connection);
        if (lease != 0) {
            open = newest;
            sendWaiting();
            return;
        }
        long wanted = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        connection.call(
                EtcdRequest.grant(wanted, ScheduledSession.TIMEOUT_MS / 1000),
                reply -> {
                    if (newest.equals(Optional.of(connection))) {
                        lease = wanted;
                        connected(connection);
                    }
                },
                reason -> connection.close());
    }

    private void ended(String reason) {
        open = Optional.empty();
        newest = Optional.empty();
        ledger.connectionFailed(reason);
        if (!isEnding) {
            connector.retry(this::connect);
        }
    }

    private void sendWaiting() {
        while (open.isPresent() && !waiting.isEmpty()) {
            GrpcConnection connection = open.get();
            Call call = waiting.remove();
            isEnding |= call.opCode() == OpCode.CLOSE_SESSION;
            connection.call(EtcdRequest.of(call, lease), reply -> answered(call, reply, connection), ledger::failed);
        }
    }

    private void answered(Call call, ByteBuf reply, GrpcConnection connection) {
        if (call.opCode() == OpCode.GET_DATA && !EtcdRequest.has(reply, EtcdRequest.FOUND)) {
            ledger.failed("no such key");
        } else {
            ledger.succeeded(call, System.nanoTime());
        }
        if (call.opCode() == OpCode.CLOSE_SESSION) {
            connection.close();
        }
    }

    /** A renewal that fails has two successors before the lease expires. A new lease replaces an expired one. */
    private void renew() {
        if (isEnding) {
            return;
        }
        connector.retry(this::renew, RENEWAL_MS);
        open.ifPresent(connection -> connection.call(
                EtcdRequest.renewal(lease),
                reply -> {
                    if (!isEnding && !EtcdRequest.has(reply, EtcdRequest.TIME_TO_LIVE)) {
                        ledger.sessionExpired();
                        lease = 0;
                        connection.close();
                    }
                },
                ledger::connectionFailed));
    }
}
