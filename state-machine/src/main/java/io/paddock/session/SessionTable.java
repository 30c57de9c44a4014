package io.paddock.session;

import io.paddock.compact.TextSet;
import io.paddock.compact.Texts;
import io.paddock.tree.StateDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/**
 * The published sessions and their ephemerals.
 *
 * <p>Guarded by the publish lock: the apply thread holds it exclusively to change the table, and needs no lock to read
 * it. Other threads hold it shared to read. Without the lock, {@link #ephemeralCount(long)} and {@link
 * #ephemeralPathBytes} return estimates.
 *
 * <p>Invariant: as long as an ephemeral exists, its session is in this table.
 */
public final class SessionTable {

    /** The memory for a session here and in the leader's clock, with a short list of ephemerals. */
    public static final long SESSION_BYTES = 512;

    /** Sessions count in steps, so that a server with a few idle clients reports an empty budget. */
    private static final int SESSIONS_STEP = 256;

    /** The memory for each ephemeral in addition to its path. */
    private static final long EPHEMERAL_BYTES = 25;

    /** For sessions without ephemerals. Never changed. */
    private static final TextSet NO_PATHS = new TextSet();

    private final SessionIndex<Session> sessions = new SessionIndex<>(Session.ABSENT);
    private final Map<Long, TextSet> ephemerals = new ConcurrentSkipListMap<>();
    private int ephemeralCount;
    private long ephemeralPathBytes;

    /** Returns the number of sessions. */
    public int size() {
        return sessions.size();
    }

    /** Returns roughly how much memory the sessions take without their ephemerals. */
    public long sessionBytes() {
        return (size() - size() % SESSIONS_STEP) * SESSION_BYTES;
    }

    /** Returns the session, or {@link Session#ABSENT}. */
    public Session find(long id) {
        return sessions.get(id);
    }

    /** Returns the session if it exists. */
    public Optional<Session> session(long id) {
        Session session = find(id);
        return session.exists() ? Optional.of(session) : Optional.empty();
    }

    /** Passes every session to {@code taker}, by ascending id. */
    public void forEach(Consumer<Session> taker) {
        for (long id : sessions.sortedIds()) {
            taker.accept(sessions.get(id));
        }
    }

    /** Returns the ids of all sessions in no order. */
    public long[] ids() {
        return sessions.ids();
    }

    /** Returns the number of ephemerals. */
    public int ephemeralCount() {
        return ephemeralCount;
    }

    /** Returns roughly how much memory the list of ephemerals takes. */
    public long ephemeralBytes() {
        return ephemeralPathBytes + ephemeralCount * EPHEMERAL_BYTES;
    }

    /** Returns roughly how much memory an ephemeral takes in that list. */
    public static long ephemeralBytes(String path) {
        return path.length() + EPHEMERAL_BYTES;
    }

    /** Returns the number of ephemerals of a session. */
    public int ephemeralCount(long sessionId) {
        return pathsOf(sessionId).size();
    }

    private TextSet pathsOf(long sessionId) {
        return ephemerals.getOrDefault(sessionId, NO_PATHS);
    }

    /** Returns the total length of the paths of a session's ephemerals, in bytes. */
    public long ephemeralPathBytes(long sessionId) {
        return pathsOf(sessionId).utf8Bytes();
    }

    /** Returns a sorted copy of the paths of a session's ephemerals. */
    public List<String> ephemerals(long sessionId) {
        TextSet paths = pathsOf(sessionId);
        if (paths.isEmpty()) {
            return new ArrayList<>();
        }
        List<String> sorted = new ArrayList<>(paths);
        Collections.sort(sorted);
        return sorted;
    }

    /** Returns an immutable copy of those paths in the order of their creation, which takes hardly any time. */
    public Texts ephemeralPaths(long sessionId) {
        return pathsOf(sessionId).frozen();
    }

    /** Returns the ids of the sessions that have ephemerals, in ascending order. */
    public long[] ephemeralOwners() {
        return ephemerals.keySet().stream().mapToLong(Long::longValue).toArray();
    }

    /**
     * Adds or replaces a session. Only for the apply thread while it holds the lock exclusively, or while the state is
     * opened.
     */
    public void put(Session session) {
        sessions.put(session.id(), session);
    }

    /** Removes a session after its ephemerals. Same conditions as {@link #put}. */
    public void remove(long id) {
        sessions.remove(id);
    }

    /** Adds an ephemeral to a session. Same conditions as {@link #put}. */
    public void addEphemeral(long sessionId, String path) {
        TextSet paths = ephemerals.computeIfAbsent(sessionId, first -> new TextSet());
        long before = paths.utf8Bytes();
        if (paths.add(path)) {
            ephemeralCount++;
            ephemeralPathBytes += paths.utf8Bytes() - before;
        }
    }

    /** Removes an ephemeral from a session. Same conditions as {@link #put}. */
    public void removeEphemeral(long sessionId, String path) {
        TextSet paths = pathsOf(sessionId);
        long before = paths.utf8Bytes();
        if (!paths.isEmpty() && paths.remove(path)) {
            ephemeralCount--;
            ephemeralPathBytes += paths.utf8Bytes() - before;
            if (paths.isEmpty()) {
                ephemerals.remove(sessionId);
            }
        }
    }

    /**
     * Removes all ephemerals of a session that ends, before their znodes are removed. Same conditions as {@link #put}.
     */
    public void forgetEphemerals(long sessionId) {
        TextSet paths = pathsOf(sessionId);
        ephemerals.remove(sessionId);
        ephemeralCount -= paths.size();
        ephemeralPathBytes -= paths.utf8Bytes();
    }

    /** Returns the session's part of the state digest. */
    public static long digestOf(Session session) {
        return StateDigest.ofSession(
                session.id(),
                session.password(),
                session.timeoutMs(),
                session.owner().server(),
                session.owner().connection());
    }
}
