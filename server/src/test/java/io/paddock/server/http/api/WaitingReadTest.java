package io.paddock.server.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.http.HttpResponse;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The server lets one call wait. So if it rejects one of two equal calls, the other one is known to wait. */
@Timeout(300)
class WaitingReadTest {
    private static final String ME = "me:secret";
    private static final String LONG = "wait=600000";
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    @TempDir
    static Path directory;

    private static ApiServer server;
    private final String root = "/t" + NUMBERS.incrementAndGet();

    @BeforeAll
    static void start() throws Exception {
        Path rules = Files.writeString(directory.resolve("access.rules"), "mode enforce\n");
        server = ApiServer.with(directory, "paddock.changeFeedReadersMax=1", "paddock.accessRules=" + rules);
        server.awaitNewestFormat();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /** Each change follows when the call waits, and again between two calls. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /a?                       | PUT /a                     | 200
            /a/x?                     | DELETE /a/x                | 404
            /a/x?                     | DELETE /a?recursive=true   | 404
            /b/c/d?                   | PUT /b/c/d?parents=true    | 200
            /a?children=names&        | PUT /a/z                   | 200
            /a?children=names&        | DELETE /a/x                | 200
            /a?children=stats&        | PUT /a/x                   | 200
            /a?children=data&limit=1& | PUT /a/y                   | 200
            """)
    void aChangeEndsTheWaitAndIsNotMissedBetweenCalls(String read, String change, int status) throws Exception {
        write("PUT /a/x?parents=true");
        write("PUT /a/y");
        String request = "GET /znodes" + root + read + LONG + "&since=";
        String before = zxidOf(server.send("GET /znodes" + root + read, ""));
        CompletableFuture<HttpResponse<String>> call = waiting(ME, request + before);

        write(change);

        assertThat(call.get().statusCode()).isEqualTo(status);
        assertThat(server.send(request + before, "").statusCode()).isEqualTo(status);
        CompletableFuture<HttpResponse<String>> next = waiting(ME, request + zxidOf(call.get()));
        write("PUT " + read.replaceFirst("\\?.*", "?parents=true"));
        assertThat(next.get().statusCode()).isEqualTo(200);
    }

    /** Curator and kazoo keep the holders and waiters of a semaphore in other znodes than its own. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /s          | /s/leases/_c_a-lease-0000000000
            /s/locks    | /s/leases/_c_a-lease-0000000000
            /s          | /s/locks/_c_a-lock-0000000000
            /s          | /s-__lock__/a__lock__0000000000
            """)
    void aChangeOfASemaphoreEndsTheWaitAndIsNotMissedBetweenCalls(String lock, String znode) throws Exception {
        write("PUT /s/leases?parents=true");
        write("PUT /s/locks");
        String read = "GET /locks" + root + lock + "?";
        String request = read + LONG + "&since=" + zxidOf(server.send(read, ""));
        CompletableFuture<HttpResponse<String>> call = waiting(ME, request);

        write("PUT " + znode + "?parents=true");

        assertThat(call.get().statusCode()).isEqualTo(200);
        assertThat(server.send(request, "").statusCode()).isEqualTo(200);
    }

    @Test
    void aFlagThatCameAndWentBetweenTwoCallsEndsTheWait() throws Exception {
        write("PUT ");
        HttpResponse<String> missing = server.send("GET /znodes" + root + "/a/flag", "");
        write("PUT /a/flag?parents=true");
        write("DELETE /a?recursive=true");

        String zxid = Contract.JSON.readTree(missing.body()).get("zxid").asString();
        HttpResponse<String> next = server.send("GET /znodes" + root + "/a/flag?" + LONG + "&since=" + zxid, "");

        assertThat(next.statusCode()).isEqualTo(404);
        assertThat(Long.decode(zxidOf(next))).isGreaterThan(Long.decode(zxid));
    }

    @Test
    void otherChangesLeaveTheCallWaiting() throws Exception {
        write("PUT /a?parents=true");
        server.send("PUT /znodes" + root + "/hidden", "", "Paddock-Acl", "world:anyone:w");
        String request = "GET /znodes" + root + "?children=data&" + LONG;
        CompletableFuture<HttpResponse<String>> call = waiting(ME, request);

        write("PUT /hidden");
        write("PUT /a/grandchild");
        server.send("PUT /znodes" + root + "/a", "the awaited change");

        assertThat(call.get().body()).contains("the awaited change");
    }

    @Test
    void theEndOfTheTimeAndAForeignPlaceReturnTheCurrentState() throws Exception {
        write("PUT ");
        String read = "GET /znodes" + root + "?";
        String now = zxidOf(server.send(read, ""));

        for (String query : List.of(
                "wait=0", "wait=20&since=" + now, LONG + "&since=0x7fff00000000", LONG + "&history=0x1&since=" + now)) {
            assertThat(server.send(read + query, "").statusCode()).as(query).isEqualTo(200);
        }
    }

    @Test
    void anAclThatChangesDuringTheWaitApplies() throws Exception {
        write("PUT ");
        CompletableFuture<HttpResponse<String>> call = waiting(ME, "GET /znodes" + root + "?" + LONG);

        server.send(
                "PUT /acls" + root,
                "{\"acl\": [{\"scheme\": \"world\", \"id\": \"anyone\", \"permissions\": \"wa\"}]}");

        assertThat(call.get().statusCode()).isEqualTo(403);
    }

    @Test
    void aGrantThatEndsDuringTheWaitHidesTheChange() throws Exception {
        write("PUT ");
        HttpResponse<String> added = server.send("POST /tenants/shop", "{\"grants\": [\"" + root + ":r\"]}");
        String login =
                "shop:" + Contract.JSON.readTree(added.body()).get("password").asString();
        CompletableFuture<HttpResponse<String>> call = waiting(login, "GET /znodes" + root + "?" + LONG);

        assertThat(server.send("DELETE /tenants/shop", "").statusCode()).isEqualTo(204);
        server.send("PUT /znodes" + root, "secret");

        // The end of the tenant may also overtake a periodic check in its session.
        assertThat(call.get().statusCode()).isIn(401, 403, 503);
        assertThat(call.get().body()).doesNotContain("secret");
    }

    @Test
    void aPutDoesNotRevealWhetherAHiddenZnodeExists() throws Exception {
        write("PUT /hidden?parents=true");
        HttpResponse<String> added = server.send("POST /tenants/prober", "{}");
        String login =
                "prober:" + Contract.JSON.readTree(added.body()).get("password").asString();

        for (String query : List.of("", "?parents=true", "?container=true")) {
            for (String[] headers : List.of(new String[0], new String[] {"Paddock-Acl", "auth::r"})) {
                HttpResponse<String> existing =
                        server.sendAs(login, "PUT /znodes" + root + "/hidden" + query, new byte[0], headers);
                HttpResponse<String> missing =
                        server.sendAs(login, "PUT /znodes" + root + "/missing" + query, new byte[0], headers);

                assertThat(existing.statusCode()).isIn(403, 409);
                assertThat(missing.body()).isEqualTo(existing.body());
            }
        }
    }

    @Test
    void aClientThatClosesItsSideEndsItsWait() throws Exception {
        SocketChannel connection = server.open("GET /znodes" + root + "?" + LONG);

        connection.shutdownOutput();

        assertThat(ApiServer.replyOn(connection)).startsWith("HTTP/1.1 404");
    }

    @Test
    void anEventSourceIsToldToComeBackWithItsPlace() throws Exception {
        write("PUT ");
        String place = zxidOf(server.send("GET /znodes" + root, ""));
        CompletableFuture<HttpResponse<String>> call = waiting(ME, "GET /znodes" + root + "?" + LONG);

        HttpResponse<String> source =
                server.send("GET /changes" + root, "", "Accept", ApiNames.EVENTS, "Last-Event-ID", place);
        HttpResponse<String> program = server.send("GET /changes" + root, "");
        write("PUT ");

        assertThat(call.get().statusCode()).isEqualTo(200);
        assertThat(source.statusCode()).isEqualTo(200);
        assertThat(source.body())
                .startsWith("event: end\nretry: 1000\nid: " + place + "\n")
                .contains("ConnectionLoss");
        assertThat(program.statusCode()).isEqualTo(503);
    }

    @Test
    @Tag("long")
    void theLoopInTheManualPrintsEachListOfServices(@TempDir Path work) throws Exception {
        Matcher recipe =
                Pattern.compile("(?s)```bash\n(.*?)```").matcher(Files.readString(Path.of("../docs/data/http.md")));
        assertThat(recipe.find()).isTrue();
        assertThat(recipe.group(1).lines()).hasSizeLessThanOrEqualTo(15);
        try (ApiServer own = new ApiServer(work)) {
            ProcessBuilder builder = new ProcessBuilder("bash", "-c", recipe.group(1))
                    .directory(work.toFile())
                    .redirectErrorStream(true);
            String api = "http://127.0.0.1:" + own.port() + "/v1";
            // The first address fails, so the loop has to move on.
            builder.environment().put("APIS", api + "/wrong " + api);
            Process loop = builder.start();
            try (BufferedReader printed = loop.inputReader(StandardCharsets.UTF_8)) {
                assertThat(printed.lines().anyMatch(line -> line.contains("NoNode")))
                        .isTrue();
                for (String address : List.of("10.0.0.1", "10.0.0.2")) {
                    own.send("PUT /znodes/services/web/one?parents=true", address);
                    assertThat(printed.lines().anyMatch(line -> line.contains(address)))
                            .isTrue();
                }
            } finally {
                // An orphaned curl would write its file while the directory is deleted.
                List<ProcessHandle> children = loop.descendants().toList();
                loop.destroyForcibly().waitFor();
                children.forEach(ProcessHandle::destroyForcibly);
            }
        }
    }

    /** One caller may have three quarters of the places, here 5,000. */
    @Test
    @Tag("long")
    void fiveThousandCallsWaitWithoutThreadsAndLeaveRoomForOthers(@TempDir Path other) throws Exception {
        List<SocketChannel> calls = new ArrayList<>();
        try (ApiServer large = ApiServer.with(other, "paddock.changeFeedReadersMax=6666")) {
            large.send("PUT /znodes/flag", "off");
            String request = "GET /znodes/flag?" + LONG + "&since=" + zxidOf(large.send("GET /znodes/flag", ""));
            int threads = ManagementFactory.getThreadMXBean().getThreadCount();
            while (calls.size() <= 5_000) {
                calls.add(large.open(request));
            }
            awaitAnyReply(calls);

            // Java has a carrier thread for each core, and the server starts other threads on demand.
            assertThat(ManagementFactory.getThreadMXBean().getThreadCount() - threads)
                    .isLessThan(Runtime.getRuntime().availableProcessors() + 40);
            assertThat(large.sendAs("you:x", "GET /znodes/flag?wait=10", new byte[0])
                            .statusCode())
                    .isEqualTo(200);
            large.send("PUT /znodes/flag", "raised");

            Map<String, Integer> replies = new TreeMap<>();
            for (SocketChannel call : calls) {
                String reply = ApiServer.replyOn(call);
                replies.merge(reply.contains("raised") ? "raised" : reply.substring(9, 12), 1, Integer::sum);
            }
            assertThat(replies).isEqualTo(Map.of("raised", 5_000, "429", 1));
        } finally {
            for (SocketChannel call : calls) {
                call.close();
            }
        }
    }

    private static void awaitAnyReply(List<SocketChannel> calls) throws IOException {
        try (Selector selector = Selector.open()) {
            for (SocketChannel call : calls) {
                call.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            }
            assertThat(selector.select()).isPositive();
        }
        for (SocketChannel call : calls) {
            call.configureBlocking(true);
        }
    }

    private static CompletableFuture<HttpResponse<String>> waiting(String user, String request) throws Exception {
        CompletableFuture<HttpResponse<String>> one = server.begin(user, request);
        CompletableFuture<HttpResponse<String>> two = server.begin(user, request);
        HttpResponse<String> first = one.applyToEither(two, reply -> reply).get();
        assertThat(first.statusCode()).as(first.body()).isEqualTo(429);
        return one.isDone() ? two : one;
    }

    private void write(String request) throws IOException, InterruptedException {
        HttpResponse<String> reply = server.send(request.replace(" ", " /znodes" + root), "");
        assertThat(reply.statusCode()).as(reply.body()).isLessThan(300);
    }

    private static String zxidOf(HttpResponse<String> reply) {
        return reply.headers().firstValue("paddock-zxid").orElseThrow();
    }
}
