package io.paddock.server.request.read;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.AclEntry;
import io.paddock.acl.AclScheme;
import io.paddock.acl.DigestIds;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.compact.Texts;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.metrics.Counter;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.request.ConnectedClient;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.Room;
import io.paddock.server.request.UnloadedRecords;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.wire.BodyWriter;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.Finding;
import io.paddock.server.request.wire.KeeperReplies;
import io.paddock.server.request.wire.OpCode;
import io.paddock.server.request.wire.Outbox;
import io.paddock.server.request.wire.Query;
import io.paddock.server.request.wire.ReplyWriter;
import io.paddock.server.security.auth.AccessPolicy;
import io.paddock.server.security.rules.AccessRules;
import io.paddock.session.Session;
import io.paddock.store.ColdKey;
import io.paddock.store.ReadView;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import io.paddock.watch.WatchKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Answers the reads of one client from the published state. The lookup, the registration of the watch, and the queuing
 * of the reply happen under one hold of the publish lock.
 *
 * <p>The caller holds the publish lock, shared or exclusively, and is the only thread that works for this client.
 */
public final class ClientReads {

    /** With at least this many children, there must be memory for their names before they are loaded. */
    static final int MANY_CHILDREN = 1_000;
    /** The approximate memory of a child's name while it is loaded and sent. */
    static final int CHILD_BYTES = 64;

    private final ConnectedClient client;
    private final PublishedState state;
    private final ServerFeatures features;
    private final ServerStatistics statistics;
    /** The request that is restoring watches, if any. */
    private Optional<WatchCatchUp> catchUp = Optional.empty();

    /**
     * Answers the reads of {@code client}.
     *
     * @param features what clients can read about this server
     */
    public ClientReads(
            ConnectedClient client, PublishedState state, ServerFeatures features, ServerStatistics statistics) {
        this.client = client;
        this.state = state;
        this.features = features;
        this.statistics = statistics;
    }

    /**
     * Answers a read.
     *
     * @param view the state as far as it is in memory
     * @param count the number of descendants that an earlier call asked for, if any
     * @return what is missing in the view. Then nothing was done, and the caller must repeat the read with a view that
     *     has it
     */
    public UnloadedRecords answer(PendingRequest read, ReadView view, OptionalLong count) {
        return switch (read.call().kind()) {
            case EXISTS -> exists(read, (Call.Exists) read.call(), view);
            case GET_DATA -> getData(read, (Call.GetData) read.call(), view);
            case GET_CHILDREN -> getChildren(read, (Call.GetChildren) read.call(), view);
            case GET_ACL -> getAcl(read, (Call.GetAcl) read.call(), view);
            case COUNT_DESCENDANTS -> count(read, (Call.CountDescendants) read.call(), view, count);
            case GET_EPHEMERALS -> getEphemerals(read, (Call.GetEphemerals) read.call());
            case WHO_AM_I -> reply(read, body -> body.identities(shown(read.identities())));
            case MULTI_READ -> multiRead(read, (Call.MultiRead) read.call(), view);
            case QUERIES -> queries(read, (Call.Queries) read.call(), view);
            case CONSTANT -> {
                Bytes data = ((Call.Constant) read.call()).data();
                yield reply(read, new DataBody(data, ServerFeatures.statOf(data)));
            }
            case SET_WATCHES -> setWatches(read, (Call.SetWatches) read.call(), view);
            case ADD_WATCH -> {
                Call.AddWatch call = (Call.AddWatch) read.call();
                WatchKind kind = call.recursive() ? WatchKind.PERSISTENT_RECURSIVE : WatchKind.PERSISTENT;
                if (!watch(call.path(), kind)) {
                    yield withoutMemory(read);
                }
                yield reply(read, body -> body.number(ErrorCode.OK.code()));
            }
            case REMOVE_WATCHES -> removeWatches(read, (Call.RemoveWatches) read.call());
            case REFUSED -> refuse(read, (Call.Refused) read.call());
            case PING ->
                answer(read, state.zxid(), ReplyWriter.reply(ReplyWriter.XID_PING, state.zxid(), ErrorCode.OK));
            case SYNC -> sync(read, (Call.Sync) read.call());
            case WRITE, RECONFIG, OPERATE, AUTHENTICATE, SASL ->
                throw new IllegalStateException(read.call().kind() + " is not a read");
        };
    }

