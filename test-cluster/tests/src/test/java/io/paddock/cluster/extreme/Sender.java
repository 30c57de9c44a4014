package io.paddock.cluster.extreme;

import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Bytes;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.HandshakeReply;
import io.paddock.cluster.wire.KeeperRequests;
import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Request;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A session that sends without waiting, and counts its replies by their errors. For one thread at a time. */
final class Sender implements AutoCloseable {

    static final int SESSION_TIMEOUT_MS = 600_000;

    /** Counts for a connection that ended, as one does during an election on a busy machine. */
    static final int CONNECTION_LOSS = -4;

    private static final int SYSTEM_ERROR = -1;
    private static final int THROTTLED_OP = -127;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int BURST_BYTES = 64 << 10;

    private final InetSocketAddress server;
    private final Map<Integer, Long> errors;
    private final List<Operation> logins;
    private Optional<RawClient> client = Optional.empty();
    private Optional<HandshakeReply> session = Optional.empty();
    private Handshake firstHandshake = Handshake.forNewSession(SESSION_TIMEOUT_MS);
    private boolean isClickHouse;
    private int xid;

    /** @param errors thread-safe */
    Sender(InetSocketAddress server, List<Operation> logins, Map<Integer, Long> errors) {
        this.server = server;
        this.logins = logins;
        this.errors = errors;
    }

    /** Sends all operations in a session of their own that begins like one of ClickHouse. */
    void sendAsClickHouse(Stream<Operation> operations) throws IOException, InterruptedException {
        Map<Integer, Long> received = new HashMap<>();
        try (Sender clickHouse = new Sender(server, logins, received)) {
            clickHouse.firstHandshake = KeeperRequests.handshake(SESSION_TIMEOUT_MS);
            clickHouse.isClickHouse = true;
            clickHouse.send(operations);
            clickHouse.endSession();
        }
        // ClickHouse does not know ThrottledOp, and gets SystemError for it.
        received.forEach(
                (error, count) -> errors.merge(error == SYSTEM_ERROR ? THROTTLED_OP : error, count, Long::sum));
    }

    /** Sends all operations, waits for their replies, and returns the last error. */
    int send(Stream<Operation> operations) throws IOException, InterruptedException {
        boolean isNew = client.isEmpty();
        RawClient open = isNew ? connect() : client.get();
        client = Optional.of(open);
        session = Optional.of(open.session());
        try {
            if (isNew && !logins.isEmpty()) {
                exchange(open, logins.iterator());
            }
            return exchange(open, operations.iterator());
        } catch (IOException lost) {
            errors.merge(CONNECTION_LOSS, 1L, Long::sum);
            close();
            return CONNECTION_LOSS;
        }
    }

    /** Resumes the session if there is one, so that no ephemerals are left behind. */
    private RawClient connect() throws IOException, InterruptedException {
        Deadline deadline = Deadline.in(TIMEOUT);
        while (true) {
            RawClient next = RawClient.connect(server);
            Handshake hello = session.map(earlier -> Handshake.forSession(earlier, SESSION_TIMEOUT_MS, 0))
                    .orElse(firstHandshake);
            Optional<HandshakeReply> reply = next.handshake(hello, Deadline.in(TIMEOUT));
            if (reply.filter(HandshakeReply::isAccepted).isPresent()) {
                return next;
            }
            next.close();
            if (reply.isPresent()) {
                session = Optional.empty();
            }
            if (deadline.hasPassed()) {
                throw new IOException("expected " + server + " to give a session but got " + reply);
            }
            Deadline.pause();
        }
    }

    private int exchange(RawClient open, Iterator<Operation> operations) throws IOException, InterruptedException {
        int unanswered = 0;
        while (operations.hasNext()) {
            List<Request> burst = new ArrayList<>();
            for (int bytes = 0; bytes < BURST_BYTES && operations.hasNext(); unanswered++) {
                Operation next = operations.next();
                burst.add(new Request(++xid, next.opCode(), next.body()));
                bytes += next.body().length();
            }
            open.send(burst);
        }
        int error = 0;
        while (unanswered > 0) {
            Received next = open.take(Deadline.in(TIMEOUT));
            if (next instanceof Received.End end) {
                throw new IOException(end.reason());
            }
            if (next instanceof Received.Reply reply) {
                error = reply.error();
                if (error == SYSTEM_ERROR && !isClickHouse && open.take(Deadline.in(TIMEOUT)) instanceof Received.End) {
                    throw new IOException("the server has no memory for an ephemeral or a container");
                }
                errors.merge(error, 1L, Long::sum);
                unanswered--;
            }
        }
        return error;
    }

    /** Ends the session, if there is one. The next request opens another. */
    void endSession() throws IOException, InterruptedException {
        while (session.isPresent()) {
            if (send(Stream.of(new Operation(OpCode.CLOSE_SESSION, Bytes.EMPTY))) != CONNECTION_LOSS) {
                session = Optional.empty();
            }
            close();
        }
    }

    @Override
    public void close() throws IOException {
        if (client.isPresent()) {
            client.get().close();
            client = Optional.empty();
        }
    }
}
