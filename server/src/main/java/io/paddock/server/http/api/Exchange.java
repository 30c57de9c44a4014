package io.paddock.server.http.api;

import io.netty.buffer.ByteBuf;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.budget.MemoryBudget;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.admin.Overview;
import io.paddock.server.http.api.Parameter.Place;
import io.paddock.server.http.api.Sessions.Session;
import io.paddock.server.http.transport.HttpRequest;
import io.paddock.server.request.read.ChildNames;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.Reply;
import io.paddock.server.request.wire.RequestWriter;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.security.rules.ClientAccess;
import io.paddock.server.storage.changes.ChangeFeed;
import io.paddock.server.storage.changes.Cursor;
import io.paddock.tree.ZnodeStat;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A request that is being processed: its parameters, and the session that executes it. Owned by the thread that
 * processes it.
 */
final class Exchange implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Exchange.class);
    private static final int WAIT_TIMEOUT_S = 10;
    private static final int TURN_TIMEOUT_S = 5;
    /** Longer replies count against the memory budget. */
    private static final int LONG_BYTES = 32 << 10;
    /** The number of copies of a long reply in memory: received, decoded, as text, as JSON, and encoded. */
    private static final int COPIES = 6;

    private final ApiOperation operation;
    private final HttpRequest request;
    private final Backend server;
    private final Sessions.Key key;
    private Optional<List<Identity>> identities = Optional.empty();
    private long heldBytes;
    private boolean hasLongReply;
    private Optional<Session> fixedSession = Optional.empty();
    private Optional<Turns> turn = Optional.empty();

    /**
     * Checks the parameters.
     *
     * @param key the session that executes the request, which opens when it is needed
     */
    Exchange(ApiOperation operation, HttpRequest request, Backend server, Sessions.Key key) throws Failure {
        this.operation = operation;
        this.request = request;
        this.server = server;
        this.key = key;
        RequestCheck.check(operation, request);
    }

    /** Returns the path of the znode. Only for a sequential znode, it may end with a slash. */
    String path(boolean isSequential) throws Failure {
        return legal(operation.znode(request.path()), isSequential);
    }

    /** Returns a path after checking it. Only for a sequential znode, it may end with a slash. */
    static String legal(String path, boolean isSequential) throws Failure {
        if (!ZnodePath.isLegal(isSequential ? path + "0" : path)) {
            throw Failure.badRequest("this is not a valid znode path");
        }
        return path;
    }

    /** Returns the length of the longest request to the server. */
    int frameBytesMax() {
        return server.gate().limits().frameBytesMax();
    }

    /** Returns the parts of the server. */
    Backend server() {
        return server;
    }

    /** Continues a reply that is sent in parts, in a turn of the caller. Close the exchange after each part. Any thread. */
    void later(Runnable part) {
        server.threads().execute(() -> {
            try {
                takeTurn(server.threads().costly());
                part.run();
            } catch (Failure stopping) {
                LOG.debug("dropping the rest of a reply: {}", stopping.getMessage());
            }
        });
    }

    /** Waits for a turn of this kind, which replaces the current one and lasts until this exchange is closed. */
    void takeTurn(Turns kind) throws Failure {
        if (turn.equals(Optional.of(kind))) {
            return;
        }
        leaveTurn();
        try {
            kind.take(key.caller());
        } catch (InterruptedException interrupted) {
            throw stopping();
        }
        turn = Optional.of(kind);
    }

    private void leaveTurn() {
        turn.ifPresent(kind -> kind.leave(key.caller()));
        turn = Optional.empty();
    }

    /** Returns the failure of a request whose thread was interrupted. */
    static Failure stopping() {
        Thread.currentThread().interrupt();
        return new Failure(Failure.UNAVAILABLE, ApiNames.CONNECTION_LOSS, "the server is stopping");
    }

    /** Returns what is known about the ensemble. */
    Overview overview() {
        return server.overview();
    }

    /** Returns whether the caller may read deleted data, see the users of sessions, and limit clients. */
    boolean isTrusted() throws Failure {
        return overview().rights().isTrusted(identities());
    }

    /** Returns the last part of the path if it does not name a znode. */
    String name() {
        return operation.znode(request.path()).substring(1);
    }

    byte[] body() {
        return request.body();
    }

    /** Returns the fields of the JSON object in the body. */
    JsonFields json() throws Failure {
        return new JsonFields(JsonReader.object(MediaTypes.textOf(request.body(), request.header("content-type"))));
    }

    /** Returns whether the client asks for raw data instead of JSON. */
    boolean prefersRaw() {
        return MediaTypes.prefersRaw(request);
    }

    /** Returns the value of a parameter, which is never empty. */
    Optional<String> text(Parameter parameter) throws Failure {
        if (!operation.parameters().contains(parameter)) {
            throw new IllegalStateException(operation.name() + " does not list " + parameter);
        }
        if (parameter.place() != Place.HEADER) {
            return Optional.ofNullable(request.parameters().get(parameter.text()));
        }
        // Each character of a header is one of its bytes.
        byte[] bytes = request.header(ApiNames.lower(parameter.text())).getBytes(StandardCharsets.ISO_8859_1);
        String value = MediaTypes.decoded(bytes, StandardCharsets.UTF_8)
                .orElseThrow(() -> Failure.badRequest(parameter.text() + " is not valid UTF-8"));
        return Optional.of(value).filter(text -> !text.isEmpty());
    }

    boolean flag(Parameter parameter) throws Failure {
        return text(parameter).equals(Optional.of("true"));
    }

    /** Fails if the request has a parameter that its other parameters leave without a meaning. */
    void reject(Parameter parameter, String reason) throws Failure {
        if (text(parameter).isPresent()) {
            throw Failure.badRequest(parameter.text() + " " + reason);
        }
    }

    /** Returns a whole number, if it is set. */
    Optional<Long> number(Parameter parameter, long min, long max) throws Failure {
        Optional<String> text = text(parameter);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            long value = Long.parseLong(text.get());
            if (value >= min && value <= max) {
                return Optional.of(value);
            }
        } catch (NumberFormatException malformed) {
            throw wrongNumber(parameter, min, max);
        }
        throw wrongNumber(parameter, min, max);
    }

    private static Failure wrongNumber(Parameter parameter, long min, long max) {
        return Failure.badRequest(parameter.text() + " must be a whole number from " + min + " to " + max);
    }

    /** Executes a request, and fails if the server returns an error. */
    Reply call(Call call) throws Failure {
        Reply reply = callAll(List.of(call)).get(0);
        if (reply.error() != ErrorCode.OK) {
            throw Failure.of(reply.error());
        }
        return reply;
    }

    /** Executes a transaction, whose reply has the error of each step. */
    Reply transact(List<Command> steps) throws Failure {
        Reply reply = tryTransaction(steps);
        if (reply.error() != ErrorCode.OK) {
            throw Failure.of(reply.error());
        }
        return reply;
    }

    /** Does the same, but also returns a reply that is an error as a whole. */
    Reply tryTransaction(List<Command> steps) throws Failure {
        Call call = new Call.Write(new Command.Multi(steps));
        // The server would close the connection, and the caller could not know that nothing was written.
        ByteBuf frame = RequestWriter.request(0, call);
        int bytes = frame.readableBytes();
        frame.release();
        if (bytes > frameBytesMax()) {
            throw new Failure(
                    Failure.TOO_LONG, "RequestTooLong", "the transaction is larger than jute.maxbuffer allows");
        }
        return callAll(List.of(call)).getFirst();
    }

    /** Executes requests in this order. Returns their replies, which may be errors. */
    List<Reply> callAll(List<Call> calls) throws Failure {
        long endNanos = end();
        Session session = fixedSession.orElseGet(() -> server.sessions().of(key));
        try {
            return await(session, calls, endNanos);
        } catch (DisconnectedException ended) {
            // The server closes unused sessions, possibly just before this request.
            boolean mayRepeat = !ended.wasSent() || calls.stream().allMatch(Exchange::changesNothing);
            if (fixedSession.isPresent() || !mayRepeat || ended.reason() != DisconnectedException.Cause.ENDED) {
                throw failure(ended);
            }
            session = server.sessions().replace(session);
        }
        try {
            return await(session, calls, endNanos);
        } catch (DisconnectedException ended) {
            throw failure(ended);
        }
    }

    private List<Reply> await(Session session, List<Call> calls, long endNanos) throws Failure, DisconnectedException {
        LocalClient client = session.client();
        List<CompletableFuture<Reply>> sent = calls.stream().map(client::send).toList();
        List<Reply> replies = new ArrayList<>(sent.size());
        for (CompletableFuture<Reply> each : sent) {
            Reply reply = await(each, endNanos);
            if (reply.bytes() > LONG_BYTES && operation.method().equals("GET")) {
                awaitTurnForLongReply();
            }
            hold(reply.bytes());
            replies.add(reply);
        }
        return replies;
    }

    static <T> T await(CompletableFuture<T> future, long endNanos) throws Failure, DisconnectedException {
        try {
            return future.get(Math.max(0, endNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof DisconnectedException ended) {
                throw ended;
            }
            throw new IllegalStateException(failed.getCause());
        } catch (TimeoutException late) {
            throw new Failure(
                    Failure.UNAVAILABLE,
                    Failure.nameOf(ErrorCode.OPERATION_TIMEOUT),
                    "no reply within " + WAIT_TIMEOUT_S + " s; a write may still be executed");
        } catch (InterruptedException interrupted) {
            throw stopping();
        }
    }

    /** Opens a new session for a lease of the caller. */
    Lease openLease(int timeoutMs) throws Failure {
        Caller caller = key.caller();
        LocalClient client = server.sessions().connectForLease(caller, timeoutMs);
        try {
            Reply.Connected opened = await(client.session(), end());
            Lease lease = new Lease(opened.sessionId(), opened.timeoutMs(), opened.password());
            server.sessions().keep(new Sessions.Key(caller, Optional.of(lease)), client);
            return lease;
        } catch (DisconnectedException refused) {
            throw failure(refused);
        }
    }

    /** Returns the lease of the request, which must have one. */
    Lease lease() throws Failure {
        return key.lease()
                .orElseThrow(() -> Failure.badRequest("send the lease in the header " + Parameter.LEASE.text()));
    }

    /** Renews the lease of the request, if it has one. Its holder relies on that after each success. */
    void renewLease() throws Failure {
        if (key.lease().isPresent()) {
            call(new Call.Ping());
        }
    }

    /**
     * Sends all further requests of a lease over its current connection, and fails them once that has ended. A new connection
     * would take the lease away from a server where its holder has continued.
     *
     * @return the session, if the request has a lease
     */
    Optional<Session> stayWithLease() throws Failure {
        renewLease();
        fixedSession = key.lease().map(_ -> server.sessions().of(key));
        return fixedSession;
    }

    /** Fails if the login or the grants of the caller have ended since the request began. */
    void admitAgain() throws Failure {
        identities = Optional.empty();
        checkLogin();
        key.caller().requireGrant(server.gate());
    }

    /** Returns the caller and its lease. */
    Sessions.Key key() {
        return key;
    }

    /** See {@link HttpRequest#departure}. */
    CompletableFuture<Void> departure() {
        return request.departure();
    }

    /** Fails if the server does not accept the caller. Works without a leader. */
    void checkLogin() throws Failure {
        var _ = identities();
    }

    /** Returns the password with which a caller that has used the operator secret stays logged in. */
    Optional<String> lastingPassword() {
        return server.gate()
                .access()
                .operatorLogins()
                .flatMap(logins -> logins.lasting(key.caller().credentials()))
                .map(login -> new String(login.array(), StandardCharsets.UTF_8))
                .map(login -> login.substring(login.indexOf(':') + 1));
    }

    /** Returns a test of whether the caller has used the operator secret, and that login has ended. */
    BooleanSupplier loginEnd() {
        return server.gate()
                .access()
                .operatorLogins()
                .flatMap(logins -> logins.endOf(key.caller().credentials()))
                .orElse(() -> false);
    }

    /** Returns the identities of the caller, without a session. */
    List<Identity> identities() throws Failure {
        if (identities.isEmpty()) {
            identities = Optional.of(key.caller().identities(server.gate()));
        }
        return identities.get();
    }

    /**
     * Returns names of children that follow {@code after}, see {@link ChildNames#after}. Clients see their own writes here
     * too, if the caller has sent a request before.
     */
    ChildNames.Found children(String path, String after, int limit) throws Failure {
        ClientAccess access = access();
        return access.permitsChildrenOf(path)
                ? server.children().after(path, after, limit, identities(), access)
                : new ChildNames.Found(ErrorCode.NO_AUTH, List.of(), false);
    }

    /** Returns what the access rules let the caller do now. */
    ClientAccess access() throws Failure {
        return server.gate().access().rules().of(identities());
    }

    /** Returns the path of the znode, if the access rules let the caller read its subtree without its session. */
    String readablePath() throws Failure {
        String path = path(false);
        if (!access().permits(Permission.READ, path)) {
            throw Failure.of(ErrorCode.NO_AUTH);
        }
        return path;
    }

    /** Returns the place before which the caller had no grant for a subtree, and so must see no change. */
    Cursor grantBegin(String path) throws Failure {
        return Cursor.after(access().readsSinceZxid(path));
    }

    /** Returns a test of whether the access rules no longer let the caller read a subtree, or its login has changed. */
    BooleanSupplier grantEnd(String path) throws Failure {
        AccessControl rules = server.gate().access().rules();
        List<Identity> caller = identities();
        return () -> !rules.accepted(caller).equals(caller) || !rules.of(caller).permits(Permission.READ, path);
    }

    /** Returns the permissions of the caller on a znode, or nothing if it does not exist. */
    OptionalInt permissions(String path) throws Failure {
        return server.permissions().of(path, identities());
    }

    /** Returns whether the ACL of a znode lets a client without any identity read it. */
    boolean isPublic(String path) {
        return server.permissions().isPublic(path);
    }

    /** Returns the stat of a znode with its kind, regardless of its ACL, or nothing if it does not exist or the access rules hide it. */
    Optional<ZnodeStat> storedStat(String path) {
        return seesStatOf(path) ? server.permissions().stat(path) : Optional.empty();
    }

    /** Returns whether the access rules let the caller know whether a znode exists. */
    boolean seesStatOf(String path) {
        ClientAccess access = server.gate().access().rules().of(identities.orElseThrow());
        return !access.isEnforced() || access.seesStatOf(path);
    }

    /** Returns the recorded changes. */
    ChangeFeed changes() {
        return server.changes();
    }

    /** Returns the place after the last change that clients of this server see. */
    Cursor now() {
        return Cursor.after(server.gate().path().zxid());
    }

    /** Returns the cluster ID to which the zxids belong, unless the ensemble has none yet. */
    Optional<String> clusterId() {
        return Optional.of(server.gate().path().clusterId())
                .filter(id -> id != 0)
                .map(Json::hex);
    }

    /** Fails if an ephemeral would belong to a session that ends soon after the request, or if a TTL would be lost. */
    void checkKind(Creation creation) throws Failure {
        if (creation.mode().isEphemeral() && key.lease().isEmpty()) {
            throw Failure.badRequest("an ephemeral znode needs a lease in the header " + Parameter.LEASE.text());
        }
        if (creation.form() == Command.CreateForm.TTL && !server.gate().rules().hasExtendedTypes()) {
            throw new Failure(
                    501,
                    Failure.nameOf(ErrorCode.UNIMPLEMENTED),
                    "a ttl needs extendedTypesEnabled=true on the server; leave it out to create a znode that lasts");
        }
    }

    private static boolean changesNothing(Call call) {
        return !call.isWrite() || call.kind() == Call.Kind.SYNC;
    }

    static long end() {
        return System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_TIMEOUT_S);
    }

    static Failure failure(DisconnectedException ended) {
        return switch (ended.reason()) {
            case AUTHENTICATION -> Failure.of(ErrorCode.AUTH_FAILED);
            case NO_SESSION ->
                new Failure(410, Failure.nameOf(ErrorCode.SESSION_EXPIRED), "the lease has expired; open another one");
            case REFUSED ->
                new Failure(
                        Failure.UNAVAILABLE,
                        ApiNames.CONNECTION_LOSS,
                        "the server cannot open a session for this client now: " + ended.getMessage());
            case ENDED ->
                new Failure(
                        Failure.UNAVAILABLE,
                        ApiNames.CONNECTION_LOSS,
                        ended.wasSent()
                                ? "the session ended before the reply; a write may have been executed"
                                : "the session has ended; the request was not executed");
        };
    }

    /** Waits until there is memory to build a long reply. The turn lasts until this exchange is closed. */
    void awaitTurnForLongReply() throws Failure {
        try {
            hasLongReply = hasLongReply || server.longReplies().tryAcquire(TURN_TIMEOUT_S, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            throw stopping();
        }
        if (!hasLongReply) {
            throw Failure.of(ErrorCode.THROTTLED_OP);
        }
    }

    /** Returns whether the client asks only for the headers. */
    boolean isHead() {
        return request.method().equals("HEAD");
    }

    /** Counts the memory of a long reply until this exchange is closed. */
    private void hold(int bytes) {
        if (bytes > LONG_BYTES) {
            MemoryBudget budget = server.gate().budget();
            long copies = (long) bytes * COPIES;
            if (heldBytes == 0) {
                budget.holdNow(copies);
            } else {
                budget.release(heldBytes);
                budget.holdNow(heldBytes + copies);
            }
            heldBytes += copies;
        }
    }

    /** Releases the turn and the memory. The exchange may take them again. */
    @Override
    public void close() {
        leaveTurn();
        if (hasLongReply) {
            hasLongReply = false;
            server.longReplies().release();
        }
        if (heldBytes > 0) {
            server.gate().budget().release(heldBytes);
            heldBytes = 0;
        }
    }
}
