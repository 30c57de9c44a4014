package io.paddock.cluster.traffic;

import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.MalformedRecordException;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Forwards each connection unchanged to one server, with two threads, and reports to a {@link Recorder}. Thread-safe. */
public final class RecordingProxy implements Closeable {
    /** A larger request is forwarded, but not recorded. */
    public static final int REQUEST_BYTES_MAX = 8 << 20;

    private static final System.Logger LOG = System.getLogger(RecordingProxy.class.getName());
    private static final int CONNECTIONS_MAX = 2_000;

    private final ServerSocket listener;
    private final Set<Socket> clients = ConcurrentHashMap.newKeySet();

    /** Binds the address. Clients wait until {@link #start}. */
    RecordingProxy(InetSocketAddress address) throws IOException {
        try {
            listener = new ServerSocket(address.getPort(), CONNECTIONS_MAX, address.getAddress());
        } catch (IOException e) {
            throw new IOException(
                    "cannot listen on " + address.getHostString() + ":" + address.getPort() + ": " + e.getMessage(), e);
        }
    }

    int port() {
        return listener.getLocalPort();
    }

    void start(InetSocketAddress server, Recorder recorder) {
        spawn("accept", () -> {
            while (!listener.isClosed()) {
                try {
                    accept(server, recorder);
                } catch (IOException closedOrOutOfFiles) {
                    recorder.omit("connections that the proxy could not accept");
                    Deadline.pause();
                }
            }
        });
    }

    private void accept(InetSocketAddress server, Recorder recorder) throws IOException {
        Socket client = listener.accept();
        clients.add(client);
        spawn("replies", () -> {
            try (client;
                    Socket upstream = new Socket()) {
                if (clients.size() > CONNECTIONS_MAX || listener.isClosed()) {
                    recorder.omit("connections that the proxy refused because it had " + CONNECTIONS_MAX);
                } else {
                    new ProxiedConnection(client, upstream, recorder).run(server);
                }
            } finally {
                clients.remove(client);
            }
        });
    }

    static void spawn(String name, Work work) {
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (IOException | MalformedRecordException e) {
                        LOG.log(System.Logger.Level.DEBUG, "a connection has ended", e);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                "record-" + name);
        thread.setDaemon(true);
        thread.start();
    }

    /** Closes all connections, which ends their threads. */
    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket client : clients) {
            client.close();
        }
    }

    @FunctionalInterface
    interface Work {
        void run() throws IOException, InterruptedException;
    }
}
