package io.paddock.cluster.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;

/**
 * The network of the pods, their names and their services. Names and services follow the EndpointSlices of the real
 * controller, as CoreDNS and kube-proxy do. Thread-safe.
 */
final class PodNetwork {
    /** The address of this process for the pods. */
    static final String NODE_ADDRESS = "10.88.0.1";

    /** The file is mounted, so it cannot be replaced. With a fixed length, one write changes it. */
    private static final int HOSTS_BYTES = 4_000;

    private final Path folder;
    private final AtomicInteger lastAddress = new AtomicInteger(1);
    private volatile List<JsonNode> slices = List.of();
    private String lastHosts = "";

    /** A network namespace with a cable to the bridge. */
    record Place(Path namespace, String cable, String address) {}

    PodNetwork(Path folder) throws IOException, InterruptedException {
        this.folder = Files.createDirectories(folder);
        Programs.run("ip link set lo up");
        Programs.run("ip link add pods up address 02:00:00:00:00:01 type bridge");
        Programs.run("ip address add " + NODE_ADDRESS + "/24 dev pods");
        follow(List.of());
    }

    /** Returns the file with the names, for {@code /etc/hosts}. */
    Path hosts() {
        return folder.resolve("hosts");
    }

    /** Creates a place with an address that no pod had before. */
    Place connect() throws IOException, InterruptedException {
        int number = lastAddress.incrementAndGet();
        Place place =
                new Place(Files.createFile(folder.resolve("network-" + number)), "pod" + number, "10.88.0." + number);
        Programs.run(List.of("sh", "-ec", """
                unshare --net="$1" true
                ip link add "$2" up master pods type veth peer name eth0 netns "$1"
                printf 'link set lo up\\nlink set eth0 up\\naddress add %s/24 dev eth0\\n' "$3" | nsenter --net="$1" ip -batch -
                """, "sh", place.namespace().toString(), place.cable(), place.address()));
        return place;
    }

    /** Removes a place. From then on, its address is silent. */
    void disconnect(Place place) throws IOException, InterruptedException {
        Programs.run("ip link delete " + place.cable());
        Programs.run(List.of("umount", place.namespace().toString()));
    }

    /** Takes the current EndpointSlices. */
    synchronized void follow(List<JsonNode> current) throws IOException {
        slices = List.copyOf(current);
        StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
        for (JsonNode slice : current) {
            String namespace = slice.at("/metadata/namespace").asString();
            for (JsonNode endpoint : slice.path("endpoints")) {
                if (endpoint.has("hostname") && endpoint.at("/conditions/ready").asBoolean()) {
                    String pod = endpoint.get("hostname").asString();
                    String name = pod + "." + serviceOf(slice);
                    hosts.append("%s %s.%s.svc.cluster.local %s.%s.svc.other.test %s %s\n"
                            .formatted(
                                    endpoint.at("/addresses/0").asString(),
                                    name,
                                    namespace,
                                    name,
                                    namespace,
                                    name,
                                    pod));
                }
            }
        }
        if (!lastHosts.contentEquals(hosts)) {
            lastHosts = hosts.toString();
            String padded = hosts + "\n".repeat(HOSTS_BYTES - hosts.length());
            Files.writeString(hosts(), padded, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        }
    }

    /** Returns the addresses behind a service: those of ready pods, or without any, those of terminating ones that serve. */
    List<String> backends(String service) {
        List<String> ready = backends(service, "ready");
        return ready.isEmpty() ? backends(service, "serving") : ready;
    }

    private List<String> backends(String service, String condition) {
        List<String> addresses = new ArrayList<>();
        for (JsonNode slice : slices) {
            for (JsonNode endpoint : slice.path("endpoints")) {
                if (serviceOf(slice).equals(service)
                        && endpoint.at("/conditions/" + condition).asBoolean()) {
                    addresses.add(endpoint.at("/addresses/0").asString());
                }
            }
        }
        return addresses;
    }

    private static String serviceOf(JsonNode slice) {
        return slice.at("/metadata/labels").path("kubernetes.io/service-name").asString();
    }
}
