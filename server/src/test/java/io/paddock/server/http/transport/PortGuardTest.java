package io.paddock.server.http.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PortGuardTest {

    private static final List<String> OWN = List.of("ZK1.example.org", "*.zk.example.org");
    private static final HostNames DATA = HostNames.forData(() -> OWN);
    private static final HttpService PAGES = (request, then) -> then.accept(HttpReply.text(200, "text/plain", ""));

    @ParameterizedTest
    @CsvSource({
        "'',200,200",
        "10.0.0.7:8080,200,200",
        "[::1]:8080,200,200",
        "LocalHost,200,200",
        "zk1.example.org.:8080,200,200",
        "a.zk.example.org,200,200",
        "paddock:8080,200,403",
        "paddock.default.svc,200,403",
        "paddock.default.svc.cluster.local:8080,200,403",
        "other.example:8080,403,403",
        "10.0.0.7.other.example,403,403",
        "localhost.other.example,403,403",
        "zk1.example.org.other.example,403,403",
        "notzk.example.org,403,403",
        "svc.other.example,403,403"
    })
    void aForeignHostIsRefusedAndInternalNamesServeOnlyPrograms(String host, int program, int browser) {
        assertThat(status(DATA, request("/", host, Map.of()))).isEqualTo(program);
        for (Map<String, String> sign : List.of(
                Map.of("origin", "http://" + host),
                Map.of("sec-fetch-site", "same-origin"),
                Map.of("user-agent", "Mozilla/5.0"))) {
            assertThat(status(DATA, request("/", host, sign))).as("%s", sign).isEqualTo(browser);
        }
    }

    @Test
    void theRefusalOfAHostNamesTheSetting() {
        HttpReply reply = answer(new PortGuard(PAGES, DATA, false), request("/", "other.example:80", Map.of()));

        assertThat(new String(reply.body(), StandardCharsets.UTF_8)).contains("other.example;", "paddock.httpHosts");
    }

    @Test
    void aStarAllowsEveryHost() {
        HttpRequest request = request("/", "other.example", Map.of("origin", "http://other.example"));

        assertThat(status(HostNames.forData(() -> List.of("*")), request)).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"Prometheus/3.0,200", "Mozilla/5.0,403"})
    void programsReadMetricsUnderAnyName(String agent, int status) {
        HttpRequest request = request("/metrics", "other.example", Map.of("user-agent", agent));

        assertThat(status(HostNames.forMetrics(() -> OWN), request)).isEqualTo(status);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/live", "/ready"})
    void probesNeedNeitherAKnownHostNorACertificate(String path) {
        PortGuard guard = new PortGuard(PAGES, DATA, true);

        assertThat(answer(guard, request(path, "other.example", Map.of())).status())
                .isEqualTo(200);
        assertThat(answer(guard, request(path + "/../commands", "localhost", Map.of()))
                        .status())
                .isEqualTo(403);
    }

    private static int status(HostNames hosts, HttpRequest request) {
        return answer(new PortGuard(PAGES, hosts, false), request).status();
    }

    private static HttpReply answer(PortGuard guard, HttpRequest request) {
        List<HttpReply> replies = new ArrayList<>();
        guard.answer(request, replies::add);
        assertThat(replies).hasSize(1);
        return replies.get(0);
    }

    private static HttpRequest request(String path, String host, Map<String, String> others) {
        Map<String, String> headers = new HashMap<>(others);
        headers.put("host", host);
        return new HttpRequest(
                "GET", path, Map.of(), headers, new byte[0], new InetSocketAddress(0), false, Optional.empty());
    }
}
