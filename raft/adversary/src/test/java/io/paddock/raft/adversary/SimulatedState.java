package io.paddock.raft.adversary;

import io.paddock.raft.Checkpoint;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import io.paddock.raft.ReplicatedState;
import io.paddock.raft.WritePath;
import io.paddock.simulation.Gate;
import io.paddock.simulation.Reverted;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;

/**
 * The replicated state of a server, in place of {@code Replica} and its RocksDB. It is stored with a delay of some
 * entries, unless its cluster ID changes. {@code CrashAfterBootstrapTest} checks that the product does the same.
 */
final class SimulatedState implements ReplicatedState {

    /** Without it, the store has entries that a power loss takes from the log. */
    static final String STORE_BEHIND_LOG = "STORE_BEHIND_LOG";

    private static final int ENTRIES_PER_READ = 20;
    private static final String FILE = "state";
    private static final int ENTRIES_PER_WRITE = 20;

    private static final long LOOK_NANOS = 100_000_000;

    private final World world;
    private final Forwarder forwarder;
    private final Server server;
    private final Ledger ledger;
    private final Random random;
    private final NavigableMap<Long, List<RaftMember>> appliedMembers = new TreeMap<>();
    private Optional<SessionServer> sessions = Optional.empty();
    private final TaskLoop writer;
    private boolean isWriting;
    private Store store;
    private long leaderTerm;
    private int dismissals;
    private int slowEntry = -1;
    private long slowNanos;

    SimulatedState(World world, Server server, Ledger ledger, Random random) {
        this.world = world;
        this.forwarder = new Forwarder(world, server);
        this.server = server;
        this.ledger = ledger;
        this.random = random;
        this.store = server.data().store();
        writer = new TaskLoop(world.simulation(), server.process());
        writer.start("store-writer");
    }

    /** Returns the term of the first leader of this start, or 0. Later ones have committed at least as much. */
    long leaderTerm() {
        return leaderTerm;
    }

    /** Returns the memberships that this start has applied, by index. */
    NavigableMap<Long, List<RaftMember>> appliedMembers() {
        return appliedMembers;
    }

    Forwarder forwarder() {
        return forwarder;
    }

    /** Returns how often it has sent its clients away. */
    int dismissals() {
        return dismissals + sessions.map(SessionServer::dismissals).orElse(0);
    }

    /** Returns how often Raft has found it left behind. */
    int stalls() {
        return dismissals;
    }

    void reportTo(Optional<SessionServer> listener) {
        sessions = listener;
    }

    /** Lets the entry with this number take so long. */
    void slowDown(int entry, long nanos) {
        slowEntry = entry;
        slowNanos = nanos;
    }

    @Override
    public WritePath writePath() {
        return server.plan().hasIncidents() ? forwarder : WritePath.NONE;
    }

    Store store() {
        return store;
    }

    @Override
    public LogPosition applied() {
        return store.position();
    }

    @Override
    public void apply(byte[] entry, long term, long index) {
        if (index <= store.position().index() || term < store.position().term()) {
            throw new IllegalStateException(
                    "expected an entry after " + store.position() + " but got " + term + "/" + index);
        }
        Entry content = Entry.decode(entry);
        if (content.number() == slowEntry) {
            world.simulation().await(new Gate(), slowNanos);
        }
        while (server.illness() == Illness.STUCK_APPLY) {
            world.simulation().await(new Gate(), LOOK_NANOS);
        }
        Store next = store.with(term, index, content);
        boolean hasNewId = next.clusterId() != store.clusterId();
        if (hasNewId) {
            awaitDurable(next);
        }
        ledger.applied(server, content, store, next);
        server.membersInUse().ifPresent(members -> ledger.uses(server, index, members));
        Optional<Sessions.Change> change = ledger.sessions().applied(content, store, next);
        store = next;
        change.ifPresent(one -> sessions.ifPresent(listener -> listener.applied(one, next)));
        if (hasNewId) {
            write(next);
        } else if (!isWriting && random.nextInt(ENTRIES_PER_WRITE) == 0) {
            isWriting = true;
            writer.execute(() -> {
                awaitDurable(next);
                write(next);
                isWriting = false;
            });
        }
        readElsewhere();
        server.data().hasApplied();
        forwarder.applied(content);
    }

    /** A client that has seen this entry reads at another server, which may not even know that it is committed. */
    private void readElsewhere() {
        if (server.plan().hasReads() && random.nextInt(ENTRIES_PER_READ) == 0) {
            Server other = ledger.servers().get(random.nextInt(ledger.servers().size()));
            other.running().filter(ServerStart::isServing).ifPresent(ServerStart::readSoon);
        }
    }

    private void awaitDurable(Store due) {
        try {
            if (!Reverted.has(STORE_BEHIND_LOG)) {
                server.raft().awaitDurable(due.position().index());
            }
        } catch (IOException closed) {
            server.halt("cannot write to the store on disk", closed);
        }
    }

    private void write(Store due) {
        if (server.data().store().position().index() < due.position().index()) {
            server.data().store(due);
        }
    }

    /** Called when Raft has stopped cleanly. The log must have all applied entries then. */
    void close() {
        write(store);
    }

    @Override
    public void membersChanged(List<RaftMember> members, long term, long index) {
        appliedMembers.put(index, members);
        ledger.appliedMembers(index, members);
    }

    @Override
    public LogPosition checkpoint(Path target) throws IOException {
        Store copied = store;
        awaitDurable(copied);
        Files.createDirectory(target);
        Files.writeString(target.resolve(FILE), copied.asText());
        DurableFiles.forceTree(target);
        write(copied);
        return copied.position();
    }

    @Override
    public void install(Checkpoint checkpoint) throws IOException {
        store = Store.parse(Files.readString(checkpoint.directory().resolve(FILE)));
        server.data().store(store);
        server.countInstalled();
        sessions.ifPresent(SessionServer::closeAll);
    }

    @Override
    public void leaderChanged(OptionalInt leader, long term) {
        if (leaderTerm == 0 && leader.isPresent()) {
            leaderTerm = term;
        }
        server.note(leader.isPresent() ? "follows server " + leader.getAsInt() + " in term " + term : "has no leader");
        if (leader.isPresent() && leader.getAsInt() != server.id()) {
            ledger.follows(server, leader.getAsInt(), term);
        }
        sessions.ifPresent(listener -> listener.leaderChanged(leader));
        if (server.plan().hasIncidents()) {
            forwarder.leaderChanged(leader);
        }
    }

    @Override
    public void leaderReady(long term) {
        server.note("is ready to lead term " + term);
        forwarder.leaderReady();
        sessions.ifPresent(listener -> listener.leaderReady(term));
    }

    @Override
    public void leadershipLost() {
        server.note("leads no more");
        sessions.ifPresent(SessionServer::leadershipLost);
    }

    @Override
    public boolean expectsToSubmit() {
        return server.hasClients() && random.nextBoolean();
    }

    @Override
    public boolean hasClients() {
        return server.hasClients();
    }

    @Override
    public int leaderPriority() {
        return server.plan().priorityOf(server.id());
    }

    @Override
    public void othersGoOn(String reason) {
        dismissals++;
        server.note("sends its clients away: " + reason);
    }
}
