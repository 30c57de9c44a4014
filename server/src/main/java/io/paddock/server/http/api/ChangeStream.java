package io.paddock.server.http.api;

import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.http.transport.HttpStream;
import io.paddock.server.request.wire.Call;
import io.paddock.server.storage.changes.ChangeFeed;
import io.paddock.server.storage.changes.ChangeFeed.Subscription;
import io.paddock.server.storage.changes.Cursor;
import io.paddock.server.storage.changes.ReaderLink;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The operation that streams changes. */
final class ChangeStream {

    private static final int GONE = 410;
    private static final String CHANGES_GONE = "ChangesGone";

    private ChangeStream() {}

    static HttpReply follow(Exchange exchange) throws Failure, IOException {
        String path = exchange.readablePath();
        Optional<Cursor> last = place(exchange, Parameter.LAST_EVENT_ID);
        Optional<Cursor> since = place(exchange, Parameter.SINCE);
        BooleanSupplier loginEnd = exchange.loginEnd();
        BooleanSupplier grantEnd = exchange.grantEnd(path);
        BooleanSupplier hasExpired = () -> loginEnd.getAsBoolean() || grantEnd.getAsBoolean();
        ChangeFeed feed = exchange.changes();
        // A browser that reconnects repeats the URL, and adds the id of the last event.
        Cursor begin = last.or(() -> since).orElseGet(() -> feed.oldest().or(exchange.now()));
        if (isUnknown(exchange, begin)) {
            catchUp(exchange, begin);
        }
        Cursor now = exchange.now();
        if (begin.isBefore(now) && !feed.awaitAcls(now.zxid())) {
            throw unavailable();
        }
        if (begin.isBefore(feed.oldest())) {
            throw lost();
        }
        if (begin.isBefore(exchange.grantBegin(path))) {
            throw new Failure(
                    GONE,
                    CHANGES_GONE,
                    "these changes are older than your grant; read the tree again, and follow from there");
        }
        Subscription subscription = new Subscription(path, exchange.identities(), begin);
        // Otherwise everybody could read the values that were deleted long ago, which needs trust in the past too.
        if (!feed.hasOnlyRecentChanges(subscription, now, System.currentTimeMillis()) && !exchange.isTrusted()) {
            throw new Failure(
                    GONE,
                    CHANGES_GONE,
                    "only a trusted operator gets changes that are more than ten minutes old; read the tree again, and follow from there");
        }
        if (!feed.reserve()) {
            throw new Failure(
                    Failure.UNAVAILABLE,
                    ApiNames.CONNECTION_LOSS,
                    "this server has reached its limit of readers (paddock.changeFeedReadersMax); use another server");
        }
        return Json.stream(
                ApiNames.EVENTS, stream -> stream.whenEnded(feed.follow(subscription, new Link(stream, hasExpired))));
    }

    /** Returns whether the place is ahead of this server, or the reader names a cluster ID that this server does not have. */
    static boolean isUnknown(Exchange exchange, Cursor begin) throws Failure {
        Optional<String> clusterId = exchange.text(Parameter.HISTORY);
        return exchange.now().isBefore(begin) || (clusterId.isPresent() && !clusterId.equals(exchange.clusterId()));
    }

    /** Applies all that is committed. A place that is still unknown then comes from another ensemble. */
    private static void catchUp(Exchange exchange, Cursor begin) throws Failure {
        exchange.call(new Call.Sync(Bytes.EMPTY));
        if (isUnknown(exchange, begin)) {
            throw new Failure(
                    GONE,
                    CHANGES_GONE,
                    "this position comes from another ensemble, or from before its data was replaced; read the tree again, and follow from there");
        }
    }

    static Optional<Cursor> place(Exchange exchange, Parameter parameter) throws Failure {
        Optional<String> text = exchange.text(parameter);
        Optional<Cursor> place = text.flatMap(Cursor::parse);
        if (text.isPresent() && place.isEmpty()) {
            throw Failure.badRequest(parameter.text() + " must be a zxid such as 0x100000005, or the id of an event");
        }
        return place;
    }

    /** Returns the failure of a reader whose next changes are not recorded any more. */
    static Failure lost() {
        return new Failure(
                GONE, CHANGES_GONE, "the next changes have been discarded; read the tree again, and follow from there");
    }

    /** Returns the failure of a reader that should continue at another server. */
    static Failure unavailable() {
        return new Failure(
                Failure.UNAVAILABLE,
                ApiNames.CONNECTION_LOSS,
                "this server is stopping, starting or behind, or has no leader; continue with another server");
    }

    /** The connection to a reader. */
    private record Link(HttpStream stream, BooleanSupplier hasExpired) implements ReaderLink {
        @Override
        public void send(byte[] bytes, int offset, Runnable then) {
            if (hasExpired.getAsBoolean()) {
                stream.abort();
            } else {
                stream.send(bytes, offset, then);
            }
        }

        @Override
        public void finish() {
            stream.finish();
        }

        @Override
        public void abort() {
            stream.abort();
        }
    }
}
