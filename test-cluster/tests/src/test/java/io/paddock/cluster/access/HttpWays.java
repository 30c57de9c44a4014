package io.paddock.cluster.access;

import static io.paddock.cluster.access.GuardedServer.KAFKA;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.access.Way.Gate;
import io.paddock.cluster.access.Way.Seen;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.RawClient;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import tools.jackson.databind.ObjectMapper;

/** The rows for the routes of the HTTP API and for the other pages on its port. */
final class HttpWays {

    private static final List<String> ADMIN_PAGES = List.of(
            "configuration",
            "connection_stat_reset",
            "connections",
            "digests",
            "dirs",
            "dump",
            "environment",
            "get_trace_mask",
            "hash",
            "is_read_only",
            "last_snapshot",
            "leader",
            "monitor",
            "observer_connection_stat_reset",
            "observers",
            "raft",
            "ruok",
            "server_stats",
            "set_trace_mask",
            "stat_reset",
            "stats",
            "voting_view",
            "watch_summary",
            "watches",
            "watches_by_path",
            "zabstate");

    private HttpWays() {}

    /** Returns the value of the variable in a route, followed by parameters. */
    private interface Target {
        String in(GuardedServer server) throws KeeperException, InterruptedException;
    }

    static List<Way> all() {
        return Stream.of(znodes(), subtrees(), trees(), sessions(), clients(), tenants(), pages(), commands())
                .flatMap(List::stream)
                .toList();
    }

    /** A tenant would change the tree for the other rows, so an operator gets as far as the missing one. */
    private static List<Way> tenants() {
        List<Way> ways = new ArrayList<>(List.of(route("GET /v1/tenants", Who.TRUSTED_OPERATORS, server -> "")));
        for (String line : List.of(
                "GET tenants", "POST tenants", "PUT tenants", "DELETE tenants", "POST rotations", "DELETE rotations")) {
            String route = line.replace(" ", " /v1/");
            ways.add(new Way(
                    "route " + route + "/{tenant}", Gate.HTTP_LOGIN, Who.TRUSTED_OPERATORS, (caller, server) -> {
                        HttpResponse<String> reply = server.http(caller)
                                .send(
                                        request(caller, server, route + "/-", line.startsWith("P") ? "{}" : "")
                                                .build(),
                                        HttpResponse.BodyHandlers.ofString());
                        assertThat(reply.statusCode()).as(reply.body()).isIn(400, 401, 403, 404);
                        return new Seen(reply.statusCode() == 400 || reply.statusCode() == 404, reply.body());
                    }));
        }
        return ways;
    }

    private static List<Way> znodes() {
        return List.of(
                route("GET /v1/znodes/{path}", Who.READERS, server -> KAFKA).showingSecret(),
                route(
                        "GET /v1/znodes/{path}, with the data of children",
                        Who.USERS_OF_ROOT,
                        server -> "/?children=data&limit=10"),
                route("PUT /v1/znodes/{path}", Who.OWNERS, GuardedServer::plant),
                route("POST /v1/znodes/{path}", Who.OWNERS, server -> server.plant() + "/c"),
                route("DELETE /v1/znodes/{path}", Who.OWNERS, GuardedServer::plant),
                route("DELETE /v1/znodes/{path}, recursive", Who.OWNERS, server -> server.plant() + "?recursive=true"),
                route("GET /v1/znodes/{path}, a reserved one", Who.OPERATORS, server -> "/zookeeper/paddock/restore"),
                route("GET /v1/acls/{path}", Who.READERS, server -> KAFKA),
                route(
                        "POST /v1/copies/{path}",
                        Who.OWNERS,
                        server -> server.mark(server.plant()) + "/copy?from=" + server.plant()),
                new Way(
                        "route GET /v1/search/{path}",
                        Gate.HTTP_LOGIN,
                        Who.READERS,
                        (caller, server) -> containing(
                                KAFKA + "/controller",
                                send(caller, server, "GET /v1/search" + KAFKA + "?name=control", ""))),
                new Way(
                        "route POST /v1/transactions",
                        Gate.HTTP_LOGIN,
                        Who.OWNERS,
                        (caller, server) -> send(
                                caller,
                                server,
                                "POST /v1/transactions",
                                "{\"steps\":[{\"delete\":\"" + server.plant() + "\"}]}")),
                new Way(
                        "route POST /v1/imports",
                        Gate.HTTP_LOGIN,
                        Who.OWNERS,
                        (caller, server) -> send(
                                caller,
                                server,
                                "POST /v1/imports",
                                "{\"steps\":[{\"delete\":\"" + server.plant() + "\"}]}")),
                new Way("route GET /v1/changes/{path}", Gate.HTTP_LOGIN, Who.READERS, HttpWays::changes)
                        .showingSecret());
    }

