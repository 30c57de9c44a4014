package io.paddock.server.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@Timeout(300)
class ContenderTest {
    private static final String LEASE = "Paddock-Lease";
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    @TempDir
    static Path directory;

    private static ApiServer server;
    private final String path = "/locks/l" + NUMBERS.incrementAndGet();

    @BeforeAll
    static void start() throws Exception {
        server = ApiServer.with(directory, "maxSessionTimeout=600000");
        server.awaitNewestFormat();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void waitersGetTheLockInOrderWithRisingTokens() throws Exception {
        String first = lease();
        String second = lease();
        long fence = fenceOf(lock(first, "").get());
        CompletableFuture<HttpResponse<String>> next = queued(second, 2);
        CompletableFuture<HttpResponse<String>> last = queued(lease(), 3);

        assertThat(release(first, fence)).isEqualTo(204);
        assertThat(fenceOf(next.get())).isGreaterThan(fence);
        assertThat(last).isNotDone();
        server.send("DELETE /leases", "", LEASE, second);

        assertThat(fenceOf(last.get())).isGreaterThan(fenceOf(next.get()));
    }

    @Test
    void concurrentRepetitionsShareOnePlace() throws Exception {
        String lease = lease();

        List<CompletableFuture<HttpResponse<String>>> calls =
                Stream.generate(() -> lock(lease, "")).limit(20).toList();

        List<HttpResponse<String>> replies =
                calls.stream().map(CompletableFuture::join).toList();
        assertThat(replies).extracting(HttpResponse::statusCode).contains(200).isSubsetOf(200, 503);
        assertThat(replies)
                .filteredOn(reply -> reply.statusCode() == 200)
                .extracting(ContenderTest::fenceOf)
                .containsOnly(fenceOf(lock(lease, "").get()));
        assertThat(queue().get("contenderCount").asInt()).isOne();
    }

    @Test
    void aRepeatedCallKeepsThePlaceOfOneWhoseReplyWasLost() throws Exception {
        String holder = lease();
        String lease = lease();
        long fence = fenceOf(lock(holder, "").get());
        CompletableFuture<HttpResponse<String>> lost = queued(lease, 2);
        CompletableFuture<HttpResponse<String>> later = queued(lease(), 3);

        CompletableFuture<HttpResponse<String>> repeated = lock(lease, "");
        assertThat(lost.get().statusCode()).isEqualTo(503);
        release(holder, fence);

        assertThat(repeated.get().statusCode()).isEqualTo(200);
        assertThat(later).isNotDone();
    }

    @Test
    void aClosedConnectionKeepsThePlaceAndAnEndedTimeLeavesIt() throws Exception {
        String lease = lease();
        fenceOf(lock(lease(), "").get());
        SocketChannel connection = server.open("PUT /locks" + path, LEASE + ": " + lease);
        awaitLength(2);

        connection.shutdownOutput();
        assertThat(ApiServer.replyOn(connection)).startsWith("HTTP/1.1 503");
        assertThat(queue().get("contenderCount").asInt()).isEqualTo(2);
        HttpResponse<String> late = lock(lease, "?wait=20").get();

        assertThat(late.statusCode()).isEqualTo(409);
        assertThat(late.body()).contains("Locked");
        assertThat(queue().get("contenderCount").asInt()).isOne();
    }

    @Test
    void aDelayedReleaseLeavesALaterHoldAlone() throws Exception {
        String lease = lease();
        long earlier = fenceOf(lock(lease, "").get());
        assertThat(List.of(release(lease, earlier), release(lease, earlier))).containsOnly(204);
        long later = fenceOf(lock(lease, "").get());

        assertThat(release(lease, earlier)).isEqualTo(409);
        assertThat(release(lease(), later)).isEqualTo(204);

        assertThat(lock(lease(), "?wait=0").get().statusCode()).isEqualTo(409);
    }

    @Test
    void aWaiterWhoseZnodeIsDeletedGetsNoLock() throws Exception {
        fenceOf(lock(lease(), "").get());
        CompletableFuture<HttpResponse<String>> call = queued(lease(), 2);

        server.send("DELETE /znodes" + path + "?recursive=true", "");

        assertThat(call.get().statusCode()).isEqualTo(409);
    }

    @Test
    void aWaiterThatLosesItsPermissionLeavesTheQueue() throws Exception {
        fenceOf(lock(lease(), "").get());
        CompletableFuture<HttpResponse<String>> call = server.begin("you:x", "PUT /locks" + path, LEASE, lease());
        awaitLength(2);

        server.send("PUT /acls" + path, """
                {"acl": [{"scheme": "auth", "permissions": "cdrwa"}, {"scheme": "world", "id": "anyone", "permissions": "d"}]}""");

        assertThat(call.get().statusCode()).isEqualTo(403);
        assertThat(queue().get("contenderCount").asInt()).isOne();
    }

    @Test
    void anObserverWaitsForTheNextLeaderAndLearnsItsData() throws Exception {
        HttpResponse<String> none = server.send("GET /locks" + path, "");
        String since = none.headers().firstValue("paddock-zxid").orElseThrow();
        server.send("PUT /locks" + path, "10.0.0.7:80", LEASE, lease());

        HttpResponse<String> elected = server.send("GET /locks" + path + "?wait=600000&since=" + since, "");

        assertThat(none.statusCode()).isEqualTo(404);
        assertThat(Contract.JSON
                        .readTree(elected.body())
                        .at("/contenders/0/data")
                        .asString())
                .isEqualTo("10.0.0.7:80");
    }

    /** The waiter's lease has a shorter timeout than that of the silent holder. */
    @Test
    @Tag("long")
    void aWaitingCallRenewsItsLeaseUntilTheHolderHasExpired() throws Exception {
        String first = lease();
        long fence = fenceOf(lock(first, "").get());
        String silent = lease(10_000);
        try (SocketChannel connection = server.open("PUT /locks" + path, LEASE + ": " + silent)) {
            awaitLength(2);
            CompletableFuture<HttpResponse<String>> call = queued(lease(8_000), 3);

            release(first, fence);
            assertThat(ApiServer.replyOn(connection)).startsWith("HTTP/1.1 200");

            assertThat(call.get().statusCode()).isEqualTo(200);
        }
        assertThat(server.send("PUT /leases", "", LEASE, silent).statusCode()).isEqualTo(410);
    }

    private static String lease() throws Exception {
        return lease(600_000);
    }

    private static String lease(int timeoutMs) throws Exception {
        return Contract.JSON
                .readTree(server.send("POST /leases?timeout=" + timeoutMs, "").body())
                .get("lease")
                .asString();
    }

    private CompletableFuture<HttpResponse<String>> lock(String lease, String query) {
        return server.begin("me:secret", "PUT /locks" + path + query, LEASE, lease);
    }

    private CompletableFuture<HttpResponse<String>> queued(String lease, int length) throws Exception {
        CompletableFuture<HttpResponse<String>> call = lock(lease, "");
        awaitLength(length);
        return call;
    }

    private void awaitLength(int length) throws Exception {
        String query = "";
        while (true) {
            HttpResponse<String> reply = server.send("GET /locks" + path + query, "");
            if (Contract.JSON.readTree(reply.body()).get("contenderCount").asInt() == length) {
                return;
            }
            query = "?since=" + reply.headers().firstValue("paddock-zxid").orElseThrow();
        }
    }

    private JsonNode queue() throws Exception {
        return Contract.JSON.readTree(server.send("GET /locks" + path, "").body());
    }

    private int release(String lease, long fence) throws Exception {
        return server.send("DELETE /locks" + path + "?fence=" + fence, "", LEASE, lease)
                .statusCode();
    }

    private static long fenceOf(HttpResponse<String> reply) {
        assertThat(reply.statusCode()).as(reply.body()).isEqualTo(200);
        return Long.parseLong(Contract.JSON.readTree(reply.body()).get("fence").asString());
    }
}
