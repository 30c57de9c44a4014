package io.paddock.raft.adversary;

import io.paddock.raft.LogPosition;
import io.paddock.raft.MembersInUse;
import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.admission.AdmissionState;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.admission.Rollback;
import io.paddock.server.ensemble.admission.ServerRecord;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Records the actions of the servers of one ensemble, and checks their safety. */
final class Ledger {

    /*
     * The applied entries form a tree. All that servers apply under one cluster ID must lie on one path, whose end is
     * the head of that ID. Only a reported rollback moves a head to another path, and only an operator adds an ID.
     */

    private static final int VIOLATIONS_MAX = 20;
    private static final int RECENT = 50;

    /** An applied entry, with the states before and after it. */
    private record Applied(int number, Store before, Store after) {
        long index() {
            return after.position().index();
        }
    }

    /** A branch may use the terms of its parent again. */
    private record Term(long branch, long number) {}

    private final World world;
    private final List<RaftMember> founders;
    private final List<Server> servers = new ArrayList<>();
    private final Losses losses = new Losses(this);
    private final Electorates electorates;
    private final Sessions sessions;
    private final Map<Store, Applied> byState = new HashMap<>();
    private final Map<Integer, Applied> byNumber = new HashMap<>();
    private final Map<Long, Store> heads = new HashMap<>();
    private final Map<Integer, Long> acknowledgedNanos = new HashMap<>();
    private final Map<Term, Integer> leaders = new HashMap<>();
    /** The incarnation of the leader of each term. */
    private final Map<Long, Long> leadingStarts = new HashMap<>();

    private final NavigableMap<Long, List<RaftMember>> committedMembers = new TreeMap<>();
    /** With the number of the first entry after each. */
    private final Map<Rollback, Integer> rollbacks = new LinkedHashMap<>();

    private final Set<Long> branches = new HashSet<>();
    private final Set<Integer> strays = new HashSet<>();
    private final List<Violation> violations = new ArrayList<>();
    private final Set<Limit> limits = EnumSet.noneOf(Limit.class);
    private final Set<Property> excused = EnumSet.noneOf(Property.class);
    private List<RaftMember> presentMembers;
    private Store newest = Store.EMPTY;
    private boolean hasOrders;
    private boolean hasLosses;
    private boolean wantsWrites = true;
    private int firstChecked;
    private int written;
    private int terms;

    Ledger(World world, Plan plan, List<RaftMember> founders) {
        sessions = new Sessions(world, plan, this);
        this.world = world;
        this.founders = founders;
        presentMembers = founders;
        electorates = new Electorates(founders);
    }

    void add(Server server) {
        servers.add(server);
        world.servers().put(server.member().host(), server);
    }

    List<Server> servers() {
        return servers;
    }

    RaftMember memberWith(int id) {
        return servers.stream()
                .filter(server -> server.id() == id)
                .findFirst()
                .orElseThrow()
                .member();
    }

    List<RaftMember> founders() {
        return founders;
    }

    Electorates electorates() {
        return electorates;
    }

    Sessions sessions() {
        return sessions;
    }

    Entry newEntry(long clusterId) {
        return new Entry(written++, clusterId);
    }

    boolean wantsWrites() {
        return wantsWrites;
    }

    void setWrites(boolean wanted) {
        wantsWrites = wanted;
    }

    /** Returns the number of the next entry. */
    int written() {
        return written;
    }

    /** Records a violation, unless a limit that the ensemble has reached excuses this property. */
    void violated(Property property, String what) {
        look();
        Violation violation = new Violation(property, what);
        if (excuses(property)) {
            if (excused.add(property)) {
                world.timeline().note("excused", violation.toString());
            }
        } else if (violations.size() < VIOLATIONS_MAX) {
            world.timeline().note("VIOLATION", violation.toString());
            violations.add(violation);
        }
    }

    /** Called when a documented limit of the admission applies. */
    void reaches(Limit limit, String how) {
        if (limits.add(limit)) {
            world.timeline().note("limit", limit + ": " + how);
        }
    }

    boolean excuses(Property property) {
        return limits.stream().anyMatch(limit -> limit.excused().contains(property));
    }

    Set<Limit> limits() {
        return limits;
    }

    /** Returns the properties that have failed within a limit. */
    Set<Property> excused() {
        return excused;
    }

    /** Whether the rest of the run would prove nothing. */
    boolean isClosed() {
        return !violations.isEmpty();
    }

    List<Violation> violations() {
        return violations;
    }

    int acknowledged() {
        return acknowledgedNanos.size();
    }

    int terms() {
        return terms;
    }

    boolean hasRollbacks() {
        return !rollbacks.isEmpty();
    }

    /** Whether this state ends before the terms that a rollback has skipped. */
    boolean precedesRollback(Store store) {
        look();
        return rollbacks.keySet().stream()
                .anyMatch(rollback -> store.position().term() <= rollback.from().term());
    }

    boolean hasOrders() {
        return hasOrders;
    }

    /** Called before an operator gives a recovery order. */
    void orders() {
        hasOrders = true;
    }

