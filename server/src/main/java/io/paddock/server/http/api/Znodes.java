package io.paddock.server.http.api;

import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.state.ChangeWaiters.Interest;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.ClientStat;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.server.request.wire.Reply;
import io.paddock.tree.Bytes;
import io.paddock.tree.CreateMode;
import io.paddock.tree.ZnodeOwner;
import io.paddock.tree.ZnodeStat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The operations on a single znode. */
final class Znodes {

    /** How often a write tries again because another client created or deleted the znode meanwhile. */
    private static final int ATTEMPTS = 5;

    private Znodes() {}

    static HttpReply get(Exchange exchange) throws Failure, IOException {
        String path = exchange.path(false);
        Optional<String> details = exchange.text(Parameter.CHILDREN);
        boolean isRaw = exchange.prefersRaw();
        if (isRaw && details.isPresent()) {
            throw Failure.badRequest("raw data has no children: accept application/json");
        }
        if (isRaw) {
            exchange.reject(Parameter.ENCODING, "does not apply to raw data: accept application/json");
        }
        if (details.isEmpty()) {
            exchange.reject(Parameter.LIMIT, "needs the parameter children");
            exchange.reject(Parameter.AFTER, "needs the parameter children");
        }
        Optional<EntityTags> match = EntityTags.of(exchange, Parameter.IF_MATCH);
        Optional<EntityTags> copies = EntityTags.of(exchange, Parameter.IF_NONE_MATCH);
        if (exchange.flag(Parameter.LINEARIZABLE)) {
            exchange.call(new Call.Sync(Bytes.EMPTY));
        }
        Interest interest = details.map(kind -> kind.equals("names") ? Interest.CHILD_NAMES : Interest.CHILD_DATA)
                .orElse(Interest.ZNODE);
        return WaitingRead.answer(exchange, path, interest, _ -> read(exchange, path, match, copies));
    }

    private static HttpReply read(
            Exchange exchange, String path, Optional<EntityTags> match, Optional<EntityTags> copies)
            throws Failure, IOException {
        String encoding = exchange.text(Parameter.ENCODING).orElse("auto");
        boolean isRaw = exchange.prefersRaw();
        boolean hasData = isRaw || !encoding.equals("none");
        Reply reply = exchange.call(hasData ? new Call.GetData(path, false) : new Call.Exists(path, false));
        Bytes data = hasData ? reply.data() : Bytes.NULL;
        ClientStat stat = reply.stat();
        if (match.isPresent() && !match.get().matches(stat.version(), stat.mzxid())) {
            throw Failure.of(ErrorCode.BAD_VERSION);
        }
        // No tag covers JSON, which also has the stat, the children and the zxid.
        String etag = isRaw && copies.isPresent() ? EntityTags.exact(stat.version(), stat.mzxid()) : Json.etag(stat);
        if (copies.isPresent()
                && (copies.get().isStar() || (isRaw && copies.get().matchesExactly(stat.version(), stat.mzxid())))) {
            return Json.notModified(etag);
        }
        if (isRaw) {
            return Json.raw(data, etag);
        }
        Map<String, Object> fields = Json.fields(path, stat);
        // Changes that this reply may not contain are later than this.
        fields.put("zxid", Json.hex(reply.zxid()));
        exchange.clusterId().ifPresent(clusterId -> fields.put("history", clusterId));
        if (hasData) {
            Json.putData(fields, data, encoding);
        }
        exchange.storedStat(path)
                .filter(stored -> stored.czxid() == stat.czxid())
                .ifPresent(stored -> Json.putKindAndSequence(fields, stored));
        Optional<String> details = exchange.text(Parameter.CHILDREN);
        if (details.isPresent()) {
            fields.putAll(Children.page(exchange, path, details.get()));
        }
        return Json.reply(200, fields, Map.of("etag", etag, ApiNames.ZXID, Json.hex(reply.zxid())));
    }

