package io.paddock.raft.adversary;

import io.paddock.raft.LogPosition;
import io.paddock.raft.MembersInUse;
import io.paddock.raft.MembershipCallbacks;
import io.paddock.raft.PeerGuard;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import io.paddock.raft.RaftSettings;
import io.paddock.raft.SnapshotFiles;
import io.paddock.raft.StartMode;
import io.paddock.raft.SubmitOutcome;
import io.paddock.simulation.SimulatedProcess;
import io.paddock.simulation.Simulation;
import io.paddock.simulation.disk.Disk;
import io.paddock.simulation.disk.Trouble;
import io.paddock.simulation.net.Host;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A server of the ensemble, with a disk that outlives its processes. */
final class Server implements MembershipCallbacks {

    private static final int IN_FLIGHT_MAX = 8;
    private static final int PAUSE_MS_MAX = 150;

    private final World world;
    private final Plan plan;
    private final Ledger ledger;
    private final RaftMember member;
    private final Host host;
    private final Trouble trouble = new Trouble();
    private final Disk disk;
    private final List<Server> all;
    private Store stored = Store.EMPTY;
    private LogPosition fetched = LogPosition.START;
    private SimulatedProcess process;
    private RaftNode raft;
    private SimulatedState state;
    private SnapshotFiles snapshots;
    /** Whether it has lost its disk and no leader can know of this yet. */
    private boolean hasLostAll;

    private Consumer<Server> onFetch = leader -> {};
    private boolean hasClients;
    private boolean isStarted;
    private boolean isWriting;
    private int underway;
    private int installed;

    /** Creates a server without starting it. {@code all} contains all servers, later including this one. */
    Server(World world, Plan plan, Ledger ledger, RaftMember member, List<Server> all) {
        this.world = world;
        this.plan = plan;
        this.ledger = ledger;
        this.member = member;
        this.all = all;
        this.host = world.network().host(member.host());
        this.disk = new Disk(world.simulation(), "server" + member.id(), trouble, true);
        disk.onCut(ledger::checkRecent);
    }

    int id() {
        return member.id();
    }

    Plan plan() {
        return plan;
    }

    Host host() {
        return host;
    }

    RaftMember member() {
        return member;
    }

    Trouble trouble() {
        return trouble;
    }

    SimulatedProcess process() {
        return process;
    }

    SnapshotFiles snapshots() {
        return snapshots;
    }

    SimulatedState state() {
        return state;
    }

    RaftNode raft() {
        return raft;
    }

    Store stored() {
        return stored;
    }

    void store(Store now) {
        stored = now;
    }

    boolean hasClients() {
        return hasClients;
    }

    void setClients(boolean wanted) {
        hasClients = wanted;
    }

    void countInstalled() {
        installed++;
        note("has installed the snapshot at " + stored.position());
    }

    int installed() {
        return installed;
    }

    void note(String what) {
        world.timeline().note(toString(), what);
    }

    /** Whether its process runs or is paused. */
    boolean isUp() {
        return process != null && !process.isDead() && process.haltReason() == null;
    }

    /** Whether it has started. */
    boolean isStarted() {
        return isUp() && isStarted;
    }

    /** Returns the members that Raft uses here, unless it is starting or closed. */
    Optional<MembersInUse> membersInUse() {
        AtomicReference<Optional<MembersInUse>> members = new AtomicReference<>(Optional.empty());
        if (isStarted()) {
            world.simulation().quietly(() -> members.set(MembersInUse.of(raft)));
        }
        return members.get();
    }

    /**
     * Whether the entry survives a power loss here, in the log or in the state. A server that has lost its disk counts
     * until a leader can know of this.
     */
    boolean hasOnDisk(long index, int number) {
        boolean isCounted = !isKnownToBeWiped();
        return stored.position().includes(index) || fetched.includes(index) || disk.isDurable(number) || isCounted;
    }

    /** Whether a leader can know that this server was wiped. Always true for a server that was not wiped. */
    boolean isKnownToBeWiped() {
        hasLostAll &= !disk.hasEntries();
        return !hasLostAll;
    }

    void start() {
        StartMode mode = isFounder() ? (hasLostAll ? StartMode.REJOINING : StartMode.FOUNDING) : StartMode.JOINING;
        Random random = world.simulation().random();
        isStarted = false;
        underway = 0;
        process = world.simulation().process(toString(), plan.clockRate(random));
        host.run(process);
        note("starts");
        world.simulation().begin(process, "main", () -> serve(mode));
    }

    /** Calls {@code listener} with the leader whenever this server begins to fetch a snapshot. */
    void onFetch(Consumer<Server> listener) {
        onFetch = listener;
    }

