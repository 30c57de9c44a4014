package io.paddock.simulation.net;

import io.paddock.simulation.Gate;
import io.paddock.simulation.SimulatedProcess;
import io.paddock.simulation.Simulation;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The hosts of a run and the links between them. */
public final class Network {

    private static final long NANOS_PER_MS = 1_000_000;

    /** Static, because woven code creates sockets without a reference to the network. */
    private static Network inUse;

    final Simulation simulation;
    private final Map<String, Host> hosts = new LinkedHashMap<>();
    private Supplier<Consumer<byte[]>> taps = () -> bytes -> {};
    private final Map<String, Link> links = new LinkedHashMap<>();

    /** Creates the network to which all new sockets belong. */
    @SuppressWarnings("StaticAssignmentInConstructor")
    public Network(Simulation simulation) {
        this.simulation = simulation;
        inUse = this;
    }

    static Network inUse() {
        return inUse;
    }

    /** Gives each connection a reader of the bytes that are written by the side that opened it. */
    public void tap(Supplier<Consumer<byte[]>> readers) {
        taps = readers;
    }

    Consumer<byte[]> newTap() {
        return taps.get();
    }

    /** Adds a host. */
    public Host host(String address) {
        Host host = new Host(address);
        hosts.put(address, host);
        return host;
    }

    /** The link from one host to another. */
    public Link link(Host from, Host to) {
        return links.computeIfAbsent(from + ">" + to, key -> new Link());
    }

    /** Delays all messages until {@link #resume}. */
    public void cut(Host from, Host to) {
        link(from, to).cut();
    }

    /**
     * Like {@link #cut}, but only for connections that {@code from} has opened: it still answers requests of the other
     * host.
     */
    public void cutRequests(Host from, Host to) {
        link(from, to).cutRequests();
    }

    /** Whether messages are held back. */
    public boolean isCut(Host from, Host to) {
        return link(from, to).isCut();
    }

    /** Delivers the messages that were held back, and new ones. */
    public void resume(Host from, Host to) {
        Link link = link(from, to);
        link.resume();
        List<Runnable> held = new ArrayList<>(link.held);
        link.held.clear();
        long delay = link.latency(simulation.random());
        simulation.after(delay, () -> held.forEach(Runnable::run));
    }

    /** Sends a short message without a socket. It is lost if the link is cut or the receiver has no power. */
    public void send(Host from, Host to, boolean isRequest, Runnable onArrival) {
        Link link = link(from, to);
        simulation.after(link.latency(simulation.random()), () -> {
            if (to.isOn && !link.holds(isRequest)) {
                onArrival.run();
            }
        });
    }

    /** Breaks all connections between two hosts. */
    public void reset(Host one, Host other) {
        for (SimulatedSocket socket : List.copyOf(one.sockets)) {
            if (socket.remote == other) {
                socket.reset();
            }
        }
    }

    /** Closes the sockets of a process. Other hosts notice this unless the host has lost its power. */
    public void end(Host host, boolean isPowerLost) {
        host.listeners.values().forEach(SimulatedServerSocket::abandon);
        host.listeners.clear();
        host.isOn = !isPowerLost;
        for (SimulatedSocket socket : List.copyOf(host.sockets)) {
            socket.abandon(isPowerLost);
        }
        host.sockets.clear();
        host.process = null;
    }

    Host hostOfCaller() throws IOException {
        SimulatedProcess caller = simulation.currentProcess();
        for (Host host : hosts.values()) {
            if (host.process == caller) {
                return host;
            }
        }
        throw new IOException("no host runs " + caller);
    }

    /** Connects, which takes simulated time. */
    void connect(SimulatedSocket socket, InetSocketAddress address, int timeoutMs) throws IOException {
        Host from = socket.local;
        Host to = hosts.get(address.getAddress().getHostAddress());
        Link there = link(from, to);
        Link back = link(to, from);
        long timeout = timeoutMs == 0 ? 120_000 * NANOS_PER_MS : timeoutMs * NANOS_PER_MS;
        long end = simulation.now() + timeout;
        long trip = there.latency(simulation.random()) + back.latency(simulation.random());
        if (to.isOn && !there.isCut() && !back.isCut() && trip < timeout) {
            pause(trip);
            SimulatedServerSocket listener = to.listeners.get(address.getPort());
            if (listener == null) {
                throw new ConnectException("Connection refused");
            }
            Pipe forth = new Pipe(simulation, there, to, true);
            Pipe home = new Pipe(simulation, back, from, false);
            socket.open(to, address, home, forth);
            listener.arrive(new SimulatedSocket(to, from, forth, home));
            return;
        }
        pause(end - simulation.now());
        throw new SocketTimeoutException("Connect timed out");
    }

    private void pause(long nanos) {
        simulation.await(new Gate(), Math.max(0, nanos));
    }
}
