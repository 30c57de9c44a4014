package io.paddock.server.request.pipeline;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.command.Command;
import io.paddock.compact.Texts;
import io.paddock.outcome.Change;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.outcome.Result;
import io.paddock.server.metrics.ConnectionStatistics;
import io.paddock.server.request.ClientSilence;
import io.paddock.server.request.ConnectedClient;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.Room;
import io.paddock.server.request.UnloadedRecords;
import io.paddock.server.request.pipeline.ClientLink.Shortage;
import io.paddock.server.request.read.ClientReads;
import io.paddock.server.request.read.LongReplies;
import io.paddock.server.request.read.WatchCatchUp;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OpCode;
import io.paddock.server.request.wire.Outbox;
import io.paddock.server.request.wire.ReplyWriter;
import io.paddock.server.request.write.ServerRequester;
import io.paddock.server.request.write.WriteReplies;
import io.paddock.server.security.auth.InheritedPasswords;
import io.paddock.session.Owner;
import io.paddock.session.Session;
import io.paddock.store.ReadView;
import io.paddock.tree.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.StreamSupport;

/**
 * Processes the requests of one connection in order.
 *
 * <p>The queue contains writes that are on their way through the log, and reads that wait for an earlier write or for
 * the disk. A read with nothing before it is answered at once. Before the apply thread completes a write, it answers
 * the reads before it.
 *
 * <p>Guarded by the publish lock: the event loop of the connection holds it shared, the apply thread exclusively, and
 * no other thread calls this class.
 */
public final class RequestPipeline implements ConnectedClient {

    private static final Bytes NO_PASSWORD = Bytes.of(new byte[16]);
    /** Every write takes along who its client is. The longest certificate's name fits. */
    private static final int IDENTITY_CHARS_MAX = 1 << 15;

    private final SharedParts parts;
    private final ClientLink link;
    private final Executor loop;
    private final Outbox outbox;
    private final Owner owner;
    private final RequestQueue queue;
    private final RetainedMemory lasting;
    private final LongReplies.OfConnection longReplies;
    private final ConnectionStatistics statistics = new ConnectionStatistics();
    private final ClientSilence silence = new ClientSilence(System.nanoTime());

    private volatile List<Identity> presented;
    private volatile List<Identity> identities;
    private UnaryOperator<List<Identity>> acceptance = UnaryOperator.identity();
    private volatile long sessionId;
    private volatile int timeoutMs;
    private boolean connectsWithReadOnly;
    /** The last zxid that the client had seen before it connected. */
    private long lastZxidSeen;

    private boolean isAwaited;
    private int waiting;
    private long waitingBytes;
    private long unreservedBytes;
    private boolean isBehind;
    private volatile boolean isClosed;

    /**
     * Creates the pipeline of a new connection.
     *
     * @param owner the number of the connection
     * @param identities the initial identities: the address
     */
    RequestPipeline(SharedParts parts, ClientLink link, Outbox outbox, Owner owner, List<Identity> identities) {
        this.parts = parts;
        this.queue = new RequestQueue(
                new RequestQueue.Parts(parts.state(), parts.loader(), parts.budget()),
                new ClientReads(this, parts.state(), parts.features(), parts.statistics()),
                link,
                (read, done) -> operatorRequests().operate(read, done),
                this::look,
                this::abandon);
        this.lasting = new RetainedMemory(parts.state(), parts.budget(), parts.statistics(), this);
        this.longReplies = parts.longReplies().new OfConnection();
        this.link = link;
        this.loop = link.loop();
        this.outbox = outbox;
        this.owner = owner;
        this.presented = List.copyOf(identities);
        this.identities = presented;
    }

    @Override
    public long sessionId() {
        return sessionId;
    }

    @Override
    public Owner owner() {
        return owner;
    }

    /** Returns the session timeout in ms, or 0 before there is a session. Thread-safe. */
    public int timeoutMs() {
        return timeoutMs;
    }

    /** Returns the identities that the client has proven, and that count. Thread-safe. */
    public List<Identity> identities() {
        return identities;
    }

    /** Returns all identities that the client has proven, including the logins that a tenant has lost. Thread-safe. */
    public List<Identity> presented() {
        return presented;
    }

    /** Sets the function that selects the identities that count, and applies it. */
    public void acceptWith(UnaryOperator<List<Identity>> function) {
        assert link.inEventLoop();
        acceptance = function;
        identities = function.apply(presented);
    }

