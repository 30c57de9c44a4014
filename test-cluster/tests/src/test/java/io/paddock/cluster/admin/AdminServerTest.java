package io.paddock.cluster.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.Clients;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Compares the answers of the HTTP admin server with those of a real ZooKeeper 3.9.7. */
@Tag("surface")
final class AdminServerTest {
    private static final Path EXAMPLES = Path.of("..", "..", "examples");
    /** The series that the panels of Grafana's dashboard 10465 query. */
    private static final Path DASHBOARD_SERIES = Path.of("src/test/resources/dashboard-10465-series.txt");

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int TIMEOUT_MS = 40_000;
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Pattern LINK = Pattern.compile(">([a-z_]+)<");

    /** Every command, including its aliases. */
    private static final List<String> COMMANDS = List.of(
            "configuration",
            "conf",
            "connections",
            "cons",
            "dirs",
            "dump",
            "environment",
            "get_trace_mask",
            "hash",
            "is_read_only",
            "last_snapshot",
            "leader",
            "observers",
            "orst",
            "ruok",
            "server_stats",
            "srvr",
            "set_trace_mask?traceMask=306",
            "set_trace_mask",
            "stats",
            "voting_view",
            "watch_summary",
            "watches",
            "watches_by_path",
            "zabstate",
            "nope",
            "connection_stat_reset",
            "stat_reset");

    /** Fields about several addresses for one server, which Paddock does not support. */
    private static final List<String> LEFT_OUT = List.of("quorum_address", "election_address");

    /** Fields whose keys are ids, times or paths. */
    private static final List<String> TABLES = List.of(
            "expiry_time_to_session_ids",
            "session_id_to_ephemeral_paths",
            "session_id_to_watched_paths",
            "path_to_session_ids");

    /** ZooKeeper lists the digest of every 128th zxid. */
    private static final int WRITES = 128;

    private static final List<LocalEnsemble> ENSEMBLES = new ArrayList<>();
    private static final Map<ServerProcess, Integer> PORTS = new HashMap<>();
    private static final Map<Part, Map<ServerKind, ServerProcess>> SERVERS = new HashMap<>();
    private static final Set<Integer> METRICS_AT_START = new TreeSet<>();
    /** The ports for Prometheus of Paddock's servers; the last one is that of the standalone server. */
    private static final List<Integer> METRICS_PORTS = new ArrayList<>();

    /** The role of the server to ask. */
    enum Part {
        LEADER,
        FOLLOWER,
        STANDALONE
    }

    @BeforeAll
    static void start() throws Exception {
        startWithPorts(ServerKind.PADDOCK, 3);
        startWithPorts(ServerKind.PADDOCK, 1);
        Deadline.in(TIMEOUT).await("metrics are available", AdminServerTest::hasMetrics);
        startWithPorts(ServerKind.ZOOKEEPER, 1);
        for (LocalEnsemble ensemble : ENSEMBLES) {
            noteTheParts(ensemble);
        }
    }

    private static void noteTheParts(LocalEnsemble ensemble) throws IOException, InterruptedException {
        ensemble.awaitServing();
        ServerProcess leader = ensemble.awaitLeader(TIMEOUT);
        ServerKind kind = ensemble.settings().kind();
        if (ensemble.settings().size() == 1) {
            note(Part.STANDALONE, kind, leader);
        } else {
            ensemble.awaitConfiguration();
            note(Part.LEADER, kind, leader);
            note(Part.FOLLOWER, kind, ensemble.server(leader.id() == 1 ? 2 : 1));
        }
    }

    private static void startWithPorts(ServerKind kind, int size) throws IOException {
        EnsembleSettings settings =
                EnsembleSettings.of(kind, size).embedded().withSteadyLeader().withConfig("admin.enableServer", "true");
        if (kind == ServerKind.PADDOCK) {
            settings = settings.withConfig(
                    "metricsProvider.className", "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider");
        }
        LocalEnsemble ensemble = LocalEnsemble.prepare(settings);
        ENSEMBLES.add(ensemble);
        for (ServerProcess server : ensemble.servers()) {
            int port = FreePorts.next();
            PORTS.put(server, port);
            List<String> all = new ArrayList<>();
            if (kind == ServerKind.PADDOCK) {
                METRICS_PORTS.add(FreePorts.next());
                all.add("-Dzookeeper.metricsProvider.httpHost=127.0.0.1");
                all.add("-Dzookeeper.metricsProvider.httpPort=" + metricsPort());
            }
            all.add("-Dzookeeper.admin.serverAddress=127.0.0.1");
            all.add("-Dzookeeper.admin.serverPort=" + port);
            server.startWith(all);
        }
    }

