package io.paddock.server.request.wire;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ConnectResponse;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.GetChildren2Request;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.MultiHeader;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SyncRequest;

/**
 * Sends each kind of request once to the server whose classes are archived after a build, or to that of a trial.
 * Classes that are not loaded then would delay the first client.
 */
public final class RequestWarmUp {

    private static final int TIMEOUT_MS = 10_000;
    private static final int EVENT_XID = -1;
    private static final int PERSISTENT = 0;
    private static final int EPHEMERAL_SEQUENTIAL = 3;
    private static final int ANY_VERSION = -1;
    private static final int ALL_PERMISSIONS = 31;
    private static final List<ACL> OPEN = List.of(new ACL(ALL_PERMISSIONS, new Id("world", "anyone")));
    private static final byte[] DATA = "rehearsal".getBytes(StandardCharsets.US_ASCII);
    private static final ConnectResponse NO_SESSION = new ConnectResponse(0, 0, 0, new byte[16], false);
    private static final String PARENT = "/rehearsal";
    private static final String CHILD = PARENT + "/child";

    private static final String HEALTH = "/zookeeper/paddock/health";

    /** The store creates a cache only for more than a few names. */
    private static final String LONG_NAME = "x".repeat(5_000);

    private RequestWarmUp() {}

    /** Sends the requests to a local port. */
    public static void run(int port) throws IOException {
        try (Client watching = new Client(port, NO_SESSION);
                Client moving = new Client(port, NO_SESSION);
                Client writing = new Client(port, moving.session)) {
            writing.ask(OpCode.CREATE, new CreateRequest(PARENT, DATA, OPEN, PERSISTENT));
            writing.ask(OpCode.CREATE, new CreateRequest(CHILD, DATA, OPEN, PERSISTENT));
            watching.ask(OpCode.CREATE, new CreateRequest(CHILD + LONG_NAME, DATA, OPEN, EPHEMERAL_SEQUENTIAL));
            watching.ask(OpCode.GET_DATA, new GetDataRequest(CHILD, true));
            watching.ask(OpCode.GET_CHILDREN2, new GetChildren2Request(PARENT, true));
            writing.ask(OpCode.SET_DATA, new SetDataRequest(CHILD, DATA, ANY_VERSION));
            writing.ask(
                    OpCode.MULTI,
                    new MultiHeader(OpCode.DELETE.number(), false, ANY_VERSION),
                    new DeleteRequest(CHILD, ANY_VERSION),
                    new MultiHeader(ANY_VERSION, true, ANY_VERSION));
            watching.ask(OpCode.SYNC, new SyncRequest(PARENT));
            watching.ask(OpCode.GET_DATA, new GetDataRequest(HEALTH, false));
            watching.ask(OpCode.CLOSE_SESSION);
            writing.ask(OpCode.DELETE, new DeleteRequest(PARENT, ANY_VERSION));
            writing.ask(OpCode.CLOSE_SESSION);
        }
    }

    /** Sends the most common requests for some time. */
    public static void repeat(int port, Duration time) throws IOException {
        long beginNanos = System.nanoTime();
        try (Client client = new Client(port, NO_SESSION)) {
            while (System.nanoTime() - beginNanos < time.toNanos()) {
                client.ask(OpCode.CREATE, new CreateRequest(PARENT, DATA, OPEN, PERSISTENT));
                client.ask(OpCode.GET_DATA, new GetDataRequest(PARENT, true));
                client.ask(OpCode.SET_DATA, new SetDataRequest(PARENT, DATA, ANY_VERSION));
                client.ask(OpCode.GET_DATA, new GetDataRequest(PARENT, false));
                client.ask(OpCode.DELETE, new DeleteRequest(PARENT, ANY_VERSION));
            }
            client.ask(OpCode.CLOSE_SESSION);
        }
    }

    /** A session. It waits for the reply to each request before it sends the next one. */
    private static final class Client implements AutoCloseable {
        private final Socket socket;
        private final DataInputStream in;
        private final DataOutputStream out;
        private final ConnectResponse session = new ConnectResponse();
        private int xid;

        /** Continues the session of another connection, or creates one. */
        Client(int port, ConnectResponse before) throws IOException {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setSoTimeout(TIMEOUT_MS);
            in = new DataInputStream(socket.getInputStream());
            out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            send(new ConnectRequest(0, 0, TIMEOUT_MS, before.getSessionId(), before.getPasswd(), false));
            session.deserialize(frame(), "session");
            if (session.getTimeOut() <= 0) {
                throw new IOException("no session");
            }
        }

        void ask(OpCode operation, Record... parts) throws IOException {
            xid++;
            Record[] all = new Record[parts.length + 1];
            all[0] = new RequestHeader(xid, operation.number());
            System.arraycopy(parts, 0, all, 1, parts.length);
            send(all);
            ReplyHeader reply = new ReplyHeader();
            do {
                reply.deserialize(frame(), "header");
            } while (reply.getXid() == EVENT_XID);
            if (reply.getXid() != xid || reply.getErr() != 0) {
                throw new IOException(operation + " was answered with " + reply.getErr());
            }
        }

        private void send(Record... records) throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            for (Record record : records) {
                record.serialize(BinaryOutputArchive.getArchive(bytes), "record");
            }
            out.writeInt(bytes.size());
            bytes.writeTo(out);
            out.flush();
        }

        private BinaryInputArchive frame() throws IOException {
            return BinaryInputArchive.getArchive(
                    new DataInputStream(new ByteArrayInputStream(in.readNBytes(in.readInt()))));
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
