package io.paddock.server.http.api;

import io.paddock.clients.LockQueue;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.state.ChangeWaiters.Interest;
import io.paddock.server.request.state.ChangeWaiters.Subject;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.ClientStat;
import io.paddock.server.request.wire.Reply;
import io.paddock.server.storage.changes.Cursor;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeOwner;
import io.paddock.tree.ZnodeStat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;

/**
 * Takes and releases a lock for a lease, by ZooKeeper's recipe: an ephemeral sequential znode that waits for its predecessor.
 * The names are those of Curator's mutex and of the shell, and the fencing token is the czxid, as in the shell.
 *
 * <p>A client repeats a call whose reply it has not got, at any server, while the first call may still run. Three rules make
 * that safe:
 *
 * <ul>
 * <li>A lease has one place in a queue. The name contains the session, and a call looks for it before it creates one. It does
 * both over one connection, whose writes fail once the lease has moved to another.
 * <li>The place belongs to the last call, which takes it over by setting its data. A call whose time is over deletes only the
 * version that it has written, so it cannot delete a place of which another call reports that it holds the lock.
 * <li>A call reports that only if the version is still its own after it has found no predecessor. Any later call then finds
 * none either, and so does not give up.
 * </ul>
 *
 * <p>Owned by the thread of the call.
 */
final class Contender {
    /** A waiting call keeps its body in memory. */
    static final int DATA_BYTES_MAX = 1024;

    /** A longer queue needs the turn of a costly request. */
    private static final int SHORT_QUEUE = 100;

    /** A longer queue needs the memory of a long reply. */
    private static final int LONG_QUEUE = 5_000;

    /** The server may delete an empty container between two requests. */
    private static final int ATTEMPTS = 5;

    private final Exchange exchange;
    private final String path;
    private final long session;
    private final String prefix;
    private final Lock queueing;

    /** The znode of the lease, as a call has left it. */
    private record Place(String path, long czxid, int version) {}

    private Contender(Exchange exchange) throws Failure {
        this.exchange = exchange;
        this.path = exchange.readablePath();
        this.session = exchange.lease().session();
        this.prefix = "_c_" + new UUID(0, session) + "-lock-";
        this.queueing = exchange.stayWithLease().orElseThrow().queueing();
    }

    static HttpReply acquire(Exchange exchange) throws Failure, IOException {
        long waitMs = exchange.number(Parameter.WAIT, 0, Wait.MS_MAX).orElse(Long.MAX_VALUE);
        if (exchange.body().length > DATA_BYTES_MAX) {
            throw new Failure(
                    Failure.TOO_LONG,
                    "RequestTooLong",
                    "the data of a lock may have at most " + DATA_BYTES_MAX + " bytes");
        }
        Creation creation =
                Creation.of(new Creation.Options(true, false, true, Optional.empty(), exchange.text(Parameter.ACL)));
        Contender contender = new Contender(exchange);
        try (Wait wait = new Wait(exchange, contender.path, waitMs)) {
            Place place = contender.enter(creation);
            contender.awaitFirst(place, wait);
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("path", contender.path);
            fields.put("znode", place.path());
            fields.put("fence", Long.toString(place.czxid()));
            return Json.reply(200, fields, Map.of());
        }
    }

    /** Needs the token, so that a delayed request cannot release a later hold of the same lease. */
    static HttpReply release(Exchange exchange) throws Failure, IOException {
        long fence = exchange.number(Parameter.FENCE, 0, Long.MAX_VALUE)
                .orElseThrow(
                        () -> Failure.badRequest("set the parameter fence to the token with which you got the lock"));
        Contender contender = new Contender(exchange);
        if (exchange.now().isBefore(Cursor.after(fence))) {
            // This server has not applied the creation of the place, and would take it for released.
            exchange.call(new Call.Sync(Bytes.EMPTY));
        }
        contender.makeRoomForQueue();
        Optional<Place> place = contender.find();
        if (place.isPresent()) {
            if (place.get().czxid() != fence) {
                throw new Failure(
                        Failure.CONFLICT,
                        Failure.nameOf(ErrorCode.BAD_VERSION),
                        "the lease has a place with another fence in the queue of this lock");
            }
            contender.leave(new Place(place.get().path(), fence, EntityTags.ANY_VERSION));
        }
        return Json.NO_CONTENT;
    }

    private Place enter(Creation creation) throws Failure, IOException {
        Bytes data = Bytes.of(exchange.body());
        makeRoomForQueue();
        lockQueueing();
        try {
            Optional<Place> earlier = find();
            if (earlier.isPresent()) {
                Reply reply = write(new Command.SetData(earlier.get().path(), data, EntityTags.ANY_VERSION));
                if (reply.error() != ErrorCode.NO_NODE) {
                    return placeOf(earlier.get().path(), successful(reply).stat());
                }
            }
            for (int attempt = 1; ; attempt++) {
                createParents(creation);
                Reply reply = write(creation.command(ZnodePath.child(path, prefix), data));
                if (reply.error() != ErrorCode.NO_NODE || attempt == ATTEMPTS) {
                    return placeOf(successful(reply).text(), reply.stat());
                }
            }
        } finally {
            queueing.unlock();
        }
    }

    private static Place placeOf(String znode, ClientStat stat) {
        return new Place(znode, stat.czxid(), stat.version());
    }

    /** Like Curator, creates containers, so that a lock leaves nothing behind. */
    private void createParents(Creation creation) throws Failure {
        if (exchange.storedStat(path).isPresent()) {
            return;
        }
        for (String parent : Znodes.missingParents(exchange, ZnodePath.child(path, prefix))) {
            Reply reply =
                    write(Creation.like(ZnodeOwner.CONTAINER, creation.acl()).command(parent, Bytes.EMPTY));
            if (reply.error() != ErrorCode.NODE_EXISTS && reply.error() != ErrorCode.NO_NODE) {
                successful(reply);
            }
        }
    }

