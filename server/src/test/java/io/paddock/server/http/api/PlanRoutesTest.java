package io.paddock.server.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The operations on whole subtrees: exports, plans, restores, ACLs, searches and listings. */
final class PlanRoutesTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String MINE = "{\"acl\": [{\"scheme\": \"auth\", \"id\": \"\", \"permissions\": \"cdrwa\"}]}";

    @TempDir
    private static Path directory;

    private static ApiServer server;

    @BeforeAll
    static void start() throws Exception {
        server = new ApiServer(directory);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static JsonNode ok(String request, String body) throws IOException, InterruptedException {
        HttpResponse<String> reply = server.send(request, body);
        while (reply.statusCode() == 202) {
            reply = server.send(
                    request + "&reading="
                            + JSON.readTree(reply.body()).get("reading").asString(),
                    body);
        }
        assertThat(reply.statusCode()).as(reply.body()).isLessThan(300);
        return JSON.readTree(reply.body());
    }

    private static HttpResponse<String> asStranger(String request, String body)
            throws IOException, InterruptedException {
        return server.sendAs("stranger:x", request, body.getBytes(StandardCharsets.UTF_8));
    }

    private static String fingerprint(String request, String body) throws IOException, InterruptedException {
        return ok(request, body).get("fingerprint").asString();
    }

    private static JsonNode apply(String request, String body) throws IOException, InterruptedException {
        return ok(request + "&approve=" + fingerprint(request, body), body);
    }

    private static void plant(String root, String source) throws IOException, InterruptedException {
        apply("POST /plans?root=" + root, source);
    }

    private static String children(int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> String.format(Locale.ROOT, "n%04d: v%d\n", number, number))
                .collect(Collectors.joining());
    }

    private static String export(String root) throws IOException, InterruptedException {
        return ok("GET /exports" + root, "").get("text").asString();
    }

    private static List<String> paths(JsonNode matches) {
        return matches.get("paths").valueStream().map(JsonNode::asString).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"yaml", "json"})
    void anExportOfManyZnodesAndALongValueReturnsToItsPlace(String format) throws Exception {
        String root = "/" + format + "/exp";
        plant("/" + format, "{$data: parent, $acl: 'auth::cdrwa'}");
        plant(root, children(1201) + "ttl: {$ttl: 3600000, $acl: 'auth::cdrwa', $sequence: 7}\n$exact: true");
        byte[] value = new byte[ApiServer.DATA_BYTES_MAX * 9 / 10];
        new Random(1).nextBytes(value);
        server.sendAs("me:secret", "PUT /znodes" + root + "/long", value);
        String before = export("/" + format);
        String file =
                ok("GET /exports" + root + "?format=" + format, "").get("text").asString();
        ok("DELETE /znodes" + root + "?recursive=true", "");

        JsonNode plan = apply("POST /plans?format=" + format, file);

        assertThat(plan.get("root").asString()).isEqualTo(root);
        assertThat(plan.get("changes").size()).isGreaterThan(1203);
        assertThat(export("/" + format).replace("$sequence: 2\n", "")).isEqualTo(before);
    }

    /** Returns the steps that create so many children, with long names, binary values and their own ACLs. */
    private static String heavyChildren(String parent, int from, int count) {
        Random random = new Random(from);
        return IntStream.range(from, from + count)
                .mapToObj(number -> {
                    byte[] value = new byte[180];
                    random.nextBytes(value);
                    return String.format(
                            Locale.ROOT,
                            """
                            {"create": "%s/%s%05d", "data": "%s", "encoding": "base64", "acl": [
                              {"scheme": "auth", "id": "", "permissions": "cdrwa"},
                              {"scheme": "ip", "id": "10.0.%d.%d", "permissions": "r"}]}""",
                            parent,
                            "long: ä".repeat(16),
                            number,
                            Base64.getEncoder().encodeToString(value),
                            number / 256,
                            number % 256);
                })
                .collect(Collectors.joining(",", "{\"steps\": [", "]}"));
    }

    private static String withoutNumbers(String export) {
        return export.replaceAll(" *\\$sequence: \\d+\n", "");
    }

    @Test
    void anExportAtTheLimitReturnsAndALargerOneNamesTheCommandOfTheShell() throws Exception {
        plant("/full", "{}");
        for (int from = 0; from < 9999; from += 101) {
            ok("POST /imports", heavyChildren("/full", from, 101));
        }
        String yaml = export("/full");
        String json = ok("GET /exports/full?format=json", "").get("text").asString();
        ok("DELETE /znodes/full?recursive=true", "");
        apply("POST /plans?format=json", json);
        assertThat(withoutNumbers(export("/full")).equals(withoutNumbers(yaml))).isTrue();
        assertThat(ok("POST /plans?prune=true", yaml).get("changes").findValuesAsString("change"))
                .isSubsetOf("set_sequence");

        ok("POST /imports", heavyChildren("/full", 9999, 101));
        assertThat(server.send("GET /exports/full", "").body()).contains("10,000 znodes", "export /full FILE");
        assertThat(server.send("POST /plans", yaml).body()).contains("nothing was changed", "apply FILE --root /full");
    }

    @Test
    void aPlanChecksManyAclsInFewRequestsAndStillFindsAnInvalidOne() throws Exception {
        String source = IntStream.range(0, 1000)
                .mapToObj(number -> "n" + number + ": {$acl: 'digest:user" + number + ":" + "h".repeat(28) + ":r'}\n")
                .collect(Collectors.joining());
        long before = Long.decode(ok("GET /trees/zookeeper", "").get("zxid").asString());

        ok("POST /plans?root=/users", source);
        long after = Long.decode(ok("GET /trees/zookeeper", "").get("zxid").asString());
        HttpResponse<String> invalid = server.send("POST /plans?root=/users", "a: {$acl: 'ip:nowhere:r'}\n" + source);

        assertThat(after - before).isLessThan(200);
        assertThat(invalid.statusCode()).isBetween(400, 499);
        assertThat(invalid.body()).contains("/users/a");
    }

    @Test
    void anApprovalAppliesOnlyThePlanThatWasReviewedAndOnlyOnce() throws Exception {
        plant("/reviewed", "{a: old, job: one}");
        String request = "POST /plans?root=/reviewed&prune=true";
        String outdated = fingerprint(request, "a: new");
        ok("DELETE /znodes/reviewed/job", "");
        ok("PUT /znodes/reviewed/job", "one");

        int ofOutdated = server.send(request + "&approve=" + outdated, "a: new").statusCode();
        String current = fingerprint(request, "a: new");
        int ofOtherFile =
                server.send(request + "&approve=" + current, "a: other").statusCode();
        String untouched = export("/reviewed");
        ok(request + "&approve=" + current, "a: new");
        int ofRepeated = server.send(request + "&approve=" + current, "a: new").statusCode();

        assertThat(List.of(ofOutdated, ofOtherFile, ofRepeated)).containsOnly(412);
        assertThat(untouched).contains("old", "job");
        assertThat(export("/reviewed")).contains("new").doesNotContain("job");
    }

    @Test
    void aResentApprovalDoesNotDenyThatThePlanWasApplied() throws Exception {
        String request = "POST /plans?root=/resent&approve=" + fingerprint("POST /plans?root=/resent", "a: b");

        HttpResponse<String> first = server.send(request, "a: b", "X-Send-Once", "one");
        HttpResponse<String> copy = server.send(request, "a: b", "X-Send-Once", "one");
        HttpResponse<String> other = server.send(request, "a: b", "X-Send-Once", "two");
        HttpResponse<String> tooLong = server.send(request, "a: b", "X-Send-Once", "x".repeat(65));

        assertThat(List.of(first, copy, other, tooLong))
                .map(HttpResponse::statusCode)
                .containsExactly(200, 409, 412, 400);
        assertThat(copy.body()).contains("Resent", "may have been executed");
    }

    @Test
    void thePlannerHasOnlyThePermissionsOfItsCallerAndNoneOfTheServer() throws Exception {
        plant("/guarded", "{closed: {$data: hunter2, $acl: 'auth::cdrwa'}, fixed: {$acl: 'world:anyone:r'}}");
        Path file = Files.writeString(directory.resolve("own.txt"), "hunter2");

        List<HttpResponse<String>> denied = List.of(
                asStranger("GET /exports/guarded", ""),
                asStranger("POST /plans?root=/guarded", "a: b"),
                asStranger("POST /plans?root=/guarded/fixed", "$data: b"),
                asStranger("POST /restores/guarded?at=0s", ""),
                asStranger("PUT /subtree-acls/guarded", MINE));
        HttpResponse<String> ofFile = server.send("POST /plans?root=/file", "$secret: '@" + file + "'");

        assertThat(denied)
                .allMatch(reply -> reply.statusCode() == 403)
                .noneMatch(reply -> reply.body().contains("hunter2"));
        assertThat(ofFile.statusCode()).isEqualTo(400);
        assertThat(ok("GET /acls/guarded", "").get("version").asInt()).isZero();
        assertThat(paths(JSON.readTree(
                        asStranger("GET /matches/?text=hunter2&values=true", "").body())))
                .isEmpty();
    }

    @Test
    void aPlanNeedsARootAndWarnsOfAnotherOne() throws Exception {
        HttpResponse<String> without = server.send("POST /plans", "a: b");
        JsonNode moved = ok("POST /plans?root=/there", "{$source: {root: /here}, a: b}");
        HttpResponse<String> reserved = server.send("POST /plans?root=/zookeeper", "a: b");

        assertThat(without.body()).contains("does not name its root");
        assertThat(moved.get("warnings").toString()).contains("belongs to /here");
        assertThat(reserved.body()).contains("is protected");
    }

    @Test
    void aPlanIsRejectedBeforeItRepeatsALongRootOrUserTooOften() throws Exception {
        byte[] forCaller = ("$subtreeAcl: '" + "auth::r,".repeat(99) + "auth::r'\n" + children(100))
                .getBytes(StandardCharsets.UTF_8);

        List<HttpResponse<String>> replies = List.of(
                server.send("POST /plans", "$source: {root: /" + "r".repeat(10_000) + "}\n" + children(1000)),
                server.send("POST /plans", "$source: {root: " + "/r".repeat(3000) + "}\na: b"),
                server.sendAs("u".repeat(1000) + ":x", "POST /plans?root=/caller", forCaller));

        assertThat(replies).allMatch(reply -> reply.body().contains("too large for this server"));
    }

    @Test
    void aRestoreBringsBackASubtreeThatWasDeletedZnodeByZnode() throws Exception {
        plant("/past", "{a: {b: one, c: {$acl: 'auth::cdrwa'}}}");
        String before = export("/past/a");
        String zxid = ok("GET /trees/past", "").get("zxid").asString();
        for (String path : List.of("/a/b", "/a/c", "/a")) {
            ok("DELETE /znodes/past" + path, "");
        }

        apply("POST /restores/past/a?at=" + zxid, "");

        assertThat(export("/past/a").replaceAll("\\$sequence: \\d+\n", "")).isEqualTo(before);
    }

    @Test
    void oneAclProtectsEveryZnodeOfASubtree() throws Exception {
        plant("/shield", children(450) + "own: {$acl: 'auth::cdrwa,ip:10.0.0.1:r', deep: x}\n$exact: true");

        JsonNode planned = ok("PUT /subtree-acls/shield?dryRun=true", MINE);
        int beforeIt = asStranger("GET /znodes/shield/own/deep", "").statusCode();
        JsonNode written = ok("PUT /subtree-acls/shield", MINE);

        assertThat(planned.get("changed").asInt()).isEqualTo(453);
        assertThat(planned.get("warnings").toString()).contains("own ACL of /shield/own");
        assertThat(beforeIt).isEqualTo(200);
        assertThat(written.get("complete").asBoolean()).isTrue();
        assertThat(ok("PUT /subtree-acls/shield?dryRun=true", MINE)
                        .get("changed")
                        .asInt())
                .isZero();
        assertThat(asStranger("GET /znodes/shield/own/deep", "").statusCode()).isEqualTo(403);
    }

    @Test
    void aSearchFindsPathsAndValuesAndSaysWhenItHasStopped() throws Exception {
        plant("/hay", "{db: {host: Needle.example, port: 1}, needle: {below: x}}");

        assertThat(paths(ok("GET /matches/hay?text=needle", ""))).containsExactly("/hay/needle");
        assertThat(paths(ok("GET /matches/hay?text=db/ho", ""))).containsExactly("/hay/db/host");
        assertThat(paths(ok("GET /matches/hay?text=needle&values=true", "")))
                .containsExactlyInAnyOrder("/hay/needle", "/hay/db/host");
        assertThat(ok("GET /matches/hay?text=needle&values=true&limit=2", "")
                        .get("complete")
                        .asBoolean())
                .isTrue();
        assertThat(ok("GET /matches/hay?text=needle&values=true&limit=1", "")
                        .get("complete")
                        .asBoolean())
                .isFalse();
    }

    @Test
    void aListingHasPositionsAndCountsWhatItsFilterMatches() throws Exception {
        plant("/list", children(120));

        assertThat(page("limit=2")).isEqualTo("0 of 120: [n0000, n0001]");
        assertThat(page("limit=2&offset=119")).isEqualTo("119 of 120: [n0119]");
        assertThat(page("limit=1&start=n005")).isEqualTo("50 of 120: [n0050]");
        assertThat(page("limit=2&contains=N011&offset=1")).isEqualTo("1 of 10: [n0111, n0112]");
        assertThat(page("offset=500")).isEqualTo("120 of 120: []");
    }

    private static String page(String query) throws IOException, InterruptedException {
        JsonNode page = ok("GET /listings/list?" + query, "");
        return page.get("offset") + " of " + page.get("count") + ": "
                + page.get("children").findValuesAsString("name");
    }
}
