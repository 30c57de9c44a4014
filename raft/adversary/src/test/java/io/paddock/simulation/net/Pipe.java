package io.paddock.simulation.net;

import io.paddock.simulation.Gate;
import io.paddock.simulation.Simulation;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/** One direction of a connection. Bytes arrive later, in their order. */
final class Pipe {

    /** The buffers of sender and receiver together. */
    private static final int WINDOW_BYTES = 256 * 1024;

    /** On a narrow link, a message arrives in parts of this size. */
    private static final int PART_BYTES = 8 * 1024;

    private static final long RESEND_NANOS = 500_000_000;
    private static final byte[] END = new byte[0];

    private final Simulation simulation;
    private final Link link;
    private final Host receiver;
    private final boolean isRequest;
    private final Deque<byte[]> arrived = new ArrayDeque<>();
    private final Gate arrival = new Gate();
    private final Gate room = new Gate();
    private int begin;
    private int bytes;
    private long lastArrival;
    private boolean hasEnded;
    private boolean isReset;
    private boolean isReaderClosed;
    private boolean isWriterClosed;

    /** {@code isRequest} means that the sender has opened the connection. */
    Pipe(Simulation simulation, Link link, Host receiver, boolean isRequest) {
        this.isRequest = isRequest;
        this.receiver = receiver;
        this.simulation = simulation;
        this.link = link;
    }

    void write(byte[] message) throws SocketException {
        while (bytes >= WINDOW_BYTES && !isReset && !isWriterClosed) {
            simulation.await(room, -1);
        }
        if (isReset || isWriterClosed) {
            throw new SocketException(isReset ? "Broken pipe" : "Socket closed");
        }
        bytes += message.length;
        if (!link.isNarrow()) {
            send(message);
            return;
        }
        for (int from = 0; from < message.length; from += PART_BYTES) {
            send(Arrays.copyOfRange(message, from, Math.min(message.length, from + PART_BYTES)));
        }
    }

    /** Closes the sender's side, also for a thread that waits to send. */
    void end() {
        isWriterClosed = true;
        simulation.open(room);
        send(END);
    }

    private void send(byte[] message) {
        long now = simulation.now();
        lastArrival = Math.max(lastArrival, link.transmit(now, message.length) + link.latency(simulation.random()));
        simulation.after(lastArrival - now, () -> arrive(message));
    }

    @SuppressWarnings("ReferenceEquality") // END is a marker, which equals any empty message.
    private void arrive(byte[] message) {
        if (link.holds(isRequest)) {
            link.held.add(() -> arrive(message));
            return;
        }
        if (!receiver.isOn) {
            // The sender repeats the message until the host is on again.
            simulation.after(RESEND_NANOS, () -> arrive(message));
            return;
        }
        if (isReaderClosed) {
            reset();
            return;
        }
        if (message == END) {
            hasEnded = true;
        } else {
            arrived.add(message);
        }
        simulation.open(arrival);
    }

    /** Breaks the connection for both sides. */
    void reset() {
        isReset = true;
        simulation.open(arrival);
        simulation.open(room);
    }

    /** Closes the receiver's side. */
    void closeReader() {
        isReaderClosed = true;
        simulation.open(arrival);
    }

    int read(byte[] target, int offset, int length, long nanos) throws SocketException, SocketTimeoutException {
        if (length == 0) {
            return 0;
        }
        while (arrived.isEmpty()) {
            if (isReaderClosed) {
                throw new SocketException("Socket closed");
            }
            if (isReset) {
                throw new SocketException("Connection reset");
            }
            if (hasEnded) {
                return -1;
            }
            if (!simulation.await(arrival, nanos) && arrived.isEmpty() && !hasEnded && !isReset) {
                throw new SocketTimeoutException("Read timed out");
            }
        }
        if (isReaderClosed) {
            throw new SocketException("Socket closed");
        }
        return take(target, offset, length);
    }

    private int take(byte[] target, int offset, int length) {
        byte[] first = arrived.peek();
        int count = Math.min(length, first.length - begin);
        System.arraycopy(first, begin, target, offset, count);
        begin += count;
        bytes -= count;
        if (begin == first.length) {
            arrived.poll();
            begin = 0;
        }
        simulation.open(room);
        return count;
    }

    int available() {
        return arrived.isEmpty() ? 0 : arrived.peek().length - begin;
    }
}
