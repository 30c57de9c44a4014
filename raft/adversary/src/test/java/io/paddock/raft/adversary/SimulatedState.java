package io.paddock.raft.adversary;

import io.paddock.raft.Checkpoint;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import io.paddock.raft.ReplicatedState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;

/** The replicated state of a server. As in the product, it is stored with a delay of some entries, unless its cluster ID changes. */
final class SimulatedState implements ReplicatedState {

    private static final String FILE = "state";
    private static final int ENTRIES_PER_WRITE = 20;

    private final Server server;
    private final Ledger ledger;
    private final Random random;
    private Store store;
    private long leaderTerm;

    SimulatedState(Server server, Ledger ledger, Random random) {
        this.server = server;
        this.ledger = ledger;
        this.random = random;
        this.store = server.data().store();
    }

    /** Returns the term of the first leader of this start, or 0. Later ones have committed at least as much. */
    long leaderTerm() {
        return leaderTerm;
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
        Store next = store.with(term, index, content);
        ledger.applied(server, content, store, next);
        server.membersInUse().ifPresent(members -> ledger.uses(server, index, members));
        boolean hasNewId = next.clusterId() != store.clusterId();
        store = next;
        if (random.nextInt(ENTRIES_PER_WRITE) == 0 || hasNewId) {
            server.data().store(store);
        }
    }

    @Override
    public void membersChanged(List<RaftMember> members, long term, long index) {
        ledger.appliedMembers(index, members);
    }

    @Override
    public LogPosition checkpoint(Path target) throws IOException {
        Store copied = store;
        Files.createDirectory(target);
        Files.writeString(target.resolve(FILE), copied.asText());
        DurableFiles.forceTree(target);
        server.data().store(copied);
        return copied.position();
    }

    @Override
    public void install(Checkpoint checkpoint) throws IOException {
        store = Store.parse(Files.readString(checkpoint.directory().resolve(FILE)));
        server.data().store(store);
        server.countInstalled();
    }

    @Override
    public void leaderChanged(OptionalInt leader, long term) {
        if (leaderTerm == 0 && leader.isPresent()) {
            leaderTerm = term;
        }
        server.note(leader.isPresent() ? "follows server " + leader.getAsInt() + " in term " + term : "has no leader");
    }

    @Override
    public void leaderReady(long term) {
        server.note("is ready to lead term " + term);
    }

    @Override
    public void leadershipLost() {
        server.note("leads no more");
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
    public boolean commitsEarly() {
        return server.plan().commitsEarly();
    }

    @Override
    public int leaderPriority() {
        return server.plan().priorityOf(server.id());
    }

    @Override
    public void othersGoOn(String reason) {
        server.note("sends its clients away: " + reason);
    }
}
