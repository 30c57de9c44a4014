package io.paddock.server.request.wire;

import io.paddock.server.config.HostPort;
import io.paddock.server.config.ZooKeeperVersion;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;

/** Asks a ZooKeeper on its client port, without TLS and without credentials. */
public record ZooKeeperProbe(HostPort address) {
    private static final int CONNECT_TIMEOUT_MS = 1_000;
    private static final int TIMEOUT_MS = 5_000;
    private static final int PASSWORD_BYTES = 16;
    private static final int STATUS_BYTES_MAX = 4096;
    private static final int GET_DATA = 4;
    private static final int CLOSE_SESSION = -11;
    private static final int AUTHENTICATION_REQUIRED = -124;

    /**
     * The reply to a read.
     *
     * @param data empty after an error
     */
    public record Answer(int error, String data) {
        /** Returns whether the server closes sessions without a login. */
        public boolean requiresAuthentication() {
            return error == AUTHENTICATION_REQUIRED;
        }
    }

    /** Returns the version from {@code srvr}, which a server without a leader does not show. */
    public Optional<ZooKeeperVersion> version() throws IOException {
        try (Socket socket = new Socket()) {
            connect(socket);
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            return ZooKeeperVersion.in(
                    new String(socket.getInputStream().readNBytes(STATUS_BYTES_MAX), StandardCharsets.UTF_8));
        }
    }

    /** Reads {@code /zookeeper/config} in a session of its own. */
    public Answer readMembership() throws IOException {
        try (Socket socket = new Socket()) {
            connect(socket);
            exchange(socket, new ConnectRequest(0, 0, TIMEOUT_MS, 0, new byte[PASSWORD_BYTES], false));
            BinaryInputArchive in =
                    exchange(socket, new RequestHeader(1, GET_DATA), new GetDataRequest("/zookeeper/config", false));
            ReplyHeader header = new ReplyHeader();
            header.deserialize(in, "header");
            String data = header.getErr() == 0 ? in.readString("data") : "";
            Answer reply = new Answer(header.getErr(), data == null ? "" : data);
            if (!reply.requiresAuthentication()) {
                send(socket, new RequestHeader(2, CLOSE_SESSION));
                // The server may close the connection instead of replying.
                socket.getInputStream().readNBytes(1);
            }
            return reply;
        }
    }

    private void connect(Socket socket) throws IOException {
        if (address.isNone()) {
            throw new IOException("it has no known client port without TLS");
        }
        socket.connect(
                address.isAnyHost()
                        ? new InetSocketAddress(InetAddress.getLoopbackAddress(), address.port())
                        : address.resolve(),
                CONNECT_TIMEOUT_MS);
        socket.setSoTimeout(TIMEOUT_MS);
    }

    private static BinaryInputArchive exchange(Socket socket, Record... request) throws IOException {
        send(socket, request);
        byte[] frame = BinaryInputArchive.getArchive(socket.getInputStream()).readBuffer("frame");
        return BinaryInputArchive.getArchive(new ByteArrayInputStream(frame == null ? new byte[0] : frame));
    }

    private static void send(Socket socket, Record... request) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (Record part : request) {
            part.serialize(BinaryOutputArchive.getArchive(body), "request");
        }
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        BinaryOutputArchive.getArchive(frame).writeBuffer(body.toByteArray(), "frame");
        frame.writeTo(socket.getOutputStream());
    }
}
