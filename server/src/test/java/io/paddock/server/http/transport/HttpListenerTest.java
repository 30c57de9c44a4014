package io.paddock.server.http.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.admin.monitor.Page;
import io.paddock.server.client.ClientPort;
import io.paddock.server.process.EventLoops;
import io.paddock.server.process.SocketBudget;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Over real sockets. */
class HttpListenerTest {
    private static final int WAIT_TIMEOUT_MS = 60_000;
    private static final int CONNECTIONS_MAX = 100;
    private static final String HEAD = "HTTP/1\\.1 (\\d+) ";

    private final EventLoops loops = EventLoops.start(1);
    private final ExecutorService answering = Executors.newFixedThreadPool(2);
    private final AtomicInteger asking = new AtomicInteger();
    private HttpListener listener;

    @BeforeEach
    void open() throws IOException {
        listener = open(WAIT_TIMEOUT_MS);
    }

    private SocketBudget sockets = new SocketBudget(1_000);

    private HttpListener open(int idleMs) throws IOException {
        return HttpListener.open(port(0), loops, idleMs, new SiteService(answering, this::page), sockets);
    }

    private static ClientPort port(int number) {
        return ClientPort.plain(new InetSocketAddress(InetAddress.getLoopbackAddress(), number));
    }

    private Page page(String path, Map<String, String> parameters) {
        if (path.equals("/fault")) {
            throw new IllegalStateException("expected by a test");
        }
        if (path.equals("/error")) {
            throw new InternalError("expected by a test");
        }
        int now = asking.incrementAndGet();
        try {
            return new Page(200, "text/plain", path + parameters + " " + now);
        } finally {
            asking.decrementAndGet();
        }
    }

    @AfterEach
    void close() {
        listener.close();
        answering.shutdownNow();
        loops.close();
    }

