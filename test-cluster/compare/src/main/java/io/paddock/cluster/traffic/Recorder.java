package io.paddock.cluster.traffic;

import io.paddock.cluster.script.Operation;
import io.paddock.cluster.script.OperationKind;
import io.paddock.cluster.script.Step;
import io.paddock.cluster.script.SymbolValues;
import io.paddock.cluster.script.Value;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Received;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Puts the requests of all connections into the order in which the server applied them. Guarded by its own lock, which it
 * holds while it writes, so a slow disk delays clients instead of filling the heap.
 */
final class Recorder {
    /*
     * Replies on different connections overtake each other, but each has the server's last zxid. A write goes before the
     * reads that report its zxid. Steps wait in a bounded queue for those that they have overtaken.
     */

    /** Leaves the paths of replies unchanged, because no path contains this root. */
    static final SymbolValues NO_ROOT = new SymbolValues("/\0", 0);

    private static final long HELD_WEIGHT_MAX = 32 << 20;

    private final RecordingWriter writer;
    private final Consumer<IOException> failures;
    private final Map<Long, Session> sessions = new HashMap<>();
    private final Map<Long, Deadline> expiries = new LinkedHashMap<>();
    private final Map<String, Long> omitted = new TreeMap<>();
    private final Queue<Held> held =
            new PriorityQueue<>(Comparator.comparingLong(Held::place).thenComparingLong(Held::arrival));
    private long heldWeight;
    private long arrivals;
    private long lastPlace;
    private long requests;
    private int connections;
    private boolean hasEnded;

    /** {@code failures} learns if the file cannot be written. That ends the recording, but does not affect clients. */
    Recorder(RecordingWriter writer, Consumer<IOException> failures) {
        this.writer = writer;
        this.failures = failures;
    }

    synchronized void copy(TreeCopy.Znode znode) throws IOException, InterruptedException {
        writer.copy(znode);
        if (znode.owner() != 0) {
            sessions.putIfAbsent(znode.owner(), new Session(writer.sessionName(znode.owner())));
        }
    }

    /** Records an accepted handshake. */
    synchronized Connection connect(long sessionId) throws InterruptedException {
        Connection connection = new Connection(sessionId, ++connections);
        boolean isNew = !sessions.containsKey(sessionId);
        Session session = sessions.computeIfAbsent(sessionId, id -> new Session(writer.sessionName(id)));
        session.connection = connection.number();
        if (isNew) {
            hold(session, new Step.Open(session.name, Pipelines.TIMEOUT_MS, Step.ReadOnly.NO, connections));
            return connection;
        }
        if (expiries.remove(sessionId) == null) {
            hold(session, new Step.Drop(session.name));
        }
        hold(session, new Step.Reattach(session.name, Pipelines.TIMEOUT_MS, "seen", Step.Password.GOOD, connections));
        return connection;
    }

    /** Records a request before its client gets the reply. */
    synchronized void answer(Connection connection, Operation request, Received.Reply reply)
            throws InterruptedException {
        expireSessions();
        Optional<Session> current = sessionOf(connection);
        if (current.isEmpty()) {
            omit("requests on a connection that its session had left");
            return;
        }
        Session session = current.get();
        boolean isWrite = !request.isRead() && request.kind() != OperationKind.SASL;
        List<Value> values = isWrite || !request.parts().isEmpty() ? request.read(reply, NO_ROOT) : List.of();
        int outcome = Operation.outcome(reply.error(), values);
        session.place = Math.max(session.place, 2 * reply.zxid() + (isWrite ? 0 : 1));
        lastPlace = Math.max(lastPlace, session.place);
        hold(new Held(
                session.place, arrivals++, Step.of(session.name, request), outcome, isWrite ? values : List.of()));
        requests++;
        if (request.endsSession()) {
            sessions.remove(connection.sessionId());
        }
    }

    /** Records the end of a connection. Its session counts as expired unless it returns by {@code expiry}. */
    synchronized void disconnect(Connection connection, Deadline expiry) throws InterruptedException {
        Optional<Session> session = sessionOf(connection);
        if (session.isPresent()) {
            hold(session.get(), new Step.Drop(session.get().name));
            expiries.put(connection.sessionId(), expiry);
        }
    }

    private Optional<Session> sessionOf(Connection connection) {
        return Optional.ofNullable(sessions.get(connection.sessionId()))
                .filter(session -> session.connection == connection.number());
    }

    private void expireSessions() throws InterruptedException {
        for (long id : List.copyOf(expiries.keySet())) {
            if (expiries.get(id).hasPassed()) {
                expiries.remove(id);
                Session session = sessions.remove(id);
                hold(session, new Step.Expire(session.name));
            }
        }
    }

    /** Counts something that the recording lacks; {@code things} is a plural. */
    synchronized void omit(String things) {
        omitted.merge(things, 1L, Long::sum);
    }

    private void hold(Session session, Step step) throws InterruptedException {
        session.place = lastPlace;
        hold(new Held(lastPlace, arrivals++, step, 0, List.of()));
    }

    private void hold(Held next) throws InterruptedException {
        if (hasEnded) {
            return;
        }
        held.add(next);
        heldWeight += next.step().weight();
        try {
            releaseDownTo(HELD_WEIGHT_MAX);
        } catch (IOException e) {
            hasEnded = true;
            failures.accept(e);
        }
    }

    private void releaseDownTo(long weight) throws IOException, InterruptedException {
        while (heldWeight > weight) {
            Held first = held.remove();
            heldWeight -= first.step().weight();
            writer.write(first.step(), first.outcome(), first.reply());
        }
    }

    /** Completes the file, and returns a summary. */
    synchronized String finish() throws IOException, InterruptedException {
        if (hasEnded) {
            throw new IOException("the recording is incomplete");
        }
        hasEnded = true;
        releaseDownTo(0);
        writer.finish();
        StringBuilder summary = new StringBuilder(
                String.format(Locale.ROOT, "Recorded %,d requests on %,d connections.", requests, connections));
        omitted.forEach((things, count) -> summary.append("\nNot recorded: " + count + " " + things));
        return summary.toString();
    }

    /** A connection with a session. Numbers start at 1. */
    record Connection(long sessionId, int number) {}

    private static final class Session {
        private final String name;
        private int connection;
        private long place;

        private Session(String name) {
            this.name = name;
        }
    }

    private record Held(long place, long arrival, Step step, int outcome, List<Value> reply) {}
}
