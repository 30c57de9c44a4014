package io.paddock.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.client.Clients;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Renders the Helm chart without a cluster. */
@Tag("surface")
final class ChartTest {
    private static final Path ROOT = Path.of("..", "..");
    private static final Path CHART = ROOT.resolve(Path.of("dist", "src", "helm", "paddock"));

    @BeforeAll
    static void requireHelm() throws InterruptedException {
        Clients.require("Helm", List.of(Programs.path("helm"), "version"));
    }

    @Test
    void theChartPassesHelmsLintAndHasTheVersionOfTheBuild() throws Exception {
        String version = Pattern.compile("<version>(.*?)</version>")
                .matcher(Files.readString(ROOT.resolve("pom.xml")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);

        Programs.run(List.of(Programs.path("helm"), "lint", "--strict", CHART.toString()));

        assertThat(Files.readAllLines(CHART.resolve("Chart.yaml")))
                .contains("version: " + version, "appVersion: \"" + version + "\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replicaCount=4                    | replicaCount
            replicas=5                        | replicas
            storage.size=10GB                 | storage/size
            config.reconfigEnabled=true       | reconfigEnabled
            operators.identities={admin}      | operators/identities
            tls.secretName=keys,tls.peerSecretName=peers,httpApi.enabled=true | tls.plainClientPort
            tls.secretName=keys               | tls.peerCaChange=trust
            tls.secretName=keys,tls.peerSecretName=keys | another secret
            tls.peerSecretName=peers          | needs tls.secretName
            disruptionBudget.maxUnavailable=2 | less than half of replicaCount
            """)
    void anInvalidValueIsRefusedByName(String value, String message) throws Exception {
        ChildCommand.Result result = ChildCommand.run(template("--set=" + value));

        assertThat(result.status()).isNotZero();
        assertThat(result.output().substring(result.output().indexOf('\n'))).contains(message);
    }

    @Test
    void theOptionalPartsAreRendered() throws Exception {
        String objects = Programs.run(template(
                "--set=storage.logVolume.enabled=true,storage.className=fast,backups.enabled=true,backups.existingClaim=shared",
                "--set=metrics.podMonitor.enabled=true,spread.zones=required,spread.nodes=required",
                "--set=accessRules.secretName=tenants",
                "--set=tls.secretName=keys,tls.peerSecretName=peers,podSecurityContext.runAsUser=null",
                "--set-json=config={\"jute.maxbuffer\": 4000000}"));

        assertThat(objects.lines().map(String::strip))
                .contains(
                        "dataLogDir=/datalog",
                        "storageClassName: \"fast\"",
                        "paddock.backupDir=/backups",
                        "paddock.accessRules=/access-rules/access.rules",
                        "secretName: \"tenants\"",
                        "claimName: \"shared\"",
                        "kind: PodMonitor",
                        "podTargetLabels: [app.kubernetes.io/instance]",
                        "whenUnsatisfiable: DoNotSchedule",
                        "requiredDuringSchedulingIgnoredDuringExecution:",
                        "jute.maxbuffer=4000000")
                .noneMatch(line -> line.contains("2181") || line.startsWith("runAsUser"));
        assertThat(Programs.run(template("--set=httpApi.enabled=true", "--namespace=2024")))
                .contains("paddock.httpApi=true", "namespace: \"2024\"");
    }

    @ParameterizedTest
    @CsvSource({"ClusterIP, true", "NodePort, false", "LoadBalancer, false"})
    void curatorOutsideTheClusterIsNotSentToThePodsNames(String type, boolean isPublished) throws Exception {
        String members = Programs.run(template("--set=service.type=" + type, "--show-only=templates/configmaps.yaml"));

        assertThat(members.lines().filter(line -> line.contains("server.")))
                .hasSize(3)
                .allMatch(line -> line.endsWith(";2181") == isPublished);
    }

    @Test
    void aPodThatTheQuorumNeedsIsNotKilledUnlessItFailsAProbe() throws Exception {
        String servers = Programs.run(template(
                "--set=tls.secretName=keys,tls.peerSecretName=peers", "--show-only=templates/statefulset.yaml"));

        assertThat(servers.lines().map(String::strip))
                .contains("paddock.stopKeepsQuorum=true", "terminationGracePeriodSeconds: 2592000")
                .containsSequence("failureThreshold: 6", "terminationGracePeriodSeconds: 240")
                .noneMatch(line -> line.contains("HostnameVerification"));
    }

    @Test
    void openShiftCanAssignTheIds() throws Exception {
        assertThat(Programs.run(template("--set=platformAssignsIds=true"))
                        .lines()
                        .map(String::strip))
                .contains("runAsNonRoot: true")
                .noneMatch(line -> line.matches("(runAsUser|runAsGroup|fsGroup):.*"));
    }

    /** The cases of the alert rules assume these labels: the job "paddock" and the release. */
    @Test
    void thePodMonitorFindsThePodsAndGivesThemTheLabelsOfTheAlertRules() throws Exception {
        String[] labels = {"app.kubernetes.io/name: paddock", "app.kubernetes.io/instance: \"zk\""};

        String monitor = Programs.run(
                template("--set=metrics.podMonitor.enabled=true", "--show-only=templates/podmonitor.yaml"));
        String servers = Programs.run(template("--show-only=templates/statefulset.yaml"));

        assertThat(monitor.lines().map(String::strip))
                .containsSequence("matchLabels:", labels[0], labels[1], "podMetricsEndpoints:", "- port: metrics")
                .contains("jobLabel: app.kubernetes.io/name", "podTargetLabels: [app.kubernetes.io/instance]");
        assertThat(servers.lines().map(String::strip))
                .containsSequence("template:", "metadata:", "labels:", labels[0], labels[1])
                .containsSequence("- name: metrics", "containerPort: 7000")
                .contains("prometheus.io/port: \"7000\"");
    }

    @Test
    void aSettingChangesNothingThatRunningPodsRead() throws Exception {
        String shared = "--show-only=templates/configmaps.yaml";

        assertThat(Programs.run(template(shared, "--set=config.tickTime=soon")))
                .isEqualTo(Programs.run(template(shared)));
    }

    @Test
    void theDailyCommandsAreTestedWithEveryValue() throws Exception {
        ObjectMapper json = new ObjectMapper();
        List<String> untested =
                pointers("", json.readTree(CHART.resolve("values.schema.json").toFile()));

        try (Stream<Path> files = Files.list(DailyCommands.VALUES)) {
            for (Path file : files.toList()) {
                JsonNode values = json.readTree(file.toFile());
                untested.removeIf(pointer -> !values.at(pointer).isMissingNode());
            }
        }

        // These are for a parent chart.
        assertThat(untested).isSubsetOf("/global", "/enabled");
    }

    private static List<String> pointers(String pointer, JsonNode schema) {
        List<String> all = new ArrayList<>(List.of(pointer));
        schema.path("properties")
                .properties()
                .forEach(value -> all.addAll(pointers(pointer + "/" + value.getKey(), value.getValue())));
        return all;
    }

    private static List<String> template(String... options) {
        return Stream.concat(Stream.of(Programs.path("helm"), "template", "zk", CHART.toString()), Stream.of(options))
                .toList();
    }
}
