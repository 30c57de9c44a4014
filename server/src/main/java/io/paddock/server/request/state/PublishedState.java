package io.paddock.server.request.state;

import io.paddock.budget.MemoryBudget;
import io.paddock.command.Command;
import io.paddock.command.Request;
import io.paddock.machine.CoordinationMachine;
import io.paddock.machine.Cost;
import io.paddock.path.ZnodePath;
import io.paddock.server.request.ConnectedClient;
import io.paddock.session.SessionTable;
import io.paddock.store.ColdKey;
import io.paddock.store.StateStore;
import io.paddock.store.StoreException;
import io.paddock.tree.Znode;
import io.paddock.watch.WatchTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

/**
 * The state that this server's clients see, with their watches, and the connection of each session on this server.
 *
 * <p>Methods that need {@link #lock()} assert it.
 */
public final class PublishedState {

    private final PublishLock lock = new PublishLock();
    private final WatchTable<ConnectedClient> watches;
    private final Map<Long, ConnectedClient> attached = new ConcurrentHashMap<>();
    private final Queue<ConnectedClient> departed = new ConcurrentLinkedQueue<>();
    private final MemoryBudget budget;
    private final DigestHistory digests = new DigestHistory();
    private final TreeGrants grants = new TreeGrants();
    private final ChangeWaiters waiters;

    /** A snapshot or a restore replaces both at once. */
    private record Current(StateStore store, CoordinationMachine machine) {}

    private volatile Current current;

    /** The memory for the tables of the state machine that the budget includes. */
    private long tableBytes;

    /** Written while the lock is held exclusively. A thread without the lock may read the previous value. */
    private volatile long zxid;

    private volatile Runnable limitsListener = () -> {};

    private volatile RuleFollower rules = RuleFollower.NONE;

    /** @param budget counts the memory of watches and of the state machine's tables */
    public PublishedState(StateStore store, CoordinationMachine machine, MemoryBudget budget) {
        this.budget = budget;
        this.watches = new WatchTable<>(budget);
        this.current = new Current(store, machine);
        this.zxid = machine.position().zxid();
        this.waiters = new ChangeWaiters(zxid);
        updateBudget();
    }

    /** Returns the lock that guards everything else. */
    public PublishLock lock() {
        return lock;
    }

    /** Returns the store. Thread-safe, but without the lock another store may replace and close it at any time. */
    public StateStore store() {
        return current.store();
    }

    /**
     * Reads from the store without the lock, which may wait for the disk. If another state replaces the current one
     * meanwhile, reads from that.
     */
    public <T> T read(Function<StateStore, T> reading) {
        assert !lock.isHeld();
        while (true) {
            StateStore store = store();
            try {
                return reading.apply(store);
            } catch (StoreException failed) {
                if (store.equals(store())) {
                    throw failed;
                }
            }
        }
    }

    /** Returns a znode, or {@link Znode#ABSENT}. Without the lock; may wait for the disk. */
    public Znode znode(String path) {
        Optional<Znode> found = Optional.empty();
        while (found.isEmpty()) {
            found = read(store -> load(store, path));
        }
        return found.get();
    }

    private Optional<Znode> load(StateStore store, String path) {
        StateStore.Loaded loaded = store.load(Set.of(new ColdKey(ColdKey.Part.ZNODE, path)));
        lock.lockShared();
        try {
            return store.view(loaded).flatMap(view -> view.znode(path));
        } finally {
            lock.unlockShared();
        }
    }

    /** Returns the state machine. Thread-safe; its own methods state which threads may call them. */
    public CoordinationMachine machine() {
        return current.machine();
    }

    /** Returns the sessions and their ephemerals. */
    public SessionTable sessions() {
        assert lock.isHeld();
        return current.machine().sessions();
    }

    /** Returns the last published zxid. Without the lock, this may be the previous one. */
    public long zxid() {
        return zxid;
    }

    /** Returns the watches of this server's clients. Thread-safe; a read adds its watch under the lock. */
    public WatchTable<ConnectedClient> watches() {
        return watches;
    }

    /** Returns the threads of this server that wait for changes. Thread-safe. */
    public ChangeWaiters waiters() {
        return waiters;
    }

    /** Returns the clients with all permissions on the whole tree. Thread-safe. */
    public TreeGrants grants() {
        return grants;
    }

