package io.paddock.cluster.compare.scenario;

import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.time.DeadlinePassedException;
import io.paddock.cluster.wire.DataReply;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntFunction;
import org.apache.zookeeper.KeeperException;

/** A session on one connection, which neither pings nor reconnects, so that a scenario decides each step. Owned by one thread. */
final class Probe {
    private static final int PERSISTENT = 0;
    private static final int EPHEMERAL = 1;

    private final RawClient client;
    private final Duration limit;
    private int xid;

    Probe(RawClient client, Duration limit) {
        this.client = client;
        this.limit = limit;
    }

    /** Sends a request without waiting, and returns its xid. If the connection has ended, the request gets no reply. */
    int send(IntFunction<Request> request) throws IOException {
        try {
            client.send(request.apply(++xid));
        } catch (IOException ended) {
            client.close();
        }
        return xid;
    }

    int sendCreate(String path) throws IOException {
        return send(next -> Requests.create(next, path, "", PERSISTENT));
    }

    /** Returns the reply; empty if the connection ends or the time passes first. */
    Optional<Received.Reply> await(int sent, Duration timeout) throws InterruptedException {
        try {
            return Optional.of(client.takeReply(sent, Deadline.in(timeout)));
        } catch (IOException | DeadlinePassedException unanswered) {
            return Optional.empty();
        }
    }

    boolean isAcknowledged(int sent) {
        return client.replies().stream().anyMatch(reply -> reply.xid() == sent && reply.error() == 0);
    }

    boolean isConnected() {
        return client.received().stream().noneMatch(Received.End.class::isInstance);
    }

    void create(String path) throws IOException, InterruptedException, KeeperException {
        call(next -> Requests.create(next, path, "", PERSISTENT));
    }

    void createEphemeral(String path) throws IOException, InterruptedException, KeeperException {
        call(next -> Requests.create(next, path, "", EPHEMERAL));
    }

    /** Returns the zxid of a znode's data; empty if the znode does not exist on this server. */
    OptionalLong zxid(String path) throws IOException, InterruptedException, KeeperException {
        try {
            return OptionalLong.of(
                    DataReply.of(call(next -> Requests.getData(next, path))).mzxid());
        } catch (KeeperException.NoNodeException absent) {
            return OptionalLong.empty();
        }
    }

    boolean exists(String path) throws IOException, InterruptedException, KeeperException {
        return zxid(path).isPresent();
    }

    /** Sends a request that must succeed. */
    Received.Reply call(IntFunction<Request> request) throws IOException, InterruptedException, KeeperException {
        Received.Reply reply = client.call(request.apply(++xid), Deadline.in(limit));
        if (reply.error() != 0) {
            throw KeeperException.create(KeeperException.Code.get(reply.error()));
        }
        return reply;
    }

    /** Closes the connection, and returns the handshake that resumes the session. */
    Handshake leave() throws IOException {
        client.close();
        long seen =
                client.replies().stream().mapToLong(Received.Reply::zxid).max().orElse(0);
        return Handshake.forSession(client.session(), client.session().timeoutMs(), seen);
    }
}
