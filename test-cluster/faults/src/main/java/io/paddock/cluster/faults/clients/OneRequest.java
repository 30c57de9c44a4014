package io.paddock.cluster.faults.clients;

import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.time.DeadlinePassedException;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.HandshakeReply;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.OptionalInt;

/** Sends one request to one server, in a session of its own. */
public final class OneRequest {
    private static final int TIMEOUT_MS = 10_000;

    private OneRequest() {}

    /** Returns whether the server opened a session and completed the request without an error in time. */
    public static boolean succeeds(InetSocketAddress server, Request request, Deadline deadline)
            throws InterruptedException {
        return error(server, request, deadline).equals(OptionalInt.of(0));
    }

    /** Returns the error code of the reply, or nothing if none came in time. */
    public static OptionalInt error(InetSocketAddress server, Request request, Deadline deadline)
            throws InterruptedException {
        try (RawClient client = RawClient.connect(server)) {
            Optional<HandshakeReply> session = client.handshake(Handshake.forNewSession(TIMEOUT_MS), deadline);
            if (session.filter(HandshakeReply::isAccepted).isEmpty()) {
                return OptionalInt.empty();
            }
            int error = client.call(request, deadline).error();
            client.send(Requests.closeSession(request.xid() + 1));
            return OptionalInt.of(error);
        } catch (IOException | DeadlinePassedException failed) {
            return OptionalInt.empty();
        }
    }
}
