package io.paddock.server.request.pipeline;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.paddock.acl.AclEntry;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.budget.MemoryBudget;
import io.paddock.command.Command;
import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.command.EnsembleFormat;
import io.paddock.command.EntryCodec;
import io.paddock.machine.CoordinationMachine;
import io.paddock.machine.Cost;
import io.paddock.machine.Decision;
import io.paddock.outcome.ErrorCode;
import io.paddock.raft.Wait;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.apply.EntryApplier;
import io.paddock.server.request.audit.AuditLog;
import io.paddock.server.request.read.LongReplies;
import io.paddock.server.request.read.ReadBarriers;
import io.paddock.server.request.read.RecordLoader;
import io.paddock.server.request.read.ServerFeatures;
import io.paddock.server.request.state.ClientWakeups;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OpCode;
import io.paddock.server.request.wire.Outbox;
import io.paddock.server.request.write.BatchSettings;
import io.paddock.server.request.write.EntryLog;
import io.paddock.server.request.write.ServerRequester;
import io.paddock.server.request.write.WriteBatcher;
import io.paddock.session.Owner;
import io.paddock.session.Session;
import io.paddock.store.StoreSettings;
import io.paddock.store.WriteBehindStore;
import io.paddock.tree.Bytes;
import io.paddock.tree.CreateMode;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The request path of one server without sockets and without Raft: its log is a queue of entries, applied when the test requests it, and its
 * event loops run in the test's thread.
 */
public final class OneServer {

    private static final int SERVER = 1;
    private static final long INCARNATION = 1;
    /** The memory budget for clients. */
    static final long BUDGET_BYTES = 8 << 20;
    /** Of the sessions that the batches in flight end. */
    static final int EPHEMERALS_MAX = 100;

    private final Queue<byte[]> log = new LinkedBlockingQueue<>();
    private final Queue<EntryLog.Done> waiting = new ConcurrentLinkedQueue<>();
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    /** The event loop of all connections. */
    private final Executor loop = tasks::add;

    private final List<ThreadPoolExecutor> pools = List.of(oneThread(), oneThread(), oneThread());
    private final RecordLoader.Threads loaders = new RecordLoader.Threads(pools.get(0), pools.get(1), pools.get(2));
    /** The clock of the loads, which is constant unless a test replaces it. */
    private volatile LongSupplier loadClockNanos = () -> 0;

    private final Path directory;
    private final WriteBehindStore store;
    private final PublishedState published;
    private final WriteBatcher batcher;
    private final ServerStatistics statistics = new ServerStatistics();
    private final EntryApplier applier;
    private final RequestPath path;
    private final MemoryBudget budget = new MemoryBudget(BUDGET_BYTES);
    private Optional<CompletableFuture<Void>> readIndex = Optional.empty();
    private long index;
    private long connections;
    private long sessions;

    /** A server over a new store, which keeps so much of it in memory. */
    public OneServer(Path directory, long cacheBytes) {
        this(directory, cacheBytes, false);
    }

    /** One whose reads wait for barriers. */
    static OneServer linearizable(Path directory, long cacheBytes) {
        return new OneServer(directory, cacheBytes, true);
    }

    /** From now on, new syncs and linearizable reads wait for the returned barrier instead of the log. */
    CompletableFuture<Void> nextReadIndex() {
        readIndex = Optional.of(new CompletableFuture<>());
        return readIndex.get();
    }

    /** Stands for a read index: completes when the entries that are in the log now have been applied. */
    private CompletableFuture<Void> afterEarlierEntries() {
        CompletableFuture<Void> barrier = new CompletableFuture<>();
        batcher.add(ServerRequester.write(new Owner(SERVER, 0), new Command.Sync(), outcome -> barrier.complete(null)));
        return barrier;
    }

    /** Returns the number of entries that wait to be applied. */
    int unappliedEntries() {
        return log.size();
    }

    private OneServer(Path directory, long cacheBytes, boolean isLinearizable) {
        this.directory = directory;
        StoreSettings settings = StoreSettings.DEFAULT.withCaches(cacheBytes, cacheBytes);
        store = WriteBehindStore.open(directory, settings, failure -> {});
        index = Math.max(0, store.opened().index());
        // A server that is opened again counts its batches anew.
        long incarnation = INCARNATION + index;
        published = new PublishedState(store, CoordinationMachine.open(store), budget);
        batcher = new WriteBatcher(
                new BatchSettings(
                        SERVER, incarnation, false, 1000, 1 << 20, Cost.ofZnodes(EPHEMERALS_MAX, 0), 100, 1 << 20, 100),
                (term, entry, done) -> {
                    waiting.add(done);
                    log.add(entry);
                },
                batch -> {},
                published::costOf,
                () -> 1000,
                (delayMs, task) -> tasks.add(task),
                new ServerStatistics(),
                fault -> {
                    throw new AssertionError(fault);
                });
        batcher.lead(1);
        ClientWakeups wakeups = new ClientWakeups(published.lock());
        path = new RequestPath(new SharedParts(
                published,
                batcher,
                wakeups,
                new ReadBarriers(isLinearizable, () -> readIndex.orElseGet(this::afterEarlierEntries), wakeups),
                new RecordLoader(loaders, loaders.many(), () -> loadClockNanos.getAsLong()),
                new ServerFeatures(TreeMap::new),
                (wanted, identities, then) -> then.accept(Optional.empty()),
                (operation, session, identities, then) ->
                        then.accept(new OperatorActions.Answer(ErrorCode.NO_NODE, Bytes.NULL)),
                statistics,
                AuditLog.off(),
                budget,
                new GrowthLimit(),
                EnsembleDelay.NONE,
                new LongReplies(statistics, System::nanoTime)));
        applier = new EntryApplier(
                published, batcher, wakeups, new NoSessionListener(), statistics, AuditLog.off(), newer -> {
                    throw new AssertionError("a newer incarnation has written: " + newer);
                });
    }

