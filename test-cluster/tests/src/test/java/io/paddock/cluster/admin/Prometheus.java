package io.paddock.cluster.admin;

import io.paddock.cluster.ensemble.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A real Prometheus that reads the metrics of some servers every second. {@code bin/check --long} unpacks it. */
public final class Prometheus implements AutoCloseable {
    /** The rules must not depend on this name. */
    static final String JOB = "coordination";

    private static final Path UNPACKED = Path.of("target", "prometheus", "usr", "bin", "prometheus");
    private static final Duration ANSWER_MAX = Duration.ofMinutes(1);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http = HttpClient.newHttpClient();
    private final Process process;
    private final int port;

    private Prometheus(Process process, int port) {
        this.process = process;
        this.port = port;
    }

    /** Returns the program. */
    public static String program() {
        return Files.isExecutable(UNPACKED) ? UNPACKED.toAbsolutePath().toString() : "prometheus";
    }

    /**
     * Starts it. It does not answer at once.
     *
     * @param folder for its files
     * @param rules a file with alert rules
     * @param ports the ports of the servers on this machine
     */
    static Prometheus start(Path folder, Path rules, List<Integer> ports) throws IOException {
        List<String> targets =
                ports.stream().map(each -> "'127.0.0.1:" + each + "'").toList();
        Path config =
                Files.writeString(folder.resolve("prometheus.yml"), """
                global: {scrape_interval: 1s, scrape_timeout: 1s, evaluation_interval: 1s}
                rule_files: ['%s']
                scrape_configs: [{job_name: %s, static_configs: [{targets: %s}]}]
                """.formatted(rules.toRealPath(), JOB, targets));
        int port = FreePorts.next();
        Process process = new ProcessBuilder(
                        program(),
                        "--config.file=" + config,
                        "--storage.tsdb.path=" + folder.resolve("data"),
                        "--web.listen-address=127.0.0.1:" + port)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("prometheus.log").toFile())
                .start();
        return new Prometheus(process, port);
    }

    /** Returns the samples of an expression. */
    JsonNode query(String expression) throws InterruptedException {
        return ask("query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8))
                .path("result");
    }

    /** Returns the alert rules. */
    JsonNode rules() throws InterruptedException {
        return ask("rules").path("groups").path(0).path("rules");
    }

    /** Returns an empty node while Prometheus starts. */
    private JsonNode ask(String path) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/" + path))
                .timeout(ANSWER_MAX)
                .build();
        try {
            HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
            if (answer.statusCode() == 503) {
                return JSON.missingNode();
            }
            if (answer.statusCode() != 200) {
                throw new IllegalStateException(path + ": " + answer.body());
            }
            return JSON.readTree(answer.body()).path("data");
        } catch (ConnectException notYet) {
            return JSON.missingNode();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
