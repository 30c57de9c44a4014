package io.paddock.cluster.http;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * A stream of changes over a plain socket, which takes bytes only when the next event is read.
 *
 * <p>Owned by one thread, except for {@link #close}.
 */
public final class EventStream implements AutoCloseable {
    private static final int RECEIVE_BYTES = 16 << 10;
    private static final int WAIT_TIMEOUT_MS = 60_000;

    private final Socket socket;
    private final BufferedReader in;
    private final int status;

    /**
     * An event.
     *
     * @param name the type, empty for a change
     * @param id the place from which a reader resumes, empty if the event has none
     * @param data a JSON object
     */
    public record Event(String name, String id, String data) {
        /** Returns a field of the object that is a text without escaped characters, or a number. */
        public String field(String field) {
            String begin = "\"" + field + "\":";
            int at = data.indexOf(begin);
            if (at < 0) {
                throw new IllegalStateException("expected a field " + field + " in " + data);
            }
            String value = data.substring(at + begin.length());
            return value.startsWith("\"") ? value.substring(1, value.indexOf('"', 1)) : value.split("[,}]", 2)[0];
        }
    }

    private EventStream(Socket socket, BufferedReader in, int status) {
        this.socket = socket;
        this.in = in;
        this.status = status;
    }

    /**
     * Requests the changes below a path.
     *
     * @param user a name and a password with a colon between them
     * @param path of the znode, and parameters if any
     * @param lastEventId the id of the last event that the reader has, or an empty text
     */
    public static EventStream open(InetSocketAddress server, String user, String path, String lastEventId)
            throws IOException {
        Socket socket = new Socket();
        try {
            socket.setReceiveBufferSize(RECEIVE_BYTES);
            socket.setSoTimeout(WAIT_TIMEOUT_MS);
            socket.connect(server, WAIT_TIMEOUT_MS);
            String credentials = Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8));
            String request = "GET /v1/changes" + path + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Basic "
                    + credentials + (lastEventId.isEmpty() ? "" : "\r\nLast-Event-ID: " + lastEventId) + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8), 1024);
            String line = in.readLine();
            if (line == null) {
                throw new IOException("the server has closed the connection");
            }
            int status = Integer.parseInt(line.split(" ", 3)[1]);
            while (line != null && !line.isEmpty()) {
                line = in.readLine();
            }
            return new EventStream(socket, in, status);
        } catch (IOException | RuntimeException failed) {
            socket.close();
            throw failed;
        }
    }

    /** Returns the HTTP status. */
    public int status() {
        return status;
    }

    /** Waits for the next event. Returns nothing if the stream has ended. */
    public Optional<Event> next() throws IOException {
        String name = "";
        String id = "";
        String data = "";
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (line.isEmpty()) {
                return Optional.of(new Event(name, id, data));
            }
            int colon = line.indexOf(": ");
            String value = line.substring(colon + 2);
            switch (line.substring(0, colon)) {
                case "event" -> name = value;
                case "id" -> id = value;
                case "data" -> data = value;
                default -> {}
            }
        }
        return Optional.empty();
    }

    /** Ends the stream, also while another thread waits for an event. */
    @Override
    public void close() throws IOException {
        socket.close();
    }
}