    private static List<Way> subtrees() {
        String acl = "{\"acl\":[{\"scheme\":\"world\",\"id\":\"anyone\",\"permissions\":\"r\"}]}";
        return List.of(
                route("GET /v1/exports/{path}", Who.READERS, server -> KAFKA + "?open=true")
                        .showingSecret(),
                route("GET /v1/matches/{path}", Who.READERS, server -> KAFKA + "?text=e&values=true"),
                route("GET /v1/queues/{path}", Who.READERS, server -> KAFKA),
                route("GET /v1/listings/{path}", Who.READERS, server -> KAFKA),
                new Way("route POST /v1/restores/{path}", Gate.HTTP_LOGIN, Who.TRUSTED_OPERATORS, HttpWays::restore),
                new Way(
                        "route PUT /v1/subtree-acls/{path}",
                        Gate.HTTP_LOGIN,
                        Who.OWNERS,
                        (caller, server) ->
                                send(caller, server, "PUT /v1/subtree-acls" + server.plant() + "?dryRun=true", acl)),
                new Way("route POST /v1/plans", Gate.HTTP_LOGIN, Who.OWNERS, HttpWays::applyPlan));
    }

    /** A restore also needs the permissions on its subtree, so an operator gets as far as the missing one. */
    private static Seen restore(Caller caller, GuardedServer server) throws Exception {
        String target = "POST /v1/restores/missing?at=0s";
        HttpResponse<String> reply = server.http(caller)
                .send(request(caller, server, target, "").build(), HttpResponse.BodyHandlers.ofString());
        while (reply.statusCode() == 202) {
            String next = target + "&reading="
                    + new ObjectMapper().readTree(reply.body()).get("reading").asString();
            reply = server.http(caller)
                    .send(request(caller, server, next, "").build(), HttpResponse.BodyHandlers.ofString());
        }
        assertThat(reply.statusCode()).as(reply.body()).isIn(401, 403, 404);
        return new Seen(reply.statusCode() == 404, reply.body());
    }

    private static Seen applyPlan(Caller caller, GuardedServer server) throws Exception {
        String target = "POST /v1/plans?root=" + server.plant();
        String source = "child: {$data: x, $acl: 'world:anyone:cdrwa'}";
        Seen plan = send(caller, server, target, source);
        return plan.isAllowed()
                ? send(
                        caller,
                        server,
                        target + "&approve=" + plan.text().replaceFirst("(?s).*\"fingerprint\" : \"(\\w+).*", "$1"),
                        source)
                : plan;
    }

