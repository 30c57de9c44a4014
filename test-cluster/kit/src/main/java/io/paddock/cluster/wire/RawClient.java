package io.paddock.cluster.wire;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.time.DeadlinePassedException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * One connection to a server, at the level of frames. It sends whatever a test asks for, even requests that no client
 * would send. It records everything it receives, in the order of arrival. It never pings, reconnects or gives up by
 * itself.
 *
 * <p>Only one thread may send at a time. Any thread may read the received items, which {@code received} guards.
 */
public final class RawClient implements AutoCloseable {
    private static final int CONNECT_TIMEOUT_MS = 30_000;
    private static final int FRAME_BYTES_MAX = 256 << 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final InetSocketAddress server;
    private final Socket socket;
    private final CompletableFuture<HandshakeReply> handshakeReply = new CompletableFuture<>();

    @GuardedBy("received")
    private final List<Received> received = new ArrayList<>();

    @GuardedBy("received")
    private int taken;

    private RawClient(InetSocketAddress server, Socket socket) {
        this.server = server;
        this.socket = socket;
    }

    /** Opens a connection without sending anything. */
    public static RawClient connect(InetSocketAddress server) throws IOException {
        return connect(server, new Socket());
    }

    /** The same from another address of this machine. */
    public static RawClient connectFrom(String source, InetSocketAddress server) throws IOException {
        Socket socket = new Socket();
        socket.bind(new InetSocketAddress(source, 0));
        return connect(server, socket);
    }

    private static RawClient connect(InetSocketAddress server, Socket socket) throws IOException {
        socket.connect(server, CONNECT_TIMEOUT_MS);
        socket.setTcpNoDelay(true);
        RawClient client = new RawClient(server, socket);
        Thread reader = new Thread(client::readAll, "raw-client-" + socket.getLocalPort());
        reader.setDaemon(true);
        reader.start();
        return client;
    }

    /**
     * Creates a session. Like a real client, it connects again if the server closes the connection, as a server does
     * during an election.
     */
    public static RawClient openSession(InetSocketAddress server, int timeoutMs)
            throws IOException, InterruptedException {
        Deadline deadline = Deadline.in(TIMEOUT);
        while (true) {
            try {
                return openSessionOnce(server, timeoutMs);
            } catch (EOFException closed) {
                if (deadline.hasPassed()) {
                    throw closed;
                }
                Deadline.pause();
            }
        }
    }

    /**
     * Opens one connection and creates a session on it.
     *
     * @throws EOFException if the server closes the connection instead
     */
    public static RawClient openSessionOnce(InetSocketAddress server, int timeoutMs)
            throws IOException, InterruptedException {
        RawClient client = connect(server);
        Optional<HandshakeReply> reply = client.handshake(Handshake.forNewSession(timeoutMs), Deadline.in(TIMEOUT));
        if (reply.filter(HandshakeReply::isAccepted).isEmpty()) {
            client.close();
            throw new EOFException("expected " + server + " to give a session but got " + reply);
        }
        return client;
    }

    /**
     * Sends a handshake and returns the answer; empty when the server closes the connection instead.
     *
     * @throws DeadlinePassedException when neither happens in time
     */
    public Optional<HandshakeReply> handshake(Handshake handshake, Deadline deadline)
            throws IOException, InterruptedException {
        sendBytes(handshake.frame());
        try {
            return Optional.of(handshakeReply.get(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS));
        } catch (ExecutionException closed) {
            return Optional.empty();
        } catch (TimeoutException e) {
            throw new DeadlinePassedException("expected an answer to the handshake with session 0x"
                    + Long.toHexString(handshake.sessionId()) + " on " + socket);
        }
    }

    /** Returns the answer to the handshake, or a reply without a session if there is no answer yet. */
    public HandshakeReply session() {
        return handshakeReply.getNow(new HandshakeReply(0, 0, 0, Bytes.EMPTY, Optional.empty()));
    }

    /** Sends one request. */
    public void send(Request request) throws IOException {
        sendBytes(request.frame());
    }

    /** Sends several requests in one write, so that the server may receive them all before it answers the first. */
    public void send(List<Request> requests) throws IOException {
        WireWriter frames = new WireWriter();
        requests.forEach(request -> frames.raw(request.frame()));
        sendBytes(frames.toBytes());
    }

