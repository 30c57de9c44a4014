package io.paddock.simulation.net;

import io.paddock.simulation.Gate;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.Deque;

/** A listener in the {@link Network} in use. */
public final class SimulatedServerSocket extends ServerSocket {

    private final Network network = Network.inUse();
    private final Host host = network.hostOfCaller();
    private final Deque<SimulatedSocket> arrived = new ArrayDeque<>();
    private final Gate arrival = new Gate();
    private InetSocketAddress address;
    private boolean isClosed;

    /** Creates an unbound socket. */
    public SimulatedServerSocket() throws IOException {
        // The JVM opens no real socket before bind.
    }

    @Override
    public void bind(SocketAddress endpoint, int backlog) throws IOException {
        address = (InetSocketAddress) endpoint;
        if (host.listeners.putIfAbsent(address.getPort(), this) != null) {
            throw new BindException("Address already in use");
        }
    }

    void arrive(SimulatedSocket socket) {
        arrived.add(socket);
        network.simulation.open(arrival);
    }

    @Override
    public Socket accept() throws IOException {
        while (arrived.isEmpty() && !isClosed) {
            network.simulation.await(arrival, -1);
        }
        if (isClosed) {
            throw new SocketException("Socket closed");
        }
        return arrived.poll();
    }

    @Override
    public void setReuseAddress(boolean on) {
        // A simulated port is free as soon as its socket is closed.
    }

    @Override
    public SocketAddress getLocalSocketAddress() {
        return address;
    }

    void abandon() {
        isClosed = true;
        network.simulation.open(arrival);
    }

    @Override
    public void close() {
        if (!isClosed) {
            host.listeners.values().remove(this);
            abandon();
            arrived.forEach(SimulatedSocket::close);
        }
    }
}
