package io.paddock.store;

import io.paddock.acl.Acl;
import io.paddock.session.Owner;
import io.paddock.session.Session;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The published changes since the previous generation was frozen, merged by key. The writer writes them at once.
 *
 * <p>Only the apply thread changes the records, while it holds the publish lock exclusively and the phase is {@link
 * Phase#OPEN}. Readers hold that lock shared. The apply thread and the writer coordinate through the phase instead of
 * the lock. Between entries, a generation is {@link Phase#IDLE}. Then either the apply thread opens it for the next
 * entry, or the writer freezes it for good. A frozen generation can be read by any thread.
 */
final class Generation {

    private enum Phase {
        IDLE,
        OPEN,
        FROZEN
    }

    /** An empty, frozen generation. */
    static final Generation NONE = frozenAndEmpty();

    /** Represents a session that has ended. No session has the id 0. */
    static final Session ENDED = new Session(0, Bytes.EMPTY, 0, new Owner(0, 0));

    /** Data of more than this is long. */
    static final int SHORT_DATA_BYTES_MAX = 4096;

    private static final int ZNODE_BYTES = 280;
    private static final int SMALL_RECORD_BYTES = 200;

    /**
     * In the order of insertion, which is roughly their order in memory, because the writer iterates over them several
     * times.
     */
    private final Map<String, PendingZnode> znodes = new LinkedHashMap<>();

    private final Map<String, ChildChanges> childChanges = new HashMap<>();
    private final Map<Long, Session> sessions = new LinkedHashMap<>();
    private final Map<Integer, Origin> origins = new LinkedHashMap<>();
    private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.IDLE);
    private Position position = Position.START;
    private long bytes;
    private long longDataBytes;
    private int entries;

    /** Whether the writer is waiting for the end of the entry in progress. */
    private volatile boolean isWanted;

    /** The number of finished entries. Other threads may read it at any time. */
    private volatile int endedEntries;

    private volatile long endedBytes;
    private volatile long endedLongDataBytes;
    private volatile int endedZnodes;

    private static Generation frozenAndEmpty() {
        Generation none = new Generation();
        none.phase.set(Phase.FROZEN);
        return none;
    }

    /**
     * Begins or continues an entry. Returns false if the writer has frozen this generation. Only for the apply thread.
     */
    boolean open() {
        return phase.get() == Phase.OPEN || phase.compareAndSet(Phase.IDLE, Phase.OPEN);
    }

    /**
     * Ends an entry. Returns true if the writer was waiting for that and owns the generation from now on. Only for the
     * apply thread.
     *
     * <p>So even a busy apply thread passes on its generation, and the writer does not need to catch it between two
     * entries.
     */
    boolean end(Position newPosition) {
        position = newPosition;
        endedLongDataBytes = longDataBytes;
        endedBytes = bytes;
        endedZnodes = znodes.size();
        entries++;
        endedEntries = entries;
        phase.set(Phase.IDLE);
        return isWanted && phase.compareAndSet(Phase.IDLE, Phase.FROZEN);
    }

    /**
     * Freezes this generation. If an entry is in progress, returns false, and {@link #end} will freeze it. Only for the
     * writer.
     */
    boolean freeze() {
        isWanted = true;
        return phase.get() == Phase.FROZEN || phase.compareAndSet(Phase.IDLE, Phase.FROZEN);
    }

    boolean isOpen() {
        return phase.get() == Phase.OPEN;
    }

    /** Returns whether it has no finished entries. */
    boolean isEmpty() {
        return endedEntries == 0;
    }

    /** Returns the number of finished entries. */
    int entries() {
        return endedEntries;
    }

    /** Returns the estimated heap after the last finished entry. */
    long bytes() {
        return endedBytes;
    }

    /** Returns whether the writer should take it for its size after the last finished entry. */
    boolean isFull(StoreSettings limits) {
        long ofLongData = endedLongDataBytes;
        return ofLongData >= limits.longDataBytesMax() || endedBytes - ofLongData >= limits.generationBytesMax();
    }

    /** Returns the number of znodes after the last finished entry. */
    int size() {
        return endedZnodes;
    }

    /** Returns the position of the last finished entry. */
    Position position() {
        return position;
    }

    /** Returns the record of {@code path}, or {@link PendingZnode#NONE}. */
    PendingZnode find(String path) {
        return znodes.getOrDefault(path, PendingZnode.NONE);
    }

    /** Adds a record for {@code path}. */
    PendingZnode add(String path, PendingZnode.Prior prior, Znode before) {
        PendingZnode pending = new PendingZnode(path, prior, before);
        znodes.put(path, pending);
        bytes += ZNODE_BYTES + path.length();
        return pending;
    }

    void set(PendingZnode pending, Znode znode, Bytes data) {
        countData(pending.data(), -1);
        countData(data, 1);
        countAcl(pending, znode);
        pending.set(znode, data);
    }

    /** Changes a znode and keeps its data. */
    void set(PendingZnode pending, Znode znode) {
        countAcl(pending, znode);
        pending.set(znode);
    }

    private void countData(Bytes data, long times) {
        bytes += times * data.length();
        if (data.length() > SHORT_DATA_BYTES_MAX) {
            longDataBytes += times * data.length();
        }
    }

    /** An ACL may take more memory than everything else. Usually it is the same object as before. */
    @SuppressWarnings("ReferenceEquality") // an equal ACL takes its own memory
    private void countAcl(PendingZnode pending, Znode next) {
        Acl before = pending.znode().acl();
        if (before != next.acl()) {
            bytes += next.acl().heapBytes() - before.heapBytes();
        }
    }

    /** Records that the znode does not exist. Drops its record if it did not exist before this generation either. */
    void remove(String parent, PendingZnode pending) {
        countData(pending.data(), -1);
        countAcl(pending, Znode.ABSENT);
        pending.remove();
        if (pending.prior() != PendingZnode.Prior.ABSENT) {
            noteChild(parent, pending);
            return;
        }
        znodes.remove(pending.path());
        bytes -= ZNODE_BYTES + pending.path().length();
        ChildChanges changes = childChanges.get(parent);
        if (changes != null) {
            changes.childIsGone();
        }
    }

    /** Records that a child of {@code parent} may have been created or deleted. */
    void noteChild(String parent, PendingZnode child) {
        if (child.list()) {
            ChildChanges changes = childChanges.get(parent);
            if (changes == null) {
                changes = new ChildChanges();
                childChanges.put(parent, changes);
                bytes += parent.length();
            }
            changes.children.add(child);
        }
    }

    /** Returns the children of {@code parent} that may have been created or deleted. */
    List<PendingZnode> childChanges(String parent) {
        ChildChanges changes = childChanges.get(parent);
        return changes == null ? List.of() : changes.children;
    }

    /** Updates a set of names from the state before this generation to the state after it. */
    void applyChildChanges(String parent, Collection<String> names) {
        for (PendingZnode child : childChanges(parent)) {
            if (child.exists()) {
                names.add(child.name());
            } else {
                names.remove(child.name());
            }
        }
    }

    void putSession(long id, Session session) {
        sessions.put(id, session);
        bytes += SMALL_RECORD_BYTES;
    }

    void putOrigin(int server, Origin origin) {
        origins.put(server, origin);
    }

    Collection<PendingZnode> znodes() {
        return znodes.values();
    }

    /** Returns the changed sessions by id, with {@link #ENDED} for those that ended. */
    Map<Long, Session> sessions() {
        return sessions;
    }

    /** Returns the changed origins by server. */
    Map<Integer, Origin> origins() {
        return origins;
    }

    /** The children of one parent that may have been created or deleted. */
    private static final class ChildChanges {

        private static final int GONE_MIN = 64;

        private final List<PendingZnode> children = new ArrayList<>(4);
        private int gone;

        /**
         * Records that a child was created and deleted within this generation. Drops such children when they are the
         * majority.
         */
        void childIsGone() {
            gone++;
            if (gone >= GONE_MIN && gone > children.size() / 2) {
                children.removeIf(child -> !child.exists() && child.prior() == PendingZnode.Prior.ABSENT);
                gone = 0;
            }
        }
    }
}
