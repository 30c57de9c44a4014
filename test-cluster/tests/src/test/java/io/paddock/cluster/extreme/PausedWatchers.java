package io.paddock.cluster.extreme;

import io.paddock.cluster.wire.Bytes;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.Requests;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** Clients that watch the whole tree and then read nothing, like paused processes. Their sessions expire. */
final class PausedWatchers implements AutoCloseable {

    private static final int SESSION_TIMEOUT_MS = 60_000;
    private static final int RECEIVE_BUFFER_BYTES = 4096;

    private final List<Socket> sockets = new ArrayList<>();

    /** Adds a watcher, unless the server closes its connection, as it does during an election. */
    void add(InetSocketAddress server) throws IOException {
        Socket socket = new Socket();
        sockets.add(socket);
        socket.setReceiveBufferSize(RECEIVE_BUFFER_BYTES);
        socket.setSoTimeout(SESSION_TIMEOUT_MS);
        socket.connect(server);
        try {
            call(socket, Handshake.forNewSession(SESSION_TIMEOUT_MS).frame());
            call(socket, Requests.watchTree(1, "/").frame());
        } catch (IOException closed) {
            System.out.println("  a watcher is missing: " + closed);
        }
    }

    private static void call(Socket socket, Bytes frame) throws IOException {
        socket.getOutputStream().write(frame.toArray());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        in.skipNBytes(in.readInt());
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
