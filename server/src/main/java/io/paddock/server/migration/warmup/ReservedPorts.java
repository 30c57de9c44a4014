package io.paddock.server.migration.warmup;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * Free loopback ports for servers that start later. Each keeps an accepted connection, so the system gives it to no
 * other socket, but a server with {@code SO_REUSEADDR} can listen on it. Owned by one thread.
 */
final class ReservedPorts implements Closeable {

    private final List<Socket> connections = new ArrayList<>();

    int next() throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            connections.add(new Socket(listener.getInetAddress(), listener.getLocalPort()));
            connections.add(listener.accept());
            return listener.getLocalPort();
        }
    }

    @Override
    public void close() throws IOException {
        for (Socket connection : connections) {
            connection.close();
        }
    }
}
