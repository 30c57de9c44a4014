package io.paddock.raft.adversary;

import io.paddock.raft.DamagedLogException;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import io.paddock.raft.RaftSettings;
import io.paddock.raft.SnapshotFiles;
import io.paddock.raft.SubmitOutcome;
import io.paddock.server.ensemble.admission.Admission;
import io.paddock.server.ensemble.admission.AdmissionSettings;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.admission.LocalFacts;
import io.paddock.server.ensemble.admission.Phase;
import io.paddock.server.ensemble.admission.ServerRecord;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** One start of a server. It connects the product's admission and Raft node in the same order as a real server. */
final class ServerStart implements Admission.Host, Admission.Replica {

    private static final int IN_FLIGHT_MAX = 8;
    private static final int READ_PAUSE_WRITES = 8;
    private static final int AWAIT_MS = 10_000;
    /** Shorter than in the product, as all times of a run. */
    private static final int MARKS_MS = 1_500;

    private final World world;
    private final Server server;
    private final Ledger ledger;
    private final Random random;
    private final long startNanos;
    private final long newClusterId;
    private final Admission admission;
    private final PeerCalls calls;
    private final TaskLoop reader;
    private SnapshotFiles snapshots;
    private SimulatedState state;
    private RaftNode raft;
    private Optional<SessionServer> sessions = Optional.empty();
    private boolean runsRaft;
    private boolean isServing;
    private boolean isRestarting;
    private int underway;
    private final Queue<Long> readsSinceNanos = new ArrayDeque<>();

    /** Reads the files. The main thread of the process. */
    ServerStart(World world, Server server) throws IOException {
        this.world = world;
        this.server = server;
        ledger = server.ledger();
        random = world.simulation().random();
        startNanos = world.simulation().now();
        newClusterId = ClusterId.after(ClusterId.NONE, random.nextLong());
        RaftSettings settings = server.settings();
        Store store = server.data().store();
        admission = new Admission(
                server.recordFile(),
                new LocalFacts.Disk(
                        RaftNode.logContent(settings), termOf(settings), store.position(), store.clusterId()),
                this);
        reader = new TaskLoop(world.simulation(), server.process());
        calls = new PeerCalls(world, server, admission);
    }

    private static long termOf(RaftSettings settings) throws IOException {
        try {
            return RaftNode.storedTerm(settings);
        } catch (DamagedLogException reportedWhenRaftStarts) {
            return 0;
        }
    }

    /** Returns when the server has stopped in order to start again, or is fenced and does not start. */
    void run() throws IOException, InterruptedException {
        try {
            join();
            write();
        } catch (IOException ended) {
            if (!isRestarting && admission.state().phase() != Phase.FENCED) {
                throw ended;
            }
        }
        admission.close();
        closeRaft();
    }

    private void join() throws IOException, InterruptedException {
        snapshots = SnapshotFiles.open(server.data().snapshots());
        admission.start(calls);
        while (!admission.awaitRaft(AWAIT_MS)) {
            server.note("still waits");
        }
        ServerRecord.Task task = admission.state().record().task();
        if (task == ServerRecord.Task.SET_ASIDE_ALL || task == ServerRecord.Task.SET_ASIDE_LOG) {
            admission.setAside(task, () -> server.data().setAside(task, snapshots));
        }
        state = new SimulatedState(world, server, ledger, random);
        raft = new RaftNode(
                server.settings(),
                state,
                snapshots,
                new SnapshotTransfer(world, server, ledger.servers()),
                admission,
                this::halt);
        if (server.plan().hasSessions() && !server.plan().strangers().contains(server.member())) {
            sessions = Optional.of(new SessionServer(world, server, this, raft));
            state.reportTo(sessions);
        }
        try {
            admission.startRaft(raft, this);
        } catch (DamagedLogException corrupt) {
            if (server.data().isIntact()) {
                ledger.violated(
                        Property.INTACT_LOG_IS_READABLE,
                        server + " takes its log for corrupt: " + corrupt.getMessage());
            }
            admission.logIsCorrupt(corrupt.getMessage());
            throw corrupt;
        }
        runsRaft = true;
        server.note("has started");
        sessions.ifPresent(SessionServer::start);
        if (server.plan().hasIncidents()) {
            state.forwarder().start();
        }
        if (server.plan().hasReads()) {
            reader.start("reads");
            readRegularly();
        }
        if (server.plan().hasDisasters()) {
            world.simulation().begin(server.process(), "marks", this::exchangeMarks);
        }
    }

