package io.paddock.server.http.api;

import io.paddock.outcome.ErrorCode;
import io.paddock.server.client.LocalPort;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.server.request.wire.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A session in which a command of the AdminServer sends the operator requests that the shell would send. So the same
 * permissions, limits and audit log apply. Owned by one thread.
 */
final class CommandSession implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CommandSession.class);
    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final LocalClient client;

    CommandSession(LocalPort port, Caller caller) {
        client = LocalClient.connect(port, caller.origin(), Sessions.NEW, caller.credentials());
    }

    /** Executes a request, and fails with any error but the expected ones. */
    Reply call(Call call, ErrorCode... expected) throws Failure {
        try {
            Reply reply = Exchange.await(client.send(call), Exchange.end());
            if (reply.error() == ErrorCode.OK || List.of(expected).contains(reply.error())) {
                return reply;
            }
            throw reply.error() == ErrorCode.NO_AUTH ? Rights.noOperator() : Failure.of(reply.error());
        } catch (DisconnectedException ended) {
            throw Exchange.failure(ended);
        }
    }

    /** Reads a reserved path. That goes through the log, so afterwards this server has all acknowledged writes. */
    Reply read(String name) throws Failure {
        return call(new Call.GetData(OperatorPaths.ROOT + "/" + name, false));
    }

    /** Returns the lines {@code key=value} in a reply. */
    static Map<String, String> values(Reply reply) throws IOException {
        Map<String, String> values = new HashMap<>();
        new String(reply.data().array(), StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> values.put(pair[0], pair[1]));
        return values;
    }

    @Override
    public void close() {
        try {
            Exchange.await(client.close(), System.nanoTime() + CLOSE_NANOS);
        } catch (Failure | DisconnectedException ended) {
            LOG.debug("the session of a command has ended, or will expire", ended);
            client.disconnect();
        }
    }
}
