package io.paddock.cluster.compare.recipes;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** Makes real clients slow readers: it passes their requests on, but can stop reading what the server sends. Thread-safe. */
final class StallingRelay implements Closeable {
    private static final int BUFFER_BYTES = 16 << 10;

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private volatile CompletableFuture<?> reading = CompletableFuture.completedFuture(true);

    StallingRelay(InetSocketAddress server) throws IOException {
        inBackground(listener, () -> accept(server));
    }

    String connectString() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /** Reads nothing from the server until {@code end} is complete. */
    void stallUntil(CompletableFuture<?> end) {
        reading = end;
    }

    private void accept(InetSocketAddress address) throws IOException {
        while (!listener.isClosed()) {
            Socket client = listener.accept();
            Socket server = new Socket();
            sockets.addAll(List.of(client, server));
            server.setReceiveBufferSize(BUFFER_BYTES);
            server.connect(address);
            inBackground(server, () -> client.getInputStream().transferTo(server.getOutputStream()));
            inBackground(client, () -> passReplies(server, client));
        }
    }

    private void passReplies(Socket server, Socket client) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int length = 0; length >= 0; length = server.getInputStream().read(buffer)) {
            reading.join();
            client.getOutputStream().write(buffer, 0, length);
        }
    }

    private static void inBackground(Closeable target, Transfer work) {
        Thread thread = new Thread(
                () -> {
                    try (target) {
                        work.run();
                    } catch (IOException ended) {
                        // The other side learns of that when the target closes.
                    }
                },
                "relay");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private interface Transfer {
        void run() throws IOException;
    }
}
