package io.paddock.raft.election;

import io.paddock.raft.ratis.RatisAdapter;
import io.paddock.raft.ratis.SnapshotTrigger;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** Passes the adapter's events to the parts that need them. */
public record AdapterEvents(
        RoleMonitor roleWatch, SnapshotTrigger trigger, ProgressWatch progress, LongConsumer onApplied)
        implements RatisAdapter.Events {

    @Override
    public void logFlushed(long nanos) {
        progress.diskSpeed()
                .flushed(TimeUnit.NANOSECONDS.toMillis(nanos), TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    @Override
    public void roleMayHaveChanged() {
        roleWatch.wake();
    }

    @Override
    public void snapshotDue() {
        trigger.due();
    }

    @Override
    public void applied(long index) {
        onApplied.accept(index);
    }

    @Override
    public boolean hasLeftForBacklog() {
        return progress.hasLeftForBacklog();
    }
}
