package io.paddock.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The program that installs the chart with one file of values, and runs the commands of {@code docs/deploy/kubernetes.md}. It
 * needs the same namespaces as {@link Scenarios}. Its arguments are a directory for all files, and the name of the values.
 */
final class DailyCommands {

    /** The files in this directory together set every value of the chart. */
    static final Path VALUES = Path.of("src", "test", "resources", "kubernetes", "values");

    private static final String NAMESPACE = "daily";
    private static final String RELEASE = "zk";

    private final Release release;
    private final Kubelet kubelet;
    private final Path file;
    private final JsonNode values;

    private DailyCommands(Release release, Kubelet kubelet, Path file) throws IOException {
        this.release = release;
        this.kubelet = kubelet;
        this.file = file;
        this.values = new ObjectMapper().readTree(file.toFile());
    }

    public static void main(String[] arguments) throws Exception {
        Path directory = Path.of(arguments[0]);
        PodNetwork network = new PodNetwork(directory.resolve("network"));
        try (ControlPlane api = new ControlPlane(directory.resolve("control-plane"))) {
            Image image = new Image(directory.resolve("image"));
            api.start();
            Kubelet kubelet = new Kubelet(api, network, image, directory.resolve("node"));
            kubelet.start();
            Release release = new Release(api, kubelet, NAMESPACE);
            release.run(
                    "kubectl",
                    "create",
                    "--validate=false",
                    "--filename=" + VALUES.resolveSibling("prerequisites.yaml"));
            new Secrets(release, NAMESPACE, directory.resolve("secrets"));

            DailyCommands commands = new DailyCommands(release, kubelet, VALUES.resolve(arguments[1] + ".json"));
            commands.installAndGrow();
            commands.useShell();
            commands.surviveInvalidSetting();
            commands.replaceVolume();
            commands.changeSettingAndRestart();
        }
    }

    private void installAndGrow() throws IOException, InterruptedException {
        release.run(
                "helm", "install", RELEASE, chart(), "--values=" + VALUES.resolve("common.json"), "--values=" + file);
        release.awaitPods(1, List.of());
        exec("paddock-shell create /app saved");
        upgrade("replicaCount=3");
        release.awaitPods(3, List.of());

        for (JsonNode identity : values.at("/operators/identities")) {
            assertThat(exec("cat /conf/zoo.cfg")).contains(identity.asString());
        }
    }

    private void useShell() throws IOException, InterruptedException {
        assertThat(exec("paddock-shell --operator get /zookeeper/paddock/rights"))
                .contains("operator=true");
        assertThat(exec("paddock-shell access")).contains(values.has("accessRules") ? "cdrwa" : "no access rules");
        String shell = "paddock-shell";
        if (values.path("operators").has("superUser")) {
            assertThat(exec("paddock-shell get /zookeeper/paddock/rights")).contains("operator=false");
            shell += " --auth @/conf/super.auth";
        }

        assertThat(exec("paddock-shell status -l").lines().filter(line -> line.matches(".* (leader|follower) .*")))
                .hasSize(3);
        exec(shell + " snapshot save - >/tmp/app.snapshot");
        exec(shell + " -c 'set /app changed; upgrade finalize'");
        exec(shell + " snapshot restore --yes - </tmp/app.snapshot");
        assertThat(exec("zkCli.sh get /app").lines()).contains("saved");
        exec("paddock recover");
    }

    private void surviveInvalidSetting() throws IOException, InterruptedException {
        kubelet.expectFailure("paddock-2");
        upgrade("config.tickTime=soon");
        release.await("pod 2 fails", () -> !kubelet.awaitsFailure());
        assertThat(Files.readString(kubelet.logOf("paddock-2"))).contains("soon");

        kubelet.podOf(release.get("pods/paddock-0")).restartContainer();
        release.await(
                "pod 0 is ready again",
                () -> release.get("pods/paddock-0")
                        .at("/status/conditions/0/status")
                        .asString()
                        .equals("True"));
        exec("paddock-shell set /app restarted");

        release.run("helm", "rollback", RELEASE);
        release.awaitPods(3, List.of());
    }

    private void replaceVolume() throws IOException, InterruptedException {
        String before = release.get("pods/paddock-0").at("/status/podIP").asString();
        List<String> words = new ArrayList<>(List.of("delete", "--wait=false", "pvc/data-paddock-0"));
        if (values.at("/storage/logVolume/enabled").asBoolean()) {
            words.add("pvc/log-paddock-0");
        }
        words.add("pod/paddock-0");

        release.run("kubectl", words.toArray(String[]::new));
        release.awaitPods(3, List.of(before));
    }

    private void changeSettingAndRestart() throws IOException, InterruptedException {
        Collection<String> before = release.addresses().values();
        // Otherwise the second command could stop a pod in the middle of its start.
        kubelet.hold("paddock-2");
        upgrade("config.maxSessionTimeout=60000");
        release.run("kubectl", "rollout", "restart", "statefulset/paddock");
        release.await(
                "pod 2 has both changes",
                () -> release.get("pods/paddock-2")
                        .at("/metadata/annotations")
                        .has("kubectl.kubernetes.io/restartedAt"));
        kubelet.release("paddock-2");
        release.awaitPods(3, before);

        assertThat(exec("cat /conf/zoo.cfg; paddock-shell get /app").lines())
                .contains("maxSessionTimeout=60000", "restarted");
    }

    private void upgrade(String value) throws IOException, InterruptedException {
        release.run("helm", "upgrade", RELEASE, chart(), "--reset-then-reuse-values", "--set=" + value);
    }

    private String chart() {
        return kubelet.image().chart().toString();
    }

    private String exec(String script) throws IOException, InterruptedException {
        ChildCommand.Result result =
                kubelet.podOf(release.get("pods/paddock-0")).exec(script);
        System.out.println("$ " + script + "\n" + result.output());
        assertThat(result.status()).as("%s%n%s", script, result.output()).isZero();
        return result.output();
    }
}