    /** Returns the clock of the client's silence. */
    public ClientSilence silence() {
        return silence;
    }

    /** Returns when the client was last heard from, in {@link System#nanoTime}. Thread-safe. */
    public long lastHeardNanos() {
        return silence.sinceNanos(System.nanoTime());
    }

    @Override
    public boolean takeHeard(OptionalLong stoppedNanos) {
        return silence.takeHeard(timeoutMs, stoppedNanos, System.nanoTime());
    }

    @Override
    public boolean isClosed() {
        return isClosed;
    }

    /** Returns the number of unanswered requests. Outside the event loop, the number may be out of date. */
    public int queued() {
        parts.state().lock().lockShared();
        try {
            return queue.size();
        } finally {
            parts.state().lock().unlockShared();
        }
    }

    /**
     * Runs {@code then} in the event loop after this server has applied everything that was committed before this call.
     */
    public void catchUp(Runnable then) {
        assert link.inEventLoop();
        parts.batcher().add(ServerRequester.write(owner, new Command.Sync(), outcome -> loop.execute(then)));
        loop.execute(parts.batcher());
    }

    /** Ends the session that this connection has asked for, unless it has moved to another one. */
    public void expireSession() {
        assert link.inEventLoop();
        parts.batcher().add(ServerRequester.write(owner, new Command.ExpireSession(sessionId, owner), outcome -> {}));
        loop.execute(parts.batcher());
    }

    /** Logs a write or an operator request that was refused before the log. Ignores other requests. Thread-safe. */
    public void auditRefusal(PendingRequest request, String error) {
        RequestAudit.refused(parts.audit(), request, error);
    }

    /**
     * Adds an identity that the client has proven. Returns false if the client already has too many.
     */
    public boolean addIdentity(Identity identity) {
        assert link.inEventLoop();
        if (presented.contains(identity)) {
            return true;
        }
        if (isTooMuch(identity) || !lasting.prove(chars(identity))) {
            return false;
        }
        List<Identity> more = new ArrayList<>(presented);
        more.add(identity);
        presented = List.copyOf(more);
        identities = acceptance.apply(presented);
        return true;
    }

    /** Returns whether a further identity exceeds the limit of a connection, however much memory is free. */
    public boolean isTooMuch(Identity identity) {
        return presented.stream().mapToInt(RequestPipeline::chars).sum() + chars(identity) > IDENTITY_CHARS_MAX;
    }

    private static int chars(Identity identity) {
        return identity.scheme().length() + identity.id().length();
    }

    /** Returns whether there is memory for a new session. */
    public boolean mayOpenSession() {
        assert link.inEventLoop() && !parts.state().lock().isHeld();
        return lasting.mayOpenSession();
    }

    /**
     * Requests a session. The reply completes the handshake.
     *
     * @param newestZxid the last zxid that the client has seen; it must not get an older state
     */
    public void connect(PendingRequest handshake, long wantedSession, boolean withReadOnly, long newestZxid) {
        assert link.inEventLoop();
        connectsWithReadOnly = withReadOnly;
        lastZxidSeen = newestZxid;
        sessionId = wantedSession;
        take(List.of(handshake));
    }

    /** Serves a session on this connection without the ensemble, unless the password is known to be wrong. */
    public void openReadOnly(long session, Bytes password, int sessionTimeoutMs, boolean withReadOnly) {
        assert link.inEventLoop();
        if (!isPasswordOf(session, password)) {
            sendFrame(ReplyWriter.connected(0, 0, NO_PASSWORD, withReadOnly, true));
            link.closeAfterFlush("wrong password for the session");
            return;
        }
        sessionId = session;
        timeoutMs = sessionTimeoutMs;
        sendFrame(ReplyWriter.connected(sessionTimeoutMs, session, password, withReadOnly, true));
    }

    /** Returns whether a session exists, as far as this server knows. */
    public boolean isAlive(long session) {
        parts.state().lock().lockShared();
        try {
            return parts.state().sessions().find(session).exists();
        } finally {
            parts.state().lock().unlockShared();
        }
    }

    /** Returns whether a session owns an ephemeral, as far as this server knows. */
    public boolean hasEphemerals(long session) {
        parts.state().lock().lockShared();
        try {
            return parts.state().sessions().ephemeralCount(session) > 0;
        } finally {
            parts.state().lock().unlockShared();
        }
    }