    @Test
    void aPageIsRequestedByItsPathAndParameters() throws IOException {
        assertThat(ask("GET /a%20b?x=1&x=2&y= HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 200 OK\r\n")
                .endsWith("\r\n\r\n/a b{x=1, y=} 1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void pipelinedRequestsAreAnsweredInOrder(boolean endsItsSide) throws IOException {
        StringBuilder requests = new StringBuilder();
        StringBuilder expected = new StringBuilder();
        for (int i = 0; i < 100; i++) {
            requests.append("GET /").append(i).append(" HTTP/1.1\r\nHost: h\r\n\r\n");
            expected.append("/").append(i).append("{} 1\n");
        }
        requests.append("GET /end HTTP/1.1\r\nHost: h\r\n" + (endsItsSide ? "" : "Connection: close\r\n") + "\r\n");

        String answers = ask(requests.toString(), endsItsSide);

        assertThat(answers.replaceAll("HTTP/1\\.1 200 OK\r\n([a-z-]+: [^\r]*\r\n)+\r\n", "\n"))
                .isEqualTo("\n" + expected + "/end{} 1");
    }

    @ParameterizedTest
    @CsvSource({
        "POST /a HTTP/1.1,405",
        "DELETE /a HTTP/1.1,405",
        "GET /%zz HTTP/1.1,400",
        "NONSENSE,400",
        "GET /fault HTTP/1.1,500",
        "GET /error HTTP/1.1,500"
    })
    void anInvalidRequestIsRefusedWithItsStatus(String request, int status) throws IOException {
        String answer = ask(request + "\r\nHost: h\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");

        assertThat(answer).containsPattern("^" + HEAD.replace("\\d+", Integer.toString(status)));
    }

    @Test
    void requestsThatAreTooLongAreRefused() throws IOException {
        assertThat(ask("GET /" + "a".repeat(10_000) + " HTTP/1.1\r\n\r\n")).containsPattern("^" + HEAD);
        assertThat(ask("GET /a HTTP/1.1\r\nContent-Length: 1000000\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 413 ");
    }

    @Test
    void theAnswerToAHeadRequestHasNoBody() throws IOException {
        assertThat(ask("HEAD /a HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n"))
                .contains("content-length: 6\r\n")
                .endsWith("\r\n\r\n");
    }

    @Test
    void aClientThatClosesItsOutputWithoutARequestIsDisconnected() throws IOException {
        assertThat(ask("", true)).isEmpty();
    }

    @Test
    void aSilentClientIsDisconnected() throws IOException {
        try (HttpListener shortTimeout = open(1);
                Socket silent = connect(shortTimeout)) {
            assertThat(silent.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void aConnectionIsRefusedWhenNoFileDescriptorIsLeftForIt() throws IOException {
        sockets = new SocketBudget(1);
        while (sockets.takeForHttp()) {
            // Other ports use them all.
        }

        try (HttpListener starved = open(0);
                Socket refused = connect(starved)) {
            assertThat(refused.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void theLongestIdleConnectionYieldsToANewOneAtAFullPort() throws IOException {
        List<Socket> others = new ArrayList<>();
        try {
            for (int i = 0; i < CONNECTIONS_MAX; i++) {
                others.add(connect(listener));
            }
            others.add(connect(listener));

            assertIsAnswered(others.get(CONNECTIONS_MAX));
            assertThat(others.get(0).getInputStream().read()).isEqualTo(-1);
            assertIsAnswered(others.get(1));
        } finally {
            for (Socket other : others) {
                other.close();
            }
        }
    }

    @Test
    void aRequestWhoseConnectionWasResetKeepsItsPlaceUntilItIsAnswered() throws Exception {
        OneAtATime service = new OneAtATime();
        try (HttpListener single = HttpListener.open(port(0), loops, 0, service, sockets)) {
            Asked first;
            try (Socket hurried = connect(single)) {
                first = service.askedBy(hurried);
                hurried.setSoLinger(true, 0);
            }
            first.request().departure().get(WAIT_TIMEOUT_MS, TimeUnit.MILLISECONDS);
            try (Socket refused = connect(single)) {
                assertThat(refused.getInputStream().read()).isEqualTo(-1);
            }

            first.then().accept(HttpReply.text(200, "text/plain", "late"));

            try (Socket next = connect(single)) {
                service.askedBy(next).then().accept(HttpReply.text(200, "text/plain", "again"));
                assertThat(next.getInputStream().read()).isEqualTo('H');
            }
        }
    }

    private record Asked(HttpRequest request, Consumer<HttpReply> then) {}

    /** Has one connection, and leaves the answers to the test. */
    private static final class OneAtATime implements HttpService {
        private final BlockingQueue<Asked> asked = new LinkedBlockingQueue<>();

        @Override
        public Limits limits() {
            return new Limits(1, 100);
        }

        @Override
        public void answer(HttpRequest request, Consumer<HttpReply> then) {
            asked.add(new Asked(request, then));
        }

        Asked askedBy(Socket client) throws IOException, InterruptedException {
            client.getOutputStream().write("GET /a HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            return Objects.requireNonNull(asked.poll(WAIT_TIMEOUT_MS, TimeUnit.MILLISECONDS), "no request has arrived");
        }
    }

    @Test
    void aPortThatIsTakenIsNamed() {
        int taken = listener.address().getPort();

        assertThatThrownBy(
                        () -> HttpListener.open(port(taken), loops, 1, new SiteService(answering, this::page), sockets))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("cannot listen on")
                .hasMessageContaining(Integer.toString(taken));
    }

    /** All that is answered until the server closes. */
    private String ask(String requests) throws IOException {
        return ask(requests, false);
    }

    private String ask(String requests, boolean endsItsSide) throws IOException {
        try (Socket socket = connect(listener)) {
            socket.getOutputStream().write(requests.getBytes(StandardCharsets.US_ASCII));
            if (endsItsSide) {
                socket.shutdownOutput();
            }
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static Socket connect(HttpListener to) throws IOException {
        Socket socket = new Socket(to.address().getAddress(), to.address().getPort());
        socket.setSoTimeout(WAIT_TIMEOUT_MS);
        return socket;
    }

    @Test
    void anIdleConnectionOfOnePortYieldsItsDescriptorToAnotherPort() throws IOException {
        sockets = new SocketBudget(1);
        while (sockets.takeForHttp()) {
            // Streams use all but one.
        }
        sockets.releaseOfHttp();

        try (HttpListener admin = open(0);
                HttpListener metrics = open(0);
                Socket idle = connect(admin)) {
            assertIsAnswered(idle);
            try (Socket probe = connect(metrics)) {
                assertIsAnswered(probe);
            }
        }
    }

    private static void assertIsAnswered(Socket socket) throws IOException {
        socket.getOutputStream().write("GET /a HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        assertThat(socket.getInputStream().read()).isEqualTo('H');
    }
}
