package io.paddock.cluster.faults.network;

import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The address at which one server reaches a port of another one. It forwards every connection to that port.
 *
 * <p>Thread-safe. Two daemon threads serve each connection. They end when both sides have closed it and the ways are
 * open.
 */
final class Link {
    private static final int BACKLOG = 50;
    private static final int CHUNK_BYTES = 64 << 10;

    private final InetSocketAddress address;
    private final InetAddress source;
    private final InetAddress target;
    private final Flow there;
    private final Flow back;
    /** Holds back the connections to this port alone. */
    private final Flow gate = new Flow();

    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private Optional<Listener> listener = Optional.empty();
    private boolean isAccepting;
    private boolean isCut;

    private volatile Duration retryTime = Duration.ZERO;
    private volatile boolean hasSmallBuffers;

    private record Listener(ServerSocket socket, Thread thread) {}

    /**
     * Creates a link that refuses connections until {@link #accept}.
     *
     * @param address the address to listen on; its port is also the target's port
     * @param source the address from which connections reach the target
     * @param target the address of the listening server
     * @param there the data from the connecting server
     * @param back the data to the connecting server
     */
    Link(InetSocketAddress address, InetAddress source, InetAddress target, Flow there, Flow back) {
        this.address = address;
        this.source = source;
        this.target = target;
        this.there = there;
        this.back = back;
    }

    int port() {
        return address.getPort();
    }

    InetAddress host() {
        return address.getAddress();
    }

    Flow gate() {
        return gate;
    }

    /** Accepts connections, as the machine of a running server does. */
    synchronized void accept() throws IOException {
        isAccepting = true;
        listen();
    }

    private void listen() throws IOException {
        if (isAccepting && !isCut && listener.isEmpty()) {
            ServerSocket opened = new ServerSocket();
            opened.setReuseAddress(true);
            opened.bind(address, BACKLOG);
            listener = Optional.of(new Listener(opened, start(() -> acceptAll(opened))));
        }
    }

    /** Refuses new connections, as a machine does on which the server does not run. */
    synchronized void refuse() throws IOException, InterruptedException {
        isAccepting = false;
        stopListening();
    }

    private void stopListening() throws IOException, InterruptedException {
        if (listener.isPresent()) {
            listener.get().socket().close();
            // The system keeps the port until no thread waits for a connection.
            listener.get().thread().join();
            listener = Optional.empty();
        }
    }

    /** Closes all connections and refuses new ones until {@link #reopen}, even after an {@link #accept}. */
    synchronized void cut() throws IOException, InterruptedException {
        isCut = true;
        stopListening();
        reset();
    }

    /** Takes back a {@link #cut}. */
    synchronized void reopen() throws IOException {
        isCut = false;
        listen();
    }

    /** Sets for how long an accepted connection waits for the target to open its port. */
    void retryFor(Duration time) {
        retryTime = time;
    }

    /** Keeps the kernel from enlarging the buffers of later connections. */
    void useSmallBuffers() {
        hasSmallBuffers = true;
    }

    /** Closes all current connections. */
    void reset() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    /** Closes the sockets on which this process has that address, and so only one end of each connection. */
    void resetAt(InetAddress local) throws IOException {
        for (Socket socket : sockets) {
            if (socket.getLocalAddress().equals(local)) {
                socket.close();
            }
        }
    }

    private static Thread start(Runnable work) {
        Thread thread = new Thread(work, "link");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private void acceptAll(ServerSocket opened) {
        while (!opened.isClosed()) {
            try {
                Socket near = opened.accept();
                sockets.add(near);
                Thread _ = start(() -> connect(near));
            } catch (IOException closed) {
                sockets.removeIf(Socket::isClosed);
            }
        }
    }

    private void connect(Socket near) {
        try {
            // A connection needs packets in both directions.
            gate.awaitPassage();
            there.awaitPassage();
            back.awaitPassage();
            Socket far = connectToTarget();
            sockets.add(far);
            Thread _ = start(() -> pump(far, near, back));
            pump(near, far, there);
        } catch (IOException serverIsDown) {
            close(near);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            close(near);
        }
    }

    private Socket connectToTarget() throws IOException, InterruptedException {
        Deadline deadline = Deadline.in(retryTime);
        while (true) {
            try {
                return new Socket(target, address.getPort(), source, 0);
            } catch (ConnectException refused) {
                if (deadline.hasPassed()) {
                    throw refused;
                }
                Deadline.pause();
            }
        }
    }

    private void pump(Socket from, Socket to, Flow flow) {
        try {
            to.setTcpNoDelay(true);
            if (hasSmallBuffers) {
                from.setReceiveBufferSize(2 * CHUNK_BYTES);
                to.setSendBufferSize(2 * CHUNK_BYTES);
            }
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] chunk = new byte[CHUNK_BYTES];
            for (int length = in.read(chunk, 0, flow.pieceBytes(CHUNK_BYTES));
                    length >= 0;
                    length = in.read(chunk, 0, flow.pieceBytes(CHUNK_BYTES))) {
                flow.awaitBandwidth(length);
                flow.awaitPassage();
                gate.awaitPassage();
                flow.corruptIfDue(port(), chunk, length);
                out.write(chunk, 0, length);
            }
            flow.awaitPassage();
            gate.awaitPassage();
        } catch (IOException ended) {
            awaitQuietly(flow);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        close(from);
        close(to);
    }

    /** Keeps the end of a connection from the other side while nothing can reach it. */
    private static void awaitQuietly(Flow flow) {
        try {
            flow.awaitPassage();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void close(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            throw new IllegalStateException("expected " + socket + " to close", e);
        }
    }
}
