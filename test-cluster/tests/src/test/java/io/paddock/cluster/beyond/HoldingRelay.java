package io.paddock.cluster.beyond;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Forwards a client's connections, and holds chosen requests back, so that a test can act at an exact point. */
final class HoldingRelay implements AutoCloseable {
    /** A request that contains the text waits until the test completes {@code released}. */
    record Hold(String text, CompletableFuture<Void> reached, CompletableFuture<Void> released) {}

    private final ServerSocket listening = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final Queue<Hold> holds = new ConcurrentLinkedQueue<>();
    private final List<String> delivered = new CopyOnWriteArrayList<>();

    HoldingRelay(InetSocketAddress server) throws IOException {
        start(() -> accept(server));
    }

    String connectString() {
        return "127.0.0.1:" + listening.getLocalPort();
    }

    /** Holds one request, after those of the earlier calls. */
    Hold hold(String text) {
        Hold hold = new Hold(text, new CompletableFuture<>(), new CompletableFuture<>());
        holds.add(hold);
        return hold;
    }

    /** Returns whether the client was sent this text. */
    boolean hasDelivered(String text) {
        return String.join("", delivered).contains(text);
    }

    /** Closes the present connections. */
    void cut() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
        cut();
    }

    private void accept(InetSocketAddress server) {
        try {
            while (true) {
                Socket near = listening.accept();
                Socket far = new Socket(server.getAddress(), server.getPort());
                sockets.addAll(List.of(near, far));
                start(() -> pass(near, far, this::holdIfChosen, text -> {}));
                start(() -> pass(far, near, text -> {}, delivered::add));
            }
        } catch (IOException closed) {
            // The end of this relay.
        }
    }

    private void holdIfChosen(String request) {
        Hold next = holds.peek();
        if (next != null && request.contains(next.text()) && holds.remove(next)) {
            next.reached().complete(null);
            next.released().join();
        }
    }

    private static void pass(Socket from, Socket to, Consumer<String> before, Consumer<String> after) {
        byte[] bytes = new byte[1 << 16];
        try (from;
                to) {
            for (int count; (count = from.getInputStream().read(bytes)) > 0; ) {
                String text = new String(bytes, 0, count, StandardCharsets.ISO_8859_1);
                before.accept(text);
                to.getOutputStream().write(bytes, 0, count);
                after.accept(text);
            }
        } catch (IOException cut) {
            // The end of this connection.
        }
    }

    private static void start(Runnable work) {
        Thread thread = new Thread(work, "holding-relay");
        thread.setDaemon(true);
        thread.start();
    }
}
