package io.paddock.shell.session;

import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.client.ConnectStringParser;

/**
 * The server's limit for the length of requests, {@code jute.maxbuffer}. Servers do not report it. But a server closes
 * the connection as soon as it receives a larger length, before the rest of the request.
 */
final class RequestSize {
    /** The default of servers. */
    private static final int USUAL_MAX = 0xfffff;

    /** The size of a request without its data: a path and an ACL. */
    static final int REST_BYTES = 4096;

    private static final int TIMEOUT_MS = 500;
    private static final double MEGABYTE = 1_000_000;

    private RequestSize() {}

    /**
     * Fails if the server refuses a request because of its length. Call it after the connection was lost during the
     * request.
     */
    static void refuse(ConnectSettings settings, int bytes) {
        if (bytes + REST_BYTES > USUAL_MAX && !isAllowed(settings, bytes)) {
            String limit =
                    isAllowed(settings, USUAL_MAX + 1) ? "the limit of the server is lower" : "the limit is 1 MB";
            throw ShellFailure.refused("too large: " + megabytes(bytes) + ", " + limit + " (jute.maxbuffer)");
        }
    }

    /** Returns whether the first server that answers accepts a request of this length. */
    static boolean isAllowed(ConnectSettings settings, int bytes) {
        List<InetSocketAddress> addresses = new ConnectStringParser(settings.servers()).getServerAddresses();
        for (InetSocketAddress address : addresses) {
            try (Socket plain = ServerSockets.connect(address, TIMEOUT_MS);
                    Socket socket = settings.encryption() == Encryption.TLS
                            ? ServerSockets.encrypted(settings, plain, address)
                            : plain) {
                return isAllowed(socket, bytes);
            } catch (IOException notThisOne) {
                // The next server may answer.
            }
        }
        return true;
    }

    private static boolean isAllowed(Socket socket, int bytes) throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES).putInt(bytes).array());
        socket.getOutputStream().flush();
        try {
            return socket.getInputStream().read() >= 0;
        } catch (SocketTimeoutException waitingForTheRest) {
            return true;
        } catch (SocketException closedAtOnce) {
            return false;
        }
    }

    static int of(Record request) {
        AtomicInteger length = new AtomicInteger();
        OutputStream counter = new OutputStream() {
            @Override
            public void write(int b) {
                length.incrementAndGet();
            }

            @Override
            public void write(byte[] bytes, int from, int count) {
                length.addAndGet(count);
            }
        };
        try {
            request.serialize(BinaryOutputArchive.getArchive(counter), "request");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return length.get();
    }

    private static String megabytes(int bytes) {
        return String.format(Locale.ROOT, "%.1f MB", bytes / MEGABYTE);
    }
}