    /** Called when a server has lost data. The entries so far may be on too few disks until it has caught up. */
    void lost(Server server) {
        firstChecked = written;
        hasLosses = true;
        losses.lost(server);
    }

    boolean hasData(Server server) {
        return losses.hasData(server);
    }

    boolean mayHavePromised(Server server) {
        return losses.mayHavePromised(server);
    }

    /** Returns how many old copies have noticed their loss. */
    int revealedLosses() {
        return losses.revealed();
    }

    /** Reads what the servers have decided and reported since the last look. */
    void look() {
        world.simulation()
                .quietly(() -> servers.forEach(server -> server.admission().ifPresent(state -> look(server, state))));
    }

    private void look(Server server, AdmissionState state) {
        ServerRecord record = state.record();
        losses.look(server, state);
        if (record.branch().isPresent() && hasOrders && branches.add(record.clusterId())) {
            electorates.beginAgain(record.membership());
        }
        if (record.rollback().isPresent()
                && rollbacks.putIfAbsent(record.rollback().get(), written) == null) {
            server.note("reports " + record.rollback().get());
            leaders.clear();
            electorates.anyMayReturn();
            electorates.beginAgain(record.membership());
            checkBestCopy(record);
            noteFormerVoters(server, record);
        }
        if (isForeign(record.clusterId()) && strays.add(server.id())) {
            if (server.data().owesClusterId()) {
                violated(Property.STAYS_IN_ITS_ENSEMBLE, server + " has applied entries, and joins another ensemble");
            } else {
                reaches(Limit.BELIEVED_WRONG_LINES, server + " is empty, and joins another ensemble");
            }
        }
    }

    /** Whether this is a cluster ID of the other ensemble. */
    boolean isForeign(long clusterId) {
        return world.servers().values().stream()
                .map(Server::ledger)
                .anyMatch(other -> other != this && other.heads.containsKey(clusterId));
    }

    /** Recognises a rollback next to a quorum of the present voters that has its data, and that the server has not reached. */
    private void noteFormerVoters(Server server, ServerRecord record) {
        Set<Integer> apart = new TreeSet<>();
        for (Server other : servers) {
            boolean isKnown = record.membership().includes(other.id())
                    || server.lines().stream()
                            .anyMatch(line -> line.host().equals(other.member().host()));
            if (hasData(other) && !record.membership().hasVoter(other.id()) && (!isKnown || server.hasMissed(other))) {
                apart.add(other.id());
            }
        }
        if (Electorates.isMajority(apart, RaftMember.votes(presentMembers))) {
            reaches(Limit.ROLLBACK_BY_FORMER_VOTERS, server + " has not reached the voters " + apart);
        }
    }

    /** A rollback must keep what any of its voters has applied. */
    private void checkBestCopy(ServerRecord record) {
        LogPosition from = record.rollback().orElseThrow().from();
        for (Server server : servers) {
            Store store = server.data().store();
            if (record.membership().hasVoter(server.id())
                    && store.clusterId() == record.clusterId()
                    && from.isBefore(store.position())) {
                violated(
                        Property.ROLLBACK_KEEPS_BEST_COPY,
                        "a rollback to " + from + " discards the copy of " + server + " at " + store.position());
            }
        }
    }

    /** Called when a server acts as the leader of a term. Returns whether it is the first to do so. */
    boolean leads(Server server, long term) {
        long branch = hasOrders && branches.contains(server.clusterId()) ? server.clusterId() : ClusterId.NONE;
        Integer known = leaders.putIfAbsent(new Term(branch, term), server.id());
        if (known == null) {
            terms++;
            server.admission()
                    .ifPresent(state ->
                            leadingStarts.put(term, state.record().counters().incarnation()));
            server.note("leads term " + term);
        } else if (known != server.id()) {
            violated(
                    Property.ONE_LEADER_PER_TERM,
                    "term " + term + " has two leaders, servers " + known + " and " + server.id());
        }
        return known == null;
    }

    /** Called when a server accepts another one as the leader of a term. A lost record knows no start. */
    void follows(Server server, int leader, long term) {
        long seen = server.admission().orElseThrow().record().counters().seenOf(leader);
        if (!hasLosses && !hasOrders && seen < leadingStarts.getOrDefault(term, 0L)) {
            violated(
                    Property.FOLLOWER_IS_WITNESS,
                    server + " follows server " + leader + " in term " + term + ", and has not recorded that start");
        }
    }

    /** Called when a server applies an entry with members. */
    void appliedMembers(long index, List<RaftMember> members) {
        if (!members.equals(committedMembers.put(index, members))) {
            presentMembers = members;
        }
    }

    /** Checks that a server which applies an entry does not use members that were replaced before that entry. */
    void uses(Server server, long index, MembersInUse used) {
        boolean mayHaveSplit = excuses(Property.ONE_LOG) || excuses(Property.ONE_CLUSTER_ID);
        Map.Entry<Long, List<RaftMember>> due =
                (mayHaveSplit ? server.state().appliedMembers() : committedMembers).floorEntry(index);
        if (!hasOrders
                && !hasRollbacks()
                && due != null
                && used.index() < due.getKey()
                && !used.members().equals(due.getValue())) {
            violated(
                    Property.CURRENT_MEMBERSHIP,
                    server + " applies the entry at " + index + " without the members of entry " + due.getKey());
        }
    }

