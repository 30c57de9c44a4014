package io.paddock.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import tools.jackson.databind.JsonNode;

/** A StatefulSet named {@code paddock} in a namespace that enforces the standard "restricted". Owned by one thread. */
final class Release {
    /** The name of the StatefulSet and of the service for clients. */
    static final String NAME = "paddock";

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int SESSION_MS = 40_000;

    private final ControlPlane api;
    private final Kubelet kubelet;
    private final String namespace;

    /** Creates the namespace. */
    Release(ControlPlane api, Kubelet kubelet, String namespace) throws InterruptedException {
        this.api = api;
        this.kubelet = kubelet;
        this.namespace = namespace;
        api.send("POST", "/api/v1/namespaces", """
                {"metadata": {"name": "%s", "labels": {"pod-security.kubernetes.io/enforce": "restricted"}}}""".formatted(namespace));
        await(
                "the namespace has its service account",
                () -> !get("serviceaccounts/default").isMissingNode());
    }

    String run(String program, String... arguments) throws IOException, InterruptedException {
        return api.run(program, namespace, arguments);
    }

    JsonNode get(String object) throws InterruptedException {
        return api.get("/api/v1/namespaces/" + namespace + "/" + object);
    }

    /** Returns the address of each pod, by name. */
    Map<String, String> addresses() throws InterruptedException {
        Map<String, String> addresses = new TreeMap<>();
        get("pods")
                .path("items")
                .forEach(pod -> addresses.put(
                        pod.at("/metadata/name").asString(),
                        pod.at("/status/podIP").asString()));
        return addresses;
    }

    /** Waits for a condition. Fails at once if a pod has failed. */
    void await(String statement, Deadline.Condition condition) throws InterruptedException {
        Deadline.in(TIMEOUT).await(statement, () -> {
            kubelet.check();
            if (condition.holds()) {
                return true;
            }
            // The API server takes processor time from the servers.
            TimeUnit.MILLISECONDS.sleep(200);
            return false;
        });
    }

    /** Waits until exactly {@code size} pods exist, all ready, of the newest template, and not at one of the old addresses. */
    void awaitPods(int size, Collection<String> oldAddresses) throws InterruptedException {
        await(size + " pods are ready and up to date", () -> {
            JsonNode set = api.get("/apis/apps/v1/namespaces/" + namespace + "/statefulsets/" + NAME);
            JsonNode pods = get("pods").path("items");
            boolean isDone =
                    pods.size() == size && set.at("/metadata/generation").equals(set.at("/status/observedGeneration"));
            for (JsonNode pod : pods) {
                isDone &= pod.at("/status/conditions/0/type").asString().equals("Ready")
                        && pod.at("/status/conditions/0/status").asString().equals("True")
                        && !pod.get("metadata").has("deletionTimestamp")
                        && pod.at("/metadata/labels/controller-revision-hash").equals(set.at("/status/updateRevision"))
                        && !oldAddresses.contains(pod.at("/status/podIP").asString());
            }
            return isDone;
        });
    }

    /** Waits until the pods are the members, and checks that each of them has all these znodes. */
    void verify(Set<String> znodes) throws IOException, InterruptedException {
        Collection<String> addresses = addresses().values();
        for (String address : addresses) {
            try (OfficialClient client = OfficialClient.connect(address + ":2181", SESSION_MS)) {
                await(
                        "the pods are the members",
                        () -> read(() -> new String(client.zookeeper().getConfig(false, null), StandardCharsets.UTF_8))
                                .filter(config -> config.lines()
                                                .filter(line -> line.contains(":participant"))
                                                .count()
                                        == addresses.size())
                                .isPresent());
                // The session began after these writes, so its server has applied them.
                await(
                        "a reply",
                        () -> read(() -> client.zookeeper().getChildren("/", false))
                                .map(children -> assertThat(new HashSet<>(children).containsAll(znodes))
                                        .as("all writes are at " + address)
                                        .isTrue())
                                .isPresent());
            }
        }
    }

    /** A request that changes nothing. */
    private interface Read<T> {
        T send() throws KeeperException, InterruptedException;
    }

    private static <T> Optional<T> read(Read<T> request) throws InterruptedException {
        try {
            return Optional.of(request.send());
        } catch (KeeperException.ConnectionLossException unanswered) {
            return Optional.empty();
        } catch (KeeperException failed) {
            throw new IllegalStateException(failed);
        }
    }
}
