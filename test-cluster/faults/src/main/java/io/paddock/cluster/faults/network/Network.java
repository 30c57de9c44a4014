package io.paddock.cluster.faults.network;

import io.paddock.cluster.faults.kernel.Namespaces;
import io.paddock.cluster.faults.kernel.PacketFilter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The connections between all servers of an ensemble, and those of clients that use {@link #clientConnectString}.
 *
 * <p>All servers have the same {@code server.N} lines, with host names. Each server's JVM reads its own hosts file, in
 * which the names of the others stand for different addresses of this process. So the address identifies both servers
 * of a connection.
 *
 * <p>If the servers have their own hosts, the kernel drops the packets that they send to such an address. Otherwise the
 * proxy imitates that by holding data back. Thread-safe.
 */
public final class Network implements AutoCloseable {
    /** The machine of all clients, like the id of a server. */
    public static final int CLIENTS = 0;

    /** The first two bytes of all addresses. The others are the ids of the connecting and of the listening server. */
    private final String prefix;

    private final Optional<PacketFilter> filter;
    private final Path folder;
    private final List<Endpoint> servers;
    private final Map<Integer, Map<Integer, Flow>> flows = new TreeMap<>();
    private final Map<Integer, List<Link>> linksTo = new TreeMap<>();
    private final Map<Integer, Link> clientLinksTo = new TreeMap<>();
    /** From the clients on a server's machine to the client port of another server. */
    private final Map<Way, Link> zoneLinks = new ConcurrentHashMap<>();

    /**
     * Creates the network. It connects nobody until {@link #join}.
     *
     * @param folder where to write the hosts files
     */
    public Network(List<Endpoint> servers, Path folder) throws IOException {
        this.servers = List.copyOf(servers);
        this.folder = folder;
        boolean isOneHost = servers.stream().allMatch(server -> server.address().isLoopbackAddress());
        this.prefix = isOneHost ? "127.77" : Namespaces.OWN_ADDRESSES;
        this.filter = isOneHost ? Optional.empty() : Optional.of(new PacketFilter());
        List<Integer> ids = new ArrayList<>(List.of(CLIENTS));
        servers.forEach(server -> ids.add(server.id()));
        for (int from : ids) {
            flows.put(from, new TreeMap<>());
            ids.forEach(to -> flows.get(from).put(to, new Flow()));
        }
        for (Endpoint to : servers) {
            linksTo.put(to.id(), links(to));
            clientLinksTo.put(to.id(), link(CLIENTS, to, to.clientPort()));
        }
        for (Endpoint server : servers) {
            Files.write(hostsFile(server.id()), hosts(server.id(), Endpoint::hostOf));
        }
    }

    private List<Link> links(Endpoint to) throws IOException {
        List<Link> links = new ArrayList<>();
        for (Endpoint from : servers) {
            if (from.id() != to.id()) {
                for (int port : to.ports()) {
                    links.add(link(from.id(), to, port));
                }
            }
        }
        return links;
    }

    private Link link(int from, Endpoint to, int port) throws IOException {
        Way there = new Way(from, to.id());
        Way back = new Way(to.id(), from);
        return new Link(
                new InetSocketAddress(address(there), port), address(back), to.address(), flow(there), flow(back));
    }

    private InetAddress address(Way way) throws IOException {
        return InetAddress.getByName(prefix + "." + way.from() + "." + way.to());
    }

    private List<String> hosts(int id, IntFunction<String> names) throws IOException {
        List<String> lines = new ArrayList<>(List.of("127.0.0.1 localhost"));
        for (Endpoint other : servers) {
            InetAddress address = other.id() == id ? other.address() : address(new Way(id, other.id()));
            lines.add(address.getHostAddress() + " " + names.apply(other.id()));
        }
        return lines;
    }

    /** Gives the servers these names. At the other name of each, connections are refused. */
    public void useHosts(Map<Integer, String> names) throws IOException {
        for (Endpoint from : servers) {
            List<String> lines = hosts(from.id(), names::get);
            names.forEach((id, name) -> lines.add(prefix + ".254." + id + " "
                    + (name.equals(Endpoint.hostOf(id)) ? Endpoint.otherHostOf(id) : Endpoint.hostOf(id))));
            Path fresh = Files.write(folder.resolve("hosts.new"), lines);
            Files.move(fresh, hostsFile(from.id()), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private Flow flow(Way way) {
        return flows.get(way.from()).get(way.to());
    }

    /** Returns the file in which a server looks up names. */
    public Path hostsFile(int id) {
        return folder.resolve("hosts-" + id);
    }

    /** Returns the JVM argument that makes a server use this network. */
    public String jvmArgument(int id) {
        return "-Djdk.net.hosts.file=" + hostsFile(id);
    }

    /** Returns the addresses at which clients reach the servers through this network. */
    public String clientConnectString() {
        return servers.stream()
                .map(server -> prefix + "." + CLIENTS + "." + server.id() + ":" + server.clientPort())
                .collect(Collectors.joining(","));
    }

    /**
     * Returns the addresses of all servers for clients that share the ways of this server, and so its partitions. Only for
     * servers on one host.
     */
    public synchronized String connectStringAt(int id) throws IOException {
        List<String> addresses = new ArrayList<>();
        for (Endpoint to : servers) {
            Way way = new Way(id, to.id());
            if (to.id() != id && !zoneLinks.containsKey(way)) {
                Link link = link(id, to, to.clientPort());
                link.accept();
                zoneLinks.put(way, link);
            }
            addresses.add((to.id() == id ? to.address() : address(way)).getHostAddress() + ":" + to.clientPort());
        }
        return String.join(",", addresses);
    }

    /** Returns an address on which a further process can listen, and which all servers reach without faults. */
    public String commonAddress() {
        return prefix + ".255.1";
    }

    /**
     * Repeats refused connections between servers for this time. The proxy has accepted them already, so it must do that on behalf
     * of a server that would try again after a refusal, but gives up after a closed connection.
     */
    public void retryRefusedFor(Duration time) {
        linksTo.values().forEach(links -> links.forEach(link -> link.retryFor(time)));
    }

    /** Lets a server that reads nothing block the sender about as soon as without the proxy. */
    public void useSmallBuffers() {
        linksTo.values().forEach(links -> links.forEach(Link::useSmallBuffers));
    }

    /** Lets the other servers and the clients connect to this server. Call it before the server starts. */
    public void join(int id) throws IOException {
        clientLinksTo.get(id).accept();
        for (Link link : linksTo.get(id)) {
            link.accept();
        }
    }

    /** Refuses connections to this server, as if its process had ended. Current connections stay. */
    public void leave(int id) throws IOException, InterruptedException {
        clientLinksTo.get(id).refuse();
        for (Link link : linksTo.get(id)) {
            link.refuse();
        }
    }

    /** Breaks and refuses the connections to the first of this server's ports, until {@link #join}. */
    public void closeRaftPort(int id) throws IOException, InterruptedException {
        for (Link link : linksTo(id, Endpoint.Port.FIRST)) {
            link.refuse();
            link.reset();
        }
    }

    private List<Link> linksTo(int id, Endpoint.Port port) {
        return linksTo.get(id).stream()
                .filter(link -> link.port() == number(id, port))
                .toList();
    }

    private int number(int id, Endpoint.Port port) {
        return servers.stream()
                .filter(each -> each.id() == id)
                .findFirst()
                .orElseThrow()
                .port(port);
    }

    /** Holds back everything that other servers send to one port of this server, until {@link #unblockPort}. */
    public void blockPort(int id, Endpoint.Port port) throws IOException {
        if (filter.isPresent()) {
            drop(waysTo(id), PacketFilter.Packets.toPort(number(id, port)));
        } else {
            linksTo(id, port).forEach(link -> link.gate().block());
        }
    }

    /** Takes back a {@link #blockPort}. */
    public void unblockPort(int id, Endpoint.Port port) throws IOException {
        if (filter.isPresent()) {
            pass(waysTo(id), PacketFilter.Packets.toPort(number(id, port)));
        } else {
            linksTo(id, port).forEach(link -> link.gate().unblock());
        }
    }

    private List<Way> waysTo(int id) {
        return servers.stream()
                .filter(from -> from.id() != id)
                .map(from -> new Way(from.id(), id))
                .toList();
    }

    /** Drops some packets on these ways, until {@link #pass}. Only for servers on hosts of their own. */
    public void drop(Collection<Way> ways, PacketFilter.Packets packets) throws IOException {
        filter.orElseThrow().drop(addresses(ways), packets);
    }

    /** Takes back a {@link #drop}. */
    public void pass(Collection<Way> ways, PacketFilter.Packets packets) throws IOException {
        filter.orElseThrow().pass(addresses(ways), packets);
    }

    private List<InetAddress> addresses(Collection<Way> ways) throws IOException {
        List<InetAddress> addresses = new ArrayList<>();
        for (Way way : ways) {
            addresses.add(address(way));
        }
        return addresses;
    }

    /** Returns both directions between each pair of servers from different groups. */
    public static List<Way> between(Collection<Integer> group, Collection<Integer> others) {
        return group.stream()
                .flatMap(one -> others.stream()
                        .filter(other -> !other.equals(one))
                        .flatMap(other -> Stream.of(new Way(one, other), new Way(other, one))))
                .distinct()
                .toList();
    }

    /** Holds back all data on these ways. Like packets that are sent again, the data arrives after {@link #unblock}. */
    public void block(Collection<Way> ways) throws IOException {
        lose(ways, PacketFilter.ALL, Flow::block);
    }

    /** Takes back one {@link #block} of the same ways. */
    public void unblock(Collection<Way> ways) throws IOException {
        lose(ways, -PacketFilter.ALL, Flow::unblock);
    }

    /** Delays data on these ways by {@code delayMs} more; a negative number takes an earlier delay back. */
    public void addDelay(Collection<Way> ways, int delayMs) {
        ways.forEach(way -> flow(way).addDelay(delayMs));
    }

    /** Limits the bandwidth of each of these ways; 0 removes the limit. */
    public void limit(Collection<Way> ways, int bytesPerSecond) {
        ways.forEach(way -> flow(way).limit(bytesPerSecond));
    }

    /** Returns how many bytes this way has carried while it had a limit. */
    public long limitedBytes(Way way) {
        return flow(way).limitedBytes();
    }

    /**
     * Flips a bit in the next piece of data that has at least {@code bytesMin} bytes, on a connection to this port of either
     * server. Returns a test of whether that has happened.
     */
    public BooleanSupplier corruptOnce(Way way, int port, int bytesMin) {
        Flow flow = flow(way);
        flow.corruptOnce(port, bytesMin);
        return flow::hasCorrupted;
    }

    /** Loses {@code percent} more of the packets on these ways; a negative number takes an earlier loss back. */
    public void addLoss(Collection<Way> ways, int percent) throws IOException {
        lose(ways, percent, flow -> flow.addLoss(percent));
    }

    /** The clients run in this process, so their packets do not pass the filter. */
    private void lose(Collection<Way> ways, int percent, Consumer<Flow> imitation) throws IOException {
        List<InetAddress> filtered = new ArrayList<>();
        for (Way way : ways) {
            if (filter.isPresent() && way.from() != CLIENTS) {
                filtered.add(address(way));
            } else {
                imitation.accept(flow(way));
            }
        }
        if (!filtered.isEmpty()) {
            filter.get().addLoss(filtered, percent);
        }
    }

    /** Breaks and refuses the connections that servers open on these ways, until {@link #accept}. */
    public void refuse(Collection<Way> ways) throws IOException, InterruptedException {
        for (Way way : ways) {
            for (Link link : linksOn(way)) {
                link.cut();
            }
        }
    }

    /** Takes back a {@link #refuse}. */
    public void accept(Collection<Way> ways) throws IOException {
        for (Way way : ways) {
            for (Link link : linksOn(way)) {
                link.reopen();
            }
        }
    }

    /** Holds back the connections that servers open on these ways to one port, until {@link #unblockPortOn}. */
    public void blockPortOn(Collection<Way> ways, Endpoint.Port port) throws IOException {
        changeGates(ways, port, Flow::block);
    }

    /** Takes back a {@link #blockPortOn}. */
    public void unblockPortOn(Collection<Way> ways, Endpoint.Port port) throws IOException {
        changeGates(ways, port, Flow::unblock);
    }

    private void changeGates(Collection<Way> ways, Endpoint.Port port, Consumer<Flow> change) throws IOException {
        for (Way way : ways) {
            linksOn(way).stream()
                    .filter(link -> link.port() == number(way.to(), port))
                    .forEach(link -> change.accept(link.gate()));
        }
    }

    private List<Link> linksOn(Way way) throws IOException {
        InetAddress host = address(way);
        return linksTo.get(way.to()).stream()
                .filter(link -> link.host().equals(host))
                .toList();
    }

    /** Closes all connections of other servers to this one. */
    public void reset(int id) throws IOException {
        for (Link link : linksTo.get(id)) {
            link.reset();
        }
    }

    /**
     * Breaks the connections between two servers at {@code way.from()}, as a TCP timeout does. The other server does not notice
     * while the ways between them are blocked. Only for servers on one host.
     */
    public void timeOut(Way way) throws IOException {
        for (int id : List.of(way.from(), way.to())) {
            for (Link link : linksTo.get(id)) {
                link.resetAt(address(way));
            }
        }
    }

    /** Closes all connections of clients to this server. */
    public void resetClients(int id) throws IOException {
        clientLinksTo.get(id).reset();
    }

    /** Refuses all connections and closes the current ones. An interrupt is kept for the caller. */
    @Override
    public void close() throws IOException {
        try {
            for (Endpoint server : servers) {
                leave(server.id());
                reset(server.id());
                resetClients(server.id());
            }
            for (Link link : zoneLinks.values()) {
                link.cut();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