    /**
     * Sends bytes unchanged.
     *
     * @throws IOException when the connection has ended; the message contains the reason
     */
    public void sendBytes(Bytes bytes) throws IOException {
        synchronized (received) {
            if (isEnded()) {
                throw new IOException(server + ": " + received.get(received.size() - 1));
            }
        }
        socket.getOutputStream().write(bytes.toArray());
    }

    /** Returns everything received so far, in the order of arrival. */
    public List<Received> received() {
        synchronized (received) {
            return List.copyOf(received);
        }
    }

    /** Returns the replies received so far, in the order of arrival. */
    public List<Received.Reply> replies() {
        return received().stream()
                .filter(Received.Reply.class::isInstance)
                .map(Received.Reply.class::cast)
                .toList();
    }

    /** Returns the events received so far, in the order of arrival. */
    public List<Received.Event> events() {
        return received().stream()
                .filter(Received.Event.class::isInstance)
                .map(Received.Event.class::cast)
                .toList();
    }

    /**
     * Waits for the next item that no earlier call has taken, and takes it. After the {@link Received.End}, every call
     * returns that item again.
     *
     * @throws DeadlinePassedException when nothing arrives in time
     */
    public Received take(Deadline deadline) throws InterruptedException {
        synchronized (received) {
            while (taken == received.size()) {
                if (isEnded()) {
                    return received.get(taken - 1);
                }
                if (deadline.hasPassed()) {
                    throw new DeadlinePassedException("expected data from " + socket + " but received none");
                }
                received.wait(Math.max(1, deadline.remaining().toMillis()));
            }
            return received.get(taken++);
        }
    }

    /**
     * Takes all items up to the reply with this xid, and returns that reply.
     *
     * @throws DeadlinePassedException when the reply does not arrive in time
     * @throws IOException when the connection ends first
     */
    public Received.Reply takeReply(int xid, Deadline deadline) throws IOException, InterruptedException {
        while (true) {
            Received next = take(deadline);
            if (next instanceof Received.End) {
                throw new IOException("expected a reply to " + xid + " but " + next);
            }
            if (next instanceof Received.Reply reply && reply.xid() == xid) {
                return reply;
            }
        }
    }

    /**
     * Sends a request and returns its reply. Items that arrive earlier are taken, but {@link #received()} still returns
     * them.
     */
    public Received.Reply call(Request request, Deadline deadline) throws IOException, InterruptedException {
        send(request);
        return takeReply(request.xid(), deadline);
    }

    /** Sends requests together and returns their replies, which it then {@linkplain #forgetTaken forgets}. */
    public List<Received.Reply> callAll(List<Request> requests) throws IOException, InterruptedException {
        send(requests);
        List<Received.Reply> replies = new ArrayList<>();
        for (Request request : requests) {
            replies.add(takeReply(request.xid(), Deadline.in(TIMEOUT)));
        }
        forgetTaken();
        return replies;
    }

    /** Removes the items that were taken from {@link #received()}, which bounds the memory of a long run. */
    public void forgetTaken() {
        synchronized (received) {
            if (!isEnded()) {
                received.subList(0, taken).clear();
                taken = 0;
            }
        }
    }

    @GuardedBy("received")
    private boolean isEnded() {
        return !received.isEmpty() && received.get(received.size() - 1) instanceof Received.End;
    }

    private void readAll() {
        String reason = readToTheEnd();
        handshakeReply.completeExceptionally(new IOException(reason));
        add(new Received.End(reason));
    }

    private String readToTheEnd() {
        try {
            DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            handshakeReply.complete(HandshakeReply.of(readFrame(in)));
            while (true) {
                add(Received.of(readFrame(in)));
            }
        } catch (IOException | MalformedRecordException e) {
            return e.toString();
        }
    }

    private static Bytes readFrame(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > FRAME_BYTES_MAX) {
            throw new MalformedRecordException("frame of " + length + " bytes");
        }
        byte[] frame = new byte[length];
        in.readFully(frame);
        return Bytes.copyOf(frame);
    }

    private void add(Received next) {
        synchronized (received) {
            received.add(next);
            received.notifyAll();
        }
    }

    /** Closes the connection without ending the session. */
    @Override
    public void close() throws IOException {
        socket.close();
    }
}
