package io.paddock.cluster.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Requests of the HTTP API that reach more than the heap holds. */
final class HttpLimitsTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @Test
    void aCopyOfTooMuchDataIsRefusedBeforeItIsRead() throws Exception {
        int port = FreePorts.next();
        try (LocalEnsemble ensemble = LocalEnsemble.start(withSmallHeap(port));
                RawClient client = RawClient.openSession(ensemble.server(1).address(), 40_000)) {
            String data = "v".repeat(900_000);
            for (int i = 0; i <= 120; i++) {
                Request create =
                        i == 0 ? Requests.create(1, "/long", "", 0) : Requests.create(1 + i, "/long/" + i, data, 0);
                assertThat(client.call(create, Deadline.in(TIMEOUT)).error()).isZero();
            }
            HttpRequest copy = HttpRequest.newBuilder(
                            URI.create("http://127.0.0.1:" + port + "/v1/copies/copy?from=/long&recursive=true"))
                    .POST(HttpRequest.BodyPublishers.noBody())
                    .header(
                            "Authorization",
                            "Basic " + Base64.getEncoder().encodeToString("me:x".getBytes(StandardCharsets.UTF_8)))
                    .timeout(TIMEOUT)
                    .build();

            HttpResponse<String> reply = HttpClient.newHttpClient().send(copy, HttpResponse.BodyHandlers.ofString());

            assertThat(reply.statusCode()).as(reply.body()).isEqualTo(413);
            assertThat(ensemble.server(1).isAlive()).isTrue();
        }
    }

    @Test
    void manyReadsOfDataThatExpandsInJsonDoNotUseUpTheHeap() throws Exception {
        int port = FreePorts.next();
        try (LocalEnsemble ensemble =
                        LocalEnsemble.start(withSmallHeap(port).withConfig("paddock.operators", "ip:127.0.0.1"));
                RawClient client = RawClient.openSession(ensemble.server(1).address(), 40_000)) {
            for (Request write : List.of(
                    Requests.create(1, "/controls", "\0".repeat(1_000_000), 0),
                    Requests.create(2, "/lines", "\u20ac" + "\n\"".repeat(490_000), 0))) {
                assertThat(client.call(write, Deadline.in(TIMEOUT)).error()).isZero();
            }
            HttpClient http = HttpClient.newHttpClient();
            List<CompletableFuture<HttpResponse<Void>>> replies = new ArrayList<>();
            for (int i = 0; i < 48; i++) {
                String route =
                        List.of("znodes", "revisions", "trees").get(i % 3) + (i % 2 == 0 ? "/controls" : "/lines");
                byte[] login = ("user" + i % 8 + ":x").getBytes(StandardCharsets.UTF_8);
                replies.add(http.sendAsync(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/" + route))
                                .header(
                                        "Authorization",
                                        "Basic " + Base64.getEncoder().encodeToString(login))
                                .timeout(TIMEOUT)
                                .build(),
                        HttpResponse.BodyHandlers.discarding()));
            }

            assertThat(replies.stream().map(reply -> reply.join().statusCode()))
                    .contains(200)
                    .isSubsetOf(200, 429, 503);
            assertThat(ensemble.server(1).isAlive()).isTrue();
        }
    }

    private static EnsembleSettings withSmallHeap(int port) {
        return EnsembleSettings.of(ServerKind.PADDOCK, 1)
                .withConfig("paddock.httpApi", "true")
                .withConfig("admin.enableServer", "true")
                .withConfig("admin.serverAddress", "127.0.0.1")
                .withConfig("admin.serverPort", Integer.toString(port))
                .withJvmArgument("-Xmx96m")
                .withJvmArgument("-XX:+ExitOnOutOfMemoryError");
    }
}