    /** Fails like a write if the session has ended or moved. The connection may not be closed yet. */
    private UnloadedRecords sync(PendingRequest read, Call.Sync call) {
        Session session = state.sessions().find(client.sessionId());
        boolean hasEnded = !session.exists() || session.isEnding();
        if (hasEnded || !session.owner().equals(client.owner())) {
            client.abandon("the session has " + (hasEnded ? "ended" : "moved"));
            return UnloadedRecords.NOTHING;
        }
        return reply(read, body -> body.data(call.path()));
    }

    /** Refuses a read whose records need more than all the memory for clients. */
    public UnloadedRecords refuseTooLong(PendingRequest read) {
        if (read.call().kind() == Call.Kind.QUERIES) {
            statistics.count(Counter.KEEPER_READS_REJECTED);
        }
        return withoutMemory(read);
    }

    private UnloadedRecords withoutMemory(PendingRequest read) {
        return client.closesForMemory(read.call()) ? UnloadedRecords.NOTHING : error(read, ErrorCode.THROTTLED_OP);
    }

    /**
     * Returns whether a read has a short reply that needs only memory. Then the apply thread may answer it before a
     * later write.
     */
    public static boolean isQuick(Call read, ReadView view) {
        return switch (read.kind()) {
            case PING, SYNC, WHO_AM_I, CONSTANT, REFUSED, ADD_WATCH, REMOVE_WATCHES -> true;
            case EXISTS -> ReadPaths.znode(view, ((Call.Exists) read).path()).isPresent();
            case GET_DATA -> isShort(ReadPaths.znode(view, ((Call.GetData) read).path()));
            case GET_ACL,
                    GET_CHILDREN,
                    COUNT_DESCENDANTS,
                    GET_EPHEMERALS,
                    MULTI_READ,
                    QUERIES,
                    SET_WATCHES,
                    WRITE,
                    RECONFIG,
                    OPERATE,
                    AUTHENTICATE,
                    SASL -> false;
        };
    }

    private static boolean isShort(Optional<Znode> znode) {
        return znode.isPresent() && znode.get().stat().dataLength() < BodyWriter.LONG_BYTES;
    }

    // The most frequent replies have named classes instead of lambdas, see ReplyWriter.reply.

    private record StatBody(ZnodeStat stat) implements ReplyWriter.Body {
        @Override
        public void writeTo(BodyWriter out) {
            out.stat(stat);
        }
    }

    private record DataBody(Bytes data, ZnodeStat stat) implements ReplyWriter.Body {
        @Override
        public void writeTo(BodyWriter out) {
            out.data(data);
            out.stat(stat);
        }
    }

    private record ChildrenBody(Texts children, boolean withStat, ZnodeStat stat) implements ReplyWriter.Body {
        @Override
        public void writeTo(BodyWriter out) {
            out.texts(children);
            if (withStat) {
                out.stat(stat);
            }
        }
    }

    private UnloadedRecords exists(PendingRequest read, Call.Exists call, ReadView view) {
        if (call.path().indexOf('\0') >= 0) {
            return error(read, ErrorCode.BAD_ARGUMENTS);
        }
        Optional<Znode> found = ReadPaths.znode(view, call.path());
        if (found.isEmpty()) {
            return missing(ColdKey.Part.ZNODE, call.path());
        }
        Znode znode = features.overAt(call.path(), found.get());
        if (znode.exists() && !mayRead(znode, read)) {
            return error(read, ErrorCode.NO_AUTH);
        }
        if (call.watch() && !watch(call.path(), WatchKind.DATA)) {
            return withoutMemory(read);
        }
        if (!znode.exists()) {
            return error(read, ErrorCode.NO_NODE);
        }
        statistics.namespaces().read(call.path(), 0);
        return reply(read, new StatBody(znode.stat()));
    }

