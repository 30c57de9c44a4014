package io.paddock.server.client;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.paddock.budget.MemoryBudget;
import io.paddock.outcome.Change;
import io.paddock.server.metrics.Counter;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.pipeline.ClientLink;
import io.paddock.server.request.pipeline.RequestPipeline;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.Dialect;
import io.paddock.server.request.wire.FourLetterCommand;
import io.paddock.server.request.wire.OpCode;
import io.paddock.server.request.wire.Outbox;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection of a client. {@link State} is the phase of its life, {@link Turn} its place in the event loop's work,
 * and {@link Input} whether it has unread requests.
 *
 * <p>It works in turns of limited size, so that the other connections of its event loop have theirs in between. With
 * more than a few requests, it may have to wait in line for a turn ({@link LoopTurns}). It takes no requests while the
 * client does not read its replies.
 *
 * <p>Owned by its event loop, except for the methods of {@link ClientLink}.
 */
public final class ClientConnection extends ChannelInboundHandlerAdapter implements ClientLink {

    private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);
    private static final int RETRY_MS = 5;
    /** The amount that is taken from one client before others have their turn. */
    private static final int TURN_BYTES = 256 << 10;
    /** The same in requests. */
    private static final int TURN_REQUESTS = 128;
    /** A client with more requests at once is busy. */
    private static final int QUIET_REQUESTS_MAX = 4;

    /** Decoded, the shortest paths take eleven times their length, which must fit into the memory for clients. */
    private static final int LONGEST_WATCHES_IN_BUDGET = 16;

    private enum State {
        /** The first frame has not arrived. */
        FRESH,
        /** Waits until its session is created or resumed, or until a reconfig or an operator's request is answered. */
        WAITING,
        /** Takes requests. */
        OPEN,
        /** Takes no more requests, and closes after everything was sent. */
        DRAINING,
        /** Is closed, or closes after its last write. */
        CLOSING
    }

    /** A connection that waits in line can also take a quiet turn, and a turn can put it in line for the next. */
    private enum Turn {
        IDLE,
        IN_LINE,
        RUNNING,
        RUNNING_AND_IN_LINE;

        boolean isRunning() {
            return this == RUNNING || this == RUNNING_AND_IN_LINE;
        }

        boolean isInLine() {
            return this == IN_LINE || this == RUNNING_AND_IN_LINE;
        }

        Turn begun() {
            return isInLine() ? RUNNING_AND_IN_LINE : RUNNING;
        }

        Turn ended() {
            return isInLine() ? IN_LINE : IDLE;
        }

        Turn queued() {
            return isRunning() ? RUNNING_AND_IN_LINE : IN_LINE;
        }

        Turn called() {
            return isRunning() ? RUNNING : IDLE;
        }
    }

    private enum Input {
        /** The last turn has taken all requests that it could. */
        TAKEN,
        /** Received requests are left for the next turn, perhaps because the client still reads earlier replies. */
        LEFT
    }

    private final ClientGate gate;
    private final Traffic traffic;
    private final LargeRequests.Share large;
    private final RequestFrames frames = new RequestFrames();
    /** Decoded requests that the pipeline has not taken yet. */
    private final List<PendingRequest> arrived = new ArrayList<>();

    private final MemoryBudget.Share share;
    private final long establishedMs = System.currentTimeMillis();

    private State state = State.FRESH;
    private Turn turn = Turn.IDLE;
    private Input input = Input.TAKEN;
    private ChannelHandlerContext context;
    private ConnectionTasks tasks;
    private LoopTurns turns;
    private RequestPipeline pipeline;
    private ClientAuthentication proof;
    private Dialect dialect;
    private AnswerSender sender;
    private Optional<SessionHandshake> handshake = Optional.empty();
    private ClientOrigin origin;
    private String address = "";
    private ClientRefusals refusals;
    private RequestMemory memory;
    private FlowControl flow;
    private LimitCheck limit;
    private GrantCheck grants;
    private LeaseCheck lease;
    private SilenceCheck silence;
    private boolean isReadOnly;
    private boolean isResumed;

    private volatile boolean isFourLetterCommand;
    private volatile boolean isSecure;

    /** Creates an accepted connection. */
    public ClientConnection(ClientGate gate) {
        this.gate = gate;
        this.traffic = gate.traffic();
        this.large = traffic.largeRequests().newShare();
        this.share = new MemoryBudget.Share(gate.budget(), FlowControl.SHARE_STEP_BYTES);
    }

    /** Returns the pipeline with the requests. Thread-safe. */
    public RequestPipeline pipeline() {
        return pipeline;
    }

    /** Returns when the connection was accepted, in ms since 1970. Thread-safe. */
    public long establishedMs() {
        return establishedMs;
    }

    /** Returns whether the client sent a four-letter command instead of a handshake. Thread-safe. */
    public boolean isFourLetterCommand() {
        return isFourLetterCommand;
    }

    /** Returns the client's address. Thread-safe. */
    public SocketAddress remoteAddress() {
        return origin.address();
    }

    /** Returns the client's IP address as text. Thread-safe. */
    public String address() {
        return address;
    }

    /** Returns whether the connection only keeps a lease of the HTTP API. */
    boolean isLease() {
        return origin.isLease();
    }

    /** Returns whether the connection uses TLS. Thread-safe. */
    public boolean isSecure() {
        return isSecure;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        tasks = new ConnectionTasks(ctx);
        turns = traffic.turnsOf(ctx.executor());
        ctx.channel().config().setRecvByteBufAllocator(new ReceiveBuffers(gate.budget()));
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        origin = ClientOrigin.of(ctx.channel());
        address = origin.ip();
        isSecure = origin.isSecure();
        refusals = new ClientRefusals(gate, address, this::close);
        Outbox outbox = new Outbox(ctx.alloc(), gate.budget());
        dialect = new Dialect(gate.keeper(), outbox, gate.statistics()::count, refusals::logTooManyParts);
        pipeline = gate.path().open(this, outbox, gate.nextOwner(), origin.identities());
        sender =
                new AnswerSender(tasks, outbox, pipeline, gate, reason -> refusals.refuse(Refusal.SLOW_READER, reason));
        memory = RequestMemory.of(gate, tasks, this::readLong);
        flow = new FlowControl(gate, pipeline, tasks, this::resume);
        limit = new LimitCheck(gate, pipeline, flow, refusals);
        lease = new LeaseCheck(gate.lease(), tasks, this::flush, this::close);
        silence = new SilenceCheck(pipeline, flow, tasks, refusals);
        proof = new ClientAuthentication(gate.access(), pipeline, address);
        grants = new GrantCheck(gate, pipeline, tasks, refusals, arrived::add);
        Optional<Refusal> refusal = gate.admit(this);
        if (refusal.isPresent()) {
            gate.statistics().count(Counter.CONNECTION_REJECTED);
            refusals.refuse(refusal.get(), gate.limits().connectionsMax(refusal.get()));
            return;
        }
        tasks.later(gate.limits().handshakeMs(), this::giveUpFresh);
    }

    private void become(State next, String reason) {
        if (LOG.isTraceEnabled()) {
            LOG.trace("{} goes from {} to {}: {}", context.channel(), state, next, reason);
        }
        state = next;
    }

    private boolean isClosing() {
        return state == State.DRAINING || state == State.CLOSING;
    }

    private void giveUpFresh() {
        if (state == State.FRESH) {
            gate.statistics().count(Counter.SESSIONLESS_CONNECTIONS_EXPIRED);
            refusals.refuse(Refusal.NO_HANDSHAKE, gate.limits().handshakeMs());
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event == ChannelInputShutdownEvent.INSTANCE && !isFourLetterCommand) {
            countDrop();
            close("the client closed its side of the connection");
        }
        if (event instanceof SslHandshakeCompletionEvent tls) {
            if (tls.isSuccess()) {
                isSecure = true;
                proof.takeCertificate(ctx.pipeline().get(SslHandler.class).engine())
                        .ifPresent(reason -> refusals.refuse(Refusal.AUTHENTICATION, reason));
            } else {
                gate.statistics().count(Counter.UNSUCCESSFUL_HANDSHAKE);
            }
        }
        ctx.fireUserEventTriggered(event);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf in = (ByteBuf) message;
        if (isClosing()) {
            in.release();
            return;
        }
        silence.heard();
        frames.add(ctx.alloc(), in);
        if (flow.isLimited() && flow.isOverrun(frames)) {
            refusals.refuse(Refusal.BACKLOG);
            return;
        }
        input = Input.LEFT;
        work();
    }

    /** Takes a turn now, or waits in line for one. */
    private void work() {
        if (turn.isRunning()) {
            return;
        }
        if (isQuiet() || (!turn.isInLine() && turns.hasRoom())) {
            takeTurn();
        } else {
            nextTurn();
            endTurn();
        }
    }

    private boolean isQuiet() {
        return !pipeline.isBehind() && !frames.hasMoreThan(QUIET_REQUESTS_MAX - arrived.size());
    }

    /** Answers a portion of earlier requests, or takes new ones and answers them. */
    private void takeTurn() {
        turn = turn.begun();
        boolean isBehind = pipeline.isBehind();
        if (!isClosing() && !flow.isPaused() && isTaking() && isLeased() && dispatch() && !isBehind) {
            takeFrames();
            dispatch();
        }
        turn = turn.ended();
        endTurn();
    }

    private void endTurn() {
        frames.trim(context.alloc(), gate.budget().isCrowded() && !memory.isHeld());
        send();
    }

    private boolean isLeased() {
        return isClosing() || isReadOnly || pipeline.timeoutMs() == 0 || lease.permits(pipeline.timeoutMs());
    }

    private void takeFrames() {
        int begin = frames.bytes();
        int turnBytes = gate.budget().isCrowded() ? 0 : TURN_BYTES;
        int taken = 0;
        input = flow.isQueueFull() ? Input.LEFT : Input.TAKEN;
        while (input == Input.TAKEN && !isClosing() && takeFrame()) {
            taken++;
            boolean isTurnOver = arrived.size() >= gate.limits().queuedMax()
                    || taken >= TURN_REQUESTS
                    || begin - frames.bytes() >= turnBytes;
            input = isTurnOver ? Input.LEFT : Input.TAKEN;
        }
        if (flow.isPaused()) {
            input = Input.LEFT;
        }
        turns.count(taken, begin - frames.bytes());
        pipeline.countReceived(taken, begin - frames.bytes() - taken * Integer.BYTES);
    }

    /** Passes requests to the pipeline, and answers those that need not wait. Returns false if some must still wait. */
    private boolean dispatch() {
        if (isClosing() || (arrived.isEmpty() && !pipeline.isBehind())) {
            return true;
        }
        if (flow.pauseIfThrottled()) {
            return false;
        }
        int taken = pipeline.take(traffic.throttler().throttled(arrived, dialect));
        List<PendingRequest> dispatched = arrived.subList(0, taken);
        flow.pauseAfter(dispatched);
        dispatched.clear();
        flow.pauseIfServerIsFull();
        return arrived.isEmpty() && !flow.isPaused();
    }

    private void resume() {
        if (isClosing()) {
            return;
        }
        if (traffic.throttler().isAnyStale(arrived, pipeline.timeoutMs(), System.nanoTime())) {
            refusals.refuse(Refusal.STALE_REQUESTS);
            return;
        }
        if (flow.resume()) {
            work();
        }
    }

    /** Sends what the client reads, and schedules another turn if there is more. */
    private void send() {
        if (isLeased()) {
            int sentBytes = sender.send();
            if (sentBytes > 0) {
                turns.count(0, sentBytes);
                silence.sent();
            }
            if (isClosing()) {
                endIfSent();
            } else if (sender.isTaking() && !flow.isPaused() && mayGoOn()) {
                flow.noteBacklog();
                nextTurn();
            }
        }
        adjust();
    }

    /** Returns whether there is more to do without waiting. */
    private boolean mayGoOn() {
        // A refused write may have waited for reads that have been answered since.
        boolean isNextFree = arrived.isEmpty() ? input == Input.LEFT && !flow.isQueueFull() : pipeline.waiting() == 0;
        return sender.isBehind() || pipeline.isBehind() || isNextFree;
    }

    private void endIfSent() {
        if (state != State.DRAINING || !sender.isTaking()) {
            return;
        }
        if (sender.isBehind()) {
            nextTurn();
        } else {
            become(State.CLOSING, "everything is sent");
            sender.afterLast(this::end);
        }
    }

    /** Netty 4.2 would repeat an executed task for up to a second before it looks at other connections. */
    @Override
    public void inNextTurn(Runnable task) {
        tasks.later(0, task);
    }

    private void nextTurn() {
        if (!turn.isInLine()) {
            turn = turn.queued();
            turns.add(() -> tasks.run(() -> {
                turn = turn.called();
                takeTurn();
            }));
        }
    }

    /** Starts or stops reading, and reports who waits for whom, and how much memory the connection holds. */
    private void adjust() {
        flow.adjustReading(frames, memory);
        if (!isClosing()) {
            silence.update(pipeline.waiting() > 0 || !arrived.isEmpty() || frames.hasFrame(), sender.isTaking());
        }
        share.set(frames.capacity() + pipeline.unreservedBytes());
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (ctx.channel().isWritable() && sender.unblock()) {
            silence.heard();
            nextTurn();
        }
        ctx.fireChannelWritabilityChanged();
    }

    @Override
    public boolean isTaking() {
        return sender.isTaking() && !sender.isBehind();
    }

    @Override
    public void flush() {
        if (input == Input.LEFT || !arrived.isEmpty() || pipeline.isBehind()) {
            work();
        } else {
            send();
        }
    }

    private boolean takeFrame() {
        if (state == State.WAITING || !frames.hasLength()) {
            return false;
        }
        int length = frames.length();
        if (state == State.FRESH && answerFourLetterCommand(length)) {
            return false;
        }
        if ((length < 0 || length > gate.limits().frameBytesMax()) && !admitsOverlong(length)) {
            return false;
        }
        if (state == State.OPEN && !large.hasRoom(length)) {
            refusals.refuse(Refusal.LARGE_REQUESTS, length);
            return false;
        }
        // The HTTP API applies the limits to its callers itself.
        boolean isLimited = limit.applies() && !(context.channel() instanceof LocalChannel);
        flow.setLimited(isLimited && state == State.OPEN);
        if (isLimited && !isWithinLimit(length)) {
            return false;
        }
        // Memory for an incomplete request would stay reserved during the pause that follows.
        if (!arrived.isEmpty() && !frames.hasFrame(length) && flow.delaysWrites()) {
            input = Input.LEFT;
            return false;
        }
        if (!memory.isHeldFor(length) || !frames.hasFrame(length)) {
            return false;
        }
        if (isLimited) {
            limit.taken();
        }
        if (length > gate.limits().frameBytesMax()) {
            large.endOverlong();
        }
        ByteBuf frame = frames.next();
        if (state == State.FRESH) {
            shakeHands(frame);
        } else {
            take(frame);
        }
        memory.take().release();
        return true;
    }

    /**
     * Returns whether a frame beyond {@code jute.maxbuffer} may be read. The C client restores all its watches in one
     * request, which never enters the log, and sends its length first. So a resumed session may have to wait for the header.
     * Any other such frame closes the connection.
     */
    private boolean admitsOverlong(int length) {
        int header = dialect.headerBytes();
        long watchesBytesMax =
                Math.max(gate.limits().frameBytesMax(), gate.budget().bytesMax() / LONGEST_WATCHES_IN_BUDGET);
        boolean mayBeWatches = state == State.OPEN && length >= header;
        OpCode code = mayBeWatches && frames.hasFrame(header) ? OpCode.of(frames.opCode(header)) : OpCode.UNKNOWN;
        if (code == OpCode.SET_WATCHES || code == OpCode.SET_WATCHES2) {
            if (length > watchesBytesMax) {
                refusals.refuse(Refusal.WATCHES_LENGTH, length, watchesBytesMax);
            } else if (large.beginOverlong()) {
                return true;
            } else {
                refusals.refuse(Refusal.WATCHES_TURN, length);
            }
            return false;
        }
        if (!mayBeWatches || !isResumed || frames.hasFrame(header) || length > watchesBytesMax) {
            refusals.refuseFrame(length, state == State.FRESH);
        }
        return false;
    }

    /** Needs only the header, so that a large request holds no memory while it waits. */
    private boolean isWithinLimit(int length) {
        if (state == State.FRESH) {
            return limit.admitsHandshake();
        }
        int header = dialect.headerBytes();
        // A frame without a header closes the connection when it is taken.
        return length < header || (frames.hasFrame(header) && limit.admits(OpCode.of(frames.opCode(header)), length));
    }

    /** Called when there is memory for a long request that is arriving. */
    private void readLong(int length) {
        frames.expect(context.alloc(), length);
        input = Input.LEFT;
        work();
    }

    /** Checks whether the first bytes are a four-letter command. If so, nothing but its argument is read after it. */
    private boolean answerFourLetterCommand(int first) {
        Optional<FourLetterCommand> word = FourLetterCommand.of(first);
        if (word.isEmpty()) {
            return false;
        }
        isFourLetterCommand = true;
        boolean hasArgument = word.get() == FourLetterCommand.STMK;
        if (hasArgument && !frames.hasFrame(FourLetterCommand.STMK_ARGUMENT_BYTES)) {
            return true;
        }
        long argument = hasArgument ? frames.argument() : 0;
        become(State.CLOSING, "a four-letter command");
        pipeline.countReceived(1, Integer.BYTES);
        gate.statistics().packetSent();
        gate.answerFourLetterCommand(word.get(), argument, this);
        return true;
    }

    /** Returns a stream for the reply to a four-letter command. Closing it closes the connection. Thread-safe. */
    public OutputStream openReply() {
        return new FourLetterReply(context, gate.limits().handshakeMs(), this::end);
    }

    private void shakeHands(ByteBuf frame) {
        try {
            handshake = Optional.of(new SessionHandshake(gate, pipeline, dialect, frame));
        } catch (IOException malformed) {
            refusals.refuse(Refusal.MALFORMED, malformed.getMessage());
            return;
        }
        isResumed = !handshake.get().isNew();
        become(State.WAITING, "a handshake");
        tryHandshake();
    }

    private void tryHandshake() {
        if (state != State.WAITING || handshake.isEmpty()) {
            return;
        }
        SessionHandshake trying = handshake.get();
        switch (trying.proceed(this::tryHandshake)) {
            case NOT_YET -> tasks.later(RETRY_MS, this::tryHandshake);
            case REFUSED -> refusals.endFor(trying.cause(), trying.refusal());
            case ASKED -> {
                grants.asked(trying.isNew());
                handshake = Optional.empty();
                trying.countPlain(isSecure, remoteAddress());
            }
            case OPEN -> {
                handshake = Optional.empty();
                trying.countPlain(isSecure, remoteAddress());
                isReadOnly = true;
                opened();
            }
        }
    }

    @Override
    public void opened() {
        if (state == State.WAITING) {
            become(State.OPEN, "the wait is over");
            grants.review();
            work();
        }
    }

    private void take(ByteBuf frame) {
        if (frame.readableBytes() < dialect.headerBytes()) {
            close("a request of " + frame.readableBytes() + " bytes");
            return;
        }
        int bytes = frame.readableBytes();
        long xid = dialect.readXid(frame);
        OpCode code = OpCode.of(frame.readInt());
        Call permitted = gate.rules().applyTo(dialect.read(code, frame));
        Call call = grants.applyTo(code, permitted);
        if (isClosing()) {
            return;
        }
        boolean isProof = code == OpCode.AUTH || code == OpCode.SASL;
        if (isProof && call.kind() == Call.Kind.REFUSED) {
            close("a malformed request with opcode " + code.number());
            return;
        }
        switch (call.kind()) {
            case AUTHENTICATE -> conclude(proof.authenticate((Call.Authenticate) call, xid));
            case SASL -> conclude(proof.converse((Call.Sasl) call, xid));
            default -> takeRequest(new PendingRequest(pipeline, xid, code, call, pipeline.identities(), bytes));
        }
    }

    private void takeRequest(PendingRequest request) {
        if (proof.hasExpired()) {
            close("its login with the operator secret has ended");
        } else if (!proof.suffices()) {
            conclude(proof.refusal(request));
        } else if (large.admit(request.bytes())) {
            arrive(request);
        } else {
            refusals.refuse(Refusal.LARGE_REQUESTS, request.bytes());
        }
    }

    /** An operator's request is completed before the next request is processed. */
    private void arrive(PendingRequest request) {
        request.hold(memory.take());
        arrived.add(request);
        Call.Kind kind = request.call().kind();
        if (kind == Call.Kind.RECONFIG || kind == Call.Kind.OPERATE) {
            become(State.WAITING, "an operator's request");
        }
    }

    /** Like ZooKeeper 3.9.5, replies to an authentication at once, before earlier requests are answered. */
    private void conclude(ClientAuthentication.Conclusion conclusion) {
        dispatch();
        conclusion.answer().ifPresent(pipeline::sendFrame);
        if (!conclusion.goesOn()) {
            gate.statistics().count(Counter.AUTH_FAILED_COUNT);
            refusals.log(Refusal.AUTHENTICATION, Refusal.AUTHENTICATION.text(conclusion.reason()));
            become(State.DRAINING, "the authentication has failed");
        }
        grants.review();
    }

    /** Applies new access rules. Thread-safe. */
    void rulesChanged() {
        tasks.execute(() -> {
            if (state == State.OPEN) {
                grants.review();
                flush();
            }
        });
    }

    @Override
    public void withhold(Call.SetWatches watches) {
        tasks.execute(() -> {
            if (!isClosing()) {
                grants.withhold(watches);
                flush();
            }
        });
    }

    @Override
    public boolean mayHear(Change change) {
        return grants.mayHear(change);
    }

    @Override
    public PendingRequest renewed(PendingRequest read) {
        return grants.renewed(read);
    }

    @Override
    public void deniedByAcl(Call call) {
        grants.deniedByAcl(call);
    }

    @Override
    public void answered(int requestBytes) {
        large.answered(requestBytes);
    }

    @Override
    public void report(Shortage shortage) {
        Refusal refusal = shortage == Shortage.MEMORY ? Refusal.MEMORY : Refusal.DISK_SPACE;
        tasks.execute(() -> refusals.log(refusal, refusal.text()));
    }

    /** The HTTP API passes an error on to its caller, and ClickHouse would give up its session. */
    @Override
    public boolean reconnects() {
        return !(context.channel() instanceof LocalChannel) && dialect.knowsThrottledOp();
    }

    @Override
    public boolean inEventLoop() {
        return context.executor().inEventLoop();
    }

    @Override
    public Executor loop() {
        return tasks;
    }

    @Override
    public void closeAfterFlush(String reason) {
        tasks.execute(() -> endAfterFlush(reason));
    }

    /**
     * Closes the connection because this server no longer serves it. A client without a handshake is checked when it
     * sends one. Thread-safe.
     *
     * @param keepsReader whether the connection stays if it was admitted in read-only mode
     */
    void sendAway(String reason, boolean keepsReader) {
        tasks.execute(() -> {
            if (state != State.FRESH && !(keepsReader && isReadOnly)) {
                grants.sentAway();
                endAfterFlush(reason);
            }
        });
    }

    /** Closes the connection of a session at once: a client that still reads a backlog is not warned. Thread-safe. */
    void endLapsed() {
        tasks.execute(() -> {
            if (state != State.FRESH && !isReadOnly && !isFourLetterCommand) {
                grants.sentAway();
                close(LeaseCheck.LAPSED);
            }
        });
    }

    private void endAfterFlush(String reason) {
        if (!isClosing()) {
            LOG.debug("closing {}: {}", context.channel(), reason);
            become(State.DRAINING, reason);
            send();
        }
    }

    @Override
    public void closeNow(String reason) {
        tasks.execute(() -> close(reason));
    }

    /** Like {@link #closeNow}, but returns when the socket is closed. Not for event loops. */
    public void closeAndWait(String reason) {
        closeNow(reason);
        context.channel().closeFuture().awaitUninterruptibly();
    }

    /** A caller of the HTTP API may come back with its lease, and then needs a new connection. */
    @Override
    public void leave(int timeoutMs) {
        if (context.channel() instanceof LocalChannel) {
            closeNow(LeaseCheck.MOVED);
        } else {
            tasks.execute(() -> lease.linger(timeoutMs));
        }
    }

    private void close(String reason) {
        LOG.debug("closing {}: {}", context.channel(), reason);
        become(State.CLOSING, reason);
        LocalPort.explainEnd(context.channel(), reason);
        end();
    }

    /** Deregisters before closing: a client that reconnects at once must not count against its own limit. */
    @SuppressWarnings("FutureReturnValueIgnored") // it is closed in any case
    private void end() {
        gate.leave(this);
        context.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (pipeline == null) {
            // A server that stops may close a connection before it is active.
            return;
        }
        countDrop();
        if (!isClosing()) {
            become(State.CLOSING, "the socket is closed");
        }
        silence.closed();
        limit.closed();
        frames.close();
        memory.close();
        gate.leave(this);
        pipeline.close(traffic.throttler().outliving(arrived));
        arrived.clear();
        grants.closed();
        share.close();
        large.close();
    }

    private void countDrop() {
        if (!isClosing() && pipeline != null) {
            gate.statistics().count(Counter.CONNECTION_DROP_COUNT);
            pipeline.lost(address);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException || cause.getCause() instanceof SSLException) {
            countDrop();
            refusals.connectionFailed(cause, isSecure);
            return;
        }
        LOG.error(
                "unexpected failure while handling a request from {}; closing its connection"
                        + ". Report it with this log",
                ctx.channel(),
                cause);
        close("internal error");
    }
}
