package io.paddock.server.http.api;

import static io.paddock.server.http.api.ApiServer.compact;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.time.Deadline;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Over real sockets, with one server for all tests. */
class HttpApiTest {

    private static final Pattern CHILD = Pattern.compile("\"name\":\"([^\"]*)\"");
    private static final Pattern COMMAND = Pattern.compile(" # (\\d{3})$", Pattern.MULTILINE);
    private static final Pattern BLOCK = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);

    @TempDir
    static Path folder;

    private static ApiServer server;

    @BeforeAll
    static void start() throws Exception {
        server = new ApiServer(folder);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static HttpResponse<String> send(String request, String body, String... headers)
            throws IOException, InterruptedException {
        return server.send(request, body, headers);
    }

    @Test
    void aWriteAppliesOnlyToTheExpectedVersion() throws Exception {
        assertThat(send("PUT /znodes/versions", "one").statusCode()).isEqualTo(201);
        HttpResponse<String> second = send("PUT /znodes/versions", "two", "If-Match", "\"0\"");
        HttpResponse<String> late = send("PUT /znodes/versions", "three", "If-Match", "\"0\"");

        assertThat(second.statusCode()).isEqualTo(200);
        assertThat(second.headers().firstValue("etag")).contains("\"1\"");
        assertThat(late.statusCode()).isEqualTo(412);
        assertThat(compact(late)).contains("\"error\":\"BadVersion\"");
        assertThat(compact(send("GET /znodes/versions", ""))).contains("\"data\":\"two\",\"encoding\":\"text\"");
    }

    @ParameterizedTest
    @CsvSource({
        "GET /znodes/none, 404, NoNode",
        "PUT /znodes/none/child, 404, NoNode",
        "POST /znodes/zookeeper, 409, NodeExists",
        "DELETE /znodes/zookeeper, 400, BadArguments",
        "GET /znodes/a//b, 400, BadArguments",
        "GET /znodes/a?data=x, 400, BadArguments",
        "GET /znodes/?children=all, 400, BadArguments",
        "GET /znodes/?children=names&limit=0, 400, BadArguments",
        "PATCH /znodes/a, 405, NoOperation",
        "GET /other, 404, NoOperation"
    })
    void anErrorHasItsStatusAndName(String request, int status, String error) throws Exception {
        HttpResponse<String> reply = send(request, "");

        assertThat(reply.statusCode()).isEqualTo(status);
        assertThat(compact(reply)).contains("\"error\":\"" + error + "\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a b+c", "<img src=x onerror=alert(1)>", "%41?&#=;", "\"\\", "zażółć 木"})
    void aNameMayHaveAnyCharacterThatZooKeeperAllows(String name) throws Exception {
        String path = "/znodes" + ApiNames.encoded("/names/" + name);

        HttpResponse<String> created = send("POST " + path + "?parents=true", name);
        HttpResponse<String> read = send("GET " + path, "");

        assertThat(created.headers().firstValue("location")).contains("/v1" + path);
        assertThat(read.body()).contains("\"path\" : \"/names/" + name.replaceAll("[\"\\\\]", "\\\\$0") + "\"");
        assertThat(read.headers().firstValue("content-type")).contains("application/json");
        assertThat(read.headers().firstValue("x-content-type-options")).contains("nosniff");
    }

    @Test
    void aWriteAppliesIfAnyTagOfItsListMatches() throws Exception {
        send("PUT /znodes/listed", "one");

        assertThat(send("PUT /znodes/listed", "two", "If-Match", "\"7\", \"a,b\", \"0\"")
                        .statusCode())
                .isEqualTo(200);
        assertThat(send("PUT /znodes/listed", "x", "If-Match", "\"0\", \"2\"").statusCode())
                .isEqualTo(412);
        assertThat(send("DELETE /znodes/listed", "", "If-Match", "\"other\"").statusCode())
                .isEqualTo(412);
        assertThat(send("PUT /znodes/listed", "x", "If-Match", "\"1\" 2").statusCode())
                .isEqualTo(400);
        assertThat(send("GET /znodes/listed", "", "If-Match", "\"0\",\"1\"").body())
                .contains("two");
        assertThat(send("DELETE /znodes/listed", "", "If-Match", "\"0\"", "If-Match", "\"1\"")
                        .statusCode())
                .isEqualTo(204);
    }

    @Test
    void aCopyIsCurrentOnlyUntilItsZnodeIsCreatedAgain() throws Exception {
        send("PUT /znodes/cached", "old");
        String tag = readUnless("\"0\"").headers().firstValue("etag").orElseThrow();
        assertThat(readUnless("\"5\", " + tag).statusCode()).isEqualTo(304);

        send("DELETE /znodes/cached", "", "If-Match", tag);
        send("PUT /znodes/cached", "new");

        assertThat(List.of(readUnless(tag).body(), readUnless("\"0\"").body())).containsOnly("new");
        assertThat(readUnless("*").statusCode()).isEqualTo(304);
        assertThat(send("PUT /znodes/cached", "", "If-Match", tag).statusCode()).isEqualTo(412);
    }

    private static HttpResponse<String> readUnless(String tags) throws IOException, InterruptedException {
        return send("GET /znodes/cached", "", "Accept", ApiNames.RAW, "If-None-Match", tags);
    }

    @Test
    void aTypeWithTheWeightZeroIsNeverSent() throws Exception {
        assertThat(send("PUT /znodes/weighed", "raw", "Accept", "application/json;q=0")
                        .statusCode())
                .isEqualTo(406);
        assertThat(send("PUT /znodes/weighed", "raw", "Accept", "*/*;q=0, application/json")
                        .statusCode())
                .isEqualTo(201);

        assertThat(send("GET /znodes/weighed", "", "Accept", "application/json;q=0, */*")
                        .body())
                .isEqualTo("raw");
        assertThat(send("GET /znodes/weighed", "", "Accept", "application/*; q=0.0")
                        .statusCode())
                .isEqualTo(406);
    }

    @Test
    void aWrongMethodGetsTheAllowedOnesAndEachReplyItsDate() throws Exception {
        HttpResponse<String> reply = send("PATCH /locks/a", "");

        assertThat(reply.headers().firstValue("allow").orElseThrow().split(", ", -1))
                .containsExactlyInAnyOrder("GET", "HEAD", "PUT", "DELETE");
        assertThat(reply.headers().firstValue("date").orElseThrow())
                .matches("[A-Z][a-z]{2}, \\d\\d [A-Z][a-z]{2} \\d{4} \\d\\d:\\d\\d:\\d\\d GMT");
    }

    @Test
    void binaryDataStaysUnchanged() throws Exception {
        byte[] data = {0, -1, 10, -128};
        server.sendAs("me:secret", "PUT /znodes/binary", data);

        assertThat(compact(send("GET /znodes/binary", ""))).contains("\"data\":\"AP8KgA==\",\"encoding\":\"base64\"");
        assertThat(send("GET /znodes/binary", "", "Accept", "application/octet-stream")
                        .headers()
                        .firstValue("content-length"))
                .contains("4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"names", "stats", "data"})
    void pagesContainEachChildOnce(String details) throws Exception {
        String parent = "/znodes/pages-" + details;
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            HttpResponse<String> created =
                    send("POST " + parent + "/child-?sequential=true&parents=true", "x".repeat(100));
            assertThat(created.statusCode()).isEqualTo(201);
            expected.add("child-000000000" + i);
        }

        List<String> found = new ArrayList<>();
        String page = "";
        for (String after = ""; !page.contains("\"next\":null"); after = "&after=" + found.get(found.size() - 1)) {
            page = compact(send("GET " + parent + "?limit=2&children=" + details + after, ""));
            CHILD.matcher(page).results().forEach(child -> found.add(child.group(1)));
        }

        assertThat(found).isEqualTo(expected);
    }

    @Test
    void manyRequestsOfOneCallerWaitForTheirTurn() {
        assertThat(server.sendAtOnce(
                        5 * RequestThreads.COSTLY_OF_CALLER_MAX, "GET /znodes/?children=stats&linearizable=true"))
                .containsExactly(200);
    }

    @Test
    void concurrentPutsOfANewZnodeAllSucceed() throws Exception {
        assertThat(server.sendAtOnce(200, "PUT /znodes/contested")).containsExactlyInAnyOrder(200, 201);

        assertThat(send("GET /znodes/contested", "").headers().firstValue("etag"))
                .contains("\"199\"");
    }

    @Test
    void aTreeIsDeletedInOneStep() throws Exception {
        send("POST /znodes/tree/a/b/c?parents=true", "");

        assertThat(send("DELETE /znodes/tree", "").statusCode()).isEqualTo(409);
        assertThat(send("DELETE /znodes/tree?recursive=true", "").statusCode()).isEqualTo(204);
        assertThat(send("GET /znodes/tree?linearizable=true", "").statusCode()).isEqualTo(404);
    }

    @Test
    void onlyTheUserInTheAclHasAccess() throws Exception {
        send("PUT /znodes/private?ttl=100000", "", "Paddock-Acl", "auth::cdrwa");

        HttpResponse<String> stranger = server.sendAs("me:guess", "GET /znodes/private", new byte[0]);

        assertThat(send("GET /znodes/private", "").statusCode()).isEqualTo(200);
        assertThat(stranger.statusCode()).isEqualTo(403);
        assertThat(compact(stranger)).contains("\"error\":\"NoAuth\"").doesNotContain("stat");
        assertThat(server.sendAs("", "GET /znodes/", new byte[0]).statusCode()).isEqualTo(401);
    }

    @Test
    void aQuotedIdentityInTheAclHeaderIsOneEntry() throws Exception {
        send("PUT /znodes/quoted", "", "Paddock-Acl", "\"digest:a\\u002cb:h=\":r, auth::cdrwa");

        assertThat(send("GET /acls/quoted", "").body()).contains("\"a,b:h=\"");
    }

    /** ZooKeeper has trusted such a header (CVE-2024-51504). */
    @Test
    void aCallerCannotClaimAnotherAddress() throws Exception {
        send("PUT /znodes/for-here", "", "Paddock-Acl", "ip:127.0.0.1:r");
        send("PUT /znodes/for-elsewhere", "", "Paddock-Acl", "ip:192.0.2.7:r");
        String[] claims = {"X-Forwarded-For", "192.0.2.7", "X-Real-IP", "192.0.2.7", "Forwarded", "for=192.0.2.7"};

        HttpResponse<String> here = server.sendAs("claimant:x", "GET /znodes/for-here", new byte[0], claims);
        HttpResponse<String> elsewhere = server.sendAs("claimant:x", "GET /znodes/for-elsewhere", new byte[0], claims);

        assertThat(here.statusCode()).isEqualTo(200);
        assertThat(elsewhere.statusCode()).isEqualTo(403);
    }

    @Test
    void aTransactionTakesEffectCompletelyOrNotAtAll() throws Exception {
        String begin = """
                {"steps": [{"create": "/bank", "data": "\\u0061"}, {"create": "/bank/x-", "sequential": true},
                """;
        HttpResponse<String> failed = transaction(begin + "{\"delete\": \"/bank\", \"version\": 7}]}");
        HttpResponse<String> missing = send("GET /znodes/bank", "");
        HttpResponse<String> done = transaction(begin
                + "{\"set\": \"/bank\", \"data\": \"/w==\", \"encoding\": \"base64\"},"
                + " {\"check\": \"/bank\", \"version\": 1}]}");

        assertThat(failed.statusCode()).isEqualTo(412);
        assertThat(compact(failed)).contains("\"error\":\"BadVersion\"", "\"step\":2");
        assertThat(missing.statusCode()).isEqualTo(404);
        assertThat(done.statusCode()).isEqualTo(200);
        assertThat(compact(done)).contains("\"path\":\"/bank/x-0000000000\"").endsWith("},{}]}");
        assertThat(compact(send("GET /znodes/bank", ""))).contains("\"data\":\"/w==\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dryRun", "dryRun="})
    void aDryRunWithoutAValueChangesNothing(String query) throws Exception {
        HttpResponse<String> reply =
                send("POST /imports?" + query, "{\"steps\": [{\"create\": \"/dry\"}]}", "Content-Type", ApiNames.JSON);

        assertThat(reply.statusCode()).isEqualTo(400);
        assertThat(reply.body()).contains("dryRun");
        assertThat(send("GET /znodes/dry", "").statusCode()).isEqualTo(404);
    }

    private static HttpResponse<String> transaction(String steps) throws IOException, InterruptedException {
        return send("POST /transactions", steps, "Content-Type", "application/json");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "{\"steps\": []}",
                "{\"steps\": [{\"create\": \"/a\", \"dta\": \"x\"}]}",
                "{\"steps\": [{\"create\": \"a\"}]}",
                "{\"steps\": [{\"set\": \"/a\", \"version\": 1.5}]}",
                "{\"steps\": [{\"create\": \"/a\", \"ephemeral\": true}]}",
                "{\"steps\": [[[[[[[[[[[[]]]]]]]]]]]]}",
                "{\"steps\": [{\"check\": \"/\"}]} x"
            })
    void aMalformedTransactionIsRefused(String body) throws Exception {
        assertThat(transaction(body).statusCode()).isEqualTo(400);
    }

    @Test
    void anEphemeralLivesAsLongAsItsLease() throws Exception {
        HttpResponse<String> opened = send("POST /leases?timeout=30000", "");
        String lease = field(opened, "lease");
        String path = "/znodes/ephemeral";
        assertThat(send("PUT " + path + "?ephemeral=true", "").statusCode()).isEqualTo(400);
        assertThat(send("PUT " + path + "?ephemeral=true", "", "Paddock-Lease", lease)
                        .statusCode())
                .isEqualTo(201);
        assertThat(send("PUT /leases", "", "Paddock-Lease", lease).statusCode()).isEqualTo(200);
        assertThat(field(send("GET " + path, ""), "ephemeralOwner")).isEqualTo(field(opened, "session"));

        assertThat(send("DELETE /leases", "", "Paddock-Lease", lease).statusCode())
                .isEqualTo(204);

        assertThat(send("GET " + path, "").statusCode()).isEqualTo(404);
        assertThat(send("PUT /leases", "", "Paddock-Lease", lease).statusCode()).isEqualTo(410);
    }

    @Test
    @Tag("long")
    void anAbandonedLeaseExpiresWithItsEphemeral() throws Exception {
        String lease = field(send("POST /leases?timeout=6000", ""), "lease");
        HttpResponse<String> created = send("PUT /znodes/expiring?ephemeral=true", "", "Paddock-Lease", lease);
        assertThat(created.statusCode()).isEqualTo(201);

        Deadline.in(Duration.ofMinutes(1)).await("the ephemeral is deleted", () -> {
            try {
                return send("GET /znodes/expiring", "").statusCode() == 404;
            } catch (IOException failed) {
                throw new IllegalStateException(failed);
            }
        });

        assertThat(send("PUT /leases", "", "Paddock-Lease", lease).statusCode()).isEqualTo(410);
    }

    @ParameterizedTest
    @ValueSource(strings = {"servers", "sessions", "health", "top", "limits", "backups"})
    void aRequestThatNeedsNoSessionSucceedsOnlyIfItRenewsItsLease(String route) throws Exception {
        String lease = field(send("POST /leases", ""), "lease");
        assertThat(send("GET /" + route, "", "Paddock-Lease", lease).statusCode())
                .isEqualTo(200);

        send("DELETE /leases", "", "Paddock-Lease", lease);

        assertThat(send("GET /" + route, "", "Paddock-Lease", lease).statusCode())
                .isEqualTo(410);
    }

    @Test
    void sessionsThatEndWhileOthersOpenBlockNoRequest() {
        IntFunction<String[]> expired = number ->
                new String[] {"Paddock-Lease", new Lease(1L + number, 30_000, Bytes.of(new byte[16])).token()};

        for (int round = 0; round < 10; round++) {
            assertThat(server.sendAtOnce(40, "PUT /leases", expired)).containsExactly(410);
        }
    }

    @Test
    void leasesHaveTheirOwnLimitWhichTheErrorNames(@TempDir Path other) throws Exception {
        try (ApiServer small = ApiServer.with(other, "maxClientCnxns=1", "maxSessionTimeout=600000")) {
            assertThat(small.sendAtOnce(100, "POST /leases?timeout=600000")).containsExactly(201);

            HttpResponse<String> refused = small.send("POST /leases", "");

            assertThat(refused.statusCode()).isEqualTo(503);
            assertThat(refused.body()).contains("it already has 100 leases");
            assertThat(small.send("GET /znodes/", "").statusCode()).isEqualTo(200);
        }
    }

    /** A caller whose address has changed, or who continues with another server, attaches the session again. */
    @Test
    void aLeaseContinuesOverAnotherConnection() throws Exception {
        String lease = field(send("POST /leases", ""), "lease");
        send("PUT /znodes/moved?ephemeral=true", "", "Paddock-Lease", lease);

        HttpResponse<String> renewed = server.sendAs("me:other", "PUT /leases", new byte[0], "Paddock-Lease", lease);

        assertThat(renewed.statusCode()).isEqualTo(200);
        assertThat(send("PUT /leases", "", "Paddock-Lease", lease).statusCode()).isEqualTo(200);
        assertThat(send("GET /znodes/moved", "").statusCode()).isEqualTo(200);
    }

    /** Without waiting for it: an operator ends the session. */
    @Test
    void aCallerWhoseSessionHasEndedGetsAnotherOne() throws Exception {
        String lease = field(send("POST /leases", ""), "lease");
        send("PUT /znodes/expiring?ephemeral=true", "", "Paddock-Lease", lease);
        String session = field(send("GET /znodes/expiring", ""), "ephemeralOwner");
        assertThat(send("PUT /znodes/zookeeper/paddock/expired-session", session, "If-Match", "*")
                        .statusCode())
                .isEqualTo(200);

        assertThat(send("GET /znodes/expiring", "", "Paddock-Lease", lease).statusCode())
                .isEqualTo(410);
        assertThat(send("GET /znodes/expiring", "").statusCode()).isEqualTo(404);
    }

    private static String field(HttpResponse<String> reply, String name) {
        Matcher field = Pattern.compile("\"" + name + "\":\"([^\"]*)\"").matcher(compact(reply));
        assertThat(field.find()).as(reply.body()).isTrue();
        return field.group(1);
    }

    @ParameterizedTest
    @CsvSource({
        "Origin, http://other.example, 403",
        "Origin, null, 403",
        "Sec-Fetch-Site, cross-site, 403",
        "Content-Type, text/plain; charset=utf-8, 415",
        "Content-Type, application/x-www-form-urlencoded, 415"
    })
    void pagesOfOtherSitesCannotWrite(String header, String value, int status) throws Exception {
        assertThat(send("POST /znodes/foreign", "x", header, value).statusCode())
                .isEqualTo(status);
        assertThat(send("GET /znodes/foreign", "").statusCode()).isEqualTo(404);
    }

    @Test
    void aPutMayHaveTheContentTypeOfAForm() throws Exception {
        assertThat(send("PUT /znodes/curl", "hello", "Content-Type", "application/x-www-form-urlencoded")
                        .statusCode())
                .isEqualTo(201);
    }

    /** The proxy has replaced the header Host by this server's address. */
    @ParameterizedTest
    @CsvSource({
        "https://zk.example.org, Sec-Fetch-Site, same-origin, 201",
        "https://zk.example.org, Sec-Fetch-Site, same-site, 403",
        "http://10.0.0.7, X-Requested-With, script, 201",
        "http://localhost:3000, Accept, */*, 403",
        "http://10.0.0.7, Content-Type, 'text/plain; a=application/json', 403",
        "http://rebound.example, X-Requested-With, script, 403",
        "null, X-Requested-With, script, 403"
    })
    void onlyPagesOfTheProxyCanWriteThroughIt(String origin, String header, String value, int status) throws Exception {
        assertThat(send("POST /znodes/proxied-?sequential=true", "", "Origin", origin, header, value)
                        .statusCode())
                .isEqualTo(status);
    }

    @Test
    void behindAProxyTheLocationIsRelativeAndATagMayBeWeak() throws Exception {
        HttpResponse<String> created =
                send("PUT /znodes/relative/a%20b?parents=true", "", "X-Forwarded-For", "192.0.2.7");

        assertThat(URI.create("https://proxy/zk/v1/znodes/relative/a%20b")
                        .resolve(created.headers().firstValue("location").orElseThrow()))
                .hasToString("https://proxy/zk/v1/znodes/relative/a%20b");
        assertThat(send("PUT /znodes/relative", "", "If-Match", "W/\"0\"").statusCode())
                .isEqualTo(200);
        assertThat(send("PUT /znodes/relative", "", "If-Match", "\"0-gzip\"").statusCode())
                .isEqualTo(412);
    }

    @ParameterizedTest
    @CsvSource({
        "PUT /v1/znodes/50%off, Content-Length: 0, 400, %25",
        "PUT /v1/znodes/big, Content-Length: 3000000, 413, RequestTooLong",
        "PUT /v1/znodes/big, Content-Length: 3000000|Expect: 100-continue, 413, RequestTooLong",
        "PUT /v1/znodes/big, Content-Length: x, 400, BadArguments",
        "GET /commands/stat_reset, Sec-Fetch-Site: cross-site, 403, CrossSite",
        "GET /commands/ruok, Sec-Fetch-Site: cross-site, 200, ruok"
    })
    void refusalsBeforeTheApiAreJsonToo(String line, String headers, int status, String text) throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            socket.getOutputStream()
                    .write((line + " HTTP/1.1\r\n" + headers.replace("|", "\r\n") + "\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            socket.shutdownOutput();

            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 " + status)
                    .contains("application/json", text);
        }
    }

    @Test
    void dataMustFitIntoARequest() throws Exception {
        String tooLong = "x".repeat(ApiServer.DATA_BYTES_MAX);

        assertThat(send("PUT /znodes/long", tooLong + "x").statusCode()).isEqualTo(413);
        assertThat(send("PUT /znodes/long", tooLong).statusCode()).isEqualTo(413);
        assertThat(send("PUT /znodes/long", tooLong.substring(1000)).statusCode())
                .isEqualTo(201);
    }

    @Test
    void theDocumentListsAllOperationsAndTheServerOffersThem() throws Exception {
        String document = compact(server.sendAs("", "GET /openapi.json", new byte[0]));

        for (ApiOperation operation : new Routes().operations()) {
            assertThat(document)
                    .contains("\"" + operation.template() + "\":{", "\"operationId\":\"" + operation.name() + "\"");
            operation
                    .parameters()
                    .forEach(parameter -> assertThat(document).contains("\"name\":\"" + parameter.text() + "\""));
            String path = operation.template().substring("/v1".length()).replaceAll("\\{\\w+}", "a");
            assertThat(send(operation.method() + " " + path + "?unknown=1", "").body())
                    .contains("unknown parameter");
        }
    }

    @Test
    void aCopyHasTheSameDataAndAclWithoutEphemerals() throws Exception {
        String lease = field(send("POST /leases", ""), "lease");
        send("PUT /znodes/source?parents=true", "top", "Paddock-Acl", "auth::cdrwa,ip:127.0.0.1:r");
        send("PUT /znodes/source/child", "below");
        send("PUT /znodes/source/me?ephemeral=true", "", "Paddock-Lease", lease);

        HttpResponse<String> copied = send("POST /copies/copy?from=/source&recursive=true", "");

        assertThat(compact(copied)).contains("\"copied\":2,\"ephemerals\":1");
        assertThat(compact(send("GET /znodes/copy/child", ""))).contains("\"data\":\"below\"");
        assertThat(compact(send("GET /acls/copy", "")))
                .contains("\"scheme\":\"digest\",\"id\":\"me:", "\"id\":\"127.0.0.1\",\"permissions\":\"r\"");
        assertThat(send("POST /copies/copy?from=/source", "").statusCode()).isEqualTo(409);
        assertThat(send("POST /copies/source/child/copy?from=/source", "").statusCode())
                .isEqualTo(400);
        assertThat(server.sendAs("you:x", "POST /copies/stolen?from=/source", new byte[0])
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void aSearchFindsEachZnodeOnceInPages() throws Exception {
        for (String path : List.of("needle", "needle/a", "needle/a/Needle-2", "b", "b/c/needle3")) {
            send("POST /znodes/hay/" + path + "?parents=true", "");
        }

        List<String> found = new ArrayList<>();
        String after = "";
        do {
            HttpResponse<String> page = send("GET /search/hay?name=NEEDLE&limit=1" + after, "");
            Matcher path = Pattern.compile("/hay/[^\"]*").matcher(page.body().replaceFirst("(?s)\"visited.*", ""));
            while (path.find()) {
                found.add(path.group());
            }
            after = compact(page).contains("\"next\":null") ? "" : "&after=" + field(page, "next");
        } while (!after.isEmpty());

        assertThat(found).containsExactly("/hay/b/c/needle3", "/hay/needle", "/hay/needle/a/Needle-2");
    }

    @Test
    void anOperatorSeesAndEndsSessions() throws Exception {
        HttpResponse<String> opened = send("POST /leases", "");
        String session = field(opened, "session");
        send("PUT /znodes/owned?ephemeral=true", "", "Paddock-Lease", field(opened, "lease"));

        assertThat(send("GET /sessions", "").body()).contains(session);
        assertThat(compact(send("GET /sessions/" + session, ""))).contains("\"ephemerals\":[\"/owned\"]");
        assertThat(send("DELETE /sessions/" + session, "").statusCode()).isEqualTo(204);
        assertThat(send("GET /znodes/owned", "").statusCode()).isEqualTo(404);
        assertThat(send("DELETE /sessions/" + session, "").statusCode()).isEqualTo(404);
        assertThat(send("DELETE /sessions/x", "").statusCode()).isEqualTo(400);
    }

    @Test
    void theServerReportsItsFiguresAndSavesABackup() throws Exception {
        assertThat(compact(send("GET /servers", "")))
                .contains("\"answers\":true", "\"role\":\"standalone\"", "\"heapBytes\":", "\"elections\":[{");
        assertThat(compact(send("GET /watches/hay", ""))).contains("\"sessionCount\":0");

        assertThat(send("POST /backups", "").statusCode()).isEqualTo(202);

        Deadline.in(Duration.ofMinutes(1)).await("the backup is listed", () -> {
            try {
                return compact(send("GET /backups", "")).contains("\"name\":\"server-");
            } catch (IOException failed) {
                throw new IllegalStateException(failed);
            }
        });
    }

    @Test
    void aScriptThatAsksForThePasswordGetsNoChallenge() throws Exception {
        HttpResponse<String> asked = server.sendAs("", "GET /znodes/", new byte[0]);
        HttpResponse<String> quiet = server.sendAs("", "GET /znodes/", new byte[0], "X-Requested-With", "test");

        assertThat(asked.headers().firstValue("www-authenticate")).isPresent();
        assertThat(quiet.statusCode()).isEqualTo(401);
        assertThat(quiet.headers().firstValue("www-authenticate")).isEmpty();
    }

    @Test
    @Tag("long")
    void theExamplesInTheManualWork() throws Exception {
        String page = Files.readString(Path.of("..", "docs/data/http.md"));
        // A stream does not end by itself.
        StringBuilder script = new StringBuilder("""
                curl() {
                  case $1 in
                    -N) command curl -s -m 1 -w '%{http_code}\\n' "$@" -o /dev/null ;;
                    *) command curl -sS -w '%{http_code}\\n' "$@" -o /dev/null ;;
                  esac
                }
                """);
        BLOCK.matcher(page).results().forEach(block -> script.append(block.group(1)));
        List<String> expected =
                COMMAND.matcher(page).results().map(command -> command.group(1)).toList();

        Process shell = new ProcessBuilder(
                        "bash", "-c", script.toString().replace("127.0.0.1:8080", "127.0.0.1:" + server.port()))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        List<String> printed = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();

        assertThat(printed).isEqualTo(expected).hasSizeGreaterThan(10);
    }
}
