package io.paddock.server.client;

import io.paddock.server.config.ServerConfig;
import io.paddock.server.process.ProcessLimits;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The limits of connections that follow from the configuration and from what the system grants this process. */
public final class ConnectionLimitsFactory {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimitsFactory.class);
    private static final int QUEUED_REQUESTS_MAX = 1000;

    /** An idle connection takes less than half of this. */
    private static final int HEAP_BYTES_PER_CONNECTION = 8 << 10;

    private ConnectionLimitsFactory() {}

    /** Returns the limits, and logs those of the process. */
    public static ConnectionLimits limits(ServerConfig config) {
        ProcessLimits process = ProcessLimits.ofThisProcess();
        LOG.info(
                "limits of this process: {}; clients may hold {} MB (paddock.clientBytesMax)",
                process,
                config.limits().clientBytesMax() >> 20);
        return new ConnectionLimits(
                config.limits().frameBytesMax(),
                config.limits().connectionsPerAddressMax(),
                connectionsMax(config.limits().connectionsMax(), process),
                QUEUED_REQUESTS_MAX,
                config.limits().outstandingRequestsMax(),
                config.clientPort().outboxBytesMax(),
                config.sessions().handshakeTimeoutMs(),
                config.sessions().timeoutMinMs(),
                config.sessions().timeoutMaxMs());
    }

    static int connectionsMax(int configured, ProcessLimits process) {
        long wanted = configured > 0 ? configured : process.heapBytes() / HEAP_BYTES_PER_CONNECTION;
        return (int) Math.min(wanted, process.connectionsMax());
    }
}