    /** Returns the first ephemeral of this connection's session that passes a test. */
    public Optional<String> findEphemeral(Predicate<String> test) {
        Texts paths;
        parts.state().lock().lockShared();
        try {
            paths = parts.state().sessions().ephemeralPaths(sessionId);
        } finally {
            parts.state().lock().unlockShared();
        }
        return StreamSupport.stream(paths.spliterator(), false).filter(test).findFirst();
    }

    /** Returns the timeout of a session that ZooKeeper has created, whose password anybody can compute from its id. */
    public OptionalInt inheritedTimeoutMs(long session) {
        parts.state().lock().lockShared();
        try {
            Session known = parts.state().sessions().find(session);
            return known.exists() && known.password().equals(InheritedPasswords.of(session))
                    ? OptionalInt.of(known.timeoutMs())
                    : OptionalInt.empty();
        } finally {
            parts.state().lock().unlockShared();
        }
    }

    /** Returns whether this server still has to apply a session's create of an ephemeral or a container. */
    public boolean awaitsEphemeral(long session) {
        return parts.batcher()
                .holds(write -> write.requester().sessionId() == session && RecipeRequests.isOne(write.call()));
    }

    /** Returns whether the password is right, or the session unknown here. */
    private boolean isPasswordOf(long session, Bytes password) {
        parts.state().lock().lockShared();
        try {
            Session known = parts.state().sessions().find(session);
            return !known.exists() || known.password().equals(password);
        } finally {
            parts.state().lock().unlockShared();
        }
    }

    /**
     * Takes requests that arrived together, and answers a portion of them. The replies are in
     * the outbox afterwards.
     *
     * @return the number of requests taken. A write may have to wait for reads before it, and then all later requests
     *     wait too. {@link ClientLink#flush} is called when they can continue
     */
    public int take(List<PendingRequest> arrived) {
        assert link.inEventLoop();
        int taken = 0;
        parts.state().lock().lockShared();
        try {
            while (taken < arrived.size() && admit(arrived.get(taken))) {
                taken++;
            }
            queue.answer();
            look();
        } finally {
            parts.state().lock().unlockShared();
        }
        if (waiting > 0) {
            // Runs after the other connections that are ready, so that one batch contains all their writes.
            loop().execute(parts.batcher());
        }
        return taken;
    }

    private boolean admit(PendingRequest arrived) {
        if (isClosed) {
            arrived.memory().release();
            return true;
        }
        PendingRequest pending = parts.barriers().applyTo(arrived, this);
        if (!pending.call().isWrite()) {
            if (pending.call() instanceof Call.Refused refused) {
                auditRefusal(pending, refused.error().name());
            }
            return queue.add(pending);
        }
        PendingRequest write = withinLimits(pending);
        if (!queue.add(write)) {
            return false;
        }
        parts.batcher().add(write);
        parts.ensembleDelay().written(write.bytes());
        return true;
    }

    /** Returns the write, or a rejection in its place if this server lacks disk space or memory for it. */
    private PendingRequest withinLimits(PendingRequest pending) {
        PendingRequest fitting = parts.growth().applyTo(pending);
        PendingRequest write = lasting.afforded(fitting);
        boolean lacksSpace = fitting != pending && !fitting.call().equals(pending.call());
        if (!lacksSpace && write == fitting) {
            return write;
        }
        link.report(lacksSpace ? Shortage.DISK_SPACE : Shortage.MEMORY);
        return link.reconnects() && RecipeRequests.isOne(pending.call())
                ? write.withCall(RecipeRequests.REJECTED)
                : write;
    }

    @Override
    public boolean closesForMemory(Call read) {
        link.report(Shortage.MEMORY);
        // No client would notice that its watches were not restored.
        if (read instanceof Call.SetWatches || (link.reconnects() && RecipeRequests.isOne(read))) {
            abandon("this server has no memory for its watches");
        }
        return isClosed;
    }

    /** Copies what the event loop may read later without the lock. */
    private void look() {
        waiting = queue.size();
        waitingBytes = queue.bytes();
        unreservedBytes = queue.unreservedBytes();
        isBehind = queue.isBehind();
    }

