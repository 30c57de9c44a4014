package io.paddock.server.http.api;

import static io.paddock.server.http.api.ApiServer.compact;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.http.EventStream;
import io.paddock.cluster.http.EventStream.Event;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The change feed of one server. */
class ChangeStreamTest {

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

    private static EventStream follow(String user, String path, String lastEventId) throws IOException {
        return EventStream.open(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()), user, path, lastEventId);
    }

    private static void send(String request, String body, String... headers) throws Exception {
        assertThat(server.send(request, body, headers).statusCode()).isBetween(200, 299);
    }

    /** Returns the next changes without their times and zxids. */
    private static List<String> changes(EventStream stream, int count) throws IOException {
        List<String> changes = new ArrayList<>();
        while (changes.size() < count) {
            Event event = stream.next().orElseThrow();
            if (event.name().isEmpty()) {
                changes.add(event.data().replaceAll("\"(zxid|time)\":[^,}]*,?", ""));
            }
        }
        return changes;
    }

    @Test
    void eachKindOfChangeHasItsEvent() throws Exception {
        send("POST /znodes/kinds", "0");
        try (EventStream stream = follow("me:secret", "/kinds", "")) {
            assertThat(stream.next().orElseThrow().name()).isEqualTo("position");
            send("PUT /znodes/kinds", "1");
            send("PUT /znodes/kinds2", "of another znode");
            HttpResponse<String> opened = server.send("POST /leases", "");
            String lease = compact(opened).replaceAll(".*\"lease\":\"([^\"]*)\".*", "$1");
            send("POST /znodes/kinds/a?ephemeral=true", "\u0001\"é\n", "Paddock-Lease", lease);
            send("DELETE /leases", "", "Paddock-Lease", lease);
            String steps = """
                    {"steps": [{"create": "/kinds/b", "data": "/w==", "encoding": "base64"},
                     {"set": "/kinds/b", "data": "x"}, {"check": "/kinds"}, {"delete": "/kinds/b"}]}
                    """;
            send("POST /transactions", steps, "Content-Type", "application/json");
            send("POST /znodes/kinds/c/d?parents=true", "");
            send("DELETE /znodes/kinds?recursive=true", "");

            List<String> changes = changes(stream, 11);

            assertThat(changes.get(1)).matches(".*\"ephemeralOwner\":\"0x[1-9a-f][0-9a-f]*\".*");
            assertThat(changes.stream().map(change -> change.replaceAll("\"ephemeralOwner\":[^,]*,", "")))
                    .containsExactly(
                            "{\"change\":\"changed\",\"path\":\"/kinds\",\"version\":1,\"data\":\"1\",\"encoding\":\"text\"}",
                            "{\"change\":\"created\",\"path\":\"/kinds/a\",\"version\":0,"
                                    + "\"data\":\"\\u0001\\\"é\\n\",\"encoding\":\"text\"}",
                            "{\"change\":\"deleted\",\"path\":\"/kinds/a\",}",
                            "{\"change\":\"created\",\"path\":\"/kinds/b\",\"version\":0,\"data\":\"/w==\",\"encoding\":\"base64\"}",
                            "{\"change\":\"changed\",\"path\":\"/kinds/b\",\"version\":1,\"data\":\"x\",\"encoding\":\"text\"}",
                            "{\"change\":\"deleted\",\"path\":\"/kinds/b\",}",
                            "{\"change\":\"created\",\"path\":\"/kinds/c\",\"version\":0,\"data\":\"\",\"encoding\":\"text\"}",
                            "{\"change\":\"created\",\"path\":\"/kinds/c/d\",\"version\":0,\"data\":\"\",\"encoding\":\"text\"}",
                            "{\"change\":\"deleted\",\"path\":\"/kinds/c/d\",}",
                            "{\"change\":\"deleted\",\"path\":\"/kinds/c\",}",
                            "{\"change\":\"deleted\",\"path\":\"/kinds\",}");
        }
    }

    @Test
    void aReaderResumesAfterItsLastEventEvenWithinATransaction() throws Exception {
        String zxid =
                compact(server.send("GET /znodes/?encoding=none", "")).replaceAll(".*\"zxid\":\"(\\w+)\".*", "$1");
        String steps =
                "{\"steps\": [{\"create\": \"/resume\"}, {\"create\": \"/resume/a\"}, {\"create\": \"/resume/b\"}]}";
        send("POST /transactions", steps, "Content-Type", "application/json");
        List<Event> events = new ArrayList<>();
        try (EventStream stream = follow("me:secret", "/resume?since=" + zxid, "")) {
            for (int i = 0; i < 4; i++) {
                events.add(stream.next().orElseThrow());
            }
        }

        // The header wins over the parameter, because browsers keep the URL.
        try (EventStream stream =
                follow("me:secret", "/resume?since=" + zxid, events.get(2).id())) {
            assertThat(stream.next().orElseThrow().id()).isEqualTo(events.get(2).id());
            assertThat(stream.next()).contains(events.get(3));
        }
        assertThat(events.get(0).id()).isEqualTo(zxid);
        assertThat(events.subList(1, 4))
                .extracting(event -> event.id().replaceAll(".*\\.", ""))
                .containsExactly("1", "2", "3");
    }

    @Test
    void onlyATrustedReaderGetsAValueThatWasDeletedLongAgo(@TempDir Path own) throws Exception {
        try (ApiServer aged = ApiServer.withProperty(own, "io.paddock.feedResumeMs", "0")) {
            InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), aged.port());
            String since = "?since="
                    + compact(aged.send("GET /znodes/?encoding=none", "")).replaceAll(".*\"zxid\":\"(\\w+)\".*", "$1");
            aged.send("POST /znodes/password", "hunter2");
            aged.send("DELETE /znodes/password", "");

            try (EventStream operator = EventStream.open(address, "me:secret", "/password" + since, "")) {
                assertThat(changes(operator, 2).get(0)).contains("hunter2");
            }
            HttpResponse<String> refusal = aged.sendAs("you:x", "GET /changes/password" + since, new byte[0]);
            assertThat(refusal.statusCode()).isEqualTo(410);
            assertThat(refusal.body()).contains("only a trusted operator");
            try (EventStream ofQuietPath = EventStream.open(address, "you:x", "/quiet" + since, "")) {
                assertThat(ofQuietPath.next().orElseThrow().name()).isEqualTo("position");
            }
        }
    }

    @Test
    void aReaderSeesOnlyChangesOfZnodesThatItMayRead() throws Exception {
        try (EventStream stranger = follow("you:guess", "/secrets", "");
                EventStream owner = follow("me:secret", "/secrets", "")) {
            send("POST /znodes/secrets", "", "Paddock-Acl", "auth::cdrwa");
            send("POST /znodes/secrets/a", "mine", "Paddock-Acl", "auth::cdrwa");
            send("DELETE /znodes/secrets/a", "");
            send("POST /znodes/secrets/b", "everybody's");

            assertThat(changes(stranger, 1).get(0)).contains("/secrets/b");
            assertThat(changes(owner, 4).get(1)).contains("/secrets/a", "mine");
        }
    }

    @Test
    void aReaderOfDeletedChangesMustReadTheTreeAgain() throws Exception {
        String data = "x".repeat(ApiServer.DATA_BYTES_MAX * 9 / 10);
        for (int i = 0; i < 15; i++) {
            send("PUT /znodes/long", data);
        }

        Deadline.in(Duration.ofMinutes(1)).await("the first changes are deleted", () -> {
            try (EventStream stream = follow("me:secret", "/?since=0x0", "")) {
                return stream.status() == 410;
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        });
        assertThat(compact(server.send("GET /changes/?since=0x0", ""))).contains("\"error\":\"ChangesGone\"");
    }

    @Test
    void aPositionOfAnotherHistoryIsGoneAlthoughThisOneHasReachedIt(@TempDir Path otherFolder) throws Exception {
        String foreign;
        try (ApiServer other = new ApiServer(otherFolder)) {
            foreign = field(other, "history");
        }
        String since = "/?since=" + field(server, "zxid") + "&history=";

        try (EventStream own = follow("me:secret", since + field(server, "history"), "");
                EventStream lost = follow("me:secret", since + foreign, "")) {
            assertThat(own.status()).isEqualTo(200);
            assertThat(lost.status()).isEqualTo(410);
        }
    }

    private static String field(ApiServer from, String name) throws Exception {
        return compact(from.send("GET /znodes/?encoding=none", "")).replaceAll(".*\"" + name + "\":\"(\\w+)\".*", "$1");
    }

    @ParameterizedTest
    @CsvSource({
        "7, 400, BadArguments",
        "0x1.x, 400, BadArguments",
        "0x7000000001, 410, ChangesGone",
        "'', 401, AuthFailed"
    })
    void aRequestThatCannotBeServedIsRefused(String since, int status, String error) throws Exception {
        String user = since.isEmpty() ? "" : "me:secret";
        HttpResponse<String> reply = server.sendAs(user, "GET /changes/?since=" + since, new byte[0]);

        assertThat(reply.statusCode()).isEqualTo(status);
        assertThat(compact(reply)).contains("\"error\":\"" + error + "\"");
    }
}
