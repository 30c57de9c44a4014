package io.paddock.server.admin.past;

import io.paddock.server.ensemble.replica.LogReplayer;

/** Derives the result of a query from a replay. Owned by the thread of the replay. */
interface Collector extends LogReplayer.Observer {
    /** Returns whether later entries cannot change the result. */
    boolean isComplete();

    /** Emits the rest of the result after the last entry. */
    Replay.Summary finish();
}