    private static int metricsPort() {
        return METRICS_PORTS.get(METRICS_PORTS.size() - 1);
    }

    private static boolean hasMetrics() {
        try {
            METRICS_AT_START.add(ask(metricsPort(), "/metrics").statusCode());
        } catch (IOException notYet) {
            return false;
        } catch (Exception unexpected) {
            throw new AssertionError(unexpected);
        }
        return METRICS_AT_START.contains(200);
    }

    private static void note(Part part, ServerKind kind, ServerProcess server) {
        SERVERS.computeIfAbsent(part, first -> new HashMap<>()).put(kind, server);
    }

    @AfterAll
    static void stop() {
        ENSEMBLES.forEach(LocalEnsemble::close);
    }

    @Test
    void everyAnswerHasTheFieldsOfZooKeeper() throws Exception {
        compareTheFields(Part.STANDALONE);
    }

    @Test
    @Tag("release")
    void theAnswersOfALeaderAndAFollowerHaveTheFieldsOfZooKeeper() throws Exception {
        startWithPorts(ServerKind.ZOOKEEPER, 3);
        noteTheParts(ENSEMBLES.get(ENSEMBLES.size() - 1));

        compareTheFields(Part.LEADER);
        compareTheFields(Part.FOLLOWER);
    }

    private static void compareTheFields(Part part) throws Exception {
        String paddock = shapesWhileAClientWorks(SERVERS.get(part).get(ServerKind.PADDOCK));
        String zookeeper = shapesWhileAClientWorks(SERVERS.get(part).get(ServerKind.ZOOKEEPER));

        assertThat(paddock).isEqualTo(zookeeper);
    }

