package io.paddock.server.admin.past;

import io.paddock.past.PastStatus;
import io.paddock.server.admin.operations.Sender;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Future;

/** One query of a client: its progress, and the file with its result. Thread-safe. */
final class Reading {
    private static final int PART_BYTES = 256 << 10;

    private final long id;
    private final Sender reader;
    private final Path file;
    private volatile int percent;
    private volatile Optional<Future<?>> task = Optional.empty();
    private volatile long usedNanos = System.nanoTime();
    private volatile Optional<PastStatus> outcome = Optional.empty();

    Reading(long id, Sender reader, Path directory) {
        this.id = id;
        this.reader = reader;
        this.file = directory.resolve("result-" + id);
    }

    long id() {
        return id;
    }

    Sender reader() {
        return reader;
    }

    Path file() {
        return file;
    }

    boolean isOf(Sender sender) {
        return sender.identities().containsAll(reader.identities());
    }

    void runsAs(Future<?> queued) {
        task = Optional.of(queued);
    }

    /** Takes the query from the queue. One that runs ends at its next entry. */
    void cancel() {
        end(PastStatus.State.FAILED, "the query was cancelled");
        task.ifPresent(queued -> queued.cancel(false));
    }

    void touch() {
        usedNanos = System.nanoTime();
    }

    long idleNanos() {
        return System.nanoTime() - usedNanos;
    }

    void advance(int newPercent) {
        percent = newPercent;
    }

    boolean isRunning() {
        return outcome.isEmpty();
    }

    /** Sets the outcome, unless it has one. Returns whether it did. */
    boolean end(PastStatus.State state, String reason) {
        return end(state, new Replay.Summary(0, 0, reason));
    }

    synchronized boolean end(PastStatus.State state, Replay.Summary summary) {
        boolean isFirst = isRunning();
        if (isFirst) {
            outcome =
                    Optional.of(new PastStatus(id, state, percent, summary.zxid(), summary.timeMs(), summary.remark()));
        }
        return isFirst;
    }

    PastStatus status() {
        return outcome.orElse(new PastStatus(id, PastStatus.State.RUNNING, percent, 0, 0, ""));
    }

    /** Returns the next bytes of the result, or none at its end. */
    Bytes part(long offset) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            return Bytes.of(Channels.newInputStream(channel.position(Math.min(offset, channel.size())))
                    .readNBytes(PART_BYTES));
        }
    }
}
