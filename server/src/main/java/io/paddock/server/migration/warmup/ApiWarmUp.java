package io.paddock.server.migration.warmup;

import io.paddock.server.config.ConfigException;
import io.paddock.server.migration.warmup.ServerStarter.Serving;
import io.paddock.server.storage.PrivateFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends the common requests of the HTTP API to the server whose classes and profiles are archived after a build. */
public final class ApiWarmUp {
    private static final int TIMEOUT_MS = 10_000;
    private static final String LENGTH = "content-length: ";

    private final Socket socket;
    private final BufferedReader in;
    private String lease = "";

    private ApiWarmUp(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
    }

    /**
     * Runs a new server on free ports of the loopback address, and sends it the requests for some time, but at least once.
     *
     * @return the failure of a request, if any. That does no harm, and a busy machine may cause it
     */
    public static Optional<IOException> run(Path folder, ServerStarter starter, Duration time)
            throws IOException, ConfigException, InterruptedException {
        PrivateFiles.claimFolder(folder);
        try (ReservedPorts ports = new ReservedPorts()) {
            int port = ports.next();
            Serving server = starter.serve(EnsembleWarmUp.configure(
                    folder, 1, "paddock.httpApi=true\nadmin.serverAddress=127.0.0.1\nadmin.serverPort=" + port + "\n"));
            try {
                repeat(port, time);
                return Optional.empty();
            } catch (IOException failed) {
                return Optional.of(failed);
            } finally {
                server.stop().run();
            }
        }
    }

    private static void repeat(int port, Duration time) throws IOException {
        long beginNanos = System.nanoTime();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(TIMEOUT_MS);
            ApiWarmUp client = new ApiWarmUp(socket);
            do {
                client.sendEach();
            } while (System.nanoTime() - beginNanos < time.toNanos());
        }
    }

    private void sendEach() throws IOException {
        ask("PUT /v1/znodes/warm/up?parents=true", "data");
        ask("PUT /v1/znodes/warm/up", "data");
        ask("GET /v1/znodes/warm/up?wait=1", "");
        ask("GET /v1/znodes/warm?children=data", "");
        lease = "Paddock-Lease: " + field("lease", ask("POST /v1/leases", "")) + "\r\n";
        ask("DELETE /v1/locks/warm?fence=" + field("fence", ask("PUT /v1/locks/warm", "")), "");
        ask("PUT /v1/leases", "");
        ask("DELETE /v1/leases", "");
        lease = "";
    }

    private static String field(String name, String reply) throws IOException {
        Matcher found = Pattern.compile(name + "\" : \"([^\"]*)").matcher(reply);
        if (!found.find()) {
            throw new IOException("no " + name + " in " + reply);
        }
        return found.group(1);
    }

    private String ask(String request, String body) throws IOException {
        String text = request + " HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Basic YTpi\r\n" + lease + LENGTH
                + body.length() + "\r\n\r\n" + body;
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        String status = in.readLine();
        if (status == null || !status.startsWith("HTTP/1.1 2")) {
            throw new IOException(request + " was answered with " + status);
        }
        int length = 0;
        for (String line = status; line != null && !line.isEmpty(); line = in.readLine()) {
            if (line.startsWith(LENGTH)) {
                length = Integer.parseInt(line.substring(LENGTH.length()));
            }
        }
        StringBuilder reply = new StringBuilder();
        while (reply.length() < length) {
            reply.append((char) in.read());
        }
        return reply.toString();
    }
}
