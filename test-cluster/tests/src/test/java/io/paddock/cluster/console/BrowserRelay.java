package io.paddock.cluster.console;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Forwards the TCP connections of a browser to a server, and cuts them where a test chooses. Thread-safe. */
final class BrowserRelay implements AutoCloseable {
    /** Plans without an approval and dry runs change nothing. */
    private static final Pattern WRITE =
            Pattern.compile("(POST|PUT|DELETE) (?!\\S*dryRun=true|/v1/(plans|restores)(?!\\S*approve=))/v1/");

    private final InetAddress loopback = InetAddress.getLoopbackAddress();
    private final ServerSocket listening = new ServerSocket(0, 0, loopback);
    private final AtomicBoolean losesReply = new AtomicBoolean();
    private final Set<Socket> sockets = new HashSet<>();
    private boolean isCut;

    BrowserRelay(int serverPort) throws IOException {
        Thread.ofVirtual().start(() -> accept(serverPort));
    }

    int port() {
        return listening.getLocalPort();
    }

    /** Closes all connections, and each new one until {@link #mend}. */
    synchronized void cut() throws IOException {
        isCut = true;
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    synchronized void mend() {
        isCut = false;
        losesReply.set(false);
    }

    /**
     * Lets the next write reach the server, and closes its connection in place of the reply. Other connections work, so
     * the browser can send the write again by itself.
     */
    void loseReplyOfNextWrite() {
        losesReply.set(true);
    }

    private void accept(int serverPort) {
        try {
            while (true) {
                Socket near = listening.accept();
                Thread.ofVirtual().start(() -> serve(near, serverPort));
            }
        } catch (IOException closed) {
            // The end of this relay.
        }
    }

    private void serve(Socket near, int serverPort) {
        try (near;
                Socket far = new Socket(loopback, serverPort)) {
            near.setTcpNoDelay(true);
            far.setTcpNoDelay(true);
            if (admit(near)) {
                AtomicBoolean isDoomed = new AtomicBoolean();
                Thread.ofVirtual().start(() -> pass(far, near, _ -> !isDoomed.get()));
                pass(near, far, request -> {
                    if (WRITE.matcher(request).lookingAt() && losesReply.getAndSet(false)) {
                        isDoomed.set(true);
                    }
                    return true;
                });
            }
        } catch (IOException serverIsDown) {
            // The browser sees that its connection ends.
        } finally {
            forget(near);
        }
    }

    private synchronized boolean admit(Socket near) {
        return !isCut && sockets.add(near);
    }

    private synchronized void forget(Socket near) {
        sockets.remove(near);
    }

    private static void pass(Socket from, Socket to, Predicate<String> mayPass) {
        byte[] bytes = new byte[1 << 16];
        try (from;
                to) {
            for (int count;
                    (count = from.getInputStream().read(bytes)) > 0
                            && mayPass.test(new String(bytes, 0, count, StandardCharsets.ISO_8859_1)); ) {
                to.getOutputStream().write(bytes, 0, count);
            }
        } catch (IOException cut) {
            // The end of this connection.
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
        cut();
    }
}
