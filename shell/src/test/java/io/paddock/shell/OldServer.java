package io.paddock.shell;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.ZooDefs.OpCode;

/**
 * A port that passes requests on to a server, but only those that ZooKeeper 3.4 knows. Like that release, it answers the
 * others with "unimplemented" and closes the connection, and it has no znode with the members of the ensemble. To
 * four-letter words it answers as a follower.
 */
final class OldServer implements AutoCloseable {
    private static final int UNIMPLEMENTED = -6;
    private static final int NO_NODE = -101;
    private static final int LONGEST_REQUEST = 1 << 20;
    private static final String CONFIGURATION = "/zookeeper/config";
    /** Up to multi; then authentication, watches after a reconnect, SASL, and the end of the session. */
    private static final int LAST_IN_A_ROW = 14;

    private static final Set<Integer> OTHERS = Set.of(100, 101, 102, -11);
    private static final Set<Integer> READS =
            Set.of(OpCode.getData, OpCode.getACL, OpCode.getChildren, OpCode.getChildren2);

    private final ServerSocket listening;
    private final String host;
    private final int port;
    private final Set<Integer> newerTypes;
    private final AtomicInteger reads = new AtomicInteger();

    OldServer(String address) throws IOException {
        this(address, Set.of());
    }

    /** Creates one that also passes on these types of requests. */
    OldServer(String address, Set<Integer> newerTypes) throws IOException {
        this.newerTypes = newerTypes;
        int colon = address.indexOf(':');
        this.host = address.substring(0, colon);
        this.port = Integer.parseInt(address.substring(colon + 1));
        this.listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        start(this::accept);
    }

    String address() {
        return "127.0.0.1:" + listening.getLocalPort();
    }

    /** Returns the number of requests for data, ACLs and children so far. */
    int reads() {
        return reads.get();
    }

    @Override
    public void close() throws IOException {
        listening.close();
    }

    private void accept() {
        try {
            while (true) {
                Socket near = listening.accept();
                Socket far = new Socket(host, port);
                start(() -> passRequests(near, far));
                start(() -> passReplies(far, near));
            }
        } catch (IOException closed) {
            // The end of the test.
        }
    }

    private void passRequests(Socket near, Socket far) {
        try (near;
                far) {
            DataInputStream in = new DataInputStream(near.getInputStream());
            DataOutputStream out = new DataOutputStream(far.getOutputStream());
            boolean isHandshake = true;
            while (true) {
                int length = in.readInt();
                if (length > LONGEST_REQUEST) {
                    near.getOutputStream().write("Mode: follower\n".getBytes(StandardCharsets.US_ASCII));
                    return;
                }
                byte[] frame = new byte[length];
                in.readFully(frame);
                ByteBuffer header = ByteBuffer.wrap(frame);
                int xid = header.getInt();
                int type = header.getInt();
                if (!isHandshake
                        && (type < 0 || type > LAST_IN_A_ROW)
                        && !OTHERS.contains(type)
                        && !newerTypes.contains(type)) {
                    refuse(near, xid, UNIMPLEMENTED);
                    return;
                }
                if (!isHandshake && new String(frame, StandardCharsets.ISO_8859_1).contains(CONFIGURATION)) {
                    refuse(near, xid, NO_NODE);
                    continue;
                }
                if (!isHandshake && READS.contains(type)) {
                    reads.incrementAndGet();
                }
                isHandshake = false;
                out.writeInt(frame.length);
                out.write(frame);
            }
        } catch (IOException closed) {
            // The end of this connection.
        }
    }

    private static void refuse(Socket client, int xid, int code) throws IOException {
        ByteBuffer reply =
                ByteBuffer.allocate(20).putInt(16).putInt(xid).putLong(0).putInt(code);
        client.getOutputStream().write(reply.array());
    }

    private static void passReplies(Socket far, Socket near) {
        try (far;
                near) {
            far.getInputStream().transferTo(near.getOutputStream());
        } catch (IOException closed) {
            // The end of this connection.
        }
    }

    private static void start(Runnable work) {
        Thread thread = new Thread(work, "old-server");
        thread.setDaemon(true);
        thread.start();
    }
}