    private static List<Way> trees() {
        return List.of(
                route("GET /v1/trees/{path}", Who.READERS, server -> KAFKA).showingSecret(),
                route("GET /v1/trees/{path}, from the root", Who.USERS_OF_ROOT, server -> "/"),
                new Way(
                        "route PUT /v1/acls/{path}",
                        Gate.HTTP_LOGIN,
                        Who.OWNERS,
                        (caller, server) -> putAcl(caller, server, "")),
                new Way(
                        "route PUT /v1/acls/{path}, a dry run",
                        Gate.HTTP_LOGIN,
                        Who.OWNERS,
                        (caller, server) -> putAcl(caller, server, "?dryRun=true")),
                new Way(
                        "route GET /v1/revisions/{path}",
                        Gate.HTTP_LOGIN,
                        Who.READERS,
                        (caller, server) -> revisions(caller, server, "\"created\"")),
                new Way(
                                "route GET /v1/revisions/{path}, the data",
                                Gate.HTTP_LOGIN,
                                Who.SUPER_USER,
                                (caller, server) -> revisions(caller, server, GuardedServer.SECRET))
                        .showingSecret(),
                replaying("log", "?limit=1"),
                replaying("past", "/controller?at=0s").showingSecret(),
                route("GET /v1/backups/current", Who.OPERATORS, server -> ""),
                route("GET /v1/health", Who.EVERYBODY, server -> ""),
                route("GET /v1/top", Who.EVERYBODY, server -> ""),
                new Way(
                        "route GET /v1/top, a path",
                        Gate.HTTP_LOGIN,
                        Who.FINDERS,
                        (caller, server) ->
                                containing(server.awaitWatchedPath(), send(caller, server, "GET /v1/top", ""))));
    }

    private static Way replaying(String name, String rest) {
        String line = "GET /v1/" + name + KAFKA + rest;
        return new Way(
                "route GET /v1/" + name + "/{path}", Gate.HTTP_LOGIN, Who.TRUSTED_OPERATORS, (caller, server) -> {
                    Seen seen = send(caller, server, line, "");
                    while (seen.text().contains("\"reading\"")) {
                        seen = send(
                                caller,
                                server,
                                line + seen.text().replaceFirst("(?s).*\"reading\" : \"(\\d+).*", "&reading=$1"),
                                "");
                    }
                    return seen;
                });
    }

    private static Seen putAcl(Caller caller, GuardedServer server, String query) throws Exception {
        String path = server.plant();
        Seen seen = send(
                caller,
                server,
                "PUT /v1/acls" + path + query,
                "{\"acl\":[{\"scheme\":\"world\",\"id\":\"anyone\",\"permissions\":\"r\"}]}");
        server.root().delete(path, -1);
        return seen;
    }

    private static Seen revisions(Caller caller, GuardedServer server, String wanted) throws Exception {
        String path = server.plantAndProtect();
        Deadline deadline = GuardedServer.soon();
        while (!send(Caller.SUPER_USER, server, "GET /v1/revisions" + path, "")
                        .text()
                        .contains("aclChanged")
                && !deadline.hasPassed()) {
            Deadline.pause();
        }
        return containing(wanted, send(caller, server, "GET /v1/revisions" + path, ""));
    }

    private static List<Way> sessions() {
        return List.of(
                new Way(
                        "route GET /v1/login",
                        Gate.HTTP_LOGIN,
                        Who.OPERATORS,
                        (caller, server) ->
                                containing("\"operator\" : true", send(caller, server, "GET /v1/login", ""))),
                route("GET /v1/servers", Who.EVERYBODY, server -> ""),
                route("GET /v1/sessions", Who.EVERYBODY, server -> ""),
                route(
                        "GET /v1/sessions/{session}",
                        Who.EVERYBODY,
                        server -> "/0x"
                                + Long.toHexString(server.client(Caller.OWNER).getSessionId())),
                new Way("route DELETE /v1/sessions/{session}", Gate.HTTP_LOGIN, Who.OPERATORS, HttpWays::endSession),
                route("GET /v1/watches/{path}", Who.READERS, server -> KAFKA),
                route("GET /v1/backups", Who.EVERYBODY, server -> ""),
                route("POST /v1/backups", Who.OPERATORS, server -> ""),
                route("POST /v1/leases", Who.EVERYBODY, server -> ""),
                new Way(
                        "route PUT /v1/leases",
                        Gate.HTTP_LOGIN,
                        Who.EVERYBODY,
                        (caller, server) -> withLease("PUT", caller, server)),
                new Way(
                        "route DELETE /v1/leases",
                        Gate.HTTP_LOGIN,
                        Who.EVERYBODY,
                        (caller, server) -> withLease("DELETE", caller, server)));
    }

