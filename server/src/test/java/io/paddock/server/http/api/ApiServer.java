package io.paddock.server.http.api;

import io.paddock.acl.DigestIds;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.time.Deadline;
import io.paddock.command.EnsembleFormat;
import io.paddock.server.PaddockServer;
import io.paddock.server.StartListener;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A server in this process with the HTTP API, and a client for it, which compares each reply with the OpenAPI document. */
final class ApiServer implements AutoCloseable {

    static final int DATA_BYTES_MAX = 100_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final HttpClient client = HttpClient.newHttpClient();
    private final Contract contract = new Contract();
    private final int port = FreePorts.next();
    private final PaddockServer server;

    /** Starts a server that accepts every user, and waits until it writes the newest format. */
    ApiServer(Path folder) throws IOException, ConfigException, InterruptedException {
        this(folder, "", new Properties());
        awaitNewestFormat();
    }

    /** Starts a server with further lines in its configuration. */
    static ApiServer with(Path folder, String... lines) throws IOException, ConfigException, InterruptedException {
        return new ApiServer(folder, String.join("\n", lines), new Properties());
    }

    /** Starts a server that has a system property. */
    static ApiServer withProperty(Path folder, String name, String value)
            throws IOException, ConfigException, InterruptedException {
        Properties properties = new Properties();
        properties.setProperty(name, value);
        return new ApiServer(folder, "", properties);
    }

    private ApiServer(Path folder, String lines, Properties properties)
            throws IOException, ConfigException, InterruptedException {
        Path file = folder.resolve("zoo.cfg");
        Files.writeString(
                file,
                String.join(
                        "\n",
                        "dataDir=" + folder,
                        "clientPortAddress=127.0.0.1",
                        "clientPort=" + FreePorts.next(),
                        "admin.serverAddress=127.0.0.1",
                        "admin.serverPort=" + port,
                        "paddock.httpApi=true",
                        "paddock.operators=digest:" + DigestIds.idOf("me:secret", DigestIds.DEFAULT_ALGORITHM),
                        "paddock.cacheBytesMax=16M",
                        "paddock.changeFeedBytesMax=1M",
                        "extendedTypesEnabled=true",
                        "jute.maxbuffer=" + DATA_BYTES_MAX,
                        lines));
        CountDownLatch serving = new CountDownLatch(1);
        server = PaddockServer.start(
                ConfigLoader.load(new String[] {file.toString()}, properties).config(),
                (reason, fault) -> {
                    throw new AssertionError(reason, fault);
                },
                new StartListener() {
                    @Override
                    public void waitingForPeers() {
                        throw new AssertionError("the server is alone");
                    }

                    @Override
                    public void serving(HostPort address) {
                        serving.countDown();
                    }
                });
        if (!serving.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new AssertionError("the server does not serve");
        }
    }

    void awaitNewestFormat() throws InterruptedException {
        Deadline.in(TIMEOUT).await("the new server writes the newest format", this::isNewestFormat);
    }

    private boolean isNewestFormat() {
        try {
            return send("GET /znodes/zookeeper/paddock", "").body().contains("format=" + EnsembleFormat.CURRENT);
        } catch (IOException | InterruptedException failed) {
            throw new IllegalStateException(failed);
        }
    }

    int port() {
        return port;
    }

    /**
     * Sends a request as the user {@code me}.
     *
     * @param request the method and the path after {@code /v1}
     * @param headers names and values
     */
    HttpResponse<String> send(String request, String body, String... headers) throws IOException, InterruptedException {
        return sendAs("me:secret", request, body.getBytes(StandardCharsets.UTF_8), headers);
    }

    /** Sends the same request as the user {@code me} over many connections at once, and returns the statuses. */
    Set<Integer> sendAtOnce(int count, String request) {
        return sendAtOnce(count, request, number -> new String[0]);
    }

    /** Does the same with other headers for each request. */
    Set<Integer> sendAtOnce(int count, String request, IntFunction<String[]> headers) {
        List<CompletableFuture<HttpResponse<String>>> sent = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            sent.add(client.sendAsync(
                    request("me:secret", request, new byte[0], headers.apply(i)), BodyHandlers.ofString()));
        }
        return sent.stream().map(reply -> reply.join().statusCode()).collect(Collectors.toSet());
    }

    /** Sends a request as another user, or without credentials if {@code user} is empty. */
    HttpResponse<String> sendAs(String user, String request, byte[] body, String... headers)
            throws IOException, InterruptedException {
        HttpResponse<String> reply =
                client.send(request(user, request, body, headers), BodyHandlers.ofString(StandardCharsets.UTF_8));
        contract.check(reply, body);
        return reply;
    }

    /** Sends a request that may wait. */
    CompletableFuture<HttpResponse<String>> begin(String user, String request, String... headers) {
        return client.sendAsync(request(user, request, new byte[0], headers), BodyHandlers.ofString());
    }

    /** Returns a connection on which the user {@code me} has sent a request without a body. */
    SocketChannel open(String request, String... lines) throws IOException {
        String login = Base64.getEncoder().encodeToString("me:secret".getBytes(StandardCharsets.UTF_8));
        String text = request.replace(" ", " /v1") + " HTTP/1.1\r\nConnection: close\r\nAuthorization: Basic " + login
                + "\r\n" + Stream.of(lines).map(line -> line + "\r\n").collect(Collectors.joining()) + "\r\n";
        SocketChannel connection = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        connection.write(StandardCharsets.UTF_8.encode(text));
        return connection;
    }

    /** Returns all that arrives on a connection, and closes it. */
    static String replyOn(SocketChannel connection) throws IOException {
        try (connection) {
            return new String(Channels.newInputStream(connection).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private HttpRequest request(String user, String request, byte[] body, String... headers) {
        int space = request.indexOf(' ');
        HttpRequest.Builder builder = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + port + "/v1" + request.substring(space + 1)))
                .timeout(TIMEOUT)
                .method(
                        request.substring(0, space),
                        body.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
        if (!user.isEmpty()) {
            String credentials = Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8));
            builder.header("Authorization", "Basic " + credentials);
        }
        if (headers.length > 0) {
            builder.headers(headers);
        }
        return builder.build();
    }

    /** Returns the body without spaces and line ends. */
    static String compact(HttpResponse<String> reply) {
        return reply.body().replaceAll("\\s", "");
    }

    @Override
    public void close() {
        server.close();
    }
}
