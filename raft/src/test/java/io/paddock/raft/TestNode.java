package io.paddock.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** One server of a {@link TestEnsemble}: a real Raft node over a {@link ListState}. */
public final class TestNode implements PeerGuard, AutoCloseable {

    private final RaftSettings settings;
    private final Path directory;
    private final CheckpointSource source;
    private final List<String> halts = new CopyOnWriteArrayList<>();
    private final List<LogPosition> contradicted = new CopyOnWriteArrayList<>();
    private final Map<Integer, Long> starts = new ConcurrentHashMap<>();
    private ListState state = new ListState();
    private SnapshotFiles snapshots;
    private RaftNode raft;
    private boolean running;
    private volatile boolean mayCampaign = true;
    private volatile long writingMs;
    private volatile boolean keepsPeerWaiting;
    private volatile LogPosition floor = LogPosition.START;

    public TestNode(RaftSettings settings, Path directory, CheckpointSource source) {
        this.settings = settings;
        this.directory = directory;
        this.source = source;
    }

    /** Starts or restarts the server. */
    public void start(StartMode mode) throws IOException {
        start(mode, 0, List.of());
    }

    /** Starts the server without its vote up to a term, and with these members unless the list is empty. */
    void start(StartMode mode, long termMin, List<RaftMember> forced) throws IOException {
        state = state.reopened();
        snapshots = SnapshotFiles.open(directory.resolve("snapshots"));
        raft = new RaftNode(
                settings, state, snapshots, source, this, (reason, cause) -> halts.add(reason + ": " + cause));
        raft.forfeitTermsUpTo(termMin);
        if (!forced.isEmpty()) {
            raft.forceMembers(forced);
        }
        raft.start(mode);
        running = true;
    }

    /** Stops the server. Its state loses everything after the last {@link ListState#persist}, as in a crash. */
    public void stop() throws IOException {
        if (running) {
            running = false;
            raft.close();
        }
    }

    @Override
    public boolean mayCampaign() {
        return mayCampaign;
    }

    @Override
    public boolean mayVoteFor(int candidate, LogPosition last) {
        return !last.isBefore(floor);
    }

    @Override
    public long incarnation() {
        return startOf(id());
    }

    @Override
    public long startOf(int server) {
        return starts.getOrDefault(server, 0L);
    }

    /** Sets the incarnation of this server, or the one that it has confirmed of a peer. */
    void setStartOf(int server, long incarnation) {
        starts.put(server, incarnation);
    }

    @Override
    public void contradicted(LogPosition applied) {
        contradicted.add(applied);
    }

    /** The applied entries that a leader has contradicted. */
    List<LogPosition> contradictions() {
        return contradicted;
    }

    @Override
    public long writingMs() {
        return writingMs;
    }

    @Override
    public boolean keepsPeerWaiting() {
        return keepsPeerWaiting;
    }

    /** Lets the guard report that its disk has stalled for an hour, while a peer waits. */
    void stallRecord() {
        writingMs = TimeUnit.HOURS.toMillis(1);
        keepsPeerWaiting = true;
    }

    void setMayCampaign(boolean may) {
        mayCampaign = may;
    }

    /** Lets the guard reject candidates whose logs end before this entry. */
    void setFloor(LogPosition entry) {
        floor = entry;
    }

    /** The id of the server. */
    public int id() {
        return settings.serverId();
    }

    RaftSettings settings() {
        return settings;
    }

    /** The replicated state. */
    public ListState state() {
        return state;
    }

    /** The Raft node. */
    public RaftNode raft() {
        return raft;
    }

    /** The snapshots of this server. */
    public SnapshotFiles snapshots() {
        return snapshots;
    }

    /** Deletes the state, so that a restart finds none. */
    void loseState() {
        state = new ListState();
    }

    boolean isRunning() {
        return running;
    }

    /** The reasons why a real process would have halted. */
    public List<String> halts() {
        return halts;
    }

    CompletableFuture<SubmitOutcome> submit(String entry) {
        CompletableFuture<SubmitOutcome> outcome = new CompletableFuture<>();
        raft.submit(entry.getBytes(UTF_8), outcome::complete);
        return outcome;
    }

    /** Submits an entry and waits for its outcome. */
    public SubmitOutcome write(String entry) {
        try {
            return submit(entry).get(60, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new AssertionError("no outcome for " + entry, e);
        }
    }

    Optional<Checkpoint> newest() {
        return snapshots.newest();
    }

    @Override
    public void close() throws IOException {
        stop();
    }
}
