package io.paddock.cluster.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.admin.FourLetterClient;
import io.paddock.cluster.ensemble.EnsembleExtension;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.KindsUnderTest;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Bytes;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.wire.SlowReadingClient;
import io.paddock.cluster.wire.WireWriter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Clients that request a lot of data and read it slowly, or not at all, from a server with little memory. */
final class SlowClientsTest {
    /** These clients send no pings, so their sessions must outlast the slowest test. */
    private static final int TIMEOUT_MS = 600_000;

    /** Long enough that a pause of the test's own process does not end the session. */
    private static final int STEADY_TIMEOUT_MS = 6_000;

    private static final int SHORT_TIMEOUT_MS = 2_000;
    private static final int DATA_BYTES = 1_000_000;
    private static final int STAT_BYTES = 68;
    private static final int HEADER_BYTES = 16;
    private static final int PARTS = 3_000;
    private static final int MEDIUM_BYTES = 5_000;
    private static final int WATCHES = 15_000;
    private static final int WATCHES_AT_ONCE = 5_000;
    private static final int LISTS = 30;
    private static final int SILENT_BUFFER_BYTES = 4 << 10;
    /** Together as large as the heap, so no server can buffer the replies for one client. */
    private static final int READS = 200;

    @RegisterExtension
    private static final EnsembleExtension RUNNING =
            new EnsembleExtension(EnsembleSettings.of(KindsUnderTest.first(), 1)
                    .withTickTimeMs(SHORT_TIMEOUT_MS / 2)
                    .withConfig("maxSessionTimeout", String.valueOf(TIMEOUT_MS))
                    .withJvmArgument("-Xmx200m"));

    private static InetSocketAddress server;

    @BeforeAll
    static void makeALongZnode() throws Exception {
        server = RUNNING.ensemble().server(1).address();
        try (RawClient client = RawClient.openSession(server, TIMEOUT_MS)) {
            assertThat(client.call(Requests.create(1, "/long", "x".repeat(DATA_BYTES), 0), soon())
                            .error())
                    .isZero();
        }
    }

    @Test
    void aClientThatReadsMoreThanTheHeapHoldsGetsAllRepliesAndDelaysNoOther() throws Exception {
        try (SlowReadingClient greedy = SlowReadingClient.open(server, Handshake.forNewSession(TIMEOUT_MS));
                RawClient other = RawClient.openSession(server, TIMEOUT_MS)) {
            greedy.send(reads(READS));

            // All of this happens before the first client reads anything.
            assertThat(other.call(Requests.setData(1, "/", "x"), soon()).error())
                    .isZero();
            assertThat(other.call(Requests.getData(2, "/long"), soon()).error()).isZero();
            RawClient.openSession(server, TIMEOUT_MS).close();

            for (int xid = 1; xid <= READS; xid++) {
                assertThat(greedy.read())
                        .isEqualTo(new SlowReadingClient.Header(xid, 0, Integer.BYTES + DATA_BYTES + STAT_BYTES));
            }
        }
    }

    @Test
    void aRequestThatArrivesWhileALongReplyIsSentIsAnswered() throws Exception {
        int replyBytes = Integer.BYTES + HEADER_BYTES + Integer.BYTES + DATA_BYTES + STAT_BYTES;
        try (SlowReadingClient client = SlowReadingClient.open(server, Handshake.forNewSession(TIMEOUT_MS))) {
            for (int xid = 1; xid < 40; xid += 2) {
                client.send(reads(1));
                client.skip(replyBytes / 2);

                client.send(List.of(Requests.exists(xid, "/")));

                client.skip(replyBytes - replyBytes / 2);
                assertThat(client.read().xid()).isEqualTo(xid);
            }
        }
    }

    /** Together, these requests are so long that the server reads the last ones only after it has answered others. */
    @Test
    void longRequestsWithLongRepliesAreAllAnswered() throws Exception {
        int count = 20;
        WireWriter body = new WireWriter();
        for (int i = 0; i < PARTS; i++) {
            body.int32(OpCode.GET_DATA).bool(false).int32(-1).text("/medium").bool(false);
        }
        Bytes all = body.int32(-1).bool(true).int32(-1).toBytes();
        try (SlowReadingClient client = SlowReadingClient.open(server, Handshake.forNewSession(TIMEOUT_MS))) {
            client.send(List.of(Requests.create(1, "/medium", "x".repeat(MEDIUM_BYTES), 0)));
            assertThat(client.read().error()).isZero();

            client.send(IntStream.rangeClosed(1, count)
                    .mapToObj(xid -> new Request(xid, OpCode.MULTI_READ, all))
                    .toList());

            for (int xid = 1; xid <= count; xid++) {
                assertThat(client.read().xid()).isEqualTo(xid);
            }
        }
    }

