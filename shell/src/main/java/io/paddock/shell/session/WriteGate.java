package io.paddock.shell.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.KeeperFailures;
import io.paddock.shell.outcome.ShellFailure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.zookeeper.KeeperException;

/**
 * The place that every write of every session of a shell passes. It refuses writes under a read-only profile and once
 * the process is exiting, and records those of the current command for the report of an interruption.
 *
 * <p>Guarded by its own lock, which is not held during a request.
 */
public final class WriteGate {
    /** How long an interrupted command waits for the replies to its writes. */
    private static final long REPLY_MS_MAX = 3_000;

    /** A blocking request. */
    interface Request<T> {
        T send() throws KeeperException, InterruptedException;
    }

    private final Profile profile;

    /** An interrupted call of the client forgets its reply, so another thread makes the call. */
    private final ExecutorService senders =
            new ThreadPoolExecutor(0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
                Thread thread = new Thread(task, "write");
                thread.setDaemon(true);
                return thread;
            });

    @GuardedBy("this")
    private Journal journal = new Journal();

    @GuardedBy("this")
    private boolean isClosed;

    WriteGate(Profile profile) {
        this.profile = profile;
    }

    public boolean isReadOnly() {
        return profile.isReadOnly();
    }

    /** Fails under a read-only profile. Commands call it before they let a person do work that would be lost. */
    public void requireWritable() {
        if (isReadOnly()) {
            throw ShellFailure.refused("The profile " + profile.name() + " is read-only; nothing was changed");
        }
    }

    /** Forgets the writes of the previous command. */
    public synchronized void beginCommand() {
        journal = new Journal();
    }

    /** Leaves the writes of this command out of the report, because they need no undoing. */
    public synchronized void omitCommand() {
        journal.isOmitted = true;
    }

    /** Replaces the report for this command, whose znodes would not explain its effect. */
    public synchronized void explain(String state) {
        journal.explanation = state;
    }

    /** Sets how to undo the writes of this command, in place of {@code restore}. */
    public synchronized void undoWith(String remedy) {
        journal.remedy = remedy;
        omitRemedy();
    }

    /** Leaves the usual remedy out of the report, because this command names its own. */
    public synchronized void omitRemedy() {
        journal.hasOwnRemedy = true;
    }

    /** Refuses all further writes. Returns whether the current command has something to report. */
    public synchronized boolean close() {
        isClosed = true;
        return journal.hasReport();
    }

    /** Returns the lines on the writes of the current command and on undoing them. Empty if it has written nothing. */
    public synchronized List<String> report() {
        awaitReplies();
        return journal.hasReport() ? journal.lines() : List.of();
    }

    /** Sends a write. An interruption first waits for the reply, so that the report includes it. */
    <T> T pass(String servers, List<Write> writes, LongSupplier zxid, Request<T> request)
            throws KeeperException, InterruptedException {
        if (writes.isEmpty()) {
            return request.send();
        }
        if (Thread.interrupted() || isClosed()) {
            throw new InterruptedException();
        }
        Consumer<KeeperException.Code> outcome = admit(servers, writes, zxid);
        Future<T> reply = senders.submit(() -> {
            KeeperException.Code code = KeeperException.Code.BADARGUMENTS;
            try {
                T result = request.send();
                code = KeeperException.Code.OK;
                return result;
            } catch (KeeperException e) {
                code = e.code();
                throw e;
            } finally {
                outcome.accept(code);
            }
        });
        try {
            return reply.get();
        } catch (InterruptedException stopped) {
            awaitReplies();
            throw stopped;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof KeeperException rejected) {
                throw rejected;
            }
            throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e);
        }
    }

    private synchronized boolean isClosed() {
        return isClosed;
    }

    /** Fails unless these writes may be sent. The caller must pass their outcome to the result. */
    synchronized Consumer<KeeperException.Code> admit(String servers, List<Write> writes, LongSupplier zxid) {
        if (writes.isEmpty()) {
            return code -> {};
        }
        requireWritable();
        if (isClosed) {
            throw ShellFailure.stopped();
        }
        Journal current = journal;
        current.unanswered++;
        return code -> answered(
                current,
                code,
                () -> current.trees
                        .computeIfAbsent(servers, first -> new WriteSummary())
                        .add(writes, zxid.getAsLong()));
    }

    private synchronized void answered(Journal of, KeeperException.Code code, Runnable recording) {
        of.unanswered--;
        if (code == KeeperException.Code.OK) {
            recording.run();
        } else if (KeeperFailures.of(KeeperException.create(code)).status().equals(ExitStatus.NO_CONNECTION)) {
            of.lost++;
        }
        notifyAll();
    }

    /** Waits once for each command. A second Ctrl-C ends the wait. */
    private synchronized void awaitReplies() {
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(REPLY_MS_MAX);
        try {
            while (journal.unanswered > 0 && !journal.hasWaited && endNanos - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
            }
        } catch (InterruptedException again) {
            // The command is stopping already, and reports these writes as unanswered.
        }
        journal.hasWaited = journal.unanswered > 0;
    }

    /** The writes of one command. */
    private static final class Journal {
        private final Map<String, WriteSummary> trees = new LinkedHashMap<>();
        private int unanswered;
        private int lost;
        private boolean hasWaited;
        private boolean isOmitted;
        private boolean hasOwnRemedy;
        private String explanation = "";
        private String remedy = "";

        boolean hasReport() {
            return !isOmitted && (!trees.isEmpty() || unanswered + lost > 0 || !explanation.isEmpty());
        }

        List<String> lines() {
            if (!explanation.isEmpty()) {
                return new ArrayList<>(List.of(explanation));
            }
            List<String> lines = new ArrayList<>();
            trees.forEach((servers, summary) -> {
                lines.add("On " + servers + ", this command has " + summary.text() + ".");
                if (!hasOwnRemedy) {
                    summary.remedy().ifPresent(lines::add);
                }
            });
            int unknown = unanswered + lost;
            if (unknown > 0) {
                lines.add((unknown == 1 ? "One write request has" : unknown + " write requests have")
                        + " had no reply, and may have taken effect.");
            }
            if (!remedy.isEmpty()) {
                lines.add(remedy);
            }
            return lines;
        }
    }
}
