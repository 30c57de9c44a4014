package io.paddock.cluster.traffic;

import io.paddock.cluster.script.Operation;
import io.paddock.cluster.script.OperationKind;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Bytes;
import io.paddock.cluster.wire.HandshakeReply;
import io.paddock.cluster.wire.MalformedRecordException;
import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.WireReader;
import io.paddock.cluster.wire.WireWriter;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.zookeeper.KeeperException.Code;

/** One connection through the proxy. One thread forwards its requests, and another its replies. */
final class ProxiedConnection {
    private static final int TIMEOUT_MS = 30_000;

    /** A four-letter command or the start of TLS reads as a larger length. */
    private static final int HANDSHAKE_BYTES_MAX = 1024;

    private static final int BUFFER_BYTES = 64 << 10;

    private final Socket client;
    private final Socket upstream;
    private final Recorder recorder;

    /** Bounded by the server, which stops reading from a client with many unanswered requests. */
    private final Queue<Request> unanswered = new ConcurrentLinkedQueue<>();

    /** Taken before the server hears the client, so a session never expires later in the recording than at the server. */
    private volatile long heardNanos = System.nanoTime();

    ProxiedConnection(Socket client, Socket upstream, Recorder recorder) {
        this.client = client;
        this.upstream = upstream;
        this.recorder = recorder;
    }

    /** Forwards until one side closes its connection. The caller closes both sockets. */
    void run(InetSocketAddress server) throws IOException, InterruptedException {
        client.setTcpNoDelay(true);
        upstream.setTcpNoDelay(true);
        client.setSoTimeout(TIMEOUT_MS);
        DataInputStream requests = new DataInputStream(new BufferedInputStream(client.getInputStream()));
        requests.mark(Integer.BYTES);
        int length = requests.readInt();
        requests.reset();
        client.setSoTimeout(0);
        try {
            upstream.connect(server, TIMEOUT_MS);
        } catch (IOException unreachable) {
            recorder.omit("connections for which the server was unreachable");
            return;
        }
        if (length >= 0 && length <= HANDSHAKE_BYTES_MAX) {
            sendMeanwhile(() -> forwardRequests(requests));
            forwardReplies(new DataInputStream(new BufferedInputStream(upstream.getInputStream())));
        } else {
            recorder.omit("connections with TLS or a four-letter command");
            sendMeanwhile(() -> requests.transferTo(upstream.getOutputStream()));
            upstream.getInputStream().transferTo(client.getOutputStream());
        }
    }

    private void sendMeanwhile(RecordingProxy.Work sending) {
        RecordingProxy.spawn("requests", () -> {
            try {
                sending.run();
            } finally {
                upstream.shutdownOutput();
            }
        });
    }

    private void forwardRequests(DataInputStream in) throws IOException {
        Frame.read(in).forward(in, upstream);
        while (true) {
            Frame frame = Frame.read(in);
            heardNanos = System.nanoTime();
            WireReader fields = new WireReader(frame.start());
            if (frame.isWhole()) {
                unanswered.add(new Request(fields.int32(), fields.int32(), fields.raw(fields.remaining())));
            } else {
                recorder.omit("requests of more than " + RecordingProxy.REQUEST_BYTES_MAX + " bytes");
            }
            frame.forward(in, upstream);
        }
    }

    private void forwardReplies(DataInputStream in) throws IOException, InterruptedException {
        Frame frame = Frame.read(in);
        HandshakeReply session = HandshakeReply.of(frame.start());
        if (!session.isAccepted()) {
            frame.forward(in, client);
            return;
        }
        Recorder.Connection connection = recorder.connect(session.sessionId());
        try {
            while (true) {
                frame.forward(in, client);
                frame = Frame.read(in);
                if (Received.of(frame.start()) instanceof Received.Reply reply) {
                    answer(connection, reply);
                }
            }
        } finally {
            unanswered.stream()
                    .filter(request -> request.opCode() != OpCode.PING)
                    .forEach(request -> recorder.omit("requests whose connection ended before the reply"));
            Duration remaining = Duration.ofMillis(session.timeoutMs()).minusNanos(System.nanoTime() - heardNanos);
            recorder.disconnect(connection, Deadline.in(remaining));
        }
    }

    private void answer(Recorder.Connection connection, Received.Reply reply) throws InterruptedException {
        Optional<Request> request =
                unanswered.stream().filter(each -> each.xid() == reply.xid()).findFirst();
        request.ifPresent(unanswered::remove);
        if (request.isEmpty() || request.get().opCode() == OpCode.PING) {
            return;
        }
        try {
            Operation operation = Operation.decode(request.get());
            if (operation.kind() == OperationKind.RECONFIG || reply.error() == Code.AUTHFAILED.intValue()) {
                recorder.omit("membership changes and failed authentications");
            } else {
                recorder.answer(connection, operation, reply);
            }
        } catch (MalformedRecordException unknown) {
            recorder.omit("requests that are malformed, or not among ZooKeeper's");
        }
    }

    /** The length of a frame and as much of its body as the proxy keeps in memory. */
    private record Frame(int length, Bytes start) {
        static Frame read(DataInputStream in) throws IOException {
            int length = in.readInt();
            if (length < 0) {
                throw new MalformedRecordException("frame of " + length + " bytes");
            }
            return new Frame(length, Bytes.copyOf(take(in, Math.min(length, RecordingProxy.REQUEST_BYTES_MAX))));
        }

        boolean isWhole() {
            return start.length() == length;
        }

        void forward(InputStream rest, Socket to) throws IOException {
            OutputStream out = to.getOutputStream();
            out.write(new WireWriter().int32(length).raw(start).toBytes().toArray());
            for (int left = length - start.length(); left > 0; left -= BUFFER_BYTES) {
                out.write(take(rest, Math.min(left, BUFFER_BYTES)));
            }
        }

        /** Takes memory only as the bytes arrive. */
        private static byte[] take(InputStream in, int length) throws IOException {
            byte[] bytes = in.readNBytes(length);
            if (bytes.length < length) {
                throw new EOFException();
            }
            return bytes;
        }
    }
}
