package io.paddock.server.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.time.Deadline;
import io.paddock.server.client.limit.ClientLimit;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class ClientRoutesTest {
    private static ApiServer server;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        server = new ApiServer(directory);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static HttpResponse<String> put(String client, int rate) throws Exception {
        return server.send(
                "PUT /limits",
                "{\"client\":\"" + client + "\",\"rate\":" + rate + "}",
                "Content-Type",
                "application/json");
    }

    private static HttpResponse<String> asShop(String request) throws IOException, InterruptedException {
        return server.sendAs("shop:secret", request, new byte[0]);
    }

    private static void awaitStatus(int status) throws Exception {
        Deadline deadline = Deadline.in(Duration.ofMinutes(1));
        while (asShop("GET /trees/zookeeper/quota").statusCode() != status) {
            assertThat(deadline.hasPassed()).as("no status %d", status).isFalse();
        }
    }

    @Test
    void aLimitedAddressGetsErrorsAndItsOperatorDoesNot() throws Exception {
        put("ip:127.0.0.1", 1);
        awaitStatus(429);
        assertThat(asShop("GET /login").statusCode()).isEqualTo(200);

        put("ip:127.0.0.1", 0);
        assertThat(asShop("GET /login").statusCode()).isEqualTo(403);
        assertThat(ApiServer.compact(server.send("GET /limits", "")))
                .contains("\"ip:127.0.0.1\",\"rate\":0,\"until\":null");

        assertThat(server.send("DELETE /limits?client=ip:127.0.0.1", "").statusCode())
                .isEqualTo(204);
        assertThat(asShop("GET /login").statusCode()).isEqualTo(200);
        assertThat(server.send("DELETE /limits?client=ip:127.0.0.1", "").statusCode())
                .isEqualTo(404);
    }

    @Test
    void theNumberOfLimitsIsBoundedAndRemovingAllLeavesNoZnode() throws Exception {
        for (int i = 0; i < ClientLimit.COUNT_MAX; i++) {
            assertThat(put("sasl:" + i, 5).statusCode()).isEqualTo(204);
        }

        assertThat(put("sasl:more", 5).body()).contains("already 100 limits");
        assertThat(put("sasl:0", 6).statusCode()).isEqualTo(204);
        assertThat(put("digest:a:b", 5).body()).contains("client must be");
        assertThat(server.send("GET /znodes/zookeeper/paddock", "").body()).contains("delete.tree.znodes");
        for (int i = 0; i < ClientLimit.COUNT_MAX; i++) {
            server.send("DELETE /limits?client=sasl:" + i, "");
        }
        assertThat(server.send("GET /znodes/zookeeper?children=names", "").body())
                .contains("quota")
                .doesNotContain("paddock");
    }

    @Test
    void aLockNamesTheUserOfItsHolderOnlyToOperators() throws Exception {
        String lease =
                ApiServer.compact(server.send("POST /leases", "")).replaceFirst(".*\"lease\":\"([^\"]*).*", "$1");
        server.send(
                "POST /znodes/job/z-lock-?sequential=true&ephemeral=true&parents=true",
                "",
                Parameter.LEASE.text(),
                lease);
        server.send("POST /znodes/job/a-lock-?sequential=true", "");

        assertThat(ApiServer.compact(server.send("GET /locks/job", "")))
                .containsSubsequence("z-lock-", "\"holds\":true", "[\"digest:me\"]", "a-lock-", "\"holds\":false");
        assertThat(asShop("GET /locks/job").body()).contains("session").doesNotContain("digest:");
    }
}
