package io.paddock.server.http.api;

import static io.paddock.server.http.api.ApiServer.compact;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.backupfile.BackupCheck;
import io.paddock.backupfile.BackupReader;
import io.paddock.backupfile.ReadingRules;
import io.paddock.cluster.time.Deadline;
import io.paddock.path.ZnodePath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Subtrees, ACLs, revisions, backups, health and load over real sockets, with one server for all tests. */
@Tag("long")
class TreeRoutesTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final byte[] NOTHING = {};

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

    private static JsonNode get(String path) throws InterruptedException {
        return getAs("me:secret", path);
    }

    private static JsonNode getAs(String user, String path) throws InterruptedException {
        try {
            return Contract.JSON.readTree(
                    server.sendAs(user, "GET " + path, NOTHING).body());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static HttpResponse<String> sendJson(String request, String json) throws IOException, InterruptedException {
        return server.send(request, json.replace('\'', '"'), "Content-Type", "application/json");
    }

    private static JsonNode awaitPast(String path) throws InterruptedException {
        JsonNode reply = get(path);
        while (reply.has("reading")) {
            reply = get(path + "&reading=" + reply.get("reading").asString());
        }
        return reply;
    }

    @Test
    void thePastHasADeletedQueueWithItsAuthorAndItsLastNumber() throws Exception {
        server.send("PUT /znodes/gone", "old");
        String past = "/past/gone?at=" + get("/znodes/gone").get("zxid").asString();
        server.send("POST /znodes/gone/n?sequential=true", "");

        server.send("DELETE /znodes/gone?recursive=true", "");

        JsonNode log = awaitPast("/log/gone?limit=3");
        assertThat(log.findValuesAsString("operation")).containsExactly("create", "delete", "delete");
        assertThat(log.findValuesAsString("user")).containsOnly("me");
        assertThat(awaitPast(past).toString()).contains("\"data\":\"old\"", "\"nextSequence\":0");
        assertThat(awaitPast(past + "&forRestore=true").toString()).contains("\"nextSequence\":1");
        assertThat(awaitPast("/past/gone?at=1d").get("error").asString()).isEqualTo("NoNode");
        assertThat(awaitPast("/past/gone?at=0xffffffffffff").get("error").asString())
                .isEqualTo("OutOfReach");
        assertThat(get("/past/gone").get("error").asString()).isEqualTo("BadArguments");
    }

    @Test
    void theLogIsFilteredBeforeItsLimitApplies() throws Exception {
        server.send("PUT /znodes/filtered/db?parents=true", "");
        server.sendAs("Bob:other", "DELETE /znodes/filtered/db", NOTHING);
        server.send("PUT /znodes/filtered/busy", "");

        for (String filter : List.of("operation=delete,restore", "author=bo", "contains=/DB&author=127.0.0.1")) {
            assertThat(awaitPast("/log/filtered?limit=1&" + filter).findValuesAsString("operation"))
                    .as(filter)
                    .containsExactly("delete");
        }
        assertThat(awaitPast("/log/filtered?operation=delete&author=me").get("changes"))
                .isEmpty();
        assertThat(get("/log?operation=rm").get("message").asString()).contains("create, set, setAcl, delete");
        assertThat(get("/log?author=" + "x".repeat(257)).get("message").asString())
                .contains("at most 256 bytes");
    }

    @Test
    void previewsOfChildrenAreShortAndRespectAcls() throws Exception {
        server.send("PUT /znodes/previewed/a-long?parents=true", "x" + "é".repeat(500));
        server.send("PUT /znodes/previewed/b-large", "x".repeat(70_000));
        server.send("PUT /znodes/previewed/b-large/.provisioned", "{}");
        server.send("PUT /znodes/previewed/c-mine", "hunter2", "Paddock-Acl", "auth::cdrwa");

        JsonNode own = get("/znodes/previewed?children=previews");
        JsonNode strangers = getAs("bob:other", "/znodes/previewed?children=previews");

        assertThat(own.get("children").findValuesAsString("data")).containsExactly("x" + "é".repeat(99), "hunter2");
        assertThat(own.findValuesAsString("public")).containsExactly("true", "true", "false");
        assertThat(own.findValuesAsString("provisioned")).containsExactly("false", "true", "false");
        assertThat(strangers.at("/children/2")).hasToString("{\"name\":\"c-mine\",\"error\":\"NoAuth\"}");
    }

    @Test
    void aServerWithoutAPastNamesTheSetting(@TempDir Path other) throws Exception {
        try (ApiServer off = ApiServer.with(other, "paddock.pastHours=0")) {
            assertThat(off.send("GET /log", "").body()).contains("paddock.pastHours is 0");
            assertThat(other.resolve("past")).doesNotExist();
        }
    }

    @Test
    void aCopyAndAnImportKeepNullKindsNumbersAndClosedAcls() throws Exception {
        HttpResponse<String> imported = sendJson("POST /imports", """
                {'steps': [
                  {'create': '/full', 'data': null, 'nextSequence': 1200,
                   'acl': [{'scheme': 'world', 'id': 'anyone', 'permissions': 'r'}]},
                  {'create': '/full/box', 'kind': 'container'},
                  {'create': '/full/brief', 'kind': 'ttl', 'ttl': 3600000, 'nextSequence': 5}]}""");
        HttpResponse<String> copied = server.send("POST /copies/full-copy?from=/full&recursive=true", "");

        assertThat(List.of(imported, copied))
                .allSatisfy(reply -> assertThat(ApiServer.compact(reply)).contains("\"warnings\":[]"));
        JsonNode tree = get("/trees/full-copy");
        assertThat(tree.findValues("data")).map(JsonNode::stringValue).containsExactly(null, "", "");
        assertThat(tree.findValuesAsString("kind")).containsExactly("persistent", "container", "ttl");
        assertThat(tree.findValuesAsString("ttl")).containsExactly("3600000");
        assertThat(tree.findValuesAsString("nextSequence")).containsExactly("1200", "0", "5");
        assertThat(tree.findValuesAsString("permissions")).containsExactly("r", "cdrwa", "cdrwa");
        assertThat(server.send("POST /znodes/full-copy/brief/job-?sequential=true", "")
                        .body())
                .contains("job-0000000005");
    }

    @Test
    void anImportRaisesAHighNumberAtOnceAndNeverLowersIt() throws Exception {
        sendJson("POST /imports", "{'steps': [{'create': '/high', 'nextSequence': 100000000}]}");
        sendJson("POST /imports", "{'steps': [{'advance': '/high', 'nextSequence': 200000000}]}");
        sendJson("POST /imports", "{'steps': [{'advance': '/high', 'nextSequence': 7}]}");

        assertThat(server.send("POST /znodes/high/n?sequential=true", "").body())
                .contains("n0200000000");
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void anImportFailsIfItWouldLoseASequenceNumber(boolean isDryRun) throws Exception {
        HttpResponse<String> reply = sendJson(
                "POST /imports?dryRun=" + isDryRun, "{'steps': [{'create': '/dry', 'nextSequence': -2000000000}]}");

        assertThat(reply.statusCode()).isEqualTo(409);
        assertThat(reply.body()).contains("the next sequence number of /dry");
        assertThat(server.send("GET /znodes/dry", "").statusCode()).isEqualTo(404);
    }

    @Test
    void aTtlThatTheServerCannotKeepChangesNothing(@TempDir Path other) throws Exception {
        try (ApiServer off = ApiServer.with(other, "extendedTypesEnabled=false")) {
            String steps = "{\"steps\": [{\"create\": \"/brief\", \"kind\": \"ttl\", \"ttl\": 60000}]}";

            assertThat(List.of(
                            off.send("POST /imports", steps),
                            off.send("POST /znodes/brief/a?parents=true&ttl=60000", "")))
                    .allSatisfy(reply -> assertThat(reply.body()).contains("Unimplemented", "extendedTypesEnabled"));
            assertThat(off.send("GET /znodes/brief", "").statusCode()).isEqualTo(404);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            404 | {'create': '/missing/child'}
            403 | {'create': '/sealed/child'}
            403 | {'setAcl': '/sealed', 'acl': [{'scheme': 'auth', 'permissions': 'r'}]}
            400 | {'create': '/second', 'acl': [{'scheme': 'ip', 'id': 'nowhere', 'permissions': 'r'}]}
            400 | {'create': '/second', 'acl': []}
            400 | {'create': '/second', 'kind': 'ttl'}
            404 | {'advance': '/missing', 'nextSequence': 3}
            412 | {'delete': '/sealed', 'version': 7}
            """)
    void anImportAndItsDryRunFailAlikeBeforeTheFirstWrite(int status, String step) throws Exception {
        server.send("POST /znodes/sealed", "", "Paddock-Acl", "world:anyone:r");

        for (String request : List.of("POST /imports?dryRun=true", "POST /imports")) {
            HttpResponse<String> reply = sendJson(request, "{'steps': [{'create': '/first'}, " + step + "]}");

            assertThat(reply.statusCode()).isEqualTo(status);
            assertThat(ApiServer.compact(reply)).contains("\"step\":1");
            assertThat(server.send("GET /znodes/first", "").statusCode()).isEqualTo(404);
        }
    }

    /** The revisions, newest first, show the order of the writes. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            closed   | world:anyone:cdrwa | auth  | ''     | cdrwa | true
            readonly | world:anyone:cdrwa | auth  | ''     | r     | true
            opened   | auth::cdrwa        | world | anyone | r     | false
            """)
    void anImportNeverHasProtectedDataUnderAnOpenAcl(
            String name, String before, String scheme, String id, String permissions, boolean isProtecting)
            throws Exception {
        String path = "/both-" + name;
        server.send("POST /znodes" + path, "old", "Paddock-Acl", before);
        String steps = """
                {'steps': [{'set': '%s', 'data': 'new', 'version': %d},
                  {'setAcl': '%1$s', 'version': 0, 'acl': [{'scheme': '%s', 'id': '%s', 'permissions': '%s'}]}]}""";

        HttpResponse<String> outdated = sendJson("POST /imports", steps.formatted(path, 7, scheme, id, permissions));
        HttpResponse<String> reply = sendJson("POST /imports", steps.formatted(path, 0, scheme, id, permissions));

        assertThat(compact(outdated)).contains("BadVersion", "\"step\":0");
        assertThat(reply.statusCode()).as(reply.body()).isEqualTo(200);
        assertThat(get("/acls" + path).findValuesAsString("permissions")).containsExactly(permissions);
        assertThat(get("/znodes" + path).get("data").asString()).isEqualTo("new");
        Deadline.in(TIMEOUT)
                .await(
                        "the new data is recorded",
                        () -> get("/revisions" + path)
                                .findValuesAsString("change")
                                .contains("changed"));
        List<String> changes = get("/revisions" + path).findValuesAsString("change");
        assertThat(changes.subList(changes.indexOf("changed"), changes.size()).contains("aclChanged"))
                .as("the ACL precedes the data in %s", changes)
                .isEqualTo(isProtecting);
    }

    @Test
    void aTransactionThatOutgrowsItsJsonIsRejectedAsTooLong() throws Exception {
        String step = "{'create':'/" + "n".repeat(70) + "'}";

        HttpResponse<String> reply =
                sendJson("POST /transactions", "{'steps':[" + (step + ",").repeat(999) + step + "]}");

        assertThat(reply.statusCode()).isEqualTo(413);
    }

    @Test
    void everyWriteCanStoreNull() throws Exception {
        server.send("POST /znodes/nulls?nullData=true", "");
        sendJson("POST /transactions", """
                {'steps': [{'create': '/nulls/a', 'data': null}, {'create': '/nulls/b'}, {'set': '/nulls/b', 'data': null},
                  {'create': '/nulls/c'}]}""");
        server.send("PUT /znodes/nulls/c?nullData=true", "");

        assertThat(get("/trees/nulls").findValues("data")).hasSize(4).allMatch(JsonNode::isNull);
        assertThat(server.send("PUT /znodes/nulls?nullData=true", "text").statusCode())
                .isEqualTo(400);
    }

    @Test
    void aTreeHasExactlyTheZnodeAndItsDescendants() throws Exception {
        for (String path : List.of("t/a", "t/a/b/c", "t/a/b-", "t/a-b", "t/a0/x", "t/a.")) {
            server.send("PUT /znodes/" + path + "?parents=true", path);
        }

        JsonNode tree = get("/trees/t/a");

        assertThat(tree.get("znodes").findValuesAsString("path"))
                .containsExactly("/t/a", "/t/a/b", "/t/a/b-", "/t/a/b/c");
        assertThat(tree.at("/znodes/3/stat")).isEqualTo(get("/znodes/t/a/b/c").get("stat"));
        assertThat(tree.at("/znodes/3/data").asString()).isEqualTo("t/a/b/c");
        assertThat(get("/trees/t/none").get("error").asString()).isEqualTo("NoNode");
    }

    @Test
    void aTreeShowsOneMomentWhileTransactionsRun() throws Exception {
        server.send("PUT /znodes/bank/a?parents=true", "");
        server.send("PUT /znodes/bank/z/deep?parents=true", "");
        FutureTask<Void> writer = new FutureTask<>(() -> {
            for (int i = 0; i < 30; i++) {
                sendJson("POST /transactions", "{'steps': [{'set': '/bank/a'}, {'set': '/bank/z/deep'}]}");
            }
            return null;
        });
        new Thread(writer).start();

        do {
            JsonNode tree = get("/trees/bank");
            assertThat(tree.at("/znodes/1/stat/version")).isEqualTo(tree.at("/znodes/3/stat/version"));
            assertThat(Long.decode(tree.at("/znodes/1/stat/mzxid").asString()))
                    .isLessThanOrEqualTo(Long.decode(tree.get("zxid").asString()));
        } while (!writer.isDone());
        writer.get();
    }

    @Test
    void aTreeHidesDataDescendantsAndHashesAsAclsDo() throws Exception {
        server.send("PUT /znodes/mixed", "", "Paddock-Acl", "auth::cdrwa,world:anyone:r");
        server.send("PUT /znodes/mixed/closed", "secret", "Paddock-Acl", "auth::cdrwa");
        server.send("PUT /znodes/mixed/closed/open", "");

        JsonNode tree = getAs("you:x", "/trees/mixed");

        assertThat(tree.get("znodes").findValuesAsString("path")).containsExactly("/mixed", "/mixed/closed");
        assertThat(tree.at("/znodes/0/acl/0/id").asString()).isEqualTo("me:x");
        assertThat(tree.toString()).contains("NoAuth").doesNotContain("secret");
        assertThat(getAs("you:x", "/trees/mixed/closed").get("error").asString())
                .isEqualTo("NoAuth");
    }

    @Test
    void aTreeBeyondTheLimitIsRefusedAndABackupContainsIt() throws Exception {
        Random random = new Random(Long.getLong("paddock.seed", 1));
        byte[] data = new byte[90_000];
        for (int i = 0; i < 48; i++) {
            random.nextBytes(data);
            server.sendAs("me:secret", "PUT /znodes/large/" + i + "?parents=true", data);
        }

        assertThat(server.sendAtOnce(10, "GET /trees/large")).contains(413).isSubsetOf(413, 429);
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + server.port() + "/v1/backups/current"))
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString("me:secret".getBytes(StandardCharsets.UTF_8)))
                .build();
        for (int i = 0; i < 5; i++) {
            assertThat(server.sendAs("me:secret", "HEAD /backups/current", NOTHING)
                            .statusCode())
                    .isEqualTo(200);
        }
        Path file = HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofFile(folder.resolve("download")))
                .body();
        List<String> paths = new ArrayList<>();
        try (BackupReader backup = new BackupReader(Files.newInputStream(file), ReadingRules.ANY_SIZE)) {
            BackupCheck.run(backup, ZnodePath::isLegal, folder, znode -> paths.add(znode.path()));
        }
        assertThat(paths).contains("/", "/large/0", "/large/47");
        assertThat(getAs("you:x", "/backups/current").get("message").asString()).contains("only operators");
    }

    @Test
    void aDryRunShowsThatAnAclWouldLockTheCallerOut() throws Exception {
        server.send("PUT /znodes/guarded", "");
        String acl =
                "{'version': 0, 'acl': [{'scheme': 'digest', 'id': 'you', 'password': 'pw', 'permissions': 'ra'}]}";

        HttpResponse<String> tried = sendJson("PUT /acls/guarded?dryRun=true", acl);
        assertThat(compact(tried)).contains("\"granted\":\"\"").doesNotContain("\"pw\"");
        assertThat(get("/acls/guarded").get("granted").asString()).isEqualTo("cdrwa");

        assertThat(sendJson("PUT /acls/guarded", acl).body()).isEqualTo(tried.body());
        assertThat(getAs("you:pw", "/acls/guarded").get("granted").asString()).isEqualTo("ra");
        assertThat(sendJson("PUT /acls/guarded", acl).statusCode()).isEqualTo(403);
        assertThat(sendJson("PUT /acls/guarded?dryRun=true", acl).statusCode()).isEqualTo(403);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'acl': []}                                                                        | 400
            {'acl': ['world:anyone:r']}                                                        | 400
            {'acl': [{'scheme': 'world', 'id': 'anyone'}]}                                     | 400
            {'acl': [{'scheme': 'ip', 'id': 'nowhere', 'permissions': 'r'}]}                   | 400
            {'acl': [{'scheme': 'digest', 'id': 'me:x', 'permissions': 'r'}]}                  | 400
            {'acl': [{'scheme': 'ip', 'id': '10.0.0.7', 'password': 'a', 'permissions': 'r'}]} | 400
            {'acl': [{'scheme': 'auth', 'permissions': 'r'}], 'version': 7}                    | 412
            """)
    void aWrongAclChangesNothing(String body, int status) throws Exception {
        assertThat(sendJson("PUT /acls/?dryRun=true", body).statusCode()).isEqualTo(status);
        assertThat(sendJson("PUT /acls/", body).statusCode()).isEqualTo(status);
        assertThat(get("/acls/").get("version").asInt()).isZero();
    }

    @Test
    void pagesOfRevisionsHaveEachChangeOnceUntilAnAclHidesThem() throws Exception {
        for (int i = 0; i < 5; i++) {
            server.send("PUT /znodes/edited", "v" + i);
            // The recorded changes fill several files.
            server.send("PUT /znodes/edited/child", "x".repeat(40_000));
        }
        Deadline.in(TIMEOUT)
                .await(
                        "the last change is recorded",
                        () -> get("/revisions/edited?limit=1").toString().contains("v4"));

        List<String> found = new ArrayList<>();
        JsonNode page = get("/revisions/edited?limit=2");
        found.addAll(page.findValuesAsString("data"));
        while (!page.get("next").isNull()) {
            page = get("/revisions/edited?limit=2&after=" + page.get("next").asString());
            found.addAll(page.findValuesAsString("data"));
        }
        JsonNode ofStranger = getAs("you:x", "/revisions/edited");
        sendJson("PUT /acls/edited", "{'acl': [{'scheme': 'auth', 'permissions': 'cdrwa'}]}");

        assertThat(ofStranger.get("changes")).hasSize(5).noneMatch(change -> change.has("data"));
        assertThat(found).containsExactly("v4", "v3", "v2", "v1", "v0");
        assertThat(getAs("you:x", "/revisions/edited").get("changes")).isEmpty();
    }

    @Test
    void sessionsHaveTheAddressesOfTheirClients() throws Exception {
        get("/znodes/");

        assertThat(get("/sessions").findValuesAsString("address")).contains("127.0.0.1");
    }

    @Test
    void theHealthOfASingleServerAdvisesBackups() throws Exception {
        JsonNode health = get("/health");

        assertThat(health.get("serving").asBoolean()).isTrue();
        assertThat(health.get("spareServers").asInt()).isZero();
        assertThat(health.findValuesAsString("kind")).contains("backup-missing");
    }

    @Test
    void topHidesNamesBelowAClosedZnodeAlsoAfterItsDeletion() throws Exception {
        server.send("PUT /znodes/vault/hidden-name?parents=true", "", "Paddock-Acl", "auth::cdrwa");
        Deadline.in(TIMEOUT).await("the reads show", () -> {
            for (int i = 0; i < 20; i++) {
                get("/znodes/vault/hidden-name");
            }
            return get("/top").findValuesAsString("path").contains("/vault/hidden-name");
        });

        assertThat(getAs("you:x", "/top").toString()).contains("127.0.0.1").doesNotContain("hidden-name");
        server.send("DELETE /znodes/vault?recursive=true", "");
        assertThat(getAs("you:x", "/top").toString()).doesNotContain("hidden-name");
    }
}
