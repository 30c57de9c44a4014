package io.paddock.server.http.api;

import io.paddock.acl.Permission;
import io.paddock.clients.Lock;
import io.paddock.clients.LockQueue;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.read.ChildNames;
import io.paddock.server.request.state.ChangeWaiters.Interest;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.Reply;
import io.paddock.tree.ZnodeOwner;
import io.paddock.tree.ZnodeStat;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The operation that names the holders and waiters of a lock. */
final class Locks {
    /** The order of a queue is not that of its names, so all of them must be read. */
    private static final int CHILDREN_MAX = 10_000;

    private static final int SHOWN_MAX = 100;

    private Locks() {}

    static HttpReply read(Exchange exchange) throws Failure, IOException {
        String path = exchange.readablePath();
        return WaitingRead.answer(exchange, path, Interest.CHILD_DATA, Lock.relatives(path), Locks::describe);
    }

    private static HttpReply describe(Exchange exchange) throws Failure, IOException {
        String path = exchange.readablePath();
        Lock lock = Lock.at(
                path,
                children(exchange, path),
                znode -> exchange.storedStat(znode).map(stat -> new Lock.Creation(stat.owner(), stat.czxid())));
        List<LockQueue.Place> queue = lock.places();
        List<LockQueue.Place> others = lock.others().stream()
                .limit(SHOWN_MAX)
                .map(other -> new LockQueue.Place(other, false, false))
                .toList();
        List<LockQueue.Place> shown = queue.subList(0, Math.min(SHOWN_MAX, queue.size()));
        Map<String, ZnodeStat> stats = new HashMap<>();
        for (LockQueue.Place place :
                Stream.concat(shown.stream(), others.stream()).toList()) {
            String child = place.name();
            if ((exchange.permissions(child).orElse(0) & Permission.READ) != 0) {
                exchange.storedStat(child).ifPresent(stat -> stats.put(place.name(), stat));
            }
        }
        ClientFields clients = ClientFields.of(
                exchange, stats.values().stream().map(ZnodeStat::owner).toList());
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("path", lock.path());
        fields.put("contenderCount", queue.size());
        List<Map<String, Object>> contenders = shown.stream()
                .map(place -> contender(lock, place, stats, clients))
                .toList();
        if (!shown.isEmpty() && shown.getFirst().isHolder()) {
            addData(exchange, shown.getFirst().name(), stats, contenders.getFirst());
        }
        fields.put("contenders", contenders);
        fields.put(
                "unknown",
                others.stream()
                        .map(place -> contender(lock, place, stats, clients))
                        .filter(other -> other.containsKey("session"))
                        .toList());
        return Json.reply(200, fields, Map.of());
    }

    /** The data of a leader tells others where it is. */
    private static void addData(
            Exchange exchange, String holder, Map<String, ZnodeStat> stats, Map<String, Object> fields)
            throws Failure, IOException {
        if (stats.containsKey(holder) && stats.get(holder).dataLength() <= Contender.DATA_BYTES_MAX) {
            Reply reply =
                    exchange.callAll(List.of(new Call.GetData(holder, false))).getFirst();
            if (reply.error() == ErrorCode.OK) {
                Json.putData(fields, reply.data(), "auto");
            }
        }
    }

    private static Map<String, List<String>> children(Exchange exchange, String path) throws Failure {
        // This request fails if the server does not serve clients.
        exchange.call(new Call.Exists(path, false));
        Map<String, List<String>> children = new HashMap<>(Map.of(path, names(exchange, path)));
        for (String relative : Lock.relatives(path)) {
            if (exchange.storedStat(relative).isPresent()) {
                children.put(relative, names(exchange, relative));
            }
        }
        return children;
    }

    private static List<String> names(Exchange exchange, String path) throws Failure {
        ChildNames.Found children = exchange.children(path, "", CHILDREN_MAX + 1);
        if (children.error() != ErrorCode.OK) {
            throw Failure.of(children.error());
        }
        if (children.hasMore()) {
            throw Failure.badRequest("the znode has too many children; use the shell's locks");
        }
        return children.names();
    }

    private static Map<String, Object> contender(
            Lock lock, LockQueue.Place place, Map<String, ZnodeStat> stats, ClientFields clients) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", lock.nameOf(place.name()));
        fields.put("holds", place.isHolder());
        fields.put("shared", place.isShared());
        Optional<ZnodeStat> stat = Optional.ofNullable(stats.get(place.name()));
        stat.ifPresent(known -> fields.put("created", known.ctimeMs()));
        stat.map(ZnodeStat::owner)
                .filter(owner -> ZnodeOwner.kindOf(owner) == ZnodeOwner.Kind.EPHEMERAL)
                .ifPresent(session -> {
                    fields.put("session", Json.hex(session));
                    fields.put("address", clients.client(session).address());
                    clients.addTo(fields, session);
                });
        return fields;
    }
}
