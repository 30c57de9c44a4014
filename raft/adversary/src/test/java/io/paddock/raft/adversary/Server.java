package io.paddock.raft.adversary;

import io.paddock.raft.DurableFiles;
import io.paddock.raft.MembersInUse;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import io.paddock.raft.RaftSettings;
import io.paddock.raft.SnapshotFiles;
import io.paddock.server.ensemble.admission.AdmissionState;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.admission.OrderFile;
import io.paddock.server.ensemble.admission.RecordFile;
import io.paddock.server.ensemble.admission.RecoveryOrder;
import io.paddock.server.ensemble.admission.ServerRecord;
import io.paddock.server.ensemble.admission.ServerReport;
import io.paddock.simulation.SimulatedProcess;
import io.paddock.simulation.Simulation;
import io.paddock.simulation.disk.Disk;
import io.paddock.simulation.disk.Tear;
import io.paddock.simulation.disk.Trouble;
import io.paddock.simulation.net.Host;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** A machine of an ensemble, with a disk and a configuration that outlive its processes. */
final class Server {

    private final World world;
    private final Plan plan;
    private final Ledger ledger;
    private final RaftMember member;
    private final Host host;
    private final Trouble trouble = new Trouble();
    private final SessionTrouble sessionTrouble;
    private final Disk disk;
    private final ServerFiles data;
    private List<RaftMember> lines;
    private SimulatedProcess process;
    private Optional<ServerStart> start = Optional.empty();
    private Optional<RecoveryOrder> order = Optional.empty();
    /** Whether it has lost its disk and no leader can know of this yet. */
    private boolean hasLostAll;

    private Consumer<Server> onFetch = leader -> {};
    private boolean hasClients;
    private boolean isPeerPortOpen = true;
    private Illness illness = Illness.NONE;
    private boolean isRestartDue;
    private int crashes;
    private int installed;

    /** Creates a server without starting it. */
    Server(World world, Plan plan, Ledger ledger, RaftMember member) {
        this.world = world;
        this.plan = plan;
        this.ledger = ledger;
        this.member = member;
        sessionTrouble = new SessionTrouble(world);
        host = world.network().host(member.host());
        disk = new Disk(world.simulation(), member.host(), trouble, true);
        disk.onCut(ledger::checkRecent);
        data = new ServerFiles(disk, ledger);
        list(ledger.founders());
    }

    int id() {
        return member.id();
    }

    Plan plan() {
        return plan;
    }

