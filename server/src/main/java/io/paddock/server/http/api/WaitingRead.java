package io.paddock.server.http.api;

import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.state.ChangeWaiters.Interest;
import io.paddock.server.request.state.ChangeWaiters.Subject;
import io.paddock.server.request.subtree.Selection;
import io.paddock.server.request.wire.Call;
import io.paddock.server.storage.changes.Cursor;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeStat;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Delays a read until its znode has changed after a zxid, and tells the client the zxid for its next read.
 *
 * <p>The stats decide what has changed, so any server can continue a loop of such reads, after a pause of any length. In doubt,
 * the read returns at once: a reply without news costs the client one more request, but a missed change would leave it with
 * old data. Owned by the thread of the call.
 */
final class WaitingRead {
    private static final long WAIT_MS = 30_000;

    private final Exchange exchange;
    private final String path;
    private final Interest interest;
    private final List<String> relatives;

    private WaitingRead(Exchange exchange, String path, Interest interest, List<String> relatives) {
        this.exchange = exchange;
        this.path = path;
        this.interest = interest;
        this.relatives = relatives;
    }

    /** Waits if the request asks for that, and then runs {@code read}. */
    static HttpReply answer(Exchange exchange, String path, Interest interest, Route.Handler read)
            throws Failure, IOException {
        return answer(exchange, path, interest, List.of(), read);
    }

    /** Does the same for a read that also shows these other znodes, as far as the access rules let the caller see them. */
    static HttpReply answer(
            Exchange exchange, String path, Interest interest, List<String> relatives, Route.Handler read)
            throws Failure, IOException {
        Optional<Cursor> since = ChangeStream.place(exchange, Parameter.SINCE);
        Optional<Long> waitMs = exchange.number(Parameter.WAIT, 0, Wait.MS_MAX);
        if (since.isEmpty()) {
            exchange.reject(Parameter.HISTORY, "needs the parameter since");
        }
        if (since.isPresent() || waitMs.isPresent()) {
            new WaitingRead(exchange, path, interest, relatives)
                    .await(since.orElseGet(exchange::now), waitMs.orElse(WAIT_MS));
        }
        String zxid = exchange.now().toString();
        try {
            HttpReply reply = read.answer(exchange);
            return reply.headers().containsKey(ApiNames.ZXID) ? reply : reply.with(ApiNames.ZXID, zxid);
        } catch (Failure failure) {
            if (!failure.error().equals(Failure.nameOf(ErrorCode.NO_NODE))) {
                throw failure;
            }
            Map<String, String> place = new LinkedHashMap<>(Map.of("zxid", zxid));
            exchange.clusterId().ifPresent(clusterId -> place.put("history", clusterId));
            return Json.failure(failure, place).with(ApiNames.ZXID, zxid);
        }
    }

    private void await(Cursor since, long waitMs) throws Failure, IOException {
        if (ChangeStream.isUnknown(exchange, since)) {
            exchange.call(new Call.Sync(Bytes.EMPTY));
            if (ChangeStream.isUnknown(exchange, since)) {
                return;
            }
        }
        exchange.stayWithLease();
        try (Wait wait = new Wait(exchange, path, waitMs)) {
            wait.follow(Stream.concat(Stream.of(path), relatives.stream())
                    .map(znode -> new Subject(znode, interest))
                    .toList());
            boolean mayWait = isVisible();
            while (mayWait && !hasChanged(since)) {
                mayWait = wait.await() == Wait.End.CHANGE;
                exchange.takeTurn(exchange.server().threads().costly());
            }
        }
    }

    /** The read reports an error at once. */
    private boolean isVisible() throws Failure {
        ErrorCode error = exchange.callAll(List.of(new Call.Exists(path, false)))
                .getFirst()
                .error();
        return error == ErrorCode.OK || error == ErrorCode.NO_NODE;
    }

    private boolean hasChanged(Cursor since) throws Failure {
        for (String relative : relatives) {
            if (exchange.seesStatOf(relative) && hasChanged(relative, since)) {
                return true;
            }
        }
        return hasChanged(path, since) || isAfter(exchange.server().waiters().replacedZxid(), since);
    }

    private boolean hasChanged(String znode, Cursor since) throws Failure {
        Optional<ZnodeStat> found = exchange.storedStat(znode);
        if (found.isEmpty()) {
            return mayHaveExisted(znode, since);
        }
        ZnodeStat stat = found.get();
        return isAfter(stat.mzxid(), since)
                || (interest != Interest.ZNODE && isAfter(stat.pzxid(), since))
                || (interest == Interest.CHILD_DATA && stat.numChildren() > 0 && hasChildDataAfter(znode, since));
    }

    /** Returns whether a child that the caller may read, on any page, has got its data after a place. */
    private boolean hasChildDataAfter(String parent, Cursor since) throws Failure {
        try (SubtreeMembers members = new SubtreeMembers(exchange, Selection.children(parent, ""))) {
            while (members.hasNext(Integer.MAX_VALUE)) {
                if (members.next()
                        .stat()
                        .filter(stat -> isAfter(stat.mzxid(), since))
                        .isPresent()) {
                    return true;
                }
            }
            return false;
        } catch (Failure failure) {
            if (failure.isPassing()) {
                throw failure;
            }
            // The parent has just been deleted or hidden, which the read reports.
            return true;
        }
    }

    /** A deleted znode leaves no trace but the pzxid of its nearest ancestor that exists. */
    private boolean mayHaveExisted(String znode, Cursor since) {
        Optional<ZnodeStat> stat = Optional.empty();
        for (String above = znode; stat.isEmpty(); ) {
            above = ZnodePath.parentOf(above);
            stat = exchange.server().permissions().stat(above);
        }
        return isAfter(stat.get().pzxid(), since);
    }

    private static boolean isAfter(long zxid, Cursor since) {
        return since.isBefore(Cursor.after(zxid));
    }
}