    private Optional<Place> find() throws Failure, IOException {
        return names().stream()
                .filter(name -> name.startsWith(prefix) && LockQueue.isSequential(name))
                .sorted(LockQueue::compareNumbers)
                .map(name -> ZnodePath.child(path, name))
                .flatMap(znode -> exchange
                        .storedStat(znode)
                        .filter(stat -> stat.owner() == session)
                        .map(stat -> new Place(znode, stat.czxid(), stat.version()))
                        .stream())
                .findFirst();
    }

    /** After a failure that the client should repeat, the place stays. So does one that an earlier call may hold. */
    private void awaitFirst(Place place, Wait wait) throws Failure, IOException {
        boolean mayHold = place.version() > 0;
        try {
            for (Optional<String> before = look(place, wait); before.isPresent(); before = look(place, wait)) {
                mayHold = false;
                Wait.End end = exchange.storedStat(before.get()).isPresent() ? wait.await() : Wait.End.CHANGE;
                if (end == Wait.End.TIME) {
                    throw new Failure(
                            Failure.CONFLICT, "Locked", "another client holds the lock; the lease has left the queue");
                }
                if (end == Wait.End.DEPARTURE) {
                    throw interrupted("the client has closed its side of the connection");
                }
            }
        } catch (Failure failure) {
            if (!failure.isPassing() && !mayHold) {
                leaveAfter(failure, place);
            }
            throw failure;
        }
    }

    /** A caller that has lost its permission may be unable to leave, and must learn the first reason. */
    private void leaveAfter(Failure reason, Place place) throws Failure {
        try {
            leave(place);
        } catch (Failure failed) {
            Failure cause = reason.status() == Failure.CONFLICT ? failed : reason;
            throw cause.causing("the lease may still be in the queue");
        }
    }

    /** Returns the predecessor, if there is one, and lets its changes end the next wait. */
    private Optional<String> look(Place place, Wait wait) throws Failure, IOException {
        makeRoomForQueue();
        Optional<String> before = predecessorOf(place);
        wait.follow(Stream.concat(Stream.of(place.path()), before.stream())
                .map(znode -> new Subject(znode, Interest.ZNODE))
                .toList());
        ZnodeStat stat = statOf(place)
                .orElseThrow(() -> new Failure(
                        Failure.CONFLICT,
                        Failure.nameOf(ErrorCode.NO_NODE),
                        "the znode of this lease was deleted from the queue"));
        if (stat.version() != place.version()) {
            throw superseded();
        }
        return before;
    }

    private Optional<String> predecessorOf(Place place) throws Failure, IOException {
        List<String> earlier = new ArrayList<>(names());
        earlier.removeIf(name -> LockQueue.compareNumbers(name, place.path()) >= 0);
        earlier.sort(LockQueue::compareNumbers);
        return earlier.reversed().stream()
                .filter(LockQueue::isSequential)
                .findFirst()
                .map(name -> ZnodePath.child(path, name));
    }

    /** A container that is created again repeats its names, so only the czxid identifies a place. */
    private Optional<ZnodeStat> statOf(Place place) throws Failure {
        // This request follows all earlier writes of the lease, renews it, and fails if it has ended.
        exchange.callAll(List.of(new Call.Exists(place.path(), false)));
        return exchange.server().permissions().stat(place.path()).filter(stat -> stat.czxid() == place.czxid());
    }

    private void leave(Place place) throws Failure {
        lockQueueing();
        try {
            if (statOf(place).isEmpty()) {
                return;
            }
            Reply reply = write(new Command.Delete(place.path(), place.version()));
            if (reply.error() == ErrorCode.BAD_VERSION) {
                throw superseded();
            }
            if (reply.error() != ErrorCode.NO_NODE) {
                successful(reply);
            }
        } finally {
            queueing.unlock();
        }
    }

    private void makeRoomForQueue() throws Failure {
        int length = exchange.storedStat(path).map(ZnodeStat::numChildren).orElse(0);
        if (length > SHORT_QUEUE) {
            exchange.takeTurn(exchange.server().threads().costly());
        }
        if (length > LONG_QUEUE) {
            exchange.awaitTurnForLongReply();
        }
    }

    private List<String> names() throws Failure, IOException {
        Reply reply = exchange.callAll(List.of(new Call.GetChildren(path, false, true)))
                .getFirst();
        // Without a grant for the whole queue, the access rules would hide some contenders.
        exchange.readablePath();
        return reply.error() == ErrorCode.NO_NODE
                ? List.of()
                : successful(reply).texts();
    }

    private Reply write(Command command) throws Failure {
        return exchange.callAll(List.of(new Call.Write(command))).getFirst();
    }

    private static Reply successful(Reply reply) throws Failure {
        if (reply.error() != ErrorCode.OK) {
            throw Failure.of(reply.error());
        }
        return reply;
    }

    private void lockQueueing() throws Failure {
        try {
            if (!queueing.tryLock(Exchange.end() - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                throw interrupted("an earlier call of this lease has not got its reply");
            }
        } catch (InterruptedException stopped) {
            throw Exchange.stopping();
        }
    }

    private static Failure superseded() {
        return interrupted("another call with this lease has taken over its place in the queue");
    }

    private static Failure interrupted(String reason) {
        return new Failure(
                Failure.UNAVAILABLE, ApiNames.CONNECTION_LOSS, reason + "; repeat the call, or end the lease");
    }
}
