package io.paddock.cluster.admin;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Sends four-letter commands to one server, each over a new connection. Immutable. */
public final class FourLetterClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Callers ask for the role again and again, also while a server is paused. */
    private static final int ROLE_TIMEOUT_MS = 2_000;

    private final InetSocketAddress server;
    private final int timeoutMs;

    /** Connects to a server's client port, with a time-out of five seconds to connect and between bytes. */
    public FourLetterClient(InetSocketAddress server) {
        this(server, TIMEOUT);
    }

    /** Connects to a server's client port, with the given time-out to connect and between bytes. */
    public FourLetterClient(InetSocketAddress server, Duration timeout) {
        this.server = server;
        this.timeoutMs = Math.toIntExact(timeout.toMillis());
    }

    /**
     * Sends a command and returns the whole answer, which ends when the server closes the connection.
     *
     * @throws IOException when the server cannot be reached, does not answer in time or resets the connection
     */
    public String answer(String word) throws IOException {
        return answer(word, timeoutMs);
    }

    private String answer(String word, int waitMs) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(server, waitMs);
            socket.setSoTimeout(waitMs);
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().flush();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Returns the keys and values of {@code mntr}; empty when the server answers that it does not serve clients. */
    public Map<String, String> monitor() throws IOException {
        return table(answer("mntr"), '\t');
    }

    /** Returns the keys and values of Paddock's {@code dgst}: applied indexes and digests of the state. */
    public Map<String, String> digests() throws IOException {
        return table(answer("dgst"), '=');
    }

    /**
     * Returns the role that the server reports ({@code leader}, {@code follower}, ...); empty while it does not serve
     * clients, or if it is silent for two seconds.
     */
    public Optional<String> role() {
        try {
            String answer = answer("mntr", Math.min(timeoutMs, ROLE_TIMEOUT_MS));
            return Optional.ofNullable(table(answer, '\t').get("zk_server_state"));
        } catch (IOException notServing) {
            return Optional.empty();
        }
    }

    private static Map<String, String> table(String answer, char separator) {
        Map<String, String> values = new TreeMap<>();
        for (String line : answer.lines().toList()) {
            int at = line.indexOf(separator);
            if (at > 0) {
                values.put(line.substring(0, at), line.substring(at + 1));
            }
        }
        return values;
    }
}
