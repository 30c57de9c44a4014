package io.paddock.cluster.faults;

import static io.paddock.cluster.faults.Observations.awaitWrite;

import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.network.Endpoint;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;

/**
 * A fault in which servers get other hosts, others then restart with their earlier files, and all return in the end. After
 * each step, all servers must serve and publish the current hosts. No other fault may run meanwhile.
 */
final class Relocation {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Servers servers;
    private final Fault fault;
    private final Plan plan;
    private final List<Integer> order;
    private final Map<Integer, String> firstHosts = new TreeMap<>();
    private final Map<Integer, String> hosts = new TreeMap<>();

    /** The ways to move. */
    enum Way {
        /** One server moves, and only its own file has the new host. */
        ONE,
        /** All servers stop, and get new files. */
        ALL,
        /** A {@code reconfig} removes one server, and adds it at the new host. */
        READDED
    }

    /**
     * @param isWiped whether one server leaves its data behind
     * @param hasAnyHost whether the other servers have {@code 0.0.0.0} in their own lines
     * @param hasDynamicFile whether the lines are in a {@code dynamicConfigFile}
     */
    record Plan(Way way, boolean isWiped, boolean hasAnyHost, boolean hasDynamicFile) {
        static Plan of(Fault fault) {
            SplittableRandom random = new SplittableRandom(fault.choice());
            return new Plan(
                    List.of(Way.values()).get(random.nextInt(Way.values().length)),
                    random.nextBoolean(),
                    random.nextBoolean(),
                    random.nextBoolean());
        }

        String title() {
            return way.name().toLowerCase(Locale.ROOT)
                    + (isWiped ? " wiped" : "")
                    + (hasAnyHost ? " any-host" : "")
                    + (hasDynamicFile ? " dynamic-file" : "");
        }
    }

    Relocation(Servers servers, Fault fault) {
        this.servers = servers;
        this.fault = fault;
        this.plan = Plan.of(fault);
        this.order = servers.order(fault.choice());
        order.forEach(id -> firstHosts.put(id, Endpoint.hostOf(id)));
        hosts.putAll(firstHosts);
    }

    void run() throws IOException, InterruptedException {
        // The previous release can only move all servers at once, with their data and with correct files.
        boolean isMixed =
                servers.all().stream().anyMatch(server -> server.release().isPresent());
        List<Integer> moving = isMixed || plan.way() == Way.ALL ? order : order.subList(0, 1);
        try {
            move(moving, !isMixed && plan.way() == Way.READDED, !isMixed && plan.isWiped());
            if (moving.size() == 1) {
                restartWithFirstFiles(order.subList(1, order.size()));
            }
            move(moving, false, false);
        } catch (KeeperException refused) {
            throw new IllegalStateException("expected to add server " + order.getFirst() + " again", refused);
        }
        for (int id : order) {
            servers.list(id, servers.ids(), List.of());
        }
    }

    private void move(List<Integer> moving, boolean isReadded, boolean isWiped)
            throws IOException, InterruptedException, KeeperException {
        int first = moving.getFirst();
        MemberChanges members = new MemberChanges(servers.connectString());
        if (isReadded) {
            members.remove(first);
        }
        for (int id : moving) {
            servers.stop(id);
            hosts.put(id, hosts.get(id).equals(firstHosts.get(id)) ? Endpoint.otherHostOf(id) : firstHosts.get(id));
        }
        servers.network().useHosts(hosts);
        TimeUnit.MILLISECONDS.sleep(fault.lastingMs());
        if (isWiped) {
            servers.wipe(first);
        }
        for (int id : moving) {
            // Somebody must name the new host.
            start(id, hosts, moving.size() > 1);
        }
        if (isReadded) {
            members.add(
                    line(first, hosts.get(first)) + ";" + servers.server(first).connectString());
        }
        awaitService();
    }

    private void restartWithFirstFiles(List<Integer> ids) throws IOException, InterruptedException {
        for (int id : ids) {
            servers.stop(id);
        }
        for (int id : ids) {
            start(id, firstHosts, true);
        }
        awaitService();
    }

    private void start(int id, Map<Integer, String> listed, boolean mayOmitOwnHost) throws IOException {
        ServerProcess server = servers.server(id);
        // On a shared host, the proxies of the network have the same ports.
        boolean isAnyHost = mayOmitOwnHost
                && plan.hasAnyHost()
                && !server.address().getAddress().isLoopbackAddress();
        List<String> lines = new ArrayList<>();
        listed.forEach((each, host) -> lines.add(line(each, each == id && isAnyHost ? "0.0.0.0" : host)));
        if (plan.hasDynamicFile()) {
            Path file = Files.write(server.config().resolveSibling("zoo.cfg.dynamic"), lines);
            Servers.replaceLines(server, List.of(Servers.DYNAMIC_FILE + file));
        } else {
            Servers.replaceLines(server, lines);
        }
        servers.start(id, List.of());
    }

    private String line(int id, String host) {
        return servers.line(id, id <= servers.voters() ? "participant" : "observer")
                .replace("=" + Endpoint.hostOf(id) + ":", "=" + host + ":")
                .replaceFirst(";.*", "");
    }

    private void awaitService() throws InterruptedException {
        for (ServerProcess server : servers.all()) {
            awaitWrite(server);
            Deadline.in(TIMEOUT).await(server + " publishes the hosts " + hosts, () -> publishesHosts(server));
        }
    }

    private boolean publishesHosts(ServerProcess server) {
        try {
            String settings = server.words().answer("conf");
            return order.stream().allMatch(id -> settings.contains(line(id, hosts.get(id))));
        } catch (IOException silent) {
            return false;
        }
    }
}
