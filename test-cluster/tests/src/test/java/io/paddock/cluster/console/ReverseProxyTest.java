package io.paddock.cluster.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.shell.ShellProgram;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The HTTP API behind a real nginx. {@link WebConsoleTest} has the console behind it. */
@Tag("surface")
@Tag("release")
final class ReverseProxyTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Test
    void theApiAndTheChangeFeedWorkBelowThePathOfAProxy(@TempDir Path folder) throws Exception {
        Nginx.require();
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        int port = FreePorts.next();
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.PADDOCK, 1)
                .embedded()
                .withConfig("paddock.httpApi", "true")
                .withConfig("admin.serverAddress", "127.0.0.1")
                .withConfig("admin.serverPort", String.valueOf(port));
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings);
                Nginx proxy = new Nginx(folder, port)) {
            String api = proxy.address("127.0.0.1") + "v1/";
            URI znode = URI.create(api + "znodes/behind/50%25%20off%3F");
            HttpResponse<Stream<String>> feed =
                    http.send(asAnn(api + "changes/behind").build(), BodyHandlers.ofLines());

            HttpResponse<String> created = http.send(
                    asAnn(znode + "?parents=true")
                            .PUT(BodyPublishers.ofString("one"))
                            .build(),
                    BodyHandlers.ofString());
            String tag = http.send(
                            asAnn(znode.toString())
                                    .header("Accept-Encoding", "gzip")
                                    .build(),
                            BodyHandlers.discarding())
                    .headers()
                    .firstValue("etag")
                    .orElseThrow();
            HttpResponse<String> changed = http.send(
                    asAnn(znode.toString())
                            .header("If-Match", tag)
                            .PUT(BodyPublishers.ofString("two"))
                            .build(),
                    BodyHandlers.ofString());

            assertThat(znode.resolve(created.headers().firstValue("location").orElseThrow()))
                    .isEqualTo(znode);
            assertThat(tag).isEqualTo("W/\"0\"");
            assertThat(changed.statusCode()).isEqualTo(200);
            try (Stream<String> events = feed.body()) {
                assertThat(CompletableFuture.supplyAsync(
                                () -> events.anyMatch(line -> line.contains("\"data\":\"two\""))))
                        .succeedsWithin(TIMEOUT)
                        .isEqualTo(true);
            }
            Path backup = http.send(
                            asAnn(api + "backups/current").build(), BodyHandlers.ofFile(folder.resolve("backup")))
                    .body();
            assertThat(new ShellProgram(ensemble.connectString()).run("snapshot", "verify", backup.toString()))
                    .contains("can be restored");
        }
    }

    private static HttpRequest.Builder asAnn(String address) {
        return HttpRequest.newBuilder(URI.create(address))
                .timeout(TIMEOUT)
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString("ann:secret".getBytes(StandardCharsets.UTF_8)));
    }
}
