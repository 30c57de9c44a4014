package io.paddock.server.http.api;

import static io.paddock.server.http.api.ApiServer.compact;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The user {@code me} owns protected znodes. Every name and value that others must not see contains "hidden". */
class HiddenZnodesTest {

    private static final String OWN = "auth::cdrwa";
    private static final String STRANGER = "you:other";

    @TempDir
    static Path folder;

    private static ApiServer server;
    private static String lease;
    private static String session;

    @BeforeAll
    static void start() throws Exception {
        server = new ApiServer(folder);
        server.send("PUT /znodes/app", "");
        server.send("PUT /znodes/app/closed", "hidden-data", "Paddock-Acl", OWN);
        server.send("PUT /znodes/app/closed/hidden-name", "");
        server.send("PUT /znodes/app/readable", "", "Paddock-Acl", OWN + ",world:anyone:r");
        HttpResponse<String> opened = server.send("POST /leases?timeout=40000", "");
        lease = field(opened, "lease");
        session = field(opened, "session");
        for (String path : new String[] {"/app/shown", "/app/closed/hidden-1", "/app/closed/hidden-name/deep"}) {
            server.send("PUT /znodes" + path + "?ephemeral=true", "", "Paddock-Lease", lease);
        }
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "GET /znodes/app/closed,403",
        "GET /znodes/app/closed?encoding=none&children=names,403",
        "GET /znodes/app?children=data,200",
        "GET /znodes/app?children=previews,200",
        "GET /znodes/app/closed?children=previews,403",
        "GET /matches/?text=e&values=true,200",
        "GET /queues/,200",
        "GET /listings/app,200",
        "GET /exports/app,403",
        "GET /search/?name=e,200",
        "GET /search/app/closed?name=e,200",
        "GET /acls/app/closed,403",
        "GET /watches/app/closed,403",
        "POST /copies/copy?from=/app/closed,403",
        "POST /copies/copy?from=/app&recursive=true,403"
    })
    void aStrangerSeesNeitherDataNorNamesOfAProtectedZnode(String request, int status) throws Exception {
        HttpResponse<String> reply = asStranger(request);

        assertThat(reply.statusCode()).isEqualTo(status);
        assertThat(reply.body()).doesNotContain("hidden");
    }

    @Test
    void aSessionShowsOnlyThePathsThatTheCallerCouldList() throws Exception {
        assertThat(compact(asStranger("GET /sessions/" + session)))
                .contains("\"ephemeralCount\":3", "\"ephemerals\":[\"/app/shown\"]");
        assertThat(server.send("GET /sessions/" + session, "").body()).contains("hidden-1", "hidden-name/deep");
    }

    @Test
    void aLeaseDoesNotPassOnThePermissionsOfItsOwner() throws Exception {
        assertThat(asStranger("GET /znodes/app/closed", "Paddock-Lease", lease).statusCode())
                .isEqualTo(403);
    }

    @Test
    void aReaderGetsNoHashOfAPassword() throws Exception {
        assertThat(compact(asStranger("GET /acls/app/readable"))).contains("\"id\":\"me:x\"");
        assertThat(asStranger("POST /copies/copy?from=/app/readable").statusCode())
                .isEqualTo(403);
    }

    @Test
    void anAclComesWithThePermissionsOfTheCaller() throws Exception {
        assertThat(compact(asStranger("GET /acls/app/readable")))
                .contains("\"granted\":\"r\",\"grantedOnParent\":\"cdrwa\"");
        assertThat(compact(asStranger("GET /acls/app/closed/hidden-name")))
                .contains("\"granted\":\"cdrwa\",\"grantedOnParent\":\"\"");
    }

    @Test
    void aStrangerIsNoOperatorAndLearnsTheSetting() throws Exception {
        assertThat(compact(server.send("GET /login", ""))).contains("\"super\":false,\"operator\":true");
        assertThat(compact(asStranger("GET /login"))).contains("\"super\":false,\"operator\":false");
        for (String request : new String[] {"DELETE /sessions/" + session, "POST /backups"}) {
            HttpResponse<String> refusal = asStranger(request);

            assertThat(refusal.statusCode()).isEqualTo(403);
            assertThat(refusal.body()).contains("NoAuth", "paddock.operators");
        }
    }

    @Test
    void aServerThatRefusesBackupsNamesTheSetting(@TempDir Path other) throws Exception {
        try (ApiServer strict = ApiServer.with(other, "admin.snapshot.enabled=false")) {
            assertThat(compact(strict.send("GET /login", ""))).contains("\"snapshotEnabled\":false");
            assertThat(strict.send("POST /backups", "").body()).contains("NoAuth", "admin.snapshot.enabled");
        }
    }

    @Test
    void aServerThatEnforcesAnotherSchemeRefusesEveryRoute(@TempDir Path other) throws Exception {
        try (ApiServer strict = ApiServer.with(
                other,
                "enforce.auth.enabled=true",
                "enforce.auth.schemes=x509",
                "client.portUnification=true",
                "ssl.trustStore.location=src/test/resources/io/paddock/server/security/tls/identity.pem",
                "ssl.keyStore.location=src/test/resources/io/paddock/server/security/tls/identity.pem")) {
            for (ApiOperation operation : new Routes().operations()) {
                String path = operation.template().replace("/v1", "").replaceFirst("\\{.*", "0x1");

                assertThat(strict.send(operation.method() + " " + path, "").statusCode())
                        .as(operation.name())
                        .isEqualTo(401);
            }
        }
    }

    private static HttpResponse<String> asStranger(String request, String... headers) throws Exception {
        return server.sendAs(STRANGER, request, new byte[0], headers);
    }

    private static String field(HttpResponse<String> reply, String name) {
        return compact(reply).replaceFirst(".*\"" + name + "\":\"([^\"]*)\".*", "$1");
    }
}
