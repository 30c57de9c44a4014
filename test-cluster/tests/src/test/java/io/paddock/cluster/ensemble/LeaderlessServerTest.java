package io.paddock.cluster.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("timed")
final class LeaderlessServerTest {
    private static final int SHORT_MS = 6_000;
    private static final int LONG_MS = 600_000;

    /** The promise is two thirds of the timeout. With an allowance of half as much again, the session still lives. */
    private static final Duration WARNING_MAX = Duration.ofMillis(SHORT_MS);

    /** The promise is four ticks of 10 s, and the allowance half as much again. */
    private static final Duration STALENESS_MAX = Duration.ofSeconds(60);

    /** A leader elsewhere may expire the session, and its client must doubt its locks before that. */
    @Test
    void aShortSessionIsDisconnectedLongBeforeTheSyncLimit() throws Exception {
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.PADDOCK, 2)
                .withConfig("syncLimit", "1000")
                .withConfig("maxSessionTimeout", String.valueOf(LONG_MS));
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings);
                RawClient patient = RawClient.openSession(ensemble.server(1).address(), LONG_MS);
                RawClient hurried = RawClient.openSession(ensemble.server(1).address(), SHORT_MS)) {
            ensemble.server(2).kill9();

            Deadline deadline = Deadline.in(Duration.ofMinutes(1));
            assertThat(hurried.take(Deadline.in(WARNING_MAX)).kind()).isEqualTo(Received.Kind.END);
            assertThat(patient.call(Requests.exists(1, "/"), deadline).error()).isZero();
        }
    }

    @Test
    void anObserverWhoseLeaderHasNoQuorumNeitherRenewsLeasesNorNamesHolders() throws Exception {
        int port = FreePorts.next();
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.PADDOCK, 2)
                .embedded()
                .withObservers(1)
                .withSteadyLeader();
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(settings.withConfig("syncLimit", "1"))) {
            ServerProcess observer = ensemble.server(3);
            Files.write(
                    observer.config(),
                    List.of("paddock.httpApi=true", "admin.serverAddress=127.0.0.1", "admin.serverPort=" + port),
                    StandardOpenOption.APPEND);
            for (ServerProcess server : ensemble.servers()) {
                server.start();
            }
            ensemble.awaitServing();
            ServerProcess follower = ensemble.awaitRole("follower", Duration.ofMinutes(1));
            try (RawClient client = RawClient.openSession(observer.address(), LONG_MS)) {
                HttpResponse<String> opened = send(port, "POST", "leases?timeout=" + LONG_MS, "");
                assertThat(opened.statusCode()).as(opened.body()).isEqualTo(201);
                String lease = opened.body().replaceFirst("(?s).*\"lease\" *: *\"([^\"]+)\".*", "$1");
                assertThat(send(port, "GET", "locks/zookeeper", lease).statusCode())
                        .isEqualTo(200);

                follower.stop();

                assertThat(client.take(Deadline.in(STALENESS_MAX)).kind()).isEqualTo(Received.Kind.END);
                assertThat(send(port, "PUT", "leases", lease).statusCode()).isEqualTo(503);
                assertThat(send(port, "GET", "znodes/zookeeper", lease).statusCode())
                        .isEqualTo(503);
                assertThat(send(port, "GET", "locks/zookeeper", lease).statusCode())
                        .isEqualTo(503);
            }
        }
    }

    private static HttpResponse<String> send(int port, String method, String route, String lease)
            throws IOException, InterruptedException {
        String login = Base64.getEncoder().encodeToString("me:x".getBytes(StandardCharsets.UTF_8));
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/" + route))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .header("Authorization", "Basic " + login)
                .timeout(Duration.ofMinutes(1));
        if (!lease.isEmpty()) {
            request.header("Paddock-Lease", lease);
        }
        return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
