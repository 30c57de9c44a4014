package io.paddock.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import tools.jackson.databind.JsonNode;

/**
 * The program that takes the chart through its life while a client writes, and prints a line for each scenario. It
 * must run in its own namespaces for network, mounts and processes. Its arguments are a folder for all files, and
 * {@code ca} for only the change of the CA.
 */
final class Scenarios {
    private static final String NAMESPACE = "chart";
    private static final String LINE = "%-62s %7s %7s %14s%n";
    private static final String VALUES = """
            tls: {secretName: tls, peerSecretName: peer-tls, plainClientPort: true}
            operators: {identities: ["x509:CN=first"], superUser: {secretName: super-user}}
            backups: {enabled: true}
            config: {maxSessionTimeout: 120000}
            jvmOptions: ["-XX:TieredStopAtLevel=1", "-XX:CompileThresholdScaling=5", "-XX:+UseSerialGC", "-Dio.netty.jfr.enabled=false"]
            """;

    private static final String SHARED_CA = """
            tls: {peerSecretName: "", betweenServers: false}
            config:
              sslQuorum: true
              ssl.quorum.keyStore.location: /conf/keys.pem
              ssl.quorum.trustStore.location: /tls/ca.crt
              ssl.quorum.trustStore.type: PEM
            """;

    private final Path folder;
    private final ControlPlane api;
    private final Kubelet kubelet;
    private Release release;
    private Writer writer;

    /** The steps of a scenario. */
    private interface Steps {
        void run() throws IOException, InterruptedException, GeneralSecurityException, KeeperException;
    }