    /** Called when a server applies an entry. */
    void applied(Server server, Entry entry, Store before, Store after) {
        Applied now = new Applied(entry.number(), before, after);
        Applied known = byNumber.putIfAbsent(now.number(), now);
        byState.put(after, now);
        if (known == null) {
            look();
            newest = after;
            checkFlushed(now);
        } else if (!known.equals(now)) {
            violated(Property.ONE_LOG, server + " applies " + now + ", and others " + known);
        }
        long clusterId = Math.max(server.clusterId(), after.clusterId());
        if (!heads.containsKey(clusterId) && !heads.isEmpty() && !branches.contains(clusterId)) {
            violated(Property.ONE_CLUSTER_ID, server + " has begun a second ensemble");
        }
        Store head = heads.getOrDefault(clusterId, Store.EMPTY);
        if (isOnPath(after, head)) {
            return;
        }
        if (pathTo(head).takeWhile(last -> !isOnPath(last.after(), after)).allMatch(this::isRolledBack)) {
            heads.put(clusterId, after);
        } else if (!isRolledBack(now)) {
            violated(
                    Property.ONE_LOG,
                    server + " applies " + after.position() + ", and others another log up to " + head.position());
        }
    }

    /** Returns the entries of a state, the last one first. */
    private Stream<Applied> pathTo(Store state) {
        return Stream.iterate(byState.get(state), Objects::nonNull, entry -> byState.get(entry.before()));
    }

    private boolean isOnPath(Store earlier, Store later) {
        long index = earlier.position().index();
        Applied entry = byState.get(later);
        while (entry != null && entry.index() >= index) {
            if (entry.index() == index && entry.after().equals(earlier)) {
                return true;
            }
            entry = byState.get(entry.before());
        }
        return false;
    }

    private boolean isRolledBack(Applied entry) {
        return rollbacks.entrySet().stream()
                .anyMatch(rollback -> entry.number() < rollback.getValue()
                        && rollback.getKey().from().isBefore(entry.after().position()));
    }

    /** Whether a server has applied an acknowledged entry with at least this number. */
    boolean hasWriteSince(Server server, int number) {
        return pathTo(server.state().store())
                .takeWhile(entry -> entry.number() >= number)
                .anyMatch(entry -> acknowledgedNanos.containsKey(entry.number()));
    }

    /** Checks that a server which begins to serve has every write that leaders up to this term acknowledged before its start. */
    void serves(Server server, long term, long startNanos) {
        Store store = server.state().store();
        pathTo(heads.getOrDefault(server.clusterId(), Store.EMPTY))
                .filter(entry -> entry.after().position().term() <= term && !isRolledBack(entry))
                .filter(entry -> acknowledgedNanos.getOrDefault(entry.number(), startNanos) < startNanos)
                .findFirst()
                .filter(due -> !isOnPath(due.after(), store))
                .ifPresent(due -> violated(
                        Property.SERVES_ACKNOWLEDGED_WRITES,
                        server + " serves at " + store.position() + " without "
                                + due.after().position()));
    }

    /** Called when a linearizable read arrives. Returns the check for the moment at which it may be answered. */
    Runnable reads(Server server, SimulatedState state) {
        Store due = heads.getOrDefault(server.clusterId(), Store.EMPTY);
        return () -> {
            if (!due.equals(Store.EMPTY) && !isOnPath(due, state.store()) && !hasRollbacks()) {
                violated(
                        Property.LINEARIZABLE_READS,
                        server + " reads at " + state.applied() + " without " + due.position());
            }
        };
    }

    /** Checks that a server has a cause to go out of service. */
    void fenced(Server server, String reason) {
        look();
        if (!hasRollbacks()) {
            violated(Property.NO_FENCE_WITHOUT_ROLLBACK, server + " is fenced, although no write was lost: " + reason);
        }
    }

    /** Checks that a majority still has the newest committed entries on disk. */
    void checkRecent() {
        pathTo(newest)
                .limit(RECENT)
                .filter(entry -> entry.number() >= firstChecked)
                .forEach(this::checkFlushed);
    }

    /** Checks that a majority would still have the entry if all servers lost power. */
    private void checkFlushed(Applied entry) {
        Set<Integer> holders = new TreeSet<>();
        for (Server server : servers) {
            if (server.hasOnDisk(entry.index(), entry.number())) {
                holders.add(server.id());
            }
        }
        if (!electorates.wasEverMajority(holders)) {
            violated(
                    Property.DURABLE_BEFORE_APPLIED,
                    "the entry at " + entry.index() + " is applied, and on disk only at servers " + holders);
        }
    }

    /** Called when a server reports to a client that its entry is written. */
    void acknowledged(Server server, Entry entry) {
        acknowledgedNanos.put(entry.number(), world.simulation().now());
        if (!byNumber.containsKey(entry.number())) {
            violated(
                    Property.APPLIED_BEFORE_ACKNOWLEDGED,
                    server + " acknowledges entry " + entry.number() + ", which nobody has applied");
        }
    }
}
