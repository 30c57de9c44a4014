package io.paddock.server.request.apply;

import io.paddock.outcome.Change;
import io.paddock.outcome.Outcome;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.metrics.Timing;
import io.paddock.server.request.ConnectedClient;
import io.paddock.server.request.state.ChangeWaiters;
import io.paddock.server.request.state.ClientWakeups;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.server.request.wire.Outbox;
import io.paddock.server.request.wire.ReplyWriter;
import io.paddock.watch.WatchTable;
import java.util.function.Consumer;

/**
 * Sends the events of applied changes to the clients with watches. Only for the apply thread, which holds the publish
 * lock exclusively.
 */
final class WatchEvents {

    private final WatchTable<ConnectedClient> watches;
    private final ChangeWaiters waiters;
    private final ClientWakeups wakeups;
    private final ServerStatistics statistics;
    private final Consumer<String> onReserved;

    /** @param onReserved the watch of this server itself, on the znodes below {@link OperatorPaths#ROOT} */
    WatchEvents(
            WatchTable<ConnectedClient> watches,
            ChangeWaiters waiters,
            ClientWakeups wakeups,
            ServerStatistics statistics,
            Consumer<String> onReserved) {
        this.watches = watches;
        this.waiters = waiters;
        this.wakeups = wakeups;
        this.statistics = statistics;
        this.onReserved = onReserved;
    }

    /** Queues the events for the changes of an outcome. */
    void send(Outcome outcome) {
        for (Change change : outcome.changes()) {
            if (change.path().startsWith(OperatorPaths.ROOT)) {
                onReserved.accept(change.path());
            }
            waiters.changed(change);
            int notified = watches.trigger(change, new Sender(change));
            if (notified > 0) {
                statistics.measured(timing(change.kind()), notified);
            }
        }
    }

    /** Encodes the event of a change when the first client needs it. */
    private final class Sender implements Consumer<ConnectedClient> {
        private final Change change;
        private Outbox.Frame event;

        Sender(Change change) {
            this.change = change;
        }

        @Override
        public void accept(ConnectedClient watcher) {
            if (event == null) {
                event = ReplyWriter.event(change.kind(), change.path(), change.zxid());
            }
            if (watcher.event(change, event)) {
                wakeups.addNotified(watcher);
            }
        }
    }

    private static Timing timing(Change.Kind kind) {
        return switch (kind) {
            case CREATED -> Timing.NODE_CREATED_WATCH_COUNT;
            case DELETED -> Timing.NODE_DELETED_WATCH_COUNT;
            case DATA_CHANGED -> Timing.NODE_CHANGED_WATCH_COUNT;
            case CHILDREN_CHANGED -> Timing.NODE_CHILDREN_WATCH_COUNT;
        };
    }
}
