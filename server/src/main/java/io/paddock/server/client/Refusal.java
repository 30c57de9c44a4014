package io.paddock.server.client;

import java.util.Locale;

/**
 * The reasons for refusing or disconnecting a client, each with a remedy for the operator. Servers exchange the
 * names of the limits, which {@code HealthCheckTest} pins.
 */
public enum Refusal {
    CONNECTIONS_OF_ADDRESS(
            "it already has %d connections, the most that maxClientCnxns allows",
            "Close connections that the application does not need, or raise maxClientCnxns"),
    LEASES_OF_ADDRESS(
            "it already has %d leases, the most that one address may have",
            "Close leases that the application does not need, or raise maxClientCnxns and the limit for all connections"),
    CONNECTIONS(
            "this server already has %d connections, the most that maxCnxns, the heap and the limit on open files allow",
            "Move clients to other servers, or raise maxCnxns, PADDOCK_HEAP and the limit on open files (ulimit -n)"),
    SESSIONS(
            "no memory is left for a new session (paddock.clientBytesMax)",
            "Find the clients that abandon sessions with 'dump', or raise PADDOCK_HEAP"),
    MEMORY(
            "no memory is left for its watch, znode or reply (paddock.clientBytesMax)",
            "Find the clients that hold the memory with 'wchc' and 'dump', or raise PADDOCK_HEAP"),
    DISK_SPACE(
            "its request adds data, and no quorum has disk space for that",
            "Delete znodes or add space; 'health' names the full disks"),
    CONNECTION_RATE(
            "clients are connecting faster than connection_throttle_tokens allows",
            "Clients retry by themselves; if this lasts, raise connection_throttle_tokens"),
    REQUEST_LENGTH(
            "its request has %d bytes, and jute.maxbuffer allows %d",
            "Store less data in one znode or transaction, or raise jute.maxbuffer on all servers and clients"),
    WATCHES_LENGTH(
            "it restores its watches with a request of %d bytes, and this server accepts %d",
            "Let the client watch fewer znodes, or raise PADDOCK_HEAP"),
    WATCHES_TURN(
            "it restores its watches with a request of %d bytes, while another client does the same",
            "Clients retry by themselves; if this lasts, let them watch fewer znodes"),
    MULTI_PARTS(
            "its multi has more than the %d parts that a server accepts",
            "Send fewer operations in one request; in ClickHouse, insert fewer rows at once"),
    LARGE_REQUESTS(
            "its request of %d bytes exceeds what largeRequestMaxBytes allows for all large requests together",
            "Send fewer large requests at once, or raise largeRequestMaxBytes"),
    STALE_REQUESTS(
            "its requests waited longer than its session timeout",
            "Reduce the load, or raise request_throttle_max_requests"),
    SLOW_READER(
            "it does not read its replies and events: %s",
            "Check whether the client is paused or its network is slow, or raise paddock.outboxBytesMax or PADDOCK_HEAP"),
    NO_HANDSHAKE(
            "it sent nothing for %d ms after it connected",
            "Have health checks send ruok; otherwise check the network between the client and this server"),
    NOT_ZOOKEEPER(
            "it sent %s instead of ZooKeeper's protocol",
            "Correct the port or the protocol of that client; clients with TLS need secureClientPort"),
    MALFORMED("its handshake is malformed: %s", "Check which program connects from there"),
    LONG_XIDS(
            "it asks for 64-bit xids, and paddock.keeperExtensions is off",
            "Set paddock.keeperExtensions=true on all servers, or turn off use_xid_64 in ClickHouse"),
    KEEPER_FRAMING(
            "it asks for the compression or the tracing of ClickHouse's Keeper",
            "Turn off use_compression and pass_opentelemetry_tracing_context in ClickHouse"),
    AHEAD(
            "it has seen transaction 0x%x, and this server is at 0x%x",
            "It connects once this server has caught up. On new servers, it connects once you have restored a backup. If the data was replaced in another way, restart the client"),
    READ_ONLY(
            "this server is read-only because it cannot reach a majority, and the client does not"
                    + " accept read-only servers",
            "Restore the connection to the other servers, or let the client accept read-only servers"),
    AUTHENTICATION(
            "its authentication failed: %s", "Correct its credentials, or the authentication settings of this server"),
    BLOCKED("an operator has blocked %s", "Repair the client, then run the shell's 'limit remove'"),
    NO_GRANT("no access rule grants anything to %s", "Correct its credentials, or add a tenant or a rule for it"),
    BACKLOG(
            "a limit slows it, and too many of its requests are waiting",
            "Let the client send fewer requests at once, or raise the rate of its limit"),
    TLS_PLAIN_TEXT(
            "it sent plain text to a port that expects TLS",
            "Set zookeeper.client.secure=true in the client, or have it use clientPort"),
    TLS_NO_CERTIFICATE(
            "it presents no certificate, and this server requires one",
            "Set ssl.keyStore.location in the client to a certificate of an authority in this server's"
                    + " ssl.trustStore.location, or ssl.clientAuth=want in this server"),
    TLS_UNTRUSTED_CLIENT(
            "this server does not trust its certificate: %s",
            "Add the client's certificate authority to ssl.trustStore.location"),
    TLS_UNTRUSTED_SERVER(
            "the client does not trust this server's certificate: %s",
            "Add this server's certificate authority to the client's ssl.trustStore.location, and check that the"
                    + " certificate names this host"),
    TLS_FAILED("the TLS handshake failed: %s", "Compare ssl.enabledProtocols and ssl.ciphersuites of both sides");

    private final String reason;
    private final String remedy;

    Refusal(String reason, String remedy) {
        this.reason = reason;
        this.remedy = remedy;
    }

    /** Returns the reason, with {@code %} in the place of values. */
    public String reason() {
        return reason;
    }

    /** Returns what the operator can do. */
    public String remedy() {
        return remedy;
    }

    String text(Object... values) {
        return String.format(Locale.ROOT, reason, values);
    }
}