    private Scenarios(Path folder, ControlPlane api, Kubelet kubelet) {
        this.folder = folder;
        this.api = api;
        this.kubelet = kubelet;
    }

    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        PodNetwork network = new PodNetwork(folder.resolve("network"));
        try (ControlPlane api = new ControlPlane(folder.resolve("control-plane"))) {
            Image image = new Image(folder.resolve("image"));
            api.start();
            Kubelet kubelet = new Kubelet(api, network, image, folder.resolve("node"));
            kubelet.start();
            System.out.println(
                    "Kubernetes " + api.get("/version").get("gitVersion").asString()
                            + ", PodSecurity restricted. The chart runs with TLS between its servers.");
            System.out.printf(LINE, "scenario", "time", "writes", "longest pause");
            Scenarios scenarios = new Scenarios(folder, api, kubelet);
            if (arguments[1].equals("ca")) {
                scenarios.leaveSharedCa();
            } else {
                scenarios.runChart();
                scenarios.runExample();
            }
            System.out.println("No acknowledged write was lost, no session expired, and no container failed.");
        }
    }

    private void runChart() throws IOException, InterruptedException, GeneralSecurityException, KeeperException {
        release = new Release(api, kubelet, NAMESPACE);
        Secrets secrets = new Secrets(release, NAMESPACE, folder.resolve("secrets"));
        Path values = Files.writeString(folder.resolve("values.yaml"), VALUES);
        begin("first start", () -> release.run("helm", "install", Release.NAME, chart(), "--values=" + values));
        secrets.verifyRightsAt(release.addresses().get("paddock-0"));
        awaitBackup();
        secrets.renew();
        scenario("3 to 5 replicas, without a restart", () -> resize(5));
        scenario("5 to 3 replicas, without a restart", this::shrinkWithLateList);
        scenario("renewed certificate, without a restart", () -> {
            for (String address : release.addresses().values()) {
                release.await(
                        "the new certificate is in use",
                        () -> secrets.subjectAt(address).equals("CN=renewed"));
            }
        });
        scenario("rolling upgrade", () -> replaceAll(3, () -> upgrade("image.tag=second")));
        scenario("lost volume of pod 1", () -> replace("paddock-1", () -> loseVolume("paddock-1")));
        scenario("lost volume of pod 2", () -> replace("paddock-2", () -> loseVolume("paddock-2")));
        scenario(
                "lost volume of pod 0, and an upgrade before that pod is back",
                () -> replaceAll(3, this::upgradeWithoutPodZero));
        scenario("3 to 5 replicas, with the old volumes of pods 3 and 4", this::growWithLateList);
        scenario(
                "5 to 3 replicas and an upgrade in one step",
                () -> replaceAll(3, () -> upgrade("replicaCount=3,image.tag=fourth")));
        scenario(
                "new addresses: all pods deleted at once",
                () -> replaceAll(3, () -> release.run("kubectl", "delete", "pods", "--all", "--wait=false")));
        scenario("3 to 1 replicas", () -> resize(1));
        scenario("1 to 3 replicas, with old volumes", () -> resize(3));
        kubelet.requireWritesOf(Optional.empty());
        scenario("new addresses: all pods killed at once (an outage by force)", () -> replaceAll(3, kubelet::killAll));
        writer.close();
        release.run("helm", "uninstall", Release.NAME);
        release.await(
                "the pods are terminating",
                () -> release.get("pods").findValues("deletionTimestamp").size()
                        == release.addresses().size());
        kubelet.killAll();
        release.await("the pods are gone", () -> release.addresses().isEmpty());
    }

    /** It begins as chart 0.7.0 has configured its servers. */
    private void leaveSharedCa() throws IOException, InterruptedException, GeneralSecurityException, KeeperException {
        release = new Release(api, kubelet, NAMESPACE);
        Secrets secrets = new Secrets(release, NAMESPACE, folder.resolve("secrets"));
        Path values = Files.writeString(folder.resolve("values.yaml"), VALUES);
        Path shared = Files.writeString(folder.resolve("shared.yaml"), SHARED_CA);
        begin(
                "first start with one CA",
                () -> release.run(
                        "helm", "install", Release.NAME, chart(), "--values=" + values, "--values=" + shared));
        assertThat(secrets.trustedAtPeerPortOf(release.addresses().get("paddock-0")))
                .containsExactlyInAnyOrder("CN=first", "CN=renewed");

        for (String step : List.of("trust", "use", "")) {
            String change = "--set=tls.peerCaChange=" + step;
            scenario(
                    change,
                    () -> replaceAll(
                            3,
                            () -> release.run("helm", "upgrade", Release.NAME, chart(), "--values=" + values, change)));
        }

        for (String address : release.addresses().values()) {
            assertThat(secrets.trustedAtPeerPortOf(address)).containsExactly("CN=peer");
        }
        writer.close();
    }

    private void runExample() throws IOException, InterruptedException, GeneralSecurityException, KeeperException {
        release = new Release(api, kubelet, "example");
        begin(
                "examples/kubernetes.yaml: first start",
                () -> release.run(
                        "kubectl", "apply", "--filename=" + kubelet.image().example()));
        writer.close();
    }

    private void begin(String name, Steps installation)
            throws IOException, InterruptedException, GeneralSecurityException, KeeperException {
        long beginNanos = System.nanoTime();
        installation.run();
        release.awaitPods(3, List.of());
        release.await(
                "the service has pods",
                () -> !kubelet.network().backends(Release.NAME).isEmpty());
        writer = new Writer(kubelet.network(), Release.NAME);
        kubelet.requireWritesOf(Optional.of(writer));
        finish(name, beginNanos, 0);
    }

    private void scenario(String name, Steps steps)
            throws IOException, InterruptedException, GeneralSecurityException, KeeperException {
        long beginNanos = System.nanoTime();
        long writesBefore = writer.writes();
        steps.run();
        finish(name, beginNanos, writesBefore);
    }

    private void finish(String name, long beginNanos, long writesBefore) throws IOException, InterruptedException {
        long writesAtEnd = writer.writes();
        release.await("the client writes", () -> writer.writes() > writesAtEnd + 1);
        release.verify(writer.acknowledged());
        System.out.printf(
                LINE,
                name,
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beginNanos) + " s",
                writer.writes() - writesBefore,
                writer.takeLongestPause().toMillis() + " ms");
    }

    private String chart() {
        return kubelet.image().chart().toString();
    }

    private void upgrade(String values) throws IOException, InterruptedException {
        release.run("helm", "upgrade", Release.NAME, chart(), "--reset-then-reuse-values", "--set=" + values);
    }

    private void resize(int size) throws IOException, InterruptedException {
        Map<String, String> before = release.addresses();
        upgrade("replicaCount=" + size);
        release.awaitPods(size, List.of());
        Map<String, String> kept = release.addresses();
        kept.keySet().retainAll(before.keySet());
        assertThat(before).as("the pods that stay are not replaced").containsAllEntriesOf(kept);
    }

    /** The surplus pods are gone before the others have the new list, so their volumes know nothing of their removal. */
    private void shrinkWithLateList() throws IOException, InterruptedException {
        kubelet.pauseVolumes();
        resize(3);
        kubelet.resumeVolumes();
    }

    /** The new pods run before the others have the new list. */
    private void growWithLateList() throws IOException, InterruptedException {
        kubelet.pauseVolumes();
        upgrade("replicaCount=5");
        for (String pod : List.of("paddock-3", "paddock-4")) {
            release.await(pod + " learns of its removal", () -> logOf(pod).contains("was removed from the ensemble"));
        }
        kubelet.resumeVolumes();
        release.awaitPods(5, List.of());
    }

    private void replaceAll(int size, Steps cause)
            throws IOException, InterruptedException, GeneralSecurityException, KeeperException {
        Collection<String> before = release.addresses().values();
        cause.run();
        release.awaitPods(size, before);
    }

    private void replace(String pod, Steps cause)
            throws IOException, InterruptedException, GeneralSecurityException, KeeperException {
        String before = release.addresses().get(pod);
        cause.run();
        release.awaitPods(3, List.of(before));
    }

    /** As an operator does it, or a program that cleans up after a node with local disks. */
    private void loseVolume(String pod) throws IOException, InterruptedException {
        Path volume = kubelet.volumeOf(release.get("persistentvolumeclaims/data-" + pod));
        release.run("kubectl", "delete", "--wait=false", "persistentvolumeclaim/data-" + pod, "pod/" + pod);
        release.await("the pod has a new claim", () -> {
            JsonNode claim = release.get("persistentvolumeclaims/data-" + pod);
            return !claim.isMissingNode() && !kubelet.volumeOf(claim).equals(volume);
        });
    }

    /** The controller deletes the healthy pod 2 first. */
    private void upgradeWithoutPodZero() throws IOException, InterruptedException {
        kubelet.hold("paddock-0");
        loseVolume("paddock-0");
        int logged = logOf("paddock-2").length();
        upgrade("image.tag=third");
        release.await(
                "pod 2 waits for pod 0",
                () -> logOf("paddock-2").substring(logged).contains("to keep the quorum: servers [1] are not ready"));
        kubelet.release("paddock-0");
    }

    private String logOf(String pod) {
        try {
            return Files.readString(kubelet.logOf(pod), StandardCharsets.ISO_8859_1);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private void awaitBackup() throws InterruptedException {
        Path backups = kubelet.volumeOf(release.get("persistentvolumeclaims/data-paddock-0"))
                .resolve("backups");
        release.await("pod 0 has a backup", () -> {
            String[] files = backups.toFile().list((parent, name) -> name.endsWith(".snapshot"));
            return files != null && files.length > 0;
        });
    }
}
