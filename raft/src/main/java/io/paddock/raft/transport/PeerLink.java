package io.paddock.raft.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.raft.PeerGuard;
import io.paddock.ratis.thirdparty.com.google.protobuf.MessageLite;
import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection to one other server, which can be opened again after it broke. Thread-safe.
 *
 * <p>Each connection has its own thread, which reads replies and passes them on. If a request is unanswered, and
 * neither a reply nor a {@link Receipts receipt} arrives within the timeout, the connection closes, and threads that wait to send fail.
 */
public final class PeerLink implements Closeable {

    /** The longest pause while the port is closed. Such an attempt costs little, and a restarted server waits for it. */
    public static final long REFUSED_PAUSE_MS = 50;

    private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);
    private static final int LOOKS_PER_TIMEOUT = 2;
    private static final int CONNECT_MS = 1_000;
    private static final long PAUSE_MS_MIN = 10;
    private static final long PAUSE_MS_MAX = 300;

    private final String name;
    private final Supplier<String> location;
    private final PeerSockets sockets;
    private final int answerMs;
    private final int bodyBytesMax;
    private final AtomicLong callIds = new AtomicLong();

    @GuardedBy("this")
    private long pauseMs = PAUSE_MS_MIN;

    @GuardedBy("this")
    private long notBeforeNanos = System.nanoTime();

    private volatile Connection current;
    private volatile boolean isClosed;
    private volatile boolean isRefused;
    private volatile LongSupplier clusterId = PeerGuard.OPEN::clusterId;
    private volatile Supplier<Starts> starts = () -> Starts.NONE;
    private volatile BooleanSupplier isOutdated = () -> false;
    private volatile BooleanSupplier isUnaware = () -> false;
    private volatile Consumer<Receipt> receiptListener = receipt -> {};
    private volatile Consumer<ReadIndex.Question> readListener = question -> {};

    /** Hears what became of a question: one of the two, once. Runs in the thread that reads the connection, or in one that found it broken. */
    public interface Answer {
        /** It was answered, by an answer of this kind. */
        void arrived(Frame.Kind kind, byte[] body);

        /** It was not, and it is not known whether it was heard. */
        void lost(IOException cause);

        /** Returns how much longer than usual the other server may be silent while this request waits. */
        default long extraMs() {
            return 0;
        }
    }

    /**
     * A link that is not connected yet.
     *
     * @param name for threads and messages
     * @param location returns the current {@code host:port}
     * @param answerMs how long an answer may take
     * @param bodyBytesMax the longest answer
     */
    PeerLink(String name, Supplier<String> location, PeerSockets sockets, int answerMs, int bodyBytesMax) {
        this.name = name;
        this.location = location;
        this.sockets = sockets;
        this.answerMs = answerMs;
        this.bodyBytesMax = bodyBytesMax;
    }

    /**
     * Connects unless there is a connection, which may take a second; not at once after it failed.
     *
     * @throws IOException when there is none now
     */
    public void connect() throws IOException {
        if (!isConnected()) {
            reconnect();
        }
    }

    /** Returns whether the last attempt to connect found the port closed. */
    public boolean isRefused() {
        return isRefused;
    }

    /** From now on, each request carries this cluster ID. Returns this link. */
    PeerLink sending(LongSupplier ownClusterId) {
        clusterId = ownClusterId;
        return this;
    }

    /**
     * From now on, each request carries these starts, and its answer is lost if the addressee has another one by then.
     * Returns this link.
     */
    PeerLink between(Supplier<Starts> currentStarts) {
        starts = currentStarts;
        return this;
    }

    /** From now on, nothing is sent while the other server is known to be outdated. Returns this link. */
    PeerLink refusingWhile(BooleanSupplier isPeerOutdated) {
        isOutdated = isPeerOutdated;
        return this;
    }

    /** From now on, nothing is sent while the other server has yet to confirm this start. Returns this link. */
    PeerLink withholdingWhile(BooleanSupplier isPeerUnaware) {
        isUnaware = isPeerUnaware;
        return this;
    }

    /** From now on, the reading thread calls the listener when the other server has received a part of a request. */
    public void onReceipt(Consumer<Receipt> listener) {
        receiptListener = listener;
    }

    /** From now on, the reading thread calls the listener when the other server asks for a read index. */
    public void onRead(Consumer<ReadIndex.Question> listener) {
        readListener = listener;
    }

    /** Answers such a question over the current connection. The answer may be lost. */
    public void answer(ReadIndex answer) throws IOException {
        sendEncoded(Frame.Kind.READ_INDEX, answer.encode());
    }

    /** Sends a notice over the current connection. It may be lost. */
    public void notifyOf(CommitNotice notice) throws IOException {
        sendEncoded(Frame.Kind.COMMIT, notice.encode(clusterId.getAsLong()));
    }

    private void sendEncoded(Frame.Kind kind, byte[] body) throws IOException {
        Connection connection = connected();
        try {
            connection.channel.send(kind, Frame.NO_ANSWER, body);
        } catch (IOException broken) {
            connection.end(broken);
            throw broken;
        }
    }

    /** Returns whether this link is connected, and all its requests were answered. */
    boolean isIdle() {
        return isConnected() && current.waiting.isEmpty();
    }

    private boolean isConnected() {
        Connection connection = current;
        return connection != null && connection.isOpen && connection.address.equals(location.get());
    }

    /**
     * Sends a request over the current connection, without waiting for the reply.
     *
     * @throws IOException if it could not be sent; {@code answer} is not called then
     */
    public void send(Frame.Kind kind, MessageLite question, Answer answer) throws IOException {
        connected().send(kind, question, answer);
    }

    /**
     * Sends a message without a reply over the current connection. It may be lost.
     *
     * @throws IOException if it could not be sent
     */
    public void sendOneWay(Frame.Kind kind, MessageLite message) throws IOException {
        connected().sendOneWay(kind, message);
    }

    private Connection connected() throws IOException {
        if (isOutdated.getAsBoolean()) {
            throw new IOException("server " + name + " is refused, because " + PeerGuard.OUTDATED);
        }
        if (isUnaware.getAsBoolean()) {
            throw new IOException("server " + name
                    + " has not confirmed this start yet. If that lasts, check that this server reaches its peer port");
        }
        Connection connection = current;
        if (connection == null || !connection.isOpen) {
            throw new IOException("there is no connection to " + name);
        }
        return connection;
    }

    /** Connects if need be, asks, and waits for the answer's bytes, no longer than the time-out. */
    public byte[] call(Frame.Kind kind, MessageLite question) throws IOException {
        return call(kind, question, 0);
    }

    /** The same with a longer timeout. */
    byte[] call(Frame.Kind kind, MessageLite question, long extraMs) throws IOException {
        CompletableFuture<byte[]> answered = new CompletableFuture<>();
        connect();
        send(kind, question, new Answer() {
            @Override
            public void arrived(Frame.Kind answerKind, byte[] body) {
                answered.complete(body);
            }

            @Override
            public void lost(IOException cause) {
                answered.completeExceptionally(cause);
            }

            @Override
            public long extraMs() {
                return extraMs;
            }
        });
        try {
            return answered.get(answerMs + extraMs, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + name, e);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("no answer from " + name + " within " + (answerMs + extraMs) + " ms", e);
        }
    }

    private synchronized void reconnect() throws IOException {
        if (isClosed) {
            throw new IOException("the link to " + name + " is closed");
        }
        if (isConnected()) {
            return;
        }
        String address = location.get();
        if (current != null && current.isOpen) {
            current.end(new IOException(name + " has moved to " + address));
        }
        long now = System.nanoTime();
        if (now - notBeforeNanos < 0) {
            throw new IOException(name + " at " + address + " could not be reached a moment ago");
        }
        Connection connection;
        try {
            connection = new Connection(address, sockets.connect(address, CONNECT_MS));
            pauseMs = PAUSE_MS_MIN;
            isRefused = false;
        } catch (IOException unreachable) {
            isRefused = unreachable instanceof ConnectException;
            notBeforeNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pauseMs);
            pauseMs = Math.min(isRefused ? REFUSED_PAUSE_MS : PAUSE_MS_MAX, pauseMs * 2);
            throw new IOException(
                    name + " at " + address + " cannot be reached: " + unreachable.getMessage(), unreachable);
        }
        current = connection;
        connection.start();
        // Closed meanwhile, by somebody who did not see this one.
        if (isClosed) {
            connection.end(new IOException("the link was closed"));
        }
    }

    /** Closes the connection for good. Threads that wait to send fail. */
    @Override
    public void close() {
        isClosed = true;
        Connection connection = current;
        if (connection != null) {
            connection.end(new IOException("the link to " + name + " is closed"));
        }
    }

    /** A question that waits for its answer. */
    private record Waiting(Answer answer, long sinceNanos, long addressee) {}

    /** One connection of the link. */
    private final class Connection {
        private final String address;
        private final FrameChannel channel;
        private final Map<Long, Waiting> waiting = new ConcurrentHashMap<>();
        private volatile boolean isOpen = true;

        Connection(String address, PeerSocket socket) throws IOException {
            this.address = address;
            // So that what is overdue is looked for now and then.
            socket.tcp().setSoTimeout(Math.max(1, answerMs / LOOKS_PER_TIMEOUT));
            channel = new FrameChannel(socket, bodyBytesMax);
        }

        void start() {
            Thread reader = new Thread(this::read, "raft-from-" + name);
            reader.setDaemon(true);
            reader.start();
        }

        void send(Frame.Kind kind, MessageLite question, Answer answer) throws IOException {
            long callId = callIds.incrementAndGet();
            Starts sent = starts.get();
            waiting.put(callId, new Waiting(answer, System.nanoTime(), sent.addressee()));
            try {
                channel.send(kind, callId, fields(sent), question);
            } catch (IOException broken) {
                boolean isMine = waiting.remove(callId) != null;
                end(broken);
                if (isMine) {
                    throw broken;
                }
                return;
            }
            // A thread that closed the connection meanwhile may have missed this request.
            if (!isOpen) {
                loseAll(new IOException("the connection to " + name + " was closed"));
            }
        }

        void sendOneWay(Frame.Kind kind, MessageLite message) throws IOException {
            try {
                channel.send(kind, Frame.NO_ANSWER, fields(starts.get()), message);
            } catch (IOException broken) {
                end(broken);
                throw broken;
            }
        }

        private byte[] fields(Starts sent) {
            return sent.after(ClusterIdField.ifAny(clusterId.getAsLong()));
        }

        private void read() {
            try {
                int silentLooks = 0;
                while (isOpen) {
                    if (channel.awaitFrame()) {
                        silentLooks = 0;
                        take(channel.receive());
                        continue;
                    }
                    silentLooks = Math.min(LOOKS_PER_TIMEOUT, silentLooks + 1);
                    if (silentLooks == LOOKS_PER_TIMEOUT && isOverdue()) {
                        throw new IOException("no answer from " + name + " within " + answerMs + " ms");
                    }
                }
            } catch (IOException broken) {
                end(broken);
            } catch (RuntimeException fault) {
                LOG.error("unexpected failure while handling an answer from {}; report it with this log", name, fault);
                end(new IOException("internal error", fault));
            }
        }

        private void take(Frame frame) throws IOException {
            if (frame.kind() == Frame.Kind.READ_INDEX) {
                readListener.accept(ReadIndex.Question.decode(frame.body()));
                return;
            }
            if (frame.callId() == Frame.NO_ANSWER) {
                Receipt.decode(frame.body()).ifPresent(receiptListener);
                return;
            }
            Waiting question = waiting.remove(frame.callId());
            if (question == null) {
                return;
            }
            if (frame.kind() == Frame.Kind.FAILED) {
                question.answer().lost(new IOException(name + ": " + new String(frame.body(), StandardCharsets.UTF_8)));
            } else if (question.addressee() < starts.get().addressee()) {
                question.answer().lost(new IOException(name + " has started again since the request"));
            } else {
                question.answer().arrived(frame.kind(), frame.body());
            }
        }

        private boolean isOverdue() {
            long now = System.nanoTime();
            long extraMs = waiting.values().stream()
                    .mapToLong(question -> question.answer().extraMs())
                    .max()
                    .orElse(0);
            long most = TimeUnit.MILLISECONDS.toNanos(answerMs + extraMs);
            return waiting.values().stream().anyMatch(question -> now - question.sinceNanos() > most);
        }

        void end(IOException cause) {
            if (isOpen) {
                isOpen = false;
                LOG.debug("the connection to {} ended: {}", name, cause.getMessage());
            }
            try {
                channel.close();
            } catch (IOException e) {
                LOG.debug("the connection to {} did not close cleanly", name, e);
            }
            loseAll(cause);
        }

        private void loseAll(IOException cause) {
            for (Long callId : List.copyOf(waiting.keySet())) {
                Waiting question = waiting.remove(callId);
                if (question != null) {
                    question.answer().lost(cause);
                }
            }
        }
    }
}