    /** Creates the znode, or sets its data. */
    static HttpReply put(Exchange exchange) throws Failure, IOException {
        String path = exchange.path(false);
        Optional<String> unlessMatched = exchange.text(Parameter.IF_NONE_MATCH);
        Optional<EntityTags> match = EntityTags.of(exchange, Parameter.IF_MATCH);
        if (unlessMatched.isPresent()) {
            if (!unlessMatched.get().equals("*") || match.isPresent()) {
                throw Failure.badRequest("If-None-Match must be *, without If-Match");
            }
            return created(create(exchange, path, false), Failure.PRECONDITION_FAILED);
        }
        if (match.isPresent()) {
            checkExisting(exchange, path);
            Reply reply = exchange.call(set(exchange, path, match.get().versionFor(exchange, path)));
            return changed(path, reply.stat());
        }
        // If this server is behind, the outcome of the first write corrects it. A hidden znode gets the same errors
        // whether it exists or not.
        boolean isMissing =
                exchange.seesStatOf(path) && exchange.storedStat(path).isEmpty();
        for (int attempt = 1; ; attempt++, isMissing = !isMissing) {
            if (!isMissing) {
                checkExisting(exchange, path);
            }
            Reply reply = isMissing
                    ? create(exchange, path, false)
                    : exchange.callAll(List.of(set(exchange, path, EntityTags.ANY_VERSION)))
                            .get(0);
            boolean hasChanged = reply.error() == (isMissing ? ErrorCode.NODE_EXISTS : ErrorCode.NO_NODE);
            if (!hasChanged || attempt == ATTEMPTS) {
                if (isMissing || reply.error() != ErrorCode.OK) {
                    return created(reply, Failure.CONFLICT);
                }
                return changed(path, reply.stat());
            }
        }
    }

    /**
     * Fails if a request describes another kind or ACL than the znode has, because setting the data changes neither. A znode
     * that has vanished passes, so that the write reports it.
     */
    private static void checkExisting(Exchange exchange, String path) throws Failure, IOException {
        Creation wanted = creation(exchange, false);
        Optional<Long> owner = exchange.storedStat(path).map(ZnodeStat::owner);
        if (wanted.mode() != CreateMode.PERSISTENT && owner.isPresent() && owner.get() != ownerOf(exchange, wanted)) {
            throw new Failure(
                    Failure.CONFLICT,
                    Failure.nameOf(ErrorCode.NODE_EXISTS),
                    "the znode exists with another kind or lease than ephemeral, container or ttl asks for; delete it"
                            + " first, or leave the parameter out");
        }
        if (exchange.text(Parameter.ACL).isEmpty()) {
            return;
        }
        Reply current = exchange.callAll(List.of(new Call.GetAcl(path))).get(0);
        if (current.error() != ErrorCode.NO_NODE
                && (current.error() != ErrorCode.OK || !Acls.isSame(exchange, wanted.acl(), current.acl()))) {
            throw new Failure(
                    Failure.CONFLICT,
                    Failure.nameOf(ErrorCode.NODE_EXISTS),
                    "the znode exists with another ACL than Paddock-Acl, or with one that you may not read; change it"
                            + " with PUT /v1/acls, or leave the header out");
        }
    }

    /** Returns the {@link ZnodeOwner} of a new znode that is not persistent. */
    private static long ownerOf(Exchange exchange, Creation creation) throws Failure {
        if (creation.mode().isEphemeral()) {
            return exchange.lease().session();
        }
        return creation.mode() == CreateMode.CONTAINER ? ZnodeOwner.CONTAINER : ZnodeOwner.ofTtl(creation.ttlMs());
    }

    /** Creates a znode. */
    static HttpReply post(Exchange exchange) throws Failure, IOException {
        boolean isSequential = exchange.flag(Parameter.SEQUENTIAL);
        Reply reply = create(exchange, exchange.path(isSequential), isSequential);
        return created(reply, Failure.CONFLICT);
    }

