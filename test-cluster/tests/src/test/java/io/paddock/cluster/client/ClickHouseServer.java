package io.paddock.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A process of Debian's clickhouse-server that listens on the loopback interface. Owned by one thread. */
final class ClickHouseServer implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int OK = 200;

    @SuppressWarnings("InlineFormatString") // Too long for a method.
    private static final String CONFIGURATION = """
            <yandex>
              <logger><level>warning</level><console>1</console></logger>
              <listen_host>127.0.0.1</listen_host>
              <http_port>%s</http_port>
              <tcp_port>%s</tcp_port>
              <interserver_http_host>127.0.0.1</interserver_http_host>
              <interserver_http_port>%s</interserver_http_port>
              <path>%s/</path>
              <timezone>UTC</timezone>
              <mark_cache_size>16777216</mark_cache_size>
              <zookeeper>%s<operation_timeout_ms>30000</operation_timeout_ms></zookeeper>
              <profiles><default/></profiles>
              <quotas><default/></quotas>
              <users>
                <default>
                  <password/>
                  <networks><ip>127.0.0.1</ip></networks>
                  <profile>default</profile>
                  <quota>default</quota>
                </default>
              </users>
            </yandex>
            """;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int port = FreePorts.next();
    private final Path log;
    private final Process process;

    /**
     * Starts a server.
     *
     * @param home the folder with the unpacked packages
     * @param nodes the elements that name the coordination servers
     */
    ClickHouseServer(Path home, Path folder, String nodes) throws IOException {
        log = Files.createDirectories(folder).resolve("log");
        Path configuration = Files.writeString(
                folder.resolve("config.xml"),
                CONFIGURATION.formatted(port, FreePorts.next(), FreePorts.next(), folder.resolve("data"), nodes));
        process = new ProcessBuilder(command(home, "--config-file=" + configuration))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    /** Returns the command that runs the unpacked server with its libraries. */
    private static List<String> command(Path home, String argument) {
        String triplet = (System.getProperty("os.arch").equals("amd64") ? "x86_64" : System.getProperty("os.arch"))
                + "-linux-gnu";
        return List.of(
                "env",
                "LD_LIBRARY_PATH=" + home.resolve("usr/lib/" + triplet) + ":" + home.resolve("lib/" + triplet),
                home.resolve("usr/sbin/clickhouse-server").toString(),
                argument);
    }

    /** Runs a query that must succeed, and returns its result. */
    String query(String query) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/"))
                .timeout(TIMEOUT)
                .POST(HttpRequest.BodyPublishers.ofString(query))
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as("%s: %s", query, response.body()).isEqualTo(OK);
        return response.body().strip();
    }

    /** Waits until the server has started and a query has this result. */
    void awaitResult(String query, String expected) throws IOException, InterruptedException {
        Deadline deadline = Deadline.in(TIMEOUT);
        while (!resultIfStarted(query).equals(Optional.of(expected))) {
            assertThat(process.isAlive() && !deadline.hasPassed())
                    .as("%s returns %s:%n%s", query, expected, Files.readString(log))
                    .isTrue();
            Deadline.pause();
        }
    }

    private Optional<String> resultIfStarted(String query) throws IOException, InterruptedException {
        try {
            return Optional.of(query(query));
        } catch (ConnectException starting) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