    void fetchesSnapshot(Server leader) {
        hasLostAll = false;
        onFetch.accept(leader);
    }

    /** Called when a snapshot is on disk. The server installs it later, even after a crash. */
    void hasFetched(LogPosition position) {
        fetched = position;
    }

    private boolean isFounder() {
        return plan.members().contains(member);
    }

    private void serve(StartMode mode) {
        try {
            snapshots = SnapshotFiles.open(disk.path().resolve("snapshots"));
            state = new SimulatedState(this, ledger, world.simulation().random());
            raft = new RaftNode(
                    settings(),
                    state,
                    snapshots,
                    new SnapshotTransfer(world, this, all),
                    this,
                    (reason, cause) -> halt(reason, cause));
            raft.start(mode);
            isStarted = true;
            note("has started");
            write();
        } catch (IOException refused) {
            halt("it does not start", refused);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private RaftSettings settings() {
        return new RaftSettings(
                id(),
                "simulated",
                isFounder()
                        ? plan.members()
                        : Stream.concat(plan.members().stream(), Stream.of(member))
                                .toList(),
                true,
                disk.path().resolve("log"),
                "",
                plan.timeouts(),
                plan.limits().get(id() - 1),
                Optional.empty());
    }

    /** Halts the process. This is a violation unless the disk has failed. */
    private void halt(String reason, Throwable cause) {
        Simulation simulation = world.simulation();
        simulation.checkAlive();
        note("halts: " + reason + ": " + cause);
        if (!trouble.hasFailed()) {
            note("has these threads:" + process.describeThreads());
            ledger.violated(this + " halts though its disk works: " + reason + ": " + cause);
        }
        simulation.halt(reason);
    }

    /** Stops writing until the next start. */
    void stopWriting() {
        isWriting = false;
    }

    /** Writes entries while it leads. */
    private void write() throws InterruptedException {
        Random random = world.simulation().random();
        isWriting = true;
        while (isWriting) {
            Thread.sleep(random.nextInt(PAUSE_MS_MAX));
            while (raft.isLeaderReady() && underway < IN_FLIGHT_MAX && random.nextInt(3) > 0) {
                submit(ledger.newEntry(plan.entryBytes(random)));
            }
        }
    }

    private void submit(byte[] entry) {
        SimulatedProcess submitting = process;
        underway++;
        raft.submit(entry, outcome -> {
            if (submitting == process) {
                underway--;
            }
            if (outcome == SubmitOutcome.APPLIED) {
                ledger.acknowledged(this, entry);
            }
        });
    }

    /** Kills the process, or cuts the power of the machine, which loses unflushed data. */
    void kill(boolean isPowerLost) {
        note(isPowerLost ? "loses its power" : "is killed");
        world.simulation().kill(process);
        world.network().end(host, isPowerLost);
        disk.release();
        if (isPowerLost) {
            disk.crash();
        }
        trouble.end();
    }

    /** Cuts the power and wipes the disk. */
    void wipe() {
        kill(true);
        note("has lost its disk");
        disk.wipe();
        hasLostAll = true;
        stored = Store.EMPTY;
        fetched = LogPosition.START;
        ledger.forgive();
    }

    @Override
    public void membersChanged(List<RaftMember> members) {
        ledger.heardOf(members);
    }

    @Override
    public void membersRemembered(List<RaftMember> members) {
        // All servers know each other's addresses.
    }

    @Override
    public PeerGuard guard() {
        return new PeerGuard() {
            @Override
            public void caughtUp() {
                ledger.votesAgain(Server.this, state.applied().index());
            }
        };
    }

    @Override
    public boolean confirmsRemoval() {
        return othersWho(true) == 0 && othersWho(false) > 0;
    }

    @Override
    public boolean confirmsMembership() {
        return othersWho(true) > 0;
    }

    /** Returns the number of other servers that are reachable and have this server among their members, or do not. */
    private long othersWho(boolean haveIt) {
        AtomicLong count = new AtomicLong();
        world.simulation()
                .quietly(() -> count.set(all.stream()
                        .filter(other -> other != this && other.isStarted())
                        .filter(other -> !world.network().isCut(host, other.host)
                                && !world.network().isCut(other.host, host))
                        .filter(other -> other.raft.isMember() && other.knows(member) == haveIt)
                        .count()));
        return count.get();
    }

    private boolean knows(RaftMember wanted) {
        return raft.members().stream().anyMatch(known -> known.id() == wanted.id());
    }

    @Override
    public String toString() {
        return "server" + id();
    }
}