    /**
     * Returns the number of waiting requests, as of the last call that took or answered some.
     */
    public int waiting() {
        assert link.inEventLoop();
        return waiting;
    }

    /** Returns how much heap they need without having reserved it. */
    public long unreservedBytes() {
        assert link.inEventLoop();
        return unreservedBytes;
    }

    /** Returns their approximate size. */
    public long waitingBytes() {
        assert link.inEventLoop();
        return waitingBytes;
    }

    /** Returns whether more requests could have been answered then. */
    public boolean isBehind() {
        assert link.inEventLoop();
        return isBehind;
    }

    @Override
    public int answerReads() {
        if (isClosed) {
            return 0;
        }
        int answered = queue.answer();
        look();
        return answered;
    }

    @Override
    public UnloadedRecords answerReadsBefore(PendingRequest write, ReadView view, OptionalLong count) {
        return isClosed ? UnloadedRecords.NOTHING : queue.answerBefore(write, view, count);
    }

    @Override
    public void deniedByAcl(Call call) {
        link.deniedByAcl(call);
    }

    @Override
    public Room roomFor(long bytes) {
        return queue.roomFor(bytes);
    }

    @Override
    public void sends(String path, long bytes) {
        longReplies.sent(path, bytes);
    }

    /** Records that the connection has ended at the client's side. */
    public void lost(String address) {
        assert link.inEventLoop();
        longReplies.lost(address);
    }

    @Override
    public boolean mayWatch(String path) {
        return lasting.mayWatch(path);
    }

    /** Without this reply, no later one can be sent either. The client must reconnect and check the outcome. */
    @Override
    public void skipped(PendingRequest write, long zxid) {
        abandon("this server installed a snapshot past its " + write + ", so the outcome is unknown");
    }

    @Override
    public void abandon(String reason) {
        isClosed = true;
        queue.close();
        link.closeAfterFlush(reason);
    }

    @Override
    public void completed(PendingRequest write, Outcome outcome) {
        if (write.call() instanceof Call.Write call && call.isReplaced()) {
            completed(write.withCall(new Call.Write(call.asked())), AncestorCreates.outcomeOfAsked(call, outcome));
            return;
        }
        RequestAudit.completed(parts.audit(), write, outcome, isClosed);
        if (outcome.error() == ErrorCode.NO_AUTH) {
            link.deniedByAcl(write.call());
        }
        if (write.opCode() == OpCode.CLOSE_SESSION && outcome.error() == ErrorCode.SESSION_MOVED) {
            closeMoved(write);
            return;
        }
        if (isClosed) {
            return;
        }
        parts.wakeups().add(this);
        queue.remove();
        if (write.opCode() == OpCode.CREATE_SESSION) {
            connected(outcome);
            return;
        }
        if (outcome.error() == ErrorCode.SESSION_EXPIRED || outcome.error() == ErrorCode.SESSION_MOVED) {
            abandon("the session has " + (outcome.error() == ErrorCode.SESSION_MOVED ? "moved" : "ended"));
            return;
        }
        if (outcome.error() == ErrorCode.OK && OperatorRequests.isOne(write)) {
            operatorRequests().begin(write);
            return;
        }
        answer(write, outcome.zxid(), WriteReplies.frame(write, outcome));
        if (write.opCode() == OpCode.CLOSE_SESSION) {
            link.closeAfterFlush("the client closed its session");
        } else if (write.opCode() == OpCode.RECONFIG) {
            loop().execute(link::opened);
        } else if (outcome.error() == ErrorCode.SYSTEM_ERROR && write.call().equals(RecipeRequests.REJECTED)) {
            abandon("this server has no memory or disk space for its znode");
        }
    }

    private OperatorRequests operatorRequests() {
        return new OperatorRequests(parts, this, link, this::take, this::isClosed);
    }

    /** Requests that follow the close get no reply. Neither does the close, if an earlier request got none. */
    private void closeMoved(PendingRequest close) {
        boolean isNext = !isClosed;
        isClosed = true;
        queue.close();
        new MovedClose(parts, close, outcome -> {
                    outcome.filter(known -> isNext)
                            .ifPresent(known -> answer(close, known.zxid(), WriteReplies.frame(close, known)));
                    link.closeAfterFlush("the client closed its session");
                })
                .begin();
    }