    private UnloadedRecords getData(PendingRequest read, Call.GetData call, ReadView view) {
        Optional<ReadView.Content> found = ReadPaths.content(view, call.path());
        if (found.isEmpty()) {
            // Short data is loaded with the znode. Before long data is loaded, there must be memory for it.
            return missing(ColdKey.Part.ZNODE, call.path());
        }
        Znode znode = features.overAt(call.path(), found.get().znode());
        ErrorCode refusal = refusal(znode, read);
        if (refusal == ErrorCode.OK && call.isOnlyForEmpty() && znode.stat().dataLength() > 0) {
            return error(read, ErrorCode.NO_AUTH);
        }
        if (refusal == ErrorCode.OK && znode.stat().dataLength() >= BodyWriter.LONG_BYTES) {
            Room room = client.roomFor(znode.stat().dataLength());
            if (room == Room.LATER) {
                return UnloadedRecords.AWAITING_ROOM;
            }
            if (room == Room.NEVER) {
                return withoutMemory(read);
            }
        }
        if (refusal != ErrorCode.OK) {
            return error(read, refusal);
        }
        boolean areFeatures = call.path().equals(ServerFeatures.PATH);
        Optional<Bytes> data = areFeatures
                ? Optional.of(features.data(found.get().znode()))
                : found.get().data();
        if (data.isEmpty()) {
            return missing(ColdKey.Part.DATA, call.path());
        }
        if (call.watch() && !watch(call.path(), WatchKind.DATA)) {
            return withoutMemory(read);
        }
        statistics.namespaces().read(call.path(), data.get().length());
        client.sends(call.path(), data.get().length());
        return reply(read, new DataBody(data.get(), znode.stat()));
    }

    private UnloadedRecords getChildren(PendingRequest read, Call.GetChildren call, ReadView view) {
        Optional<Znode> found = ReadPaths.znode(view, call.path());
        if (found.isEmpty()) {
            return missing(ColdKey.Part.ZNODE, call.path());
        }
        Znode znode = features.orAt(call.path(), found.get());
        ErrorCode refusal = refusal(znode, read);
        if (refusal == ErrorCode.OK && znode.stat().numChildren() >= MANY_CHILDREN) {
            Room room = client.roomFor((long) znode.stat().numChildren() * CHILD_BYTES);
            if (room == Room.LATER) {
                return UnloadedRecords.AWAITING_ROOM;
            }
            if (room == Room.NEVER) {
                return withoutMemory(read);
            }
        }
        if (refusal != ErrorCode.OK) {
            return error(read, refusal);
        }
        boolean areFeatures = features.isAt(call.path(), found.get());
        Optional<Texts> all = areFeatures ? Optional.of(Texts.NONE) : view.children(ReadPaths.normal(call.path()));
        if (all.isEmpty()) {
            return missing(ColdKey.Part.CHILDREN, call.path());
        }
        Texts children = ReadPaths.shown(call.path(), all.get(), call.filter());
        if (call.watch() && !watch(call.path(), WatchKind.CHILDREN)) {
            return withoutMemory(read);
        }
        statistics.namespaces().read(call.path(), children.utf8Bytes());
        client.sends(call.path(), BodyWriter.bytesOf(children));
        return reply(read, new ChildrenBody(children, call.withStat(), znode.stat()));
    }

    private UnloadedRecords getAcl(PendingRequest read, Call.GetAcl call, ReadView view) {
        Optional<Znode> found = ReadPaths.znode(view, call.path());
        if (found.isEmpty()) {
            return missing(ColdKey.Part.ZNODE, call.path());
        }
        Znode znode = features.orAt(call.path(), found.get());
        if (!znode.exists()) {
            return error(read, ErrorCode.NO_NODE);
        }
        if (!AccessCheck.allows(znode.acl(), Permission.READ | Permission.ADMIN, read.identities())) {
            return error(read, ErrorCode.NO_AUTH);
        }
        boolean seesAll = !call.hidesHashes() && AccessCheck.allows(znode.acl(), Permission.ADMIN, read.identities());
        List<AclEntry> entries = seesAll ? znode.acl().entries() : znode.acl().maskedEntries();
        return reply(read, body -> body.acl(entries, znode.stat()));
    }

