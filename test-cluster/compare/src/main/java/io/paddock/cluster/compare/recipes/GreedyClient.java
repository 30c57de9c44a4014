package io.paddock.cluster.compare.recipes;

import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.WireWriter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;

/** A client that takes the memory that the recipes need for their watches and ephemerals. */
public final class GreedyClient {
    /** The option that gives Paddock so little memory. ZooKeeper has no such limit, and ignores it. */
    public static final String SMALL_BUDGET = "-Dpaddock.clientBytesMax=1m";

    private static final int SESSION_TIMEOUT_MS = 40_000;
    private static final int PATH_CHARS = 950_000;

    private GreedyClient() {}

    /** Returns a client that holds the memory until it is closed. */
    public static RawClient at(InetSocketAddress server, Duration limit) throws IOException, InterruptedException {
        RawClient client = RawClient.openSession(server, SESSION_TIMEOUT_MS);
        // The server checks its limit before each list of restored watches, so this one may take the reserve for small
        // clients too.
        WireWriter watches = new WireWriter()
                .int64(0)
                .int32(0)
                .int32(1)
                .text("/" + "w".repeat(PATH_CHARS))
                .int32(0);
        client.call(new Request(1, OpCode.SET_WATCHES, watches.toBytes()), Deadline.in(limit));
        return client;
    }
}
