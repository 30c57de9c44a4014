package io.paddock.cluster.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/**
 * Stands in for the scheduler and the kubelet. Thread-safe.
 *
 * <p>It can prove that the quorum is never lost, without measuring time: after a container has ended, it starts no pod
 * until a client has written again. Without a quorum, that never happens.
 */
final class Kubelet {
    /** The name of the only node. */
    static final String NODE = "node";

    private static final long POLL_MS = 400;
    /** The first write may have been committed before the container ended. */
    private static final int WRITES_AS_PROOF = 2;

    private final ControlPlane api;
    private final PodNetwork network;
    private final Image image;
    private final Path folder;
    private final Map<String, Pod> pods = new ConcurrentHashMap<>();
    private final Set<String> held = ConcurrentHashMap.newKeySet();
    private final Set<String> failing = ConcurrentHashMap.newKeySet();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private volatile Optional<Writer> witness = Optional.empty();
    private volatile long writesNeeded;
    private volatile boolean updatesVolumes = true;

    /** Work for a thread of this node. */
    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    Kubelet(ControlPlane api, PodNetwork network, Image image, Path folder) throws IOException {
        this.api = api;
        this.network = network;
        this.image = image;
        this.folder = Files.createDirectories(folder);
    }

    /** Runs the pods of the API server until this process exits. */
    void start() throws InterruptedException {
        api.send("POST", "/api/v1/nodes", "{\"metadata\": {\"name\": \"" + NODE + "\"}}");
        spawn(NODE, () -> {
            while (failures.isEmpty()) {
                poll();
                TimeUnit.MILLISECONDS.sleep(POLL_MS);
            }
        });
    }

    private void poll() throws IOException, InterruptedException {
        for (JsonNode found : api.get("/api/v1/pods").path("items")) {
            String uid = found.at("/metadata/uid").asString();
            if (!pods.containsKey(uid)) {
                Pod pod = new Pod(this, api, found, folder);
                pods.put(uid, pod);
                spawn(found.at("/metadata/name").asString(), pod::run);
            }
            pods.get(uid).follow(found);
        }
        List<JsonNode> slices = new ArrayList<>();
        api.get("/apis/discovery.k8s.io/v1/endpointslices").path("items").forEach(slices::add);
        network.follow(slices);
    }

    private void spawn(String name, Task task) {
        Thread thread = new Thread(
                () -> {
                    try {
                        task.run();
                    } catch (IOException | InterruptedException | RuntimeException | AssertionError failed) {
                        failures.add(failed);
                    }
                },
                name);
        thread.setDaemon(true);
        thread.start();
    }

    /** Throws if a pod, or this stand-in, has failed. */
    void check() {
        if (!failures.isEmpty()) {
            throw new AssertionError("a pod has failed", failures.get(0));
        }
    }

    /** From now on, pods start only while this client can write. Without one, they start at once. */
    void requireWritesOf(Optional<Writer> writer) {
        writesNeeded = 0;
        witness = writer;
    }

    /** Keeps new pods of this name from starting, until {@link #release}. */
    void hold(String pod) {
        held.add(pod);
    }

    void release(String pod) {
        held.remove(pod);
    }

    /** Leaves running pods with their old ConfigMaps until {@link #resumeVolumes}. A real kubelet does so for a minute. */
    void pauseVolumes() {
        updatesVolumes = false;
    }

    void resumeVolumes() {
        updatesVolumes = true;
    }

    boolean updatesVolumes() {
        return updatesVolumes;
    }

    /** Lets the container of one pod of this name fail. */
    void expectFailure(String pod) {
        failing.add(pod);
    }

    boolean awaitsFailure() {
        return !failing.isEmpty();
    }

    boolean takeExpectedFailure(String pod) {
        return failing.remove(pod);
    }

    /** Returns the running pod for an object of the API server. */
    Pod podOf(JsonNode object) {
        return Objects.requireNonNull(pods.get(object.at("/metadata/uid").asString()));
    }

    /** Ends all pods without warning. */
    void killAll() {
        pods.values().forEach(Pod::kill);
    }

    boolean mayStart(String pod) {
        return !held.contains(pod)
                && witness.map(writer -> writer.writes() >= writesNeeded).orElse(true);
    }

    synchronized void containerHasEnded() {
        witness.ifPresent(writer -> writesNeeded = writer.writes() + WRITES_AS_PROOF);
    }

    /** Returns the file with the output of all pods of this name. */
    Path logOf(String pod) {
        return folder.resolve(pod + ".log");
    }

    /** Returns the folder of the volume of a claim. */
    Path volumeOf(JsonNode claim) {
        return folder.resolve("claims").resolve(claim.at("/metadata/uid").asString());
    }

    PodNetwork network() {
        return network;
    }

    Image image() {
        return image;
    }
}