    static HttpReply delete(Exchange exchange) throws Failure {
        String path = exchange.path(false);
        Optional<EntityTags> match = EntityTags.of(exchange, Parameter.IF_MATCH);
        if (!exchange.flag(Parameter.RECURSIVE)) {
            int version = match.isPresent() ? match.get().versionFor(exchange, path) : EntityTags.ANY_VERSION;
            exchange.call(new Call.Write(new Command.Delete(path, version)));
            return Json.NO_CONTENT;
        }
        if (match.isPresent()) {
            throw Failure.badRequest("recursive deletion does not support If-Match");
        }
        Call deletion = new Call.Write(new Command.Delete(OperatorPaths.TREE + path, OperatorPaths.ALWAYS_THE_TREE));
        Reply reply = exchange.callAll(List.of(deletion)).get(0);
        if (reply.error() == ErrorCode.NOT_EMPTY) {
            throw new Failure(
                    Failure.CONFLICT,
                    Failure.nameOf(reply.error()),
                    "the subtree has more than 10,000 znodes; delete it in parts");
        }
        if (reply.error() != ErrorCode.OK) {
            throw Failure.of(reply.error());
        }
        return Json.NO_CONTENT;
    }

    private static Call set(Exchange exchange, String path, int version) throws Failure {
        return new Call.Write(new Command.SetData(path, data(exchange), version));
    }

    private static Bytes data(Exchange exchange) throws Failure {
        if (!exchange.flag(Parameter.NULL_DATA)) {
            return Bytes.of(exchange.body());
        }
        if (exchange.body().length > 0) {
            throw Failure.badRequest("a request with nullData=true takes no body");
        }
        return Bytes.NULL;
    }

    private static Creation creation(Exchange exchange, boolean isSequential) throws Failure {
        Creation creation = Creation.of(new Creation.Options(
                isSequential,
                exchange.flag(Parameter.CONTAINER),
                exchange.flag(Parameter.EPHEMERAL),
                exchange.number(Parameter.TTL, 1, Long.MAX_VALUE),
                exchange.text(Parameter.ACL)));
        exchange.checkKind(creation);
        return creation;
    }

    /** Creates a znode, and its missing parents if requested. */
    private static Reply create(Exchange exchange, String path, boolean isSequential) throws Failure {
        Creation creation = creation(exchange, isSequential);
        List<Call> calls = new ArrayList<>();
        if (exchange.flag(Parameter.PARENTS)) {
            for (String parent : missingParents(exchange, path)) {
                calls.add(new Call.Write(creation.parent(parent)));
            }
        }
        calls.add(new Call.Write(creation.command(path, data(exchange))));
        List<Reply> replies = exchange.callAll(calls);
        return replies.get(replies.size() - 1);
    }

    static List<String> missingParents(Exchange exchange, String path) throws Failure {
        List<String> parents = new ArrayList<>();
        for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) {
            parents.add(path.substring(0, slash));
        }
        List<Reply> found = exchange.callAll(parents.stream()
                .<Call>map(parent -> new Call.Exists(parent, false))
                .toList());
        List<String> missing = new ArrayList<>();
        for (int i = 0; i < parents.size(); i++) {
            if (found.get(i).error() == ErrorCode.NO_NODE) {
                missing.add(parents.get(i));
            }
        }
        return missing;
    }

    private static HttpReply created(Reply reply, int statusIfExists) throws Failure, IOException {
        if (reply.error() == ErrorCode.NODE_EXISTS) {
            throw Failure.of(reply.error()).withStatus(statusIfExists);
        }
        if (reply.error() != ErrorCode.OK) {
            throw Failure.of(reply.error());
        }
        String path = reply.text();
        ClientStat stat = reply.stat();
        return Json.reply(
                201,
                Json.fields(path, stat),
                Map.of("etag", Json.etag(stat), "location", ApiNames.ZNODES + ApiNames.encoded(path)));
    }

    private static HttpReply changed(String path, ClientStat stat) {
        return Json.reply(200, Json.fields(path, stat), Map.of("etag", Json.etag(stat)));
    }
}