    private static String shapesWhileAClientWorks(ServerProcess server) throws Exception {
        try (OfficialClient client = OfficialClient.connect(server.connectString(), TIMEOUT_MS)) {
            ZooKeeper zk = client.zookeeper();
            zk.create("/operator", new byte[10], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            for (int i = 0; i < WRITES; i++) {
                zk.setData("/operator", new byte[10], -1, (code, path, context, stat) -> {}, null);
            }
            zk.getData("/operator", event -> {}, null);
            String shapes = shapes(PORTS.get(server));
            zk.delete("/operator", -1);
            return shapes;
        }
    }

    /**
     * Returns the names of the fields and the types of their values; keeps error messages and command names unchanged.
     */
    private static String shape(JsonNode node) {
        if (node.isObject()) {
            Map<String, String> fields = new TreeMap<>();
            node.properties().forEach(field -> {
                String name = field.getKey();
                if (name.equals("error") || name.equals("command")) {
                    fields.put(name, field.getValue().toString());
                } else if (TABLES.contains(name)) {
                    fields.put(name, table(field.getValue()));
                } else if (!LEFT_OUT.contains(name)) {
                    fields.put(name, shape(field.getValue()));
                }
            });
            return fields.toString();
        }
        if (node.isArray()) {
            TreeSet<String> elements = new TreeSet<>();
            node.forEach(element -> elements.add(shape(element)));
            return elements.toString();
        }
        return node.getNodeType().toString();
    }

    /** Removes empty entries: ZooKeeper lists an expiry time for a while after its last session has gone. */
    private static String table(JsonNode node) {
        TreeSet<String> values = new TreeSet<>();
        node.forEach(value -> values.add(shape(value)));
        values.remove("[]");
        return values.toString();
    }

    @Test
    void allCommandsOfZooKeeperExistExceptTheDocumentedOnes() throws Exception {
        Set<String> missing = commands(ServerKind.ZOOKEEPER);
        missing.removeAll(commands(ServerKind.PADDOCK));
        Set<String> own = commands(ServerKind.PADDOCK);
        own.removeAll(commands(ServerKind.ZOOKEEPER));

        assertThat(own).containsExactly("digests", "raft", "shed_connections");
        assertThat(missing).containsExactly("initial_configuration", "system_properties");
    }

    private static Set<String> commands(ServerKind kind) throws Exception {
        ServerProcess server = SERVERS.get(Part.STANDALONE).get(kind);
        TreeSet<String> names = new TreeSet<>();
        LINK.matcher(ask(PORTS.get(server), "/commands").body()).results().forEach(link -> names.add(link.group(1)));
        return names;
    }

    @Test
    void theMonitorCommandMatchesMntr() throws Exception {
        ServerProcess server = SERVERS.get(Part.LEADER).get(ServerKind.PADDOCK);
        JsonNode answer =
                JSON.readTree(ask(PORTS.get(server), "/commands/monitor").body());

        Map<String, String> mntr = server.words().monitor();

        mntr.keySet()
                .forEach(key -> assertThat(answer.has(key.replaceFirst("^zk_", "")))
                        .as(key)
                        .isTrue());
        assertThat(answer.get("server_state").stringValue()).isEqualTo("leader");
        assertThat(answer.get("quorum_size").intValue()).isEqualTo(3);
    }

    @Test
    void prometheusMetricsFollowTheActivityOfTheServer() throws Exception {
        ServerProcess server = SERVERS.get(Part.STANDALONE).get(ServerKind.PADDOCK);
        double before = metric("commit_count");
        try (OfficialClient client = OfficialClient.connect(server.connectString(), TIMEOUT_MS)) {
            client.zookeeper().exists("/", false);

            assertThat(metric("commit_count")).isGreaterThan(before);
            assertThat(metric("num_alive_connections")).isEqualTo(1);
            assertThat(metric("jvm_memory_bytes_used{area=\"heap\"}")).isPositive();
        }
    }

    @Test
    void aStartingServerAnswersPrometheusWith503AndNoOtherError() {
        assertThat(METRICS_AT_START).isSubsetOf(503, 200);
    }

    @Test
    void eachSeriesOfZooKeepersDashboardExistsOrIsDocumentedAsLacking() throws Exception {
        workOnTheEnsemble();

        Set<String> missing = new TreeSet<>(Files.readAllLines(DASHBOARD_SERIES));
        missing.removeAll(sumsOfTheEnsemble().keySet());

        assertThat(missing).isEqualTo(lackingSeries());
    }

    private static Set<String> lackingSeries() throws IOException {
        Set<String> keys = DocumentedMetrics.lacking();
        return Files.readAllLines(DASHBOARD_SERIES).stream()
                .filter(series -> keys.contains(series) || keys.contains(series.replaceFirst("_sum$", "")))
                .collect(Collectors.toSet());
    }

    @Test
    void anEnsembleMeasuresEachStageOfItsWrites() throws Exception {
        Set<String> stages = DocumentedMetrics.stages();
        stages.addAll(List.of("dead_watchers_queued", "dead_watchers_cleared", "dead_watchers_cleaner_latency"));
        // This ensemble has no observer, and none of its servers has fallen behind.
        stages.removeAll(List.of("observer_sync_time", "snap_count"));

        workOnTheEnsemble();

        for (String stage : stages) {
            Deadline.in(TIMEOUT).await(stage + " is counted", () -> {
                Map<String, Double> sums = sumsOfTheEnsemble();
                return sums.getOrDefault(stage + "_count", sums.getOrDefault(stage, 0.0)) > 0;
            });
        }
        assertThat(sumsOfTheEnsemble()).containsEntry("snap_count", 0.0).containsEntry("observer_sync_time_count", 0.0);
    }

    /** Writes and reads through the leader and through a follower, and leaves with a watch. */
    private static void workOnTheEnsemble() throws Exception {
        for (Part part : List.of(Part.LEADER, Part.FOLLOWER)) {
            ServerProcess server = SERVERS.get(part).get(ServerKind.PADDOCK);
            try (OfficialClient client = OfficialClient.connect(server.connectString(), TIMEOUT_MS)) {
                ZooKeeper zk = client.zookeeper();
                zk.create("/measured", new byte[10], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                for (int i = 0; i < WRITES; i++) {
                    zk.setData("/measured", new byte[10], -1, (code, path, context, stat) -> {}, null);
                }
                zk.getData("/measured", event -> {}, null);
                zk.delete("/measured", -1);
                zk.exists("/never", event -> {});
            }
        }
    }

    /** Returns the sum of each series over its labels and the three servers. */
    private static Map<String, Double> sumsOfTheEnsemble() throws InterruptedException {
        Map<String, Double> sums = new TreeMap<>();
        for (int port : METRICS_PORTS.subList(0, 3)) {
            page(port).lines().filter(line -> !line.startsWith("#")).forEach(line -> {
                double value = Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1));
                sums.merge(line.replaceFirst("[{ ].*", ""), value, Double::sum);
            });
        }
        return sums;
    }