    @Test
    void aWriteBehindWatchesThatAreSetAgainIsAnswered() throws Exception {
        try (RawClient client = RawClient.openSession(server, TIMEOUT_MS)) {
            for (int xid = 1; xid < 300; xid += 3) {
                client.send(List.of(
                        Requests.setData(xid, "/", "x"),
                        Requests.setWatches(xid + 1, Long.MAX_VALUE, "/long", "/missing"),
                        Requests.setData(xid + 2, "/", "y")));

                assertThat(client.takeReply(xid + 2, soon()).error()).isZero();
            }
        }
    }

    /** More requests than may wait at once, and more than the server reads ahead from a waiting client. */
    @Test
    void manyColdReadsAreAllAnswered() throws Exception {
        int count = 5_000;
        try (SlowReadingClient client = SlowReadingClient.open(server, Handshake.forNewSession(TIMEOUT_MS))) {
            client.send(IntStream.rangeClosed(1, count)
                    .mapToObj(xid -> Requests.exists(xid, "/nobody/has/asked/for/this/before/" + xid))
                    .toList());

            for (int xid = 1; xid <= count; xid++) {
                assertThat(client.read().xid()).isEqualTo(xid);
            }
        }
    }

    @Test
    void theSessionOfAClientThatReadsSlowlyButSteadilyLives() throws Exception {
        try (SlowReadingClient slow = SlowReadingClient.open(server, Handshake.forNewSession(STEADY_TIMEOUT_MS))) {
            int reads = 40;
            slow.send(reads(reads));
            long begin = System.nanoTime();
            long spanNanos = Duration.ofMillis(2 * STEADY_TIMEOUT_MS).toNanos();

            for (int xid = 1; xid < reads; xid++) {
                assertThat(slow.read().xid()).isEqualTo(xid);
                long due = begin + spanNanos * xid / reads;
                soon().await("it is time for the next", () -> System.nanoTime() - due > 0);
            }

            assertThat(slow.read().xid()).isEqualTo(reads);
            slow.send(List.of(Requests.exists(reads + 1, "/")));
            assertThat(slow.read().error()).isZero();
        }
    }

    @Test
    void aConnectionWhoseSessionEndsIsClosedDespiteUnreadReplies() throws Exception {
        ServerProcess process = RUNNING.ensemble().server(1);
        try (SlowReadingClient silent = SlowReadingClient.open(server, Handshake.forNewSession(SHORT_TIMEOUT_MS))) {
            silent.send(reads(READS / 4));

            soon().await("its session is over", () -> connections(process, silent) == 0);
        }
    }

    /** Together, the lists would need several times the heap. */
    @Test
    void longListsThatOperatorsDoNotReadTakeNoMemoryAndDelayNoClient() throws Exception {
        String folder = "/watched/" + "x".repeat(600) + "/";
        ServerProcess process = RUNNING.ensemble().server(1);
        List<Socket> silent = new ArrayList<>();
        try (SlowReadingClient watching = SlowReadingClient.open(server, Handshake.forNewSession(TIMEOUT_MS));
                RawClient other = RawClient.openSession(server, TIMEOUT_MS)) {
            for (int first = 1; first <= WATCHES; first += WATCHES_AT_ONCE) {
                watching.send(IntStream.range(first, first + WATCHES_AT_ONCE)
                        .mapToObj(xid -> watch(xid, folder + xid))
                        .toList());
                for (int i = 0; i < WATCHES_AT_ONCE; i++) {
                    watching.read();
                }
            }

            for (int i = 0; i < LISTS; i++) {
                Socket socket = new Socket();
                silent.add(socket);
                socket.setReceiveBufferSize(SILENT_BUFFER_BYTES);
                socket.connect(server);
                socket.getOutputStream().write("wchc".getBytes(StandardCharsets.US_ASCII));
            }

            assertThat(other.call(Requests.setData(1, "/", "x"), soon()).error())
                    .isZero();
            assertThat(process.words().answer("srvr")).contains("Mode: standalone");
            for (Socket socket : silent) {
                socket.close();
            }
            // The session, and with it the watches, must outlive the list.
            watching.send(List.of(Requests.exists(1, "/")));
            assertThat(watching.read().error()).isZero();
            String list = new FourLetterClient(server, Duration.ofSeconds(60)).answer("wchc");
            assertThat(list.lines().filter(line -> line.startsWith("\t" + folder)))
                    .hasSize(WATCHES);
        }
    }

    private static Request watch(int xid, String path) {
        return new Request(
                xid, OpCode.EXISTS, new WireWriter().text(path).bool(true).toBytes());
    }

    /** Returns the number of connections of the client's session, or -1 if the server does not answer. */
    private static long connections(ServerProcess process, SlowReadingClient client) {
        try {
            return process.words()
                    .answer("cons")
                    .lines()
                    .filter(line -> line.contains(
                            "sid=0x" + Long.toHexString(client.session().sessionId()) + ","))
                    .count();
        } catch (IOException late) {
            return -1;
        }
    }

    private static List<Request> reads(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(xid -> Requests.getData(xid, "/long"))
                .toList();
    }

    private static Deadline soon() {
        return Deadline.in(Duration.ofSeconds(60));
    }
}
