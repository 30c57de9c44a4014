package io.paddock.server.http.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.paddock.server.admin.monitor.Page;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without a socket: what {@link HttpListenerTest} could not be sure to meet. */
class HttpConversationTest {
    private static final int IDLE_MS = 3000;

    private final AtomicLong unsentBytes = new AtomicLong();
    private final AtomicLong bodyBytes = new AtomicLong();

    @Test
    void aLongAnswerWaitsUntilOtherClientsHaveReadTheirs() {
        assertThat(status("/long")).isEqualTo(200);
        assertThat(unsentBytes).hasValue(0);

        unsentBytes.set(HttpConversation.UNSENT_BYTES_MAX);

        assertThat(status("/long")).isEqualTo(503);
        assertThat(status("/short")).isEqualTo(200);
        assertThat(unsentBytes).hasValue(HttpConversation.UNSENT_BYTES_MAX);
    }

    @Test
    void aClientThatSendsItsRequestTooSlowlyIsDisconnected() {
        Client client = new Client();

        for (int i = 0; i < 3; i++) {
            assertThat(client.isOpen()).isTrue();
            client.send("G");
            client.pass(IDLE_MS / 3);
        }

        assertThat(client.isOpen()).isFalse();
    }

    @Test
    void theIdleTimeoutPausesWhileAnAnswerIsPrepared() {
        Client client = new Client();
        client.send("GET / HTTP/1.1\r\n\r\n");

        for (int i = 0; i < 5; i++) {
            client.pass(IDLE_MS);
        }
        client.making.remove().run();

        assertThat(client.<ByteBuf>readOutbound().toString(StandardCharsets.US_ASCII))
                .startsWith("HTTP/1.1 200 OK");
        assertThat(client.isOpen()).isTrue();
    }

    @Test
    void aSlowReaderStaysConnectedUntilItStopsReading() {
        Client client = new Client();
        client.reads = false;
        client.send("GET / HTTP/1.1\r\n\r\n");
        client.making.remove().run();

        for (int i = 0; i < 5; i++) {
            client.pass(IDLE_MS);
            client.unsafe().outboundBuffer().progress(1);
        }
        assertThat(client.isOpen()).isTrue();
        client.pass(IDLE_MS);
        client.pass(IDLE_MS);

        assertThat(client.isOpen()).isFalse();
    }

    @Test
    void theBodyOfAnAbandonedRequestCountsUntilItIsAnswered() {
        Client client = new Client();
        client.send("GET / HTTP/1.1\r\nContent-Length: 4\r\n\r\nbody");

        var _ = client.close();
        assertThat(bodyBytes).hasValue(4);

        client.making.remove().run();
        assertThat(bodyBytes).hasValue(0);
    }

    @ParameterizedTest
    @CsvSource({"1, 70000, false", "1, 60000, true", "2, 2000, false", "2, 1024, true"})
    void onlyATinyBodyAlwaysHasRoom(int limitsTaken, int bytes, boolean hasRoom) {
        bodyBytes.set(limitsTaken * BodyMemory.BYTES_MAX);
        Client client = new Client();

        client.send("GET / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n");
        client.send(Integer.toHexString(bytes) + "\r\n" + "a".repeat(bytes));

        assertThat(client.isOpen()).isEqualTo(hasRoom);
        var _ = client.close();
        assertThat(bodyBytes).hasValue(limitsTaken * BodyMemory.BYTES_MAX);
    }

    @Test
    void theBodyOfAPipelinedRequestIsNotReadWhileAnEarlierOneWaits() {
        Client client = new Client();
        int before = client.readRequests;

        client.send("GET / HTTP/1.1\r\n\r\nGET / HTTP/1.1\r\nContent-Length: 4\r\n\r\nbo");

        assertThat(client.readRequests).isEqualTo(before);
        client.making.remove().run();
        assertThat(client.readRequests).isGreaterThan(before);
        client.send("dy");
        assertThat(client.making).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"100, 200", "101, 400"})
    void aRequestHasAtMostAHundredHeaders(int count, int status) {
        Client client = new Client();

        client.send("GET / HTTP/1.1\r\n" + "a: b\r\n".repeat(count) + "\r\n");
        client.making.forEach(Runnable::run);

        assertThat(client.<ByteBuf>readOutbound().toString(StandardCharsets.US_ASCII))
                .startsWith("HTTP/1.1 " + status);
    }

    /** A client whose clock only the test advances. */
    private final class Client extends EmbeddedChannel {
        private final Queue<Runnable> making = new ArrayDeque<>();
        private boolean reads = true;
        private int readRequests;

        Client() {
            freezeTime();
            HttpListener.prepare(
                    pipeline(),
                    IDLE_MS,
                    new SiteService(making::add, (path, parameters) -> new Page(200, "text/plain", path)),
                    new BodyMemory(bodyBytes),
                    unsentBytes);
        }

        void send(String text) {
            writeInbound(Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII));
        }

        void pass(int ms) {
            advanceTimeBy(ms, TimeUnit.MILLISECONDS);
            runScheduledPendingTasks();
        }

        @Override
        protected void doBeginRead() {
            readRequests++;
        }

        @Override
        protected void doWrite(ChannelOutboundBuffer unsent) throws Exception {
            if (reads) {
                super.doWrite(unsent);
            }
        }
    }

    private int status(String path) {
        EmbeddedChannel channel = new EmbeddedChannel(new HttpConversation(
                new SiteService(
                        Runnable::run,
                        (asked, parameters) ->
                                new Page(200, "text/plain", "a".repeat(asked.equals("/long") ? 1 << 20 : 1))),
                new BodyMemory(bodyBytes),
                unsentBytes));
        channel.writeInbound(new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, path));
        FullHttpResponse response = channel.readOutbound();
        return response.status().code();
    }
}
