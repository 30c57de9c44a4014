package io.paddock.server.admin.past;

import io.paddock.command.ClockHistory;
import io.paddock.command.ClusterMetadata;
import io.paddock.command.Setback;
import io.paddock.outcome.ErrorCode;
import io.paddock.past.Moment;
import io.paddock.past.PastCodec;
import io.paddock.past.PastQuery;
import io.paddock.past.PastRecord;
import io.paddock.past.PastStatus.State;
import io.paddock.path.ZnodePath;
import io.paddock.raft.FatalHandler;
import io.paddock.server.admin.operations.Sender;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.leader.Present;
import io.paddock.server.process.NamedThreads;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.request.pipeline.GrowthLimit;
import io.paddock.server.request.pipeline.OperatorActions.Answer;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.PrivateFiles;
import io.paddock.server.storage.past.Base;
import io.paddock.server.storage.past.PastKeeper;
import io.paddock.store.Position;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the queries of operators about the past, one at a time. A replay may outlast a session timeout, so a query returns at once with an id.
 * {@code ID} returns its status, {@code ID/OFFSET} a part of its result, and {@code ID/end} releases it.
 *
 * <p>Operators that the configuration names have their own limit, and do not wait for the others. Thread-safe, but {@link
 * #read} has one caller at a time.
 */
public final class PastReadings implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PastReadings.class);
    private static final Pattern FOLLOW_UP = Pattern.compile("(\\d{1,18})(?:/(\\d{1,18}|end))?");
    private static final int OPEN_MAX = 4;
    private static final long ID_BOUND = 1_000_000_000_000_000_000L;
    private static final int RESULT_BYTES_MAX = 256 << 20;
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final int STOP_SECONDS = 10;

    /** A moment that is less far ahead means the present. */
    private static final long CLIENT_AHEAD_MS_MAX = 60_000;

    private final ServerConfig config;
    private final PastKeeper past;
    private final Supplier<Position> present;
    private final Supplier<ClusterMetadata> metadata;
    private final Supplier<Present> clocks;
    private final GrowthLimit disks;
    private final BooleanSupplier isPurging;
    private final ScheduledThreadPoolExecutor thread;
    private final Map<Long, Reading> open = new ConcurrentHashMap<>();

    /** Has no thread until the first query. */
    public PastReadings(
            ServerConfig config,
            PastKeeper past,
            Supplier<Position> present,
            Supplier<ClusterMetadata> metadata,
            Supplier<Present> clocks,
            GrowthLimit disks,
            BooleanSupplier isPurging,
            FatalHandler fatal) {
        this.isPurging = isPurging;
        this.config = config;
        this.past = past;
        this.present = present;
        this.metadata = metadata;
        this.clocks = clocks;
        this.disks = disks;
        this.thread = new ScheduledThreadPoolExecutor(
                1, new NamedThreads("replay", fatal), new ThreadPoolExecutor.DiscardPolicy());
        thread.setRemoveOnCancelPolicy(true);
    }

    /** Answers the request of an operator. */
    public Answer read(String argument, Sender sender) {
        Matcher followUp = FOLLOW_UP.matcher(argument);
        if (!followUp.matches()) {
            Present asked = clocks.get();
            Instant now = Instant.ofEpochMilli(asked.clockMs());
            return PastQuery.parse(argument, now)
                    .filter(query -> ZnodePath.isLegal(query.path()))
                    .map(query -> begin(query, asked, sender, viewer(sender, now)))
                    .orElse(Answer.of(ErrorCode.BAD_ARGUMENTS));
        }
        Reading reading = open.get(Long.parseLong(followUp.group(1)));
        if (reading == null || !reading.isOf(sender)) {
            return Answer.of(ErrorCode.NO_NODE);
        }
        reading.touch();
        if (followUp.group(2) == null) {
            return Answer.of(reading.status().text());
        }
        if (followUp.group(2).equals("end")) {
            release(reading);
            return Answer.of("");
        }
        try {
            return reading.status().state() == State.DONE
                    ? new Answer(ErrorCode.OK, reading.part(Long.parseLong(followUp.group(2))))
                    : Answer.of(ErrorCode.BAD_ARGUMENTS);
        } catch (IOException failed) {
            warn(failed);
            return Answer.of(ErrorCode.SYSTEM_ERROR);
        }
    }

    private Answer begin(PastQuery query, Present asked, Sender sender, Viewer viewer) {
        releaseIdle();
        if (open.values().stream()
                        .filter(other -> other.reader().isNamed() == sender.isNamed())
                        .count()
                >= OPEN_MAX) {
            return Answer.of(ErrorCode.THROTTLED_OP);
        }
        for (Reading other : open.values()) {
            if (sender.isNamed() && !other.reader().isNamed()) {
                other.end(State.FAILED, "the query of a listed operator has taken precedence; try again");
            }
        }
        // Random, so that a client that moves to another server cannot continue with another result.
        Reading reading = new Reading(
                new SecureRandom().nextLong(ID_BOUND),
                sender,
                past.files().data().replay());
        open.put(reading.id(), reading);
        reading.runsAs(thread.submit(() -> run(reading, query, asked, viewer)));
        return Answer.of(reading.status().text());
    }

    private void run(Reading reading, PastQuery query, Present asked, Viewer viewer) {
        boolean hasResult = false;
        try {
            Replay.Summary summary = replay(reading, query, asked, viewer);
            hasResult = reading.end(State.DONE, summary);
        } catch (QueryRejectedException rejected) {
            reading.end(rejected.state(), rejected.getMessage());
        } catch (IOException | RuntimeException failed) {
            warn(failed);
            reading.end(State.FAILED, "this server cannot read its past: " + SystemErrors.explain(failed));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            if (!hasResult) {
                reading.end(State.FAILED, "the replay has ended unexpectedly");
                deleteResult(reading);
            }
        }
    }

    private Replay.Summary replay(Reading reading, PastQuery query, Present asked, Viewer viewer)
            throws IOException, InterruptedException {
        Position now = present.get();
        requireReach(query, now);
        requireWanted(reading);
        Path scratch = past.files().data().replay().resolve("stores");
        PrivateFiles.createFolders(scratch);
        DataDirectory work = new DataDirectory(scratch, scratch);
        IntConsumer progress = percent -> {
            reading.advance(percent);
            requireWanted(reading);
        };
        try (DataOutputStream out =
                new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(reading.file())))) {
            MomentResolver.Resolved resolved = new MomentResolver.Resolved(query);
            if (MomentResolver.hasTime(query) && mayHaveWrongTimes(now, asked)) {
                resolved = new Replay(past.files(), query, viewer, Optional.of(now), progress)
                        .resolve(past.linkBase(Moment.BEGINNING, work.store(1)), work, asked);
            }
            Replay.Summary summary = new Replay(past.files(), resolved.query(), viewer, Optional.of(now), progress)
                    .run(past.linkBase(resolved.query().at(), work.store(1)), work, resolved.checking(record -> {
                        requireWanted(reading);
                        write(record, out);
                    }));
            return query.at().kind() == Moment.Kind.TIME && query.kind().hasZnodes()
                    ? new Replay.Summary(summary.zxid(), query.at().value(), summary.remark())
                    : summary;
        } finally {
            DataDirectory.delete(scratch);
        }
    }

    /** Spares an ensemble with correct clocks the search of its whole log. */
    private boolean mayHaveWrongTimes(Position now, Present asked) {
        ClusterMetadata known = metadata.get();
        ClockHistory history = known.clock();
        boolean hasJumped = history.isKnown()
                ? !history.isSteadyAfter(past.oldest().map(Base::zxid).orElse(0L))
                : known.doubtfulUntilMs() > 0;
        long unrecordedMs = asked.steady().isKnown()
                ? Math.abs(asked.clockMs() - asked.steady().ms() - history.skewMs())
                : now.timeMs() - asked.clockMs();
        return hasJumped || asked.isDoubtful() || asked.suspendedMs() > 0 || unrecordedMs > Setback.IGNORED_MS;
    }

    /** A listed operator gets no more than a backup would give it. */
    private Viewer viewer(Sender sender, Instant now) {
        return new Viewer(
                sender.identities(),
                sender.rights() == Sender.Rights.SUPER
                        || (sender.isNamed() && config.operators().allowsSnapshots()),
                now.toEpochMilli() - past.settings().spanMs());
    }

    private void requireReach(PastQuery query, Position now) {
        if (!config.storage().past().isOn()) {
            throw new QueryRejectedException(
                    State.OUT_OF_REACH, "this server keeps no past, because paddock.pastHours is 0");
        }
        long nowMs = Math.max(now.timeMs(), System.currentTimeMillis());
        if (query.at().includes(now.zxid() + 1, nowMs + CLIENT_AHEAD_MS_MAX)) {
            throw new QueryRejectedException(
                    State.OUT_OF_REACH,
                    "the moment " + query.at() + " is in the future; this server is at " + Moment.ofTime(nowMs)
                            + ", zxid " + Moment.ofZxid(now.zxid()));
        }
    }

    private void requireWanted(Reading reading) {
        if (!reading.isRunning() || reading.idleNanos() > IDLE_NANOS) {
            throw new QueryRejectedException(State.FAILED, "the client has stopped waiting for the result");
        }
        if (isPurging.getAsBoolean()) {
            throw new QueryRejectedException(State.OUT_OF_REACH, "this server is purging its past");
        }
        if (disks.spareBytes() < 0) {
            throw new QueryRejectedException(State.FAILED, "the disk of this server is too full for a replay");
        }
    }

    private static void write(PastRecord record, DataOutputStream out) {
        try {
            PastCodec.write(record, out);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        if (out.size() > RESULT_BYTES_MAX) {
            throw new QueryRejectedException(
                    State.FAILED,
                    "the result exceeds " + (RESULT_BYTES_MAX >> 20)
                            + " MiB; choose a smaller subtree or a shorter period");
        }
    }

    /** Ends the readings that nobody has asked about for half a minute. The thread that calls {@link #read}. */
    public void releaseIdle() {
        open.values().stream()
                .filter(reading -> reading.idleNanos() > IDLE_NANOS)
                .forEach(this::release);
    }

    private void release(Reading reading) {
        open.remove(reading.id());
        reading.cancel();
        deleteResult(reading);
    }

    private static void deleteResult(Reading reading) {
        try {
            Files.deleteIfExists(reading.file());
        } catch (IOException failed) {
            warn(failed);
        }
    }

    private static void warn(Exception failure) {
        LOG.warn("cannot read the past for an operator: {} (ask another server)", SystemErrors.explain(failure));
    }

    /** Ends all queries, and waits until the scratch store is closed. */
    @Override
    public void close() {
        thread.shutdown();
        open.values().forEach(this::release);
        try {
            var _ = thread.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
