package io.paddock.server.migration;

import io.paddock.raft.DurableFiles;
import io.paddock.server.storage.zookeeper.ZooKeeperCopy;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Compares the copy with the running ZooKeeper and with the digests in its log, again and again. Owned by one thread. */
final class CopyProof {
    /*
     * ZooKeeper does not pause for this. Two answers enclose the moment at which it has counted its znodes, and the copy must
     * have that count somewhere between their zxids. A round of samples ends with the first that fits. Its failure stays on
     * disk, because a stopped ZooKeeper could not contradict the copy again.
     */
    private static final long PERIOD_MS = 2_000;
    /** In an ensemble, a server may apply a transaction before its own disk has it. */
    private static final long LOG_DELAY_MS_MAX = 10_000;

    private static final long ROUND_MS_MIN = 3_000;
    private static final int SAMPLES_MIN = 10;
    private static final long SILENCE_MS_MAX = 30_000;

    private final Path refutation;
    private final Source zooKeeper;
    private Verdict verdict = Verdict.PENDING;
    private Optional<Sample> sample = Optional.empty();
    private int samples;
    private long roundMs;
    private long roundZxid;
    private long readZxid;
    private long readMs;
    private long provedZxid;
    private boolean isCopyProved;

    CopyProof(Path refutation, Source zooKeeper) {
        this.refutation = refutation;
        this.zooKeeper = zooKeeper;
    }

    boolean isRefuted() {
        return verdict.outcome() == Outcome.REFUTED;
    }

    /** Drops the verdict, so that the next one rests on new answers. */
    void restart() {
        verdict = Verdict.PENDING;
        sample = Optional.empty();
        samples = 0;
    }

    /** Called for each newly loaded copy. */
    void forgetCopy() {
        restart();
        isCopyProved = false;
    }

    /** Returns the latest verdict. The copy must have read to the end of the log since the previous call. */
    Verdict step(ZooKeeperCopy copy, long nowMs) throws IOException {
        if (sample.isPresent()) {
            judge(sample.get(), copy, nowMs);
        } else if (samples > 0 || verdict.outcome() == Outcome.PENDING || nowMs - roundMs >= PERIOD_MS) {
            ask(copy, nowMs);
        }
        return verdict;
    }

    private void ask(ZooKeeperCopy copy, long nowMs) throws IOException {
        if (samples++ == 0) {
            roundMs = nowMs;
            roundZxid = copy.appliedZxid();
        }
        readMs = nowMs;
        try {
            Sample asked = new Sample(zooKeeper.ask(), zooKeeper.ask(), copy.appliedZxid());
            copy.countBetween(asked.first().zxid(), asked.second().zxid());
            sample = Optional.of(asked);
        } catch (IOException failed) {
            if (!(failed instanceof SocketTimeoutException) || nowMs - roundMs >= SILENCE_MS_MAX) {
                endWithoutAnswer(copy, failed, nowMs);
            }
        }
    }

    private void endWithoutAnswer(ZooKeeperCopy copy, IOException failure, long nowMs) throws IOException {
        Optional<String> stray = strayLog();
        if (stray.isPresent()) {
            refute(stray.get(), nowMs);
            return;
        }
        List<String> lines = new ArrayList<>(
                List.of("Not proved: the present zxid and znode count, because ZooKeeper does not report them: "
                        + failure.getMessage() + "."));
        // Held transactions may be uncommitted. They are applied only if no digest has confirmed the copy without them.
        if (copy.digests().matchedZxid() < 0 && !isCopyProved) {
            copy.applyHeld();
        }
        lines.add(copy.digests().text());
        end(faultInFiles(copy).map(Verdict::refuted).orElse(new Verdict(Outcome.ACCEPTED, lines)), nowMs);
    }

    private Optional<String> faultInFiles(ZooKeeperCopy copy) throws IOException {
        if (DurableFiles.exists(refutation)) {
            return Optional.of(Files.readString(refutation));
        }
        if (copy.lastZxid() < provedZxid) {
            return Optional.of(shortLog(provedZxid, copy));
        }
        return !isCopyProved && copy.digests().differsAfter(0)
                ? Optional.of(copy.digests().difference())
                : Optional.empty();
    }

    private void judge(Sample asked, ZooKeeperCopy copy, long nowMs) throws IOException {
        long zxid = asked.second().zxid();
        if (asked.second().namesTransaction() && copy.lastZxid() < zxid) {
            awaitLog(asked.second(), copy, nowMs);
            return;
        }
        sample = Optional.empty();
        copy.applyHeldUpTo(zxid);
        Optional<String> difference = difference(asked, copy);
        if (difference.isEmpty()) {
            accept(asked, copy, nowMs);
        } else if (samples >= SAMPLES_MIN && nowMs - roundMs >= ROUND_MS_MIN) {
            refute(difference.get(), nowMs);
        }
    }