    private void exchangeMarks() {
        Store marked = state.store();
        while (runsRaft) {
            world.sleep(MARKS_MS);
            if (!state.store().equals(marked)) {
                marked = state.store();
                admission.raiseMarks();
            }
            calls.fetchMarks();
        }
    }

    private void readRegularly() {
        int pauseMs = random.nextInt(READ_PAUSE_WRITES * server.plan().writePauseMsMax());
        world.simulation()
                .after(
                        TimeUnit.MILLISECONDS.toNanos(pauseMs),
                        () -> reader.execute(() -> {
                            read();
                            readRegularly();
                        }));
    }

    /** Begins a linearizable read, if this server serves. */
    void readSoon() {
        reader.execute(this::read);
    }

    private void read() {
        if (isServing() && readsSinceNanos.size() < IN_FLIGHT_MAX) {
            Runnable check = ledger.reads(server, state);
            readsSinceNanos.add(world.simulation().now());
            CompletableFuture<Void> _ = raft.readBarrier().thenRun(() -> {
                readsSinceNanos.remove();
                check.run();
            });
        }
    }

    /** Returns whether a read that arrived before this time is still waiting. */
    boolean hasReadBefore(long nanos) {
        return !readsSinceNanos.isEmpty() && readsSinceNanos.element() < nanos;
    }

    /** Stops as after SIGTERM, and starts again. */
    void stop() {
        isRestarting |= runsRaft;
    }

    /** Writes entries while it leads. */
    private void write() {
        while (!isRestarting) {
            world.sleep(random.nextInt(server.plan().writePauseMsMax()));
            while (runsRaft
                    && ledger.wantsWrites()
                    && raft.isLeaderReady()
                    && server.illness() != Illness.SWALLOWS_WRITES
                    && underway < IN_FLIGHT_MAX
                    && random.nextInt(3) > 0) {
                Entry entry = newEntry();
                underway++;
                raft.submit(server.plan().encode(entry, random), outcome -> {
                    underway--;
                    if (outcome == SubmitOutcome.APPLIED) {
                        ledger.acknowledged(server, entry);
                    }
                });
            }
        }
    }

    Entry newEntry() {
        long known = admission.clusterId();
        return ledger.newEntry(ClusterId.isNamed(known) ? known : newClusterId);
    }

    Optional<SessionServer> sessions() {
        return sessions;
    }

    private void closeRaft() {
        if (runsRaft) {
            runsRaft = false;
            try {
                raft.close();
                state.close();
            } catch (IOException slowDisk) {
                server.note("does not stop in time: " + slowDisk);
            }
        }
    }

    Admission admission() {
        return admission;
    }

    PeerCalls calls() {
        return calls;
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

    boolean runsRaft() {
        return runsRaft;
    }

    boolean isServing() {
        return runsRaft && isServing;
    }

    boolean isRestarting() {
        return isRestarting;
    }

    @Override
    public AdmissionSettings settings() {
        return new AdmissionSettings(server.id(), server.lines(), Set.of(AdmissionSettings.Option.RECONFIG));
    }

    @Override
    public List<RaftMember> current(List<RaftMember> members) {
        return members;
    }

    @Override
    public void restart(String reason) {
        server.note("restarts: " + reason);
        if (isServing && !ledger.hasOrders()) {
            ledger.violated(Property.NO_RESTART_WHILE_SERVING, server + " ends its service: " + reason);
        }
        isRestarting = true;
    }

    @Override
    public void halt(String reason, Throwable cause) {
        server.halt(reason, cause);
    }

    @Override
    public long clusterId() {
        return state.store().clusterId();
    }

    @Override
    public void serves(boolean servesNow) {
        if (servesNow != isServing) {
            server.note(servesNow ? "serves" : "serves no more");
            isServing = servesNow;
            if (servesNow) {
                ledger.serves(server, state.leaderTerm(), startNanos);
            }
        }
    }

    @Override
    public void fence(String reason) {
        server.note("is fenced: " + reason);
        ledger.fenced(server, reason);
        closeRaft();
    }
}