    private void connected(Outcome outcome) {
        if (lastZxidSeen > parts.state().zxid()) {
            link.closeAfterFlush("the client has seen zxid 0x" + Long.toHexString(lastZxidSeen)
                    + ", which this ensemble does not have");
            return;
        }
        if (outcome.error() != ErrorCode.OK) {
            sessionId = 0;
            sendFrame(ReplyWriter.connected(0, 0, NO_PASSWORD, connectsWithReadOnly, false));
            link.closeAfterFlush("the session does not exist, or the password is wrong");
            return;
        }
        Session session = ((Result.Attached) outcome.result()).session();
        sessionId = session.id();
        timeoutMs = session.timeoutMs();
        parts.state().attached().put(session.id(), this);
        sendFrame(ReplyWriter.connected(
                session.timeoutMs(), session.id(), session.password(), connectsWithReadOnly, false));
        loop().execute(() -> link.opened());
    }

    @Override
    public boolean event(Change change, Outbox.Frame event) {
        if (isClosed || !AccessCheck.allows(change.readers(), Permission.READ, identities)) {
            return false;
        }
        if (!link.mayHear(change)) {
            WatchCatchUp.forMissed(change, parts.state().watches(), this).ifPresent(link::withhold);
            return false;
        }
        parts.statistics().eventMade(sendFrame(event));
        return true;
    }

    @Override
    public int sendFrame(Outbox.Frame frame) {
        statistics.packetSent();
        parts.statistics().packetSent();
        return outbox.append(frame);
    }

    /** Counts packets from the client; {@code bytes} is their total size without length fields. Thread-safe. */
    public void countReceived(int packets, int bytes) {
        statistics.packetsReceived(packets);
        parts.statistics().packetsReceived(packets, bytes);
    }

    @Override
    public void answer(PendingRequest request, long zxid, Outbox.Frame frame) {
        int length = outbox.append(frame);
        queue.answered(length);
        parts.statistics().responseMade(length);
        RequestLoad.count(parts.statistics().samples(), request, length);
        countAnswered(request, zxid);
    }

    @Override
    public void close(String reason) {
        link.closeNow(reason);
    }

    @Override
    public void leave(int newTimeoutMs) {
        link.leave(newTimeoutMs);
    }

    @Override
    public void closeAfterFlush(String reason) {
        link.closeAfterFlush(reason);
    }

    /**
     * Closes the pipeline: removes the client's waiting requests and, in turns, its watches.
     *
     * @param outliving requests that arrived but were not taken; the writes among them are still executed,
     *     unless earlier ones were dropped
     */
    public void close(List<PendingRequest> outliving) {
        assert link.inEventLoop() && !parts.state().lock().isHeld();
        boolean hasDroppedRequests;
        parts.state().lock().lockShared();
        try {
            hasDroppedRequests = isClosed;
            isClosed = true;
            queue.close();
            parts.state().detach(this);
        } finally {
            parts.state().lock().unlockShared();
        }
        DeadWatcher.remove(parts.state().watches().removal(this), link, parts.statistics());
        for (PendingRequest request : outliving) {
            if (request.call().isWrite() && !hasDroppedRequests) {
                parts.batcher().add(parts.growth().applyTo(request));
            } else {
                request.memory().release();
            }
        }
        if (!outliving.isEmpty()) {
            loop.execute(parts.batcher());
        }
        lasting.close();
        outbox.close();
    }

    private void countAnswered(PendingRequest request, long zxid) {
        long startMs = TimeUnit.NANOSECONDS.toMillis(request.receivedNanos());
        long endMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        statistics.answered(request.xid(), zxid, request.opCode().word(), startMs, endMs);
        parts.statistics().packetSent();
        link.answered(request.bytes());
        if (request.call().isWrite()) {
            parts.statistics().updateAnswered(startMs, endMs);
        } else {
            parts.statistics().readAnswered(startMs, endMs);
        }
    }

    /** Returns the statistics of this connection. Thread-safe. */
    public ConnectionStatistics statistics() {
        return statistics;
    }

    @Override
    public Executor loop() {
        return loop;
    }

    @Override
    public void flush() {
        link.flush();
    }

    @Override
    public boolean markAwaited() {
        if (isAwaited || isClosed) {
            return false;
        }
        isAwaited = true;
        return true;
    }

    @Override
    public void unmarkAwaited() {
        isAwaited = false;
    }
}