    private void awaitLog(ZooKeeperAnswer answer, ZooKeeperCopy copy, long nowMs) throws IOException {
        if (answer.isStandalone() && !copy.isBehindSnapshot()) {
            refute(shortLog(answer.zxid(), copy), nowMs);
        } else if (copy.lastZxid() != readZxid) {
            readZxid = copy.lastZxid();
            readMs = nowMs;
        } else if (nowMs - readMs >= LOG_DELAY_MS_MAX) {
            try {
                zooKeeper.ask();
            } catch (IOException stopped) {
                // It has never acknowledged the transaction that it had not logged yet.
                endWithoutAnswer(copy, stopped, nowMs);
                return;
            }
            refute(shortLog(answer.zxid(), copy), nowMs);
        }
    }

    private static String shortLog(long zxid, ZooKeeperCopy copy) {
        return "ZooKeeper has reached " + ZooKeeperFolders.text(zxid) + ", but its files end at "
                + ZooKeeperFolders.text(copy.lastZxid());
    }

    private Optional<String> difference(Sample asked, ZooKeeperCopy copy) throws IOException {
        ZooKeeperAnswer answer = asked.first();
        String at = ZooKeeperFolders.text(answer.zxid());
        if (asked.appliedZxid() > asked.second().zxid()) {
            return Optional.of(
                    "ZooKeeper is at " + at + ", but the files continue to " + ZooKeeperFolders.text(copy.lastZxid()));
        }
        long added = copy.hasAddedConfig() ? 1 : 0;
        if (!copy.hasCounted(answer.znodes() + added) && !(answer.knowsConfig() && copy.hasCounted(answer.znodes()))) {
            return Optional.of("ZooKeeper has " + answer.znodes() + " znodes at " + at + ", but its files have "
                    + (copy.znodes() - added));
        }
        boolean isAccepted = verdict.outcome() == Outcome.ACCEPTED;
        // A leader computes digests ahead of its tree, and errs for some concurrent requests until its queue is empty.
        if (copy.digests().differsAfter(isAccepted ? 0 : roundZxid)) {
            return Optional.of(copy.digests().difference());
        }
        return strayLog();
    }

    /** Searching the processes is slow, so this does not repeat it for an accepted copy. */
    private Optional<String> strayLog() throws IOException {
        return verdict.outcome() == Outcome.ACCEPTED
                ? Optional.empty()
                : zooKeeper
                        .strayLog()
                        .map(log -> "ZooKeeper writes to " + log + ", which is not among the configured files");
    }

    private void accept(Sample asked, ZooKeeperCopy copy, long nowMs) throws IOException {
        Files.deleteIfExists(refutation);
        ZooKeeperAnswer answer = asked.first();
        provedZxid = answer.namesTransaction() ? answer.zxid() : 0;
        isCopyProved = true;
        String count = "Proved: ZooKeeper and the copy have " + answer.znodes() + " znodes"
                + (answer.namesTransaction()
                        ? " at " + ZooKeeperFolders.text(answer.zxid()) + "."
                        : ". Not proved: the zxid, because this epoch has no transaction yet.");
        end(new Verdict(Outcome.ACCEPTED, List.of(count, copy.digests().text())), nowMs);
    }

    private void refute(String reason, long nowMs) throws IOException {
        DurableFiles.replace(refutation, reason.getBytes(StandardCharsets.UTF_8));
        end(Verdict.refuted(reason), nowMs);
    }

    private void end(Verdict result, long nowMs) {
        restart();
        verdict = result;
        roundMs = nowMs;
    }

    /** Returns the verdict on the complete files of a ZooKeeper that has stopped. */
    Verdict afterStop(ZooKeeperCopy copy) throws IOException {
        List<String> lines = List.of();
        if (!isCopyProved) {
            copy.applyHeld();
            lines = List.of(
                    "Not proved: the zxid and the znode count, because ZooKeeper has stopped.",
                    copy.digests().text());
        }
        return faultInFiles(copy).map(Verdict::refuted).orElse(new Verdict(Outcome.ACCEPTED, lines));
    }

    /** The running ZooKeeper. */
    interface Source {
        ZooKeeperAnswer ask() throws IOException;

        /** Returns the log that it writes, if the copy does not read that file. */
        Optional<Path> strayLog() throws IOException;
    }

    enum Outcome {
        PENDING,
        ACCEPTED,
        REFUTED
    }

    /** An outcome with its explanation for people. A refutation has one line. */
    record Verdict(Outcome outcome, List<String> lines) {
        static final Verdict PENDING = new Verdict(Outcome.PENDING, List.of());

        static Verdict refuted(String reason) {
            return new Verdict(
                    Outcome.REFUTED,
                    List.of("the copy is not ZooKeeper's tree: " + reason
                            + ". See docs/zookeeper/migrate.md#a-copy-is-rejected"));
        }
    }

    private record Sample(ZooKeeperAnswer first, ZooKeeperAnswer second, long appliedZxid) {}
}
