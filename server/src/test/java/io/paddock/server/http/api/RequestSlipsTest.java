package io.paddock.server.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.http.api.Parameter.Place;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds one slip at a time to a valid request for each row of {@link Routes}. The server must honour the slip's meaning, or
 * answer with an error that names it and change nothing. A new route that needs a body or a parameter fails until {@link
 * #valid} knows it.
 */
class RequestSlipsTest {
    private static final Pattern KEY = Pattern.compile("\"(\\w+)\": (\"[^\"]*\"|\\d+|(?=\\[))");
    private static final String DATE = "Sat, 01 Jan 2000 00:00:00 GMT";

    @TempDir
    static Path directory;

    private static ApiServer server;
    private JsonNode lease;

    /** Each character of these strings is one byte on the wire. */
    private record Request(String method, String target, String headers, String body) {
        Request query(String text) {
            return new Request(method, target + (target.contains("?") ? "&" : "?") + text, headers, body);
        }

        Request header(String line) {
            return new Request(method, target, headers + line + "\r\n", body);
        }

        Request body(String other) {
            return new Request(method, target, headers, other);
        }

        Request without(String name) {
            return new Request(
                    method,
                    target.replaceFirst("[?&]" + name + "=[^&]*", ""),
                    headers.replaceFirst(name + ": .*\r\n", ""),
                    body);
        }
    }

    private record Answer(int status, String body) {}

    /**
     * A request with a slip.
     *
     * @param name what an error must name
     * @param honoured the status that shows that the server has honoured the slip, or 0 if the slip has no meaning
     */
    private record Slip(String name, Request request, int honoured) {
        Slip(String name, Request request) {
            this(name, request, 0);
        }

        boolean isHandledBy(Answer answer) {
            return answer.status() == honoured
                    || (List.of(400, 409, 415, 501).contains(answer.status())
                            && answer.body().contains(name));
        }
    }

    @BeforeAll
    static void start() throws Exception {
        Path rules = Files.writeString(directory.resolve("access.rules"), "mode trial\n");
        server = ApiServer.with(directory, "paddock.accessRules=" + rules);
        server.awaitNewestFormat();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void plant() throws Exception {
        server.send("DELETE /znodes/s?recursive=true", "");
        server.send("PUT /znodes/s/a?parents=true", "one");
        server.send("PUT /limits", "{\"client\": \"digest:old\", \"rate\": 5}");
        server.send("DELETE /tenants/new", "");
        server.send("DELETE /tenants/shop", "");
        assertThat(server.send("POST /tenants/shop", "{}").statusCode()).isEqualTo(201);
        lease = Contract.JSON.readTree(server.send("POST /leases", "").body());
    }

    @AfterEach
    void closeLease() throws Exception {
        server.send("DELETE /leases", "", "Paddock-Lease", lease.get("lease").asString());
    }

    static Stream<String> operations() {
        return new Routes().operations().stream().map(ApiOperation::name);
    }

    @ParameterizedTest
    @MethodSource("operations")
    void aSlipIsHonouredOrNamedAndChangesNothing(String name) throws Exception {
        ApiOperation operation = new Routes()
                .operations().stream()
                        .filter(each -> each.name().equals(name))
                        .findFirst()
                        .orElseThrow();
        Request valid = valid(operation);
        String before = state();

        List<String> faults = new ArrayList<>();
        for (Slip slip : Stream.of(parameterSlips(operation, valid), headerSlips(valid), bodySlips(operation, valid))
                .flatMap(List::stream)
                .toList()) {
            Answer answer = send(slip.request());
            if (!slip.isHandledBy(answer)) {
                faults.add(answer.status() + " for " + slip.request());
            }
        }

        assertThat(faults).isEmpty();
        assertThat(state()).isEqualTo(before);
        // Clients of JSON APIs send an empty object if they have nothing to send.
        boolean isBare = valid.method().equals("POST") && operation.body().equals(ApiOperation.Body.NONE);
        assertThat(send(withUsualHeaders(isBare ? valid.body("{}") : valid)).status())
                .isIn(operation.replies().statuses());
    }

    private Request valid(ApiOperation operation) {
        String target = operation
                .template()
                .replace("{path}", "s/a")
                .replace("{tenant}", operation.name().equals("addTenant") ? "new" : "shop")
                .replace("{session}", lease.get("session").asString());
        Request plain = new Request(operation.method(), target, "", "");
        String acl = "\"acl\": [{\"scheme\": \"world\", \"id\": \"anyone\", \"permissions\": \"rda\"}]";
        return switch (operation.name()) {
            case "findText" -> plain.query("text=a");
            case "planSource" -> plain.query("root=/s").body("b: two");
            case "planRestore" -> plain.query("at=0s");
            case "findZnodes" -> plain.query("name=a");
            case "putZnode" -> plain.body("two");
            case "createZnode" -> plain.query("sequential=true");
            case "copyZnode" -> new Request("POST", target + "-copy?from=/s/a", "", "");
            case "putAcl", "putSubtreeAcl" -> plain.body("{\"version\": 0, " + acl + "}");
            case "runTransaction" -> plain.body("{\"steps\": [{\"set\": \"/s/a\", \"data\": \"x\", \"version\": 0}]}");
            case "importZnodes" -> plain.body("{\"steps\": [{\"create\": \"/s/b\", " + acl + "}]}");
            case "renewLease", "closeLease" ->
                plain.header("Paddock-Lease: " + lease.get("lease").asString());
            case "acquireLock" ->
                plain.header("Paddock-Lease: " + lease.get("lease").asString());
            case "releaseLock" ->
                plain.query("fence=1")
                        .header("Paddock-Lease: " + lease.get("lease").asString());
            case "readPastTree" -> plain.query("at=0s");
            case "putLimit" -> plain.body("{\"client\": \"digest:new\", \"rate\": 5, \"seconds\": 600}");
            case "deleteLimit" -> plain.query("client=digest:old");
            case "addTenant" -> plain.body("{\"root\": \"/new\", \"sasl\": \"new\"}");
            case "changeTenant" -> plain.body("{\"grants\": [\"/s:r\"]}");
            case "beginRotation" -> plain.body("{\"password\": \"another\"}");
            default -> plain;
        };
    }

    /** Browsers, proxies and curl add these. */
    private static Request withUsualHeaders(Request request) {
        return request.header("Accept: text/html,*/*;q=0.8")
                .header("Accept-Encoding: gzip, br")
                .header("Cache-Control: no-cache")
                .header("Cookie: a=1")
                .header("Cookie: b=2")
                .header("Referer:")
                .header("X-Forwarded-For: 192.0.2.7")
                .header("X-Forwarded-For: 192.0.2.8")
                .header("Content-Encoding: identity")
                .header("Content-Type: "
                        + (request.method().equals("POST")
                                ? "application/json; charset=UTF-8"
                                : "application/x-www-form-urlencoded"));
    }

    /** Covers the parameters of all routes, because a parameter at the wrong route is a likely slip. */
    private List<Slip> parameterSlips(ApiOperation operation, Request valid) {
        List<Slip> slips = new ArrayList<>(List.of(new Slip("unknown", valid.query("unknown=1"))));
        for (Parameter parameter : Parameter.values()) {
            String name = parameter.text();
            Request base = valid.without(name);
            boolean isDeclared = parameter == Parameter.LEASE
                    || operation.parameters().stream()
                            .anyMatch(own -> own.text().equals(name));
            if (parameter.place() == Place.HEADER) {
                String line = name + ": " + valueOf(parameter);
                slips.add(new Slip(name, base.header(name + ":")));
                slips.add(new Slip(name, base.header(line).header(line)));
                slips.add(new Slip(name, base.query(name + "=1")));
                if (!isDeclared) {
                    slips.add(new Slip(name, base.header(line)));
                }
                continue;
            }
            String pair = name + "=" + valueOf(parameter);
            Stream.of(name, name + "=", pair + "&" + pair, name + "=%ff")
                    .forEach(query -> slips.add(new Slip(name, base.query(query))));
            if (!isDeclared) {
                slips.add(new Slip(name, base.query(pair)));
            } else if (parameter.type() != Parameter.Type.TEXT
                    || !parameter.choices().isEmpty()) {
                slips.add(new Slip(name, base.query(name + "=yes")));
            }
        }
        return slips;
    }

    private String valueOf(Parameter parameter) {
        Map<Parameter, String> special = Map.of(
                Parameter.LEASE, lease.get("lease").asString(),
                Parameter.IF_MATCH, "*",
                Parameter.IF_NONE_MATCH, "*",
                Parameter.ACL, "world:anyone:cdrwa");
        String plain = parameter.type() == Parameter.Type.FLAG ? "true" : "1";
        return special.getOrDefault(
                parameter, parameter.choices().stream().findFirst().orElse(plain));
    }

    private static List<Slip> headerSlips(Request valid) {
        List<String> lines = new ArrayList<>(List.of(
                "If-Unmodified-Since: " + DATE,
                "Content-Encoding: gzip",
                "Content-Range: bytes 0-2/10",
                "Transfer-Encoding: gzip, chunked",
                "X-HTTP-Method-Override: DELETE",
                "X-HTTP-Method: DELETE",
                "X-Method-Override: DELETE",
                "Authorization: Basic eW91Ong=",
                "paddock-acls: auth::cdrwa",
                "x-paddock-lease: 1"));
        if (!valid.method().equals("GET")) {
            lines.addAll(List.of("If-Modified-Since: " + DATE, "Range: bytes=0-1", "If-Range: \"0\""));
        }
        if (valid.method().equals("POST")) {
            lines.add("Idempotency-Key: \"1\"");
        }
        List<Slip> slips = new ArrayList<>();
        lines.forEach(line -> slips.add(new Slip(line.substring(0, line.indexOf(':')), valid.header(line))));
        slips.add(new Slip("If-Match", valid.header("If-Match: \"99\""), 412));
        slips.add(new Slip(
                "If-None-Match",
                valid.header("If-None-Match: *"),
                valid.method().equals("GET") ? 304 : 412));
        slips.add(new Slip(
                "Content-Type", valid.header("Content-Type: " + ApiNames.RAW).header("Content-Type: text/xml")));
        return slips;
    }

    private static List<Slip> bodySlips(ApiOperation operation, Request valid) {
        if (operation.body().equals(ApiOperation.Body.NONE)) {
            return new ArrayList<>(List.of(new Slip("body", valid.body("dryRun=true"))));
        }
        List<Slip> slips = new ArrayList<>();
        slips.add(new Slip("Content-Type", valid.header("Content-Type: multipart/form-data; boundary=x")));
        if (!operation.body().type().equals(ApiNames.JSON)) {
            return slips;
        }
        String body = valid.body();
        slips.add(new Slip("Content-Type", valid.header("Content-Type: application/yaml")));
        slips.add(new Slip("charset", valid.header("Content-Type: application/json; charset=unknown")));
        for (MatchResult key : KEY.matcher(body).results().toList()) {
            String head = body.substring(0, key.start());
            String name = key.group(1);
            String start = head + "\"" + name + "\": ";
            slips.add(new Slip("unknown", valid.body(head + "\"unknown\": 1, " + body.substring(key.start()))));
            slips.add(new Slip(name, valid.body(start + "1, " + body.substring(key.start()))));
            String rest = body.substring(key.end());
            if (!key.group(2).isEmpty() && !name.equals("data")) {
                slips.add(new Slip(name, valid.body(start + "null" + rest)));
            }
            if (key.group(2).startsWith("\"")) {
                slips.add(new Slip(name, valid.body(start + "\"\\ud800\"" + rest)));
                slips.add(new Slip("UTF-8", valid.body(start + "\"\u00e9\"" + rest)));
            }
        }
        return slips;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ephemeral   | PUT | ?ephemeral=true  | Paddock-Lease: LEASE
            ttl         | PUT | ?ttl=60000       | If-Match: *
            container   | PUT | ?container=true  | If-Match: "0"
            Paddock-Acl | PUT | ?parents=true    | Paddock-Acl: auth::cdrwa
            limit       | GET | ?limit=1         | Accept: */*
            after       | GET | ?after=a         | Accept: */*
            encoding    | GET | ?encoding=base64 | Accept: application/octet-stream
            """)
    void aParameterThatTheModeWouldDropIsNamed(String name, String method, String query, String header)
            throws Exception {
        Request request = new Request(method, "/v1/znodes/s/a" + query, "", "")
                .header(header.replace("LEASE", lease.get("lease").asString()));
        String before = state();

        Answer answer = send(request);

        assertThat(new Slip(name, request).isHandledBy(answer)).as("%s", answer).isTrue();
        assertThat(state()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"ephemeral=true", "ttl=60000", "container=true"})
    void aPutThatHasCreatedAZnodeCanBeRepeated(String query) throws Exception {
        Request put = new Request("PUT", "/v1/znodes/s/new?" + query, "", "x")
                .header("Paddock-Lease: " + lease.get("lease").asString())
                .header("Paddock-Acl: auth::rw,world:anyone:r");

        assertThat(List.of(send(put).status(), send(put).status())).containsExactly(201, 200);
    }

    @Test
    void charactersArriveAsTheClientHasEncodedThem() throws Exception {
        String utf8 = new String("é".getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);

        send(new Request("PUT", "/v1/znodes/s/" + utf8, "", "")
                .header("Paddock-Acl: world:anyone:cdrwa,digest:" + utf8 + ":hash:r"));
        send(new Request("POST", "/v1/transactions", "", "{\"steps\": [{\"set\": \"/s/é\", \"data\": \"ü\"}]}")
                .header("Content-Type: application/json; charset=\"ISO-8859-1\""));
        send(new Request("POST", "/v1/copies/s/copy?from=/s/a;", "", ""));

        assertThat(state()).contains("\"/s/é\"", "\"é:hash\"", "\"ü\"").doesNotContain("/s/copy");
    }

    @Test
    void aReadHonoursTheEncodingOfChildrenAndTheWeightsOfTypes() throws Exception {
        Request read = new Request("GET", "/v1/znodes/s?children=data&encoding=base64", "", "");

        Answer answer = send(read.header("Accept: application/json, application/octet-stream;q=0"));

        assertThat(answer.body()).contains("\"b25l\"");
    }

    @Test
    void theDocumentTakesNoParameterAndNoWrite() throws Exception {
        assertThat(send(new Request("GET", Routes.DOCUMENT + "?format=yaml", "", ""))
                        .body())
                .contains("unknown parameter format");
        assertThat(send(new Request("PUT", Routes.DOCUMENT, "", "")).status()).isEqualTo(405);
    }

    /** Returns all that a route can change. The lease stands for the sessions. */
    private String state() throws Exception {
        ObjectNode all = Contract.JSON.createObjectNode();
        Map<String, String> fields = Map.of("/trees/s", "znodes", "/limits", "limits", "/tenants", "tenants");
        for (String path : List.of("/trees/s", "/limits", "/tenants")) {
            all.set(
                    path,
                    Contract.JSON
                            .readTree(server.send("GET " + path, "").body())
                            .get(fields.get(path)));
        }
        String session = "GET /sessions/" + lease.get("session").asString();
        return all.put("lease", server.send(session, "").statusCode()).toString();
    }

    /** Java's HTTP client would refuse to send many of the slips. */
    private static Answer send(Request request) throws IOException {
        boolean isChunked = request.headers().contains("chunked");
        String body = request.body();
        String chunk = body.isEmpty() ? "" : Integer.toHexString(body.length()) + "\r\n" + body + "\r\n";
        String text = request.method() + " " + request.target() + " HTTP/1.1\r\nHost: 127.0.0.1\r\n"
                + "Authorization: Basic "
                + Base64.getEncoder().encodeToString("me:secret".getBytes(StandardCharsets.UTF_8)) + "\r\n"
                + request.headers()
                + (isChunked ? "\r\n" + chunk + "0\r\n\r\n" : "Content-Length: " + body.length() + "\r\n\r\n" + body);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
            String line = new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
            int status = Integer.parseInt(line.substring(9));
            if (status == 200 && request.target().startsWith(ApiNames.CHANGES)) {
                return new Answer(status, "an endless stream");
            }
            socket.shutdownOutput();
            return new Answer(status, new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
