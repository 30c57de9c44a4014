package io.paddock.cluster.bench.steady;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Bytes;
import io.paddock.cluster.wire.WireReader;
import io.paddock.cluster.wire.WireWriter;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLServerSocket;
import org.apache.zookeeper.common.QuorumX509Util;
import org.apache.zookeeper.common.X509Exception;
import org.apache.zookeeper.common.ZKConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The test plays the server. */
@Tag("release")
final class ScheduledSessionTest {
    private static final int TIMEOUT_MS = 60_000;
    private static final long SESSION = 7;
    private static final long ZXID = 42;

    private final Ledger ledger = new Ledger();
    private final Connector connector = new Connector(List::of);
    private ServerSocket server;
    private ScheduledSession session;

    @BeforeEach
    void open() throws IOException {
        server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        server.setSoTimeout(TIMEOUT_MS);
        session = ScheduledSession.open(
                connector, List.of((InetSocketAddress) server.getLocalSocketAddress()), 0, ledger);
    }

    @AfterEach
    void close() throws IOException {
        connector.close();
        server.close();
    }

    @Test
    void aLostConnectionFailsTheSentRequestsAndDelaysTheOthers() throws IOException, InterruptedException {
        session.submit(Call.sync(0));
        session.submit(Call.write("/a", Bytes.EMPTY, 0));
        try (Socket first = server.accept()) {
            greet(first, 0, 0, TIMEOUT_MS);
            reply(first, 0);
            receive(first);
        }

        try (Socket second = server.accept()) {
            session.submit(Call.read("/a", System.nanoTime() - TimeUnit.HOURS.toNanos(1)));
            greet(second, SESSION, ZXID, TIMEOUT_MS);
            reply(second, 0);
        }

        Ledger.Summary summary = summary();
        assertThat(summary.failures()).isEqualTo(Map.of("connection lost", 1));
        assertThat(summary.latencies()).doesNotContainKey("write max, ms");
        assertThat(summary.latencies().get("read max, ms")).isGreaterThan(3_600_000);
    }

    @Test
    void expiredSessionsErrorsAndRejectedMultisAreCounted() throws IOException, InterruptedException {
        try (Socket first = server.accept()) {
            greet(first, 0, 0, TIMEOUT_MS);
        }
        try (Socket second = server.accept()) {
            greet(second, SESSION, 0, 0);
        }

        session.submit(Call.read("/a", 0));
        session.submit(Call.multi(List.of(Traffic.registration(0)), 0));
        try (Socket third = server.accept()) {
            greet(third, 0, 0, TIMEOUT_MS);
            reply(third, -101);
            reply(third, 0);
        }

        assertThat(summary()).isEqualTo(new Ledger.Summary(Map.of(), Map.of("error -101", 1, "multi rejected", 1), 1));
    }

    @Test
    void zooKeepersTlsAcceptsTheKeyAndASessionThatPresentsIt() throws IOException, InterruptedException, X509Exception {
        TlsKey key = TlsKey.create();
        ZKConfig config = new ZKConfig();
        key.settings().forEach((name, value) -> config.setProperty("zookeeper." + name, value));
        try (QuorumX509Util tls = new QuorumX509Util();
                Connector encrypting = new Connector(key::handlers);
                SSLServerSocket secure = (SSLServerSocket) tls.createSSLContext(config)
                        .getServerSocketFactory()
                        .createServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            secure.setNeedClientAuth(true);
            secure.setSoTimeout(TIMEOUT_MS);

            ScheduledSession.open(encrypting, List.of((InetSocketAddress) secure.getLocalSocketAddress()), 0, ledger)
                    .submit(Call.read("/a", 0));
            try (Socket client = secure.accept()) {
                greet(client, 0, 0, TIMEOUT_MS);
                reply(client, 0);

                assertThat(summary().latencies()).containsKey("read max, ms");
            }
        }
    }

    private Ledger.Summary summary() throws InterruptedException {
        ledger.awaitSettled(Deadline.in(Duration.ofMillis(TIMEOUT_MS)));
        return ledger.take();
    }

    private static void greet(Socket client, long expectedSession, long expectedZxid, int grantedMs)
            throws IOException {
        WireReader handshake = receive(client);
        assertThat(handshake.int32()).isZero();
        assertThat(handshake.int64()).isEqualTo(expectedZxid);
        assertThat(handshake.int32()).isPositive();
        assertThat(handshake.int64()).isEqualTo(expectedSession);
        send(client, new WireWriter().int32(0).int32(grantedMs).int64(SESSION).buffer(handshake.buffer()));
    }

    private static void reply(Socket client, int error) throws IOException {
        send(
                client,
                new WireWriter()
                        .int32(receive(client).int32())
                        .int64(ZXID)
                        .int32(error)
                        .int32(Call.NONE));
    }

    private static void send(Socket client, WireWriter frame) throws IOException {
        client.getOutputStream().write(frame.toFrame().toArray());
    }

    private static WireReader receive(Socket client) throws IOException {
        client.setSoTimeout(TIMEOUT_MS);
        DataInputStream in = new DataInputStream(client.getInputStream());
        return new WireReader(Bytes.copyOf(in.readNBytes(in.readInt())));
    }
}
