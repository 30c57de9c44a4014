package io.paddock.cluster.copy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** The operations of the HTTP API that copy subtrees. The name of a tool is that of its operation. */
final class HttpRows {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A new operation belongs here or in a row. */
    static final List<String> OTHER_OPERATIONS = List.of(
            "acquireLock",
            "addTenant",
            "beginRotation",
            "changeTenant",
            "closeLease",
            "createZnode",
            "deleteLimit",
            "deleteZnode",
            "downloadBackup",
            "endSession",
            "findQueues",
            "findText",
            "findZnodes",
            "finishRotation",
            "followChanges",
            "listBackups",
            "listChildren",
            "listLimits",
            "listRevisions",
            "listServers",
            "listSessions",
            "listTenants",
            "listWatchers",
            "openLease",
            "planRestore",
            "putAcl",
            "putLimit",
            "putSubtreeAcl",
            "putZnode",
            "readAcl",
            "readHealth",
            "readLock",
            "readLog",
            "readLogin",
            "readSession",
            "readTenant",
            "readTop",
            "readZnode",
            "releaseLock",
            "removeTenant",
            "renewLease",
            "runTransaction",
            "saveBackup");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int port;

    HttpRows(int port) {
        this.port = port;
    }

    CopyRows rows() {
        return new CopyRows(
                List.of(new CopyRows.Copier(
                        "copyZnode", (from, to) -> send("POST", "copies" + to + "?recursive=true&from=" + from, ""))),
                List.of(
                        new CopyRows.Exporter(
                                "readTree",
                                "tree",
                                (from, file) -> JSON.writeValue(file.toFile(), send("GET", "trees" + from, ""))),
                        new CopyRows.Exporter("readPastTree", "tree", this::exportPast),
                        new CopyRows.Exporter(
                                "exportTree",
                                "yaml",
                                (from, file) -> Files.writeString(
                                        file,
                                        send("GET", "exports" + from + "?portable=true", "")
                                                .get("text")
                                                .asString()))),
                List.of(
                        new CopyRows.Importer("importZnodes", "tree", this::importTree),
                        new CopyRows.Importer("planSource", "yaml", this::importSource)));
    }

    /** Returns the names of all operations of the server. */
    List<String> operations() throws IOException, InterruptedException {
        return send("GET", "openapi.json", "").findValuesAsString("operationId");
    }

    private void exportPast(String from, Path file) throws IOException, InterruptedException {
        JsonNode reply = send("GET", "past" + from + "?at=0s", "");
        while (reply.has("reading")) {
            reply = send(
                    "GET",
                    "past" + from + "?at=0s&reading=" + reply.get("reading").asString(),
                    "");
        }
        JSON.writeValue(file.toFile(), reply);
    }

    private void importSource(Path file, String to) throws IOException, InterruptedException {
        String source = Files.readString(file);
        String fingerprint =
                send("POST", "plans?root=" + to, source).get("fingerprint").asString();
        send("POST", "plans?root=" + to + "&approve=" + fingerprint, source);
    }

    private void importTree(Path file, String to) throws IOException, InterruptedException {
        JsonNode tree = JSON.readTree(file.toFile());
        int rootLength = tree.get("path").asString().length();
        for (JsonNode znode : tree.get("znodes")) {
            ((ObjectNode) znode)
                    .put("create", to + znode.get("path").asString().substring(rootLength))
                    .remove(List.of("path", "stat"));
        }
        send("POST", "imports", JSON.writeValueAsString(Map.of("steps", tree.get("znodes"))));
    }

    private JsonNode send(String method, String path, String json) throws IOException, InterruptedException {
        HttpResponse<String> reply = http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/" + path))
                        .timeout(Duration.ofMinutes(2))
                        .header(
                                "Authorization",
                                "Basic "
                                        + Base64.getEncoder()
                                                .encodeToString(AwkwardTrees.LOGIN.getBytes(StandardCharsets.UTF_8)))
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(json))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(reply.statusCode()).as(reply.body()).isIn(200, 201, 202);
        return JSON.readTree(reply.body());
    }
}