    /** Returns the parts that process the requests of connections. */
    public RequestPath path() {
        return path;
    }

    /** Returns the memory budget for clients. */
    public MemoryBudget budget() {
        return budget;
    }

    /** Returns the server's counters. */
    public ServerStatistics statistics() {
        return statistics;
    }

    /** Returns the part that applies its entries. */
    public EntryApplier applier() {
        return applier;
    }

    /** Its state. */
    public PublishedState published() {
        return published;
    }

    /** Where its writes go. */
    public WriteBatcher batcher() {
        return batcher;
    }

    private static final class NoSessionListener implements EntryApplier.SessionListener {
        @Override
        public void attached(Session session) {}

        @Override
        public void ended(long sessionId) {}
    }

    /** One client's connection, its frames as they leave. */
    final class Client implements ClientLink {
        private final Owner owner = new Owner(SERVER, ++connections);
        private final Outbox outbox = new Outbox(UnpooledByteBufAllocator.DEFAULT, budget);
        private final RequestPipeline pipeline =
                path.open(this, outbox, owner, List.of(new Identity("ip", "127.0.0.1")));
        private final List<PendingRequest> arrived = new ArrayList<>();
        private final List<Frame> frames = new ArrayList<>();
        private boolean isTaking = true;
        private boolean reconnects;
        private int turns;
        private String closedBecause = "";
        private int xid;

        /** Sends requests that come in one readiness. */
        void send(Call... calls) {
            List<PendingRequest> requests = new ArrayList<>();
            for (Call call : calls) {
                xid++;
                requests.add(new PendingRequest(pipeline, xid, opCode(call), call, pipeline.identities(), 10));
            }
            arrived.addAll(requests);
            flush();
        }

        /** From now on it takes nothing of what it is sent, or does again. */
        void take(boolean isNowTaking) {
            isTaking = isNowTaking;
            flush();
        }

        /** Asks for a session of that id, a new one unless there is a password. */
        void connect(long sessionId, Command command) {
            connect(sessionId, command, 0);
        }

        /** The same for a client that has seen a zxid. */
        void connect(long sessionId, Command command, long newestZxid) {
            pipeline.connect(
                    new PendingRequest(
                            pipeline, 0, OpCode.CREATE_SESSION, new Call.Write(command), pipeline.identities(), 0),
                    sessionId,
                    true,
                    newestZxid);
            applyAll();
            frames.clear();
        }

        /** Makes it a library of ZooKeeper. Otherwise it gets errors, like the HTTP API. */
        Client reconnecting() {
            reconnects = true;
            return this;
        }

        @Override
        public boolean reconnects() {
            return reconnects;
        }

        RequestPipeline pipeline() {
            return pipeline;
        }

        /** In how many turns its requests were last answered. */
        int turns() {
            return turns;
        }

        /** The frames that have left so far. */
        List<Frame> frames() {
            return frames;
        }

        /** Why the connection was closed, empty while it is open. */
        String closedBecause() {
            return closedBecause;
        }

        @Override
        public void answered(int requestBytes) {}

        @Override
        public boolean inEventLoop() {
            return true;
        }

        @Override
        public Executor loop() {
            return loop;
        }

        @Override
        public boolean isTaking() {
            return isTaking;
        }

        /** As a connection does: what it could not hand on, or what was left to answer, goes on when something has changed. */
        @Override
        public void flush() {
            turns = 0;
            do {
                turns++;
                arrived.subList(0, pipeline.take(arrived)).clear();
                takeFrames();
            } while (isTaking && pipeline.isBehind());
        }

        private void takeFrames() {
            ByteBuf out = Unpooled.buffer();
            do {
                ByteBuf portion = outbox.take();
                out.writeBytes(portion);
                portion.release();
            } while (outbox.hasMore());
            outbox.sent();
            while (out.isReadable()) {
                ByteBuf frame = out.readSlice(out.readInt());
                frames.add(new Frame(frame.readInt(), frame.readLong(), frame.readInt()));
            }
        }

        @Override
        public void opened() {}

        @Override
        public void closeAfterFlush(String reason) {
            takeFrames();
            closedBecause = reason;
        }

        @Override
        public void closeNow(String reason) {
            closedBecause = reason;
        }
    }

