package io.paddock.server.admin.past;

import io.paddock.command.ClockHistory;
import io.paddock.command.EntryCodec;
import io.paddock.command.SteadyTime;
import io.paddock.past.Moment;
import io.paddock.past.PastQuery;
import io.paddock.past.PastRecord;
import io.paddock.past.PastStatus;
import io.paddock.server.ensemble.leader.Present;
import io.paddock.server.ensemble.replica.LogReplayer;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.past.Base;
import io.paddock.server.storage.past.PastFiles;
import io.paddock.store.Position;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers one query by applying the log to an earlier state. Owned by one thread. */
public final class Replay {
    /** A server may apply an entry before it has written it to its own log. */
    private static final int WAITS_MAX = 200;

    private static final int WAIT_MS = 50;
    private static final int HEAP_PARTS = 8;

    private final PastFiles files;
    private final PastQuery query;
    private final Viewer viewer;
    private final Optional<Position> present;
    private final IntConsumer progress;

    /**
     * The outcome of a replay.
     *
     * @param zxid the last transaction in the znodes
     * @param remark describes what the result lacks, or is empty
     */
    record Summary(long zxid, long timeMs, String remark) {}

    /**
     * @param present where a running server is; the log of a stopped one is read to its end
     * @param progress gets a percentage for each entry, and may throw to end the replay
     */
    Replay(PastFiles files, PastQuery query, Viewer viewer, Optional<Position> present, IntConsumer progress) {
        this.files = files;
        this.query = query;
        this.viewer = viewer;
        this.present = present;
        this.progress = progress;
    }

    /**
     * Answers a query from the files of a stopped server, which do not change.
     *
     * @param scratch an empty directory
     * @return describes what the result lacks, or is empty
     */
    public static String offline(PastFiles files, PastQuery query, Path scratch, Consumer<PastRecord> result)
            throws IOException, InterruptedException {
        DataDirectory work = new DataDirectory(scratch, scratch);
        MomentResolver.Resolved resolved = new MomentResolver.Resolved(query);
        if (MomentResolver.hasTime(query)) {
            resolved = new Replay(files, query, Viewer.UNRESTRICTED, Optional.empty(), percent -> {})
                    .resolve(
                            files.linkBase(Moment.BEGINNING, work.store(1)),
                            work,
                            Present.at(System.currentTimeMillis()));
        }
        try {
            return new Replay(files, resolved.query(), Viewer.UNRESTRICTED, Optional.empty(), percent -> {})
                    .run(files.linkBase(resolved.query().at(), work.store(1)), work, resolved.checking(result))
                    .remark();
        } catch (QueryRejectedException rejected) {
            throw new IOException(rejected.getMessage(), rejected);
        }
    }

    /** Returns the query with zxids in place of doubtful times. Replays like {@link #run}, and then empties {@code work}. */
    MomentResolver.Resolved resolve(Base oldest, DataDirectory work, Present now)
            throws IOException, InterruptedException {
        MomentResolver.Resolved resolved;
        try (LogReplayer replica = replicaIn(work)) {
            resolved = resolve(oldest, replica, now);
        }
        DataDirectory.delete(work.store(work.newestStore()));
        return resolved;
    }

    /** Reads the log twice, because a later jump changes the meaning of earlier times. */
    private MomentResolver.Resolved resolve(Base oldest, LogReplayer replica, Present now)
            throws IOException, InterruptedException {
        ClockHistory history = replica.machine().metadata().clock();
        Timeline timeline = new Timeline(
                oldest.index(), oldest.timeMs(), new SteadyTime(history.run(), oldest.timeMs() - history.skewMs()));
        readLog(
                oldest.index(),
                () -> false,
                (entry, _, index) -> timeline.add(index, EntryCodec.decodeEntry(ByteBuffer.wrap(entry))));
        if (timeline.finish(now)) {
            return new MomentResolver.Resolved(query);
        }
        MomentResolver resolver = new MomentResolver(query, oldest.zxid());
        if (!oldest.isEmpty()) {
            resolver.add(oldest.zxid(), timeline.moments(oldest.index(), oldest.timeMs()));
        }
        readLog(oldest.index(), resolver::isComplete, (entry, term, index) -> {
            replica.apply(entry, term, index, resolver);
            resolver.add(replica.zxid(), timeline.moments(index, EntryCodec.timeMsOf(ByteBuffer.wrap(entry), 0)));
        });
        return resolver.finish();
    }

    private LogReplayer replicaIn(DataDirectory work) throws IOException {
        return LogReplayer.ofScratchStore(
                files.data(), work, Runtime.getRuntime().maxMemory() / HEAP_PARTS);
    }

    /** Replays from a base that is the first store in {@code work}. */
    Summary run(Base base, DataDirectory work, Consumer<PastRecord> result) throws IOException, InterruptedException {
        String reach = base.timeMs() < viewer.horizonMs()
                ? viewer.reach()
                : "the past of this server reaches back only to " + Moment.ofTime(base.timeMs()) + ", zxid "
                        + Moment.ofZxid(base.zxid());
        String shortfall = base.reaches(query.at()) ? "" : reach;
        if (query.kind().hasZnodes() && !shortfall.isEmpty()) {
            throw new QueryRejectedException(
                    PastStatus.State.OUT_OF_REACH, shortfall + "; try another server, or a backup");
        }
        try (LogReplayer replica = replicaIn(work)) {
            Collector collector = query.kind() == PastQuery.Kind.LOG
                    ? new ChangeCollector(query, replica, viewer, result)
                    : new ZnodeCollector(query, replica, viewer, result);
            readLog(
                    base.index(),
                    collector::isComplete,
                    (entry, term, index) -> replica.apply(entry, term, index, collector));
            verify(replica.position());
            Summary summary = collector.finish();
            return new Summary(
                    summary.zxid(),
                    summary.timeMs(),
                    Stream.of(summary.remark().contains(shortfall) ? "" : shortfall, summary.remark())
                            .filter(text -> !text.isEmpty())
                            .collect(Collectors.joining("; ")));
        }
    }

    private interface EntryTaker {
        void take(byte[] entry, long term, long index) throws IOException;
    }

    private void readLog(long first, BooleanSupplier isComplete, EntryTaker taker)
            throws IOException, InterruptedException {
        long last = present.map(Position::index).orElse(Long.MAX_VALUE);
        long applied = first;
        int waits = 0;
        while (applied < last && !isComplete.getAsBoolean()) {
            long reached = files.log().read(applied, last, (entry, term, index) -> {
                progress.accept((int) (100.0 * (index - first) / ((double) last - first)));
                taker.take(entry, term, index);
                return !isComplete.getAsBoolean();
            });
            if (reached > applied) {
                applied = reached;
            } else if (present.isEmpty() && !files.log().continuesBeyond(applied)) {
                return;
            } else if (present.isEmpty() || ++waits > WAITS_MAX) {
                throw new IOException("the log is corrupt or was deleted after entry " + applied);
            } else {
                TimeUnit.MILLISECONDS.sleep(WAIT_MS);
            }
        }
    }

    /** During a restore, two states have the same index, but not the same zxid. */
    private void verify(Position reached) throws IOException {
        if (present.filter(now -> now.index() == reached.index()
                        && now.zxid() == reached.zxid()
                        && now.digest() != reached.digest())
                .isPresent()) {
            throw new IOException("the kept files do not lead to the present state");
        }
    }
}