    private UnloadedRecords count(
            PendingRequest read, Call.CountDescendants call, ReadView view, OptionalLong counted) {
        Optional<Znode> found = ReadPaths.znode(view, call.path());
        if (found.isEmpty()) {
            return missing(ColdKey.Part.ZNODE, call.path());
        }
        ErrorCode refusal = refusal(found.get(), read);
        if (refusal != ErrorCode.OK) {
            return error(read, refusal);
        }
        OptionalLong descendants = ZnodePath.isRoot(ReadPaths.normal(call.path()))
                ? OptionalLong.of(state.machine().znodes() - 1)
                : counted;
        if (descendants.isEmpty()) {
            return new UnloadedRecords(
                    Set.of(new ColdKey(ColdKey.Part.ZNODE, ReadPaths.normal(call.path()))),
                    Optional.of(ReadPaths.normal(call.path())));
        }
        // For reads, the empty path is the root. For it, ZooKeeper 3.9.5 counts the root too.
        long all = descendants.getAsLong() + (call.path().isEmpty() ? 1 : 0);
        int count = Math.toIntExact(Math.min(Integer.MAX_VALUE, all));
        return reply(read, body -> body.number(count));
    }

    private UnloadedRecords getEphemerals(PendingRequest read, Call.GetEphemerals call) {
        Texts all = state.sessions().ephemeralPaths(client.sessionId());
        if (ZnodePath.ROOT.startsWith(call.prefix())) {
            return reply(read, body -> body.texts(all));
        }
        List<String> paths = new ArrayList<>();
        all.forEach(path -> {
            if (path.startsWith(call.prefix())) {
                paths.add(path);
            }
        });
        return reply(read, body -> body.texts(paths));
    }

    /** Returns the identities without the hashes of passwords. */
    private static List<Identity> shown(List<Identity> identities) {
        return identities.stream()
                .filter(identity -> !identity.equals(AccessPolicy.UNCHECKED)
                        && !identity.equals(AccessRules.PROXIED)
                        && !identity.scheme().equals(AclScheme.DIGEST_USER)
                        && !identity.scheme().equals(AclScheme.ANY_SASL))
                .map(ClientReads::shown)
                .toList();
    }

    /** ZooKeeper 3.9.5 does not show the name of a super user, only the identity that proved it. */
    private static Identity shown(Identity identity) {
        return switch (identity.scheme()) {
            case AclScheme.DIGEST -> new Identity(AclScheme.DIGEST, DigestIds.userOf(identity.id()));
            case AclScheme.SUPER -> new Identity(AclScheme.SUPER, "");
            default -> identity;
        };
    }

    private UnloadedRecords multiRead(PendingRequest read, Call.MultiRead call, ReadView view) {
        ManyReads parts = new ManyReads(call.parts(), view, features, znode -> refusal(znode, read));
        UnloadedRecords missing = parts.findZnodes();
        if (missing.isNothing()) {
            Room room = parts.bytes() < BodyWriter.LONG_BYTES ? Room.NOW : client.roomFor(parts.bytes());
            if (room == Room.LATER) {
                return UnloadedRecords.AWAITING_ROOM;
            }
            if (room == Room.NEVER) {
                return withoutMemory(read);
            }
            missing = parts.findContents();
        }
        if (!missing.isNothing()) {
            return missing;
        }
        long zxid = state.zxid();
        ErrorCode error = call.isSpoiled() ? ErrorCode.MARSHALLING_ERROR : ErrorCode.OK;
        parts.countIn(statistics.namespaces());
        return answer(read, zxid, ReplyWriter.parts(read.xid(), zxid, error, parts));
    }

    private UnloadedRecords queries(PendingRequest read, Call.Queries call, ReadView view) {
        QueryAllowance allowance = new QueryAllowance(client::roomFor);
        QuerySearch search = new QuerySearch(view, read.identities(), allowance);
        List<Finding> findings = search.find(call.queries());
        if (allowance.room() != Room.NOW) {
            return allowance.room() == Room.LATER ? UnloadedRecords.AWAITING_ROOM : refuseTooLong(read);
        }
        UnloadedRecords missing = search.missing();
        if (!missing.isNothing()) {
            return missing;
        }
        for (int i = 0; i < findings.size(); i++) {
            if (findings.get(i).error() == ErrorCode.OK) {
                statistics
                        .namespaces()
                        .read(call.queries().get(i).path(), findings.get(i).contentBytes());
            }
            if (!watch(call.queries().get(i), findings.get(i).error())) {
                findings.set(i, new Finding.Failure(ErrorCode.THROTTLED_OP));
            }
        }
        return answer(read, state.zxid(), KeeperReplies.frame(read.xid(), state.zxid(), read.opCode(), call, findings));
    }

