package io.paddock.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Runs one pod from its creation to its deletion. Owned by its own thread; other threads may call all methods but {@link #run}. */
final class Pod {
    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^)]*)\\)");

    private final Kubelet node;
    private final ControlPlane api;
    private final JsonNode container;
    private final String name;
    private final String uid;
    private final String path;
    private final PodVolumes volumes;
    private volatile JsonNode pod;
    private volatile boolean isKilled;
    private volatile boolean mustRestart;
    private volatile List<String> entrance = List.of();

    Pod(Kubelet node, ControlPlane api, JsonNode pod, Path folder) {
        this.node = node;
        this.api = api;
        this.pod = pod;
        container = pod.at("/spec/containers/0");
        name = pod.at("/metadata/name").asString();
        uid = pod.at("/metadata/uid").asString();
        path = "/api/v1/namespaces/" + pod.at("/metadata/namespace").asString() + "/pods/" + name;
        volumes = new PodVolumes(api, pod, folder.resolve("pods").resolve(uid), folder.resolve("claims"));
    }

    /** Takes the current state of the pod in the API server. */
    void follow(JsonNode current) {
        pod = current;
    }

    /** Ends the pod without warning, as the loss of its node does. */
    void kill() {
        isKilled = true;
    }

    /** Kills the container and starts it again. Returns when the pod is no longer ready. */
    void restartContainer() throws InterruptedException {
        mustRestart = true;
        Deadline.in(Duration.ofMinutes(1)).await(name + " restarts", () -> !mustRestart);
    }

    /** Runs a script with the user, variables, volumes and network of the container, and returns its result. */
    ChildCommand.Result exec(String script) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(entrance);
        command.addAll(List.of("bash", "-ec", script));
        ChildCommand.Result result = ChildCommand.run(command, Duration.ofMinutes(5));
        return new ChildCommand.Result(
                result.status(),
                result.output().substring(String.join(" ", command).length() + 1));
    }

    private boolean isTerminating() {
        return isKilled || pod.get("metadata").has("deletionTimestamp");
    }

    /** Returns when the pod is deleted. Throws if its container fails unexpectedly. */
    void run() throws IOException, InterruptedException {
        while (!isTerminating() && !(node.mayStart(name) && volumes.areAvailable())) {
            Deadline.pause();
        }
        if (!isTerminating() && bind()) {
            PodNetwork.Place place = node.network().connect();
            do {
                runContainer(place);
            } while (mustRestart);
            node.containerHasEnded();
            node.network().disconnect(place);
        }
        api.send("DELETE", path, """
                {"gracePeriodSeconds": 0, "preconditions": {"uid": "%s"}}""".formatted(uid));
    }

    /** Returns false if the pod is gone. Without a node, it is deleted at once. */
    private boolean bind() throws InterruptedException {
        JsonNode status = api.send("POST", path + "/binding", """
                    {"metadata": {"name": "%s", "uid": "%s"}, "target": {"name": "%s"}}""".formatted(name, uid, Kubelet.NODE));
        return !status.isMissingNode();
    }

    private void runContainer(PodNetwork.Place place) throws IOException, InterruptedException {
        report(place, false);
        mustRestart = false;
        entrance = prepare(place);
        Path log = node.logOf(name);
        Process process = new ProcessBuilder(command())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        List<ProcessHandle> children = supervise(process, place);
        if (isKilled || mustRestart) {
            process.destroyForcibly().waitFor();
        } else if (process.waitFor() != 0 && node.takeExpectedFailure(name)) {
            // As in CrashLoopBackOff, the pod stays.
            while (!isTerminating()) {
                Deadline.pause();
            }
        } else {
            assertThat(isTerminating())
                    .as(name + " has ended by itself, see " + log)
                    .isTrue();
            assertThat(process.waitFor())
                    .as("the exit status of " + name + ", see " + log)
                    .isZero();
        }
        children.forEach(ProcessHandle::destroyForcibly);
    }

    /** Returns when the process has ended or is to be killed, with the other processes of the container. */
    private List<ProcessHandle> supervise(Process process, PodNetwork.Place place)
            throws IOException, InterruptedException {
        Probe startup = new Probe(container, "startupProbe", place.address());
        Probe liveness = new Probe(container, "livenessProbe", place.address());
        Probe readiness = new Probe(container, "readinessProbe", place.address());
        boolean isReady = false;
        long refreshedNanos = System.nanoTime();
        while (process.isAlive() && !isTerminating() && !mustRestart) {
            (startup.passes() ? liveness : startup).run();
            if (startup.passes()) {
                readiness.run();
            }
            assertThat(startup.hasFailed() || liveness.hasFailed())
                    .as("a failed probe of " + name)
                    .isFalse();
            if (readiness.passes() != isReady) {
                isReady = !isReady;
                report(place, isReady);
            }
            if (node.updatesVolumes() && System.nanoTime() - refreshedNanos > REFRESH_NANOS) {
                volumes.refresh();
                refreshedNanos = System.nanoTime();
            }
            Deadline.pause();
        }
        List<ProcessHandle> children = process.descendants().toList();
        if (!isKilled && !mustRestart) {
            // As in Kubernetes, the volumes of a terminating pod are not updated.
            process.destroy();
            Deadline.in(Duration.ofSeconds(
                            pod.at("/spec/terminationGracePeriodSeconds").asInt()))
                    .await(name + " stops within its grace period", () -> isKilled || !process.isAlive());
        }
        return children;
    }

    /** Mounts the volumes, and returns the command that runs the words after it in this pod. */
    private List<String> prepare(PodNetwork.Place place) throws IOException, InterruptedException {
        List<String> mounts = new ArrayList<>(volumes.mount());
        mounts.add("ro:" + node.network().hosts() + ":/etc/hosts");
        // No control group limits the memory here.
        List<String> words = new ArrayList<>(List.of("PADDOCK_HEAP=192m"));
        variables().forEach((variable, value) -> words.add(variable + "=" + value));
        List<String> command = new ArrayList<>(List.of("nsenter", "--net=" + place.namespace()));
        command.addAll(node.image()
                .command(name, pod.at("/spec/securityContext/runAsUser").asInt(), mounts, words));
        return command;
    }

    private List<String> command() {
        List<String> command = new ArrayList<>(entrance);
        container.get("command").forEach(word -> command.add(expand(word.asString(), variables())));
        return command;
    }

    private Map<String, String> variables() {
        Map<String, String> variables = new LinkedHashMap<>();
        for (JsonNode variable : container.path("env")) {
            boolean isName =
                    variable.at("/valueFrom/fieldRef/fieldPath").asString().equals("metadata.name");
            variables.put(
                    variable.get("name").asString(),
                    isName ? name : expand(variable.get("value").asString(), variables));
        }
        return variables;
    }

    /** Like the kubelet, replaces {@code $$} and the references to known variables. */
    private static String expand(String text, Map<String, String> variables) {
        return REFERENCE
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) == null ? "$" : variables.getOrDefault(found.group(1), found.group())));
    }

    private void report(PodNetwork.Place place, boolean isReady) throws InterruptedException {
        api.send("PATCH", path + "/status", """
                {"metadata": {"uid": "%s"}, "status": {"phase": "Running", "podIP": "%s", "podIPs": [{"ip": "%s"}],
                 "conditions": [{"type": "Ready", "status": "%s", "lastTransitionTime": "%s"}]}}""".formatted(
                        uid, place.address(), place.address(), isReady ? "True" : "False", Instant.now()));
    }
}