    private static List<Way> clients() {
        return List.of(
                route("GET /v1/locks/{path}", Who.READERS, server -> KAFKA),
                route("GET /v1/znodes/{path}, waiting", Who.READERS, server -> KAFKA + "?wait=1")
                        .showingSecret(),
                new Way(
                        "route PUT /v1/locks/{path}",
                        Gate.HTTP_LOGIN,
                        Who.OWNERS,
                        (caller, server) -> lock("PUT", caller, server)),
                new Way(
                        "route DELETE /v1/locks/{path}",
                        Gate.HTTP_LOGIN,
                        Who.OWNERS,
                        (caller, server) -> lock("DELETE", caller, server)),
                route("GET /v1/limits", Who.TRUSTED_OPERATORS, server -> ""),
                new Way(
                        "route PUT /v1/limits",
                        Gate.HTTP_LOGIN,
                        Who.TRUSTED_OPERATORS,
                        (caller, server) ->
                                send(caller, server, "PUT /v1/limits", "{\"client\":\"digest:absent\",\"rate\":0}")),
                route("DELETE /v1/limits", Who.TRUSTED_OPERATORS, server -> {
                    ReservedPathWays.set(server.root(), "limit", "rate=0 digest:absent");
                    return "?client=digest:absent";
                }),
                new Way(
                        "route GET /v1/sessions, the users",
                        Gate.HTTP_LOGIN,
                        Who.TRUSTED_OPERATORS,
                        (caller, server) -> containing("digest:", send(caller, server, "GET /v1/sessions", ""))),
                new Way(
                        "route GET /v1/top, the users",
                        Gate.HTTP_LOGIN,
                        Who.TRUSTED_OPERATORS,
                        (caller, server) -> containing("digest:", send(caller, server, "GET /v1/top", ""))));
    }

    private static List<Way> pages() {
        Stream<Way> others = Stream.of(
                page("pages HttpApi", Gate.HTTP_PORT, "/v1/openapi.json"),
                page("pages Console", Gate.HTTP_PORT, "/"),
                page("pages AdminPages", Gate.HTTP_PORT, "/commands"),
                page("pages MetricsPage", Gate.HTTP_PORT, "/metrics"),
                page("pages HealthPages", Gate.NONE, "/live"),
                page("pages HealthPages, ready", Gate.NONE, "/ready"));
        return Stream.concat(
                        others,
                        ADMIN_PAGES.stream()
                                .map(name -> page(
                                        "admin " + name,
                                        name.matches(".*reset|set_.*") ? Gate.PLAIN_PORT : Gate.HTTP_PORT,
                                        "/commands/" + name + "?traceMask=306")))
                .toList();
    }

    private static List<Way> commands() {
        return List.of(
                command("admin snapshot", "GET /commands/snapshot", "", 200).showingSecret(),
                command("pages OperatorCommands, a saved snapshot", "GET /commands/snap?streaming=false", "", 200),
                command("admin restore", "POST /commands/restore", "", 400),
                command("admin shed_connections", "POST /commands/shed", "{\"percentage\":0}", 200));
    }

    /** @param admitted the status that an operator gets */
    private static Way command(String name, String line, String body, int admitted) {
        return new Way(name, Gate.HTTP_PORT, Who.OPERATORS, (caller, server) -> {
            String login = caller.login()
                    .map(password -> "digest " + password)
                    .orElse(caller == Caller.CERTIFICATE ? "x509" : "ip");
            HttpResponse<String> reply = server.http(caller)
                    .send(
                            request(caller, server, line, body)
                                    .setHeader("Authorization", login)
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());
            assertThat(reply.statusCode()).as(reply.body()).isIn(admitted, 401, 403);
            return new Seen(reply.statusCode() == admitted, reply.headers() + reply.body());
        });
    }

    private static Way route(String name, Who who, Target target) {
        String start = name.replaceFirst("(/\\{|,).*", "");
        return new Way(
                "route " + name,
                Gate.HTTP_LOGIN,
                who,
                (caller, server) -> send(caller, server, start + target.in(server), ""));
    }

    private static Way page(String name, Gate gate, String path) {
        return new Way(name, gate, Who.EVERYBODY, (caller, server) -> send(caller, server, "GET " + path, ""));
    }