    private UnloadedRecords setWatches(PendingRequest read, Call.SetWatches call, ReadView view) {
        WatchCatchUp current = catchUp.filter(begun -> begun.isOf(read))
                .orElseGet(() -> new WatchCatchUp(read, state.watches(), client));
        if (!current.isDone()) {
            if (!client.mayWatch("")) {
                return withoutMemory(read);
            }
            catchUp = Optional.of(current);
            Set<ColdKey> cold = current.proceed(view);
            if (!cold.isEmpty()) {
                return UnloadedRecords.of(cold);
            }
            if (!current.isDone()) {
                return UnloadedRecords.AWAITING_TURN;
            }
        }
        catchUp = Optional.empty();
        if (read.opCode() == OpCode.AUTH) {
            return UnloadedRecords.NOTHING;
        }
        return error(read, call.isSpoiled() ? ErrorCode.MARSHALLING_ERROR : ErrorCode.OK);
    }

    private UnloadedRecords removeWatches(PendingRequest read, Call.RemoveWatches call) {
        boolean found = false;
        for (WatchKind kind : WatchKinds.ofType(call.type())) {
            found |= call.onlyChecks()
                    ? state.watches().contains(call.path(), kind, client)
                    : state.watches().remove(call.path(), kind, client);
        }
        return error(read, found ? ErrorCode.OK : ErrorCode.NO_WATCHER);
    }

    private UnloadedRecords refuse(PendingRequest read, Call.Refused call) {
        // ZooKeeper 3.9.5 replies to an unknown opcode with zxid -1.
        boolean isUnknown = call.closes() && call.error() != ErrorCode.OK;
        long zxid = isUnknown ? -1 : state.zxid();
        answer(read, zxid, ReplyWriter.reply(read.xid(), zxid, call.error()));
        if (call.closes()) {
            client.closeAfterFlush("a request of the client failed with " + call.error());
        }
        return UnloadedRecords.NOTHING;
    }

    /** Adds the watch of a query, if it asks for one and its outcome permits that. Returns false if there is no memory. */
    private boolean watch(Query query, ErrorCode outcome) {
        boolean isFound = outcome == ErrorCode.OK;
        if (query instanceof Query.Children children) {
            return !(isFound && children.watch()) || watch(query.path(), WatchKind.CHILDREN);
        }
        boolean watchesData = query instanceof Query.Stat stat
                ? stat.watch() && (isFound || outcome == ErrorCode.NO_NODE)
                : query instanceof Query.Data data && data.watch() && isFound;
        return !watchesData || watch(query.path(), WatchKind.DATA);
    }

    /** Adds a watch. Returns false if there is no memory for it. */
    private boolean watch(String path, WatchKind kind) {
        if (!client.mayWatch(path)) {
            return false;
        }
        state.watches().add(path, kind, client);
        return true;
    }

    private ErrorCode refusal(Znode znode, PendingRequest read) {
        if (!znode.exists()) {
            return ErrorCode.NO_NODE;
        }
        return mayRead(znode, read) ? ErrorCode.OK : ErrorCode.NO_AUTH;
    }

    private boolean mayRead(Znode znode, PendingRequest read) {
        boolean mayRead = AccessCheck.allows(znode.acl(), Permission.READ, read.identities());
        if (!mayRead) {
            client.deniedByAcl(read.call());
        }
        return mayRead;
    }

    private UnloadedRecords error(PendingRequest read, ErrorCode error) {
        return answer(read, state.zxid(), ReplyWriter.reply(read.xid(), state.zxid(), error));
    }

    private UnloadedRecords reply(PendingRequest read, ReplyWriter.Body body) {
        return answer(read, state.zxid(), ReplyWriter.reply(read.xid(), state.zxid(), ErrorCode.OK, body));
    }

    private UnloadedRecords answer(PendingRequest read, long zxid, Outbox.Frame frame) {
        client.answer(read, zxid, frame);
        return UnloadedRecords.NOTHING;
    }

    private static UnloadedRecords missing(ColdKey.Part part, String path) {
        return UnloadedRecords.of(
                part == ColdKey.Part.ZNODE
                        ? Set.of(new ColdKey(part, ReadPaths.normal(path)))
                        : Set.of(
                                new ColdKey(ColdKey.Part.ZNODE, ReadPaths.normal(path)),
                                new ColdKey(part, ReadPaths.normal(path))));
    }
}