    private static String page(int port) throws InterruptedException {
        try {
            HttpResponse<String> answer = ask(port, "/metrics");
            assertThat(answer.statusCode()).isEqualTo(200);
            return answer.body();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** A rule whose metric does not exist would never fire. */
    @Test
    @Tag("release")
    void theAlertRulesAndTheDashboardFindTheirMetrics(@TempDir Path folder) throws Exception {
        Clients.require("Prometheus", List.of(Prometheus.program(), "--version"));
        workOnTheEnsemble();
        try (Prometheus prometheus =
                Prometheus.start(folder, EXAMPLES.resolve("prometheus-alerts.yaml"), METRICS_PORTS)) {
            Deadline.in(TIMEOUT)
                    .await(
                            "it has read each server twice, see " + folder,
                            () -> prometheus
                                            .query("count_over_time(up[5m]) > 2 and up == 1")
                                            .size()
                                    == METRICS_PORTS.size());

            List<String> expressions = prometheus.rules().findValuesAsString("query");
            assertThat(expressions).hasSize(6);
            JsonNode dashboard =
                    JSON.readTree(EXAMPLES.resolve("grafana-dashboard.json").toFile());
            for (String query : dashboard.findValuesAsString("expr")) {
                // Grafana leaves a variable empty if no series has its label.
                expressions.add(query.replace("$job", Prometheus.JOB).replaceAll("\\$(namespace|release)", ""));
            }
            Set<String> lacking = lackingSeries();
            Files.readAllLines(DASHBOARD_SERIES).stream()
                    .filter(series -> !lacking.contains(series))
                    .forEach(expressions::add);
            for (String expression : expressions) {
                // With 'bool', a comparison returns 0 instead of nothing.
                String comparing = expression.replace("absent(", "(").replaceAll(" (==|[<>]=?) ", " $1 bool ");
                // A server that answers one scrape too late has no samples until the next one.
                Deadline.in(TIMEOUT)
                        .await(
                                comparing + " has samples",
                                () -> !prometheus.query(comparing).isEmpty());
            }
            assertThat(prometheus.query("paddock:up")).hasSameSizeAs(METRICS_PORTS);
            assertThat(prometheus.query("ALERTS{alertstate='firing',kind!='backup-missing'}"))
                    .isEmpty();
        }
    }

    @Test
    @Tag("release")
    void alertsFireWhenPodsAreGoneOrCertificatesExpire() throws Exception {
        String promtool =
                Path.of(Prometheus.program()).resolveSibling("promtool").toString();
        Clients.require("promtool", List.of(promtool, "--version"));

        Process check = new ProcessBuilder(promtool, "test", "rules", "src/test/resources/alert-cases.yaml")
                .redirectErrorStream(true)
                .start();

        assertThat(new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("SUCCESS");
        assertThat(check.waitFor()).isZero();
    }

    private static double metric(String name) throws Exception {
        HttpResponse<String> answer = ask(metricsPort(), "/metrics");
        assertThat(answer.headers().firstValue("Content-Type")).hasValue("text/plain; version=0.0.4; charset=utf-8");
        Optional<String> line = answer.body()
                .lines()
                .filter(each -> each.startsWith(name + " "))
                .findFirst();
        return Double.parseDouble(line.orElseThrow().substring(name.length() + 1));
    }

    private static HttpResponse<String> ask(int port, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(TIMEOUT)
                .build();
        return HTTP.send(request, HttpResponse.BodyHandlers.ofString());
    }

    /** Monitoring must get an answer even while a new server waits for its ensemble. */
    @Test
    @Tag("release")
    void aServerThatDoesNotServeYetAnswersAsZooKeeper() throws Exception {
        String paddock = shapesOfAFirstServer(ServerKind.PADDOCK);
        String zookeeper = shapesOfAFirstServer(ServerKind.ZOOKEEPER);

        assertThat(paddock).isEqualTo(zookeeper);
    }

    private static String shapesOfAFirstServer(ServerKind kind) throws Exception {
        try (LocalEnsemble ensemble =
                LocalEnsemble.prepare(EnsembleSettings.of(kind, 3).withConfig("admin.enableServer", "true"))) {
            int port = FreePorts.next();
            ServerProcess first = ensemble.server(1);
            first.startWith(
                    List.of("-Dzookeeper.admin.serverAddress=127.0.0.1", "-Dzookeeper.admin.serverPort=" + port));
            Deadline.in(TIMEOUT).await("it answers, its log is " + first.log(), () -> isAnswered(port));
            return shapes(port);
        }
    }

    private static String shapes(int port) throws Exception {
        StringBuilder shapes = new StringBuilder();
        for (String command : COMMANDS) {
            HttpResponse<String> answer = ask(port, "/commands/" + command);
            shapes.append(command + ": " + answer.statusCode() + " " + shape(JSON.readTree(answer.body())) + "\n");
        }
        return shapes.toString();
    }

    private static boolean isAnswered(int port) {
        try {
            return ask(port, "/commands/ruok").statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        } catch (Exception unexpected) {
            throw new AssertionError(unexpected);
        }
    }
}