    /** The header of a reply, or of an event, whose xid is -1. */
    record Frame(int xid, long zxid, int error) {}

    private static OpCode opCode(Call call) {
        return switch (call.kind()) {
            case GET_DATA -> OpCode.GET_DATA;
            case GET_CHILDREN -> OpCode.GET_CHILDREN;
            case EXISTS -> OpCode.EXISTS;
            case MULTI_READ, QUERIES -> OpCode.MULTI_READ;
            case SYNC -> OpCode.SYNC;
            case WRITE ->
                ((Call.Write) call).command() instanceof Command.CloseSession ? OpCode.CLOSE_SESSION : OpCode.SET_DATA;
            default -> OpCode.PING;
        };
    }

    /** A client with a session. */
    Client client() {
        Client client = new Client();
        client.connect(++sessions, new Command.CreateSession(password(sessions), 10_000));
        return client;
    }

    /** A connection without a session yet. */
    Client connection() {
        return new Client();
    }

    /** Returns the pipeline of a new client with a session. */
    public RequestPipeline connectedClient() {
        return client().pipeline();
    }

    /** Makes a session, whose id it returns. */
    public long makeSession() {
        return client().pipeline().sessionId();
    }

    /** The password of a session made by {@link #client}. */
    public static Bytes password(long session) {
        byte[] password = new byte[16];
        password[0] = (byte) session;
        return Bytes.of(password);
    }

    /** Moves the ensemble to the newest format. */
    void upgrade() {
        for (int format = EnsembleFormat.FIRST + 1; format <= EnsembleFormat.CURRENT; format++) {
            batcher.addForwarded(ControlCodec.encode(new ControlRecord.SetFormat(format)));
            applyNext();
        }
    }

    /** Applies all that was sent and waits until nothing more comes of it. */
    void applyAll() {
        do {
            while (batcher.outstanding() > 0) {
                applyNext();
            }
            runTasks();
        } while (batcher.outstanding() > 0);
    }

    /** Applies the next entry, without running what it gives to the event loops. */
    public void applyNext() {
        batcher.move();
        index++;
        applier.apply(EntryCodec.decodeEntry(ByteBuffer.wrap(log.remove())), 1, index);
        waiting.remove().done(true);
    }

    /** The next entry gets into the state without being applied here, as when a snapshot brings it. */
    void jumpOverNext() {
        batcher.move();
        index++;
        CoordinationMachine machine = published.machine();
        Decision decision = machine.decide(EntryCodec.decodeEntry(ByteBuffer.wrap(log.remove())), 1, index);
        decision.batches().forEach(batch -> batch.steps().forEach(machine::publish));
        machine.finish(decision);
        waiting.remove().done(true);
        applier.jumped();
    }

    /** Ends a session as the leader does when nobody hears from its client. */
    void expire(Client client) {
        Command expiry = new Command.ExpireSession(client.pipeline.sessionId(), client.owner);
        batcher.add(ServerRequester.write(new Owner(SERVER, 0), expiry, outcome -> {}));
    }

    /** Entries that were proposed and not applied yet. */
    int proposed() {
        batcher.move();
        return log.size();
    }

    /** How often the event loop was woken for something that it has not done yet. */
    int wakeUps() {
        return tasks.size();
    }

    /** Runs what the event loops have to do. */
    void runTasks() {
        while (runTask()) {
            // Continue with the next one.
        }
    }

    /** Runs the next task of the event loops. Returns false if there is none. */
    boolean runTask() {
        Runnable task = tasks.poll();
        if (task != null) {
            task.run();
        }
        return task != null;
    }

    /** Runs what the event loops have to do until the client has that many frames. */
    void runUntil(Client client, int count) {
        Wait.until(count + " frames", () -> {
            runTasks();
            return client.frames.size() >= count;
        });
    }

    /** Writes everything to disk, so that what the caches do not hold must be loaded. */
    void writeAll() {
        store.checkpoint(directory.resolveSibling("checkpoint" + index));
    }

    static Call create(String path) {
        return create(path, CreateMode.PERSISTENT);
    }

    static Call create(String path, CreateMode mode) {
        List<AclEntry> open = List.of(new AclEntry(Permission.ALL, "world", "anyone"));
        return new Call.Write(new Command.Create(Command.CreateForm.CREATE, path, Bytes.EMPTY, open, mode.flags(), 0));
    }

    static Call set(String path) {
        return new Call.Write(new Command.SetData(path, Bytes.EMPTY, -1));
    }

    /** How often reads had something loaded. */
    long loads() {
        return pools.stream().mapToLong(ThreadPoolExecutor::getTaskCount).sum();
    }

    private static ThreadPoolExecutor oneThread() {
        return new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
    }

    /** Returns the pools for loads, each with one thread. */
    RecordLoader.Threads loaders() {
        return loaders;
    }

    /** Replaces the clock of the loads. */
    void useLoadClock(LongSupplier nanos) {
        loadClockNanos = nanos;
    }

    /** Ends it; its files stay. */
    public void close() throws InterruptedException {
        batcher.stop();
        loaders.shutdownNow();
        store.close();
    }
}