    private static Seen containing(String expected, Seen seen) {
        return new Seen(seen.text().contains(expected), seen.text());
    }

    /** @param line the method and the path */
    static Seen send(Caller caller, GuardedServer server, String line, String json, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = request(caller, server, line, json);
        for (int i = 0; i < headers.length; i += 2) {
            request.header(headers[i], headers[i + 1]);
        }
        HttpResponse<String> reply = server.http(caller).send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(reply.statusCode()).as(reply.body()).isIn(200, 201, 202, 204, 401, 403);
        return new Seen(reply.statusCode() < 300, reply.headers() + reply.body());
    }

    private static HttpRequest.Builder request(Caller caller, GuardedServer server, String line, String json) {
        String[] parts = line.split(" ", 2);
        HttpRequest.Builder request = HttpRequest.newBuilder(server.uri(caller, parts[1]))
                .method(parts[0], HttpRequest.BodyPublishers.ofString(json))
                .header("Content-Type", json.isEmpty() ? "application/octet-stream" : "application/json")
                .timeout(Duration.ofMinutes(1));
        caller.login()
                .ifPresent(login -> request.header(
                        "Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8))));
        return request;
    }

    private static Seen changes(Caller caller, GuardedServer server) throws Exception {
        String path = server.plantAndProtect();
        String line = "GET /v1/changes" + path + "?since=" + server.placeBefore(path);
        String mark = server.mark(path);
        HttpResponse<Stream<String>> reply = server.http(caller)
                .send(request(caller, server, line, "").build(), HttpResponse.BodyHandlers.ofLines());
        assertThat(reply.statusCode()).isIn(200, 401, 403);
        try (Stream<String> lines = reply.body()) {
            String events = lines.takeWhile(next -> !next.contains(mark)).collect(Collectors.joining("\n"));
            return new Seen(events.contains("\"path\":\"" + path + "\""), events);
        }
    }

    private static Seen endSession(Caller caller, GuardedServer server) throws Exception {
        try (RawClient victim = RawClient.openSession(server.process().address(), GuardedServer.TIMEOUT_MS)) {
            return send(
                    caller,
                    server,
                    "DELETE /v1/sessions/0x" + Long.toHexString(victim.session().sessionId()),
                    "");
        }
    }

    /** The lease of the super user holds the lock that a caller tries to release. */
    private static Seen lock(String method, Caller caller, GuardedServer server) throws Exception {
        String lease = send(Caller.SUPER_USER, server, "POST /v1/leases", "")
                .text()
                .replaceFirst("(?s).*\"lease\" : \"([^\"]*)\".*", "$1");
        String target = " /v1/locks" + server.plant();
        if (method.equals("DELETE")) {
            target += send(Caller.SUPER_USER, server, "PUT" + target, "", "Paddock-Lease", lease)
                    .text()
                    .replaceFirst("(?s).*\"fence\" : \"(\\d+)\".*", "?fence=$1");
        }
        Seen seen = send(caller, server, method + target, "", "Paddock-Lease", lease);
        send(Caller.SUPER_USER, server, "DELETE /v1/leases", "", "Paddock-Lease", lease);
        return seen;
    }

    /** The lease is its own password, and brings none of its creator's permissions. */
    private static Seen withLease(String method, Caller caller, GuardedServer server) throws Exception {
        String lease = send(Caller.SUPER_USER, server, "POST /v1/leases", "")
                .text()
                .replaceFirst("(?s).*\"lease\" : \"([^\"]*)\".*", "$1");
        assertThat(send(Caller.SUPER_USER, server, "GET /v1/znodes" + KAFKA, "", "Paddock-Lease", lease)
                        .isAllowed())
                .isTrue();
        Seen read = send(caller, server, "GET /v1/znodes" + KAFKA, "", "Paddock-Lease", lease);
        Seen seen = send(caller, server, method + " /v1/leases", "", "Paddock-Lease", lease);
        return new Seen(seen.isAllowed(), read.text() + seen.text());
    }
}