    Ledger ledger() {
        return ledger;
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

    boolean isPeerPortOpen() {
        return isPeerPortOpen;
    }

    void setPeerPortOpen(boolean isOpen) {
        isPeerPortOpen = isOpen;
    }

    SessionTrouble sessionTrouble() {
        return sessionTrouble;
    }

    ServerFiles data() {
        return data;
    }

    SimulatedProcess process() {
        return process;
    }

    /** Returns its {@code server.N} lines. */
    List<RaftMember> lines() {
        return lines;
    }

    /** Replaces its lines. It always has one for itself. */
    void list(List<RaftMember> servers) {
        Map<Integer, RaftMember> byId = new TreeMap<>(Map.of(id(), member));
        servers.forEach(line -> byId.put(line.id(), line));
        lines = List.copyOf(byId.values());
    }

    /** Replaces a line for the other ensemble by the right one. Returns whether it had such a line. */
    boolean correctLines() {
        List<RaftMember> before = lines;
        list(before.stream()
                .map(line -> plan.strangers().contains(line) ? ledger.memberWith(line.id()) : line)
                .toList());
        return !before.equals(lines);
    }

    /** Returns the start of its process, once that has read its files. */
    Optional<ServerStart> running() {
        return start.filter(any -> isUp());
    }

    /** Returns the state of its admission, also if the process has halted. */
    Optional<AdmissionState> admission() {
        return start.map(last -> last.admission().state());
    }

    RecordFile recordFile() {
        RaftSettings settings = settings();
        return new RecordFile(data.root(), settings.storageDirectory(), settings.cluster(), id());
    }

    /** Returns the record that a start would find now. */
    ServerRecord storedRecord() {
        return world.read(() -> {
            try {
                return recordFile().read();
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        });
    }

    Optional<ServerReport> report() {
        return running().map(now -> world.read(now.admission()::report));
    }

    long clusterId() {
        return start.map(last -> world.read(last.admission()::clusterId)).orElse(ClusterId.NONE);
    }

    boolean hasFloor() {
        return admission().filter(state -> state.record().isLearning()).isPresent();
    }

    boolean hasMissed(Server peer) {
        return start.orElseThrow().calls().hasMissed(peer.id());
    }

    SnapshotFiles snapshots() {
        return start.orElseThrow().snapshots();
    }

    SimulatedState state() {
        return start.orElseThrow().state();
    }

    RaftNode raft() {
        return start.orElseThrow().raft();
    }

    Forwarder forwarder() {
        return state().forwarder();
    }

    Illness illness() {
        return illness;
    }

    void setIllness(Illness next) {
        illness = next;
        if (next == Illness.FROZEN_DISK) {
            trouble.freeze();
        } else if (next == Illness.SLOW_DISK) {
            trouble.delay(100_000_000, 100_000_000);
        }
    }

    boolean hasClients() {
        return hasClients;
    }

    void setClients(boolean wanted) {
        hasClients = wanted;
    }

    void countInstalled() {
        installed++;
        note("has installed the snapshot at " + data.store().position());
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

    /** Whether Raft has started. */
    boolean isStarted() {
        return running().filter(ServerStart::runsRaft).isPresent();
    }

    boolean isServing() {
        return running().filter(ServerStart::isServing).isPresent();
    }

    boolean leads() {
        return isStarted() && world.read(raft()::isLeaderReady);
    }

    /** Returns the members that Raft uses here, unless it is starting or closed. */
    Optional<MembersInUse> membersInUse() {
        return isStarted() ? world.read(() -> MembersInUse.of(raft())) : Optional.empty();
    }

    /**
     * Whether the entry survives a power loss here, or a leader may believe so. If the run has no other loss, a wiped
     * server counts only until a leader can know better.
     */
    boolean hasOnDisk(long index, int number) {
        return (plan.hasDisasters() ? data.mayHaveLost(number) : !isKnownToBeWiped()) || data.has(index, number);
    }

    /** Whether a leader can know that this server was wiped. Always true for a server that was not wiped. */
    boolean isKnownToBeWiped() {
        hasLostAll &= !disk.hasEntries();
        return !hasLostAll;
    }

    /** Starts a process, unless one runs. Founders need the same lines, so any other server waits for the first write. */
    void start() {
        isRestartDue = !ledger.founders().contains(member) && ledger.acknowledged() == 0;
        if (isUp() || isRestartDue) {
            return;
        }
        kill(true);
        process = world.simulation()
                .process(toString(), plan.clockRate(world.simulation().random()));
        host.run(process);
        note("starts");
        armCrash();
        world.simulation().begin(process, "main", this::serve);
    }

    /** Starts the server if it is waiting for that. */
    void startIfDue() {
        if (isRestartDue) {
            kill(world.simulation().random().nextBoolean());
            start();
        }
    }

    /** Lets the server crash so many times before one of its next changes to the disk, and start again at once. */
    void crashSoon(int times) {
        crashes = times;
        armCrash();
    }

    private void armCrash() {
        Random random = world.simulation().random();
        if (crashes > 0) {
            trouble.haltAfter(random.nextInt(12 << random.nextInt(4)), () -> {
                crashes--;
                isRestartDue = true;
            });
        }
    }

    /** Does what {@code paddock recover} does on this machine. */
    void give(RecoveryOrder given) {
        note("-- gets " + given);
        order = Optional.of(given);
        if (isUp()) {
            world.simulation().begin(process, "recover", this::writeOrder);
        } else {
            start();
        }
    }

    private void writeOrder() {
        Optional<RecoveryOrder> due = order;
        order = Optional.empty();
        try {
            if (due.isPresent()) {
                DurableFiles.replace(new OrderFile(data.root()).path(), OrderFile.encode(due.get()));
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Calls {@code listener} with the leader whenever this server begins to fetch a snapshot. */
    void onFetch(Consumer<Server> listener) {
        onFetch = listener;
    }

    void fetchesSnapshot(Server leader) {
        hasLostAll = false;
        onFetch.accept(leader);
    }

    private void serve() {
        try {
            writeOrder();
            ServerStart begun = new ServerStart(world, this);
            start = Optional.of(begun);
            ledger.look();
            begun.run();
            world.simulation().checkAlive();
            isRestartDue = begun.isRestarting();
            world.simulation().halt("it has stopped");
        } catch (IOException refused) {
            halt("it does not start", refused);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    RaftSettings settings() {
        return new RaftSettings(
                id(),
                "simulated",
                lines,
                true,
                data.log(),
                "",
                plan.timeouts(),
                plan.limits().get(id() - 1),
                Optional.empty());
    }

    /** Halts the process. This is a violation unless the disk has failed. */
    void halt(String reason, Throwable cause) {
        Simulation simulation = world.simulation();
        simulation.checkAlive();
        LoggerFactory.getLogger(Server.class).error("halts: {}", reason, cause);
        if (!trouble.hasFailed()) {
            note("has these threads:" + process.describeThreads());
            ledger.violated(Property.NO_HALT, this + " halts though its disk works: " + reason + ": " + cause);
        }
        simulation.halt(reason);
    }

    /** Kills the process, or cuts the power of the machine, which loses unflushed data. */
    void kill(boolean isPowerLost) {
        isRestartDue = false;
        if (process == null || process.isDead()) {
            return;
        }
        ledger.look();
        note((isPowerLost ? "loses its power" : "is killed") + (isUp() ? "" : ": " + process.haltReason()));
        world.simulation().kill(process);
        start.flatMap(ServerStart::sessions).filter(any -> !isPowerLost).ifPresent(SessionServer::closeAll);
        start = Optional.empty();
        world.network().end(host, isPowerLost);
        disk.release();
        if (isPowerLost) {
            disk.crash();
        }
        trouble.end();
    }

    boolean hasUnflushedEntries() {
        return disk.hasUnflushedEntries();
    }

    /** Cuts the power during the write of an entry. */
    void losePower(Tear tear) {
        kill(false);
        note("loses its power");
        disk.tear(tear);
        disk.crash();
    }

    /** Cuts the power, and lets the server lose data. */
    void lose(String what, Consumer<ServerFiles> loss) {
        kill(true);
        note("has lost " + what);
        loss.accept(data);
        ledger.lost(this);
    }

    /** Cuts the power and wipes the disk. */
    void wipe() {
        lose("its disk", ServerFiles::wipe);
        hasLostAll = true;
    }

    @Override
    public String toString() {
        return (plan.strangers().contains(member) ? "stranger" : "server") + id();
    }
}