    /** Sets the task that runs when the client limits may have changed. It runs under the lock, and must not block. */
    public void followClientLimits(Runnable listener) {
        limitsListener = listener;
    }

    /** Sets the part that follows the stored access rules. Call it before Raft starts. */
    public void followRules(RuleFollower follower) {
        rules = follower;
    }

    /** Returns that part. */
    public RuleFollower rules() {
        return rules;
    }

    /** Called under the lock when a znode below {@code /zookeeper/paddock} has changed. */
    public void reservedChanged(String path) {
        if (path.equals(ZnodePath.CLIENT_LIMITS)) {
            limitsListener.run();
        } else if (ZnodePath.isWithin(path, ZnodePath.RULES)) {
            rules.changed(path);
        }
    }

    /** Returns the digests of recent entries. */
    public DigestHistory digests() {
        assert lock.isHeld();
        return digests;
    }

    /** Returns the digests for a comparison with other servers. Takes no publish lock. */
    public List<DigestHistory.Sample> digestSamples() {
        return digests.samples();
    }

    /** Returns the connections to this server by session. Thread-safe. */
    public Map<Long, ConnectedClient> attached() {
        return attached;
    }

    /** Removes a connection from {@link #attached}. Its last ping still counts. Thread-safe. */
    public void detach(ConnectedClient client) {
        if (client.equals(attached.get(client.sessionId()))) {
            departed.add(client);
            attached.remove(client.sessionId(), client);
        }
    }

    /**
     * Returns the connections whose clients were heard from since the last call, closed ones first. Only for one thread.
     *
     * @param stoppedNanos concerns only closed connections, see {@link ConnectedClient#takeHeard}
     */
    public List<ConnectedClient> takeHeard(OptionalLong stoppedNanos) {
        List<ConnectedClient> open = new ArrayList<>();
        for (ConnectedClient client : attached.values()) {
            if (client.takeHeard(OptionalLong.empty())) {
                open.add(client);
            }
        }
        List<ConnectedClient> heard = new ArrayList<>();
        for (ConnectedClient client = departed.poll(); client != null; client = departed.poll()) {
            if (client.takeHeard(stoppedNanos)) {
                heard.add(client);
            }
        }
        heard.addAll(open);
        return heard;
    }

    /** Estimates how much more a request costs than an ordinary write. Takes no lock: any thread may pack a batch. */
    public long costOf(Request request) {
        Command command = request.command();
        if (command instanceof Command.ExpireSession expiry) {
            return costOfEnding(expiry.sessionId());
        }
        if (command instanceof Command.DeleteTree) {
            // Most subtrees are far below the estimate, and the state machine postpones the others.
            return 0;
        }
        return command instanceof Command.CloseSession ? costOfEnding(request.sessionId()) : Cost.estimate(request);
    }

    private long costOfEnding(long sessionId) {
        SessionTable sessions = machine().sessions();
        return Cost.ofZnodes(sessions.ephemeralCount(sessionId), sessions.ephemeralPathBytes(sessionId));
    }

    /**
     * Switches to another state from a snapshot. Clients get no reply from it and must connect again, because their
     * watches missed the changes.
     */
    public void replace(StateStore newStore, CoordinationMachine newMachine) {
        assert lock.isHeldExclusively();
        attached.values().forEach(client -> client.abandon("the state was replaced"));
        current = new Current(newStore, newMachine);
        zxid = newMachine.position().zxid();
        waiters.replaced(zxid);
        digests.clear();
        grants.revokeAll();
        limitsListener.run();

        countTables();
    }

    /** Updates the budget after sessions, ephemerals, containers, TTL znodes or quotas were added or removed. */
    public void countTables() {
        assert lock.isHeldExclusively();
        updateBudget();
    }

    private void updateBudget() {
        CoordinationMachine machine = machine();
        long bytes = machine.sessions().sessionBytes() + machine.sessions().ephemeralBytes() + machine.tableBytes();
        if (bytes != tableBytes) {
            budget.addLasting(bytes - tableBytes);
            tableBytes = bytes;
        }
    }

    /** Sets the last published zxid. */
    public void advance(long outcomeZxid) {
        assert lock.isHeldExclusively();
        zxid = Math.max(zxid, outcomeZxid);
    }
}
