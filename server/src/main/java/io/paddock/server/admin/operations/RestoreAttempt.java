package io.paddock.server.admin.operations;

import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.server.storage.backup.DryRunVerdict;
import io.paddock.server.storage.backup.DryRunVerdict.Stage;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;

/**
 * Decides from the verdicts of the servers which batch an upload gets. Every server that answers must pass the trial. A
 * server that is down or far behind builds the tree when it applies the entry. Not thread-safe.
 */
final class RestoreAttempt {

    private static final long SILENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    /**
     * The end of an attempt.
     *
     * @param refusal why the batch refuses the upload, or an empty text if it restores it
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Conclusion(byte[] batch, String refusal) {}

    private final long upload;
    private final long version;
    private final long beginNanos;
    /** When each server whose trial is unfinished last answered. */
    private final Map<Integer, Long> runningNanos = new HashMap<>();

    private boolean hasAnyPassed;

    RestoreAttempt(long upload, long version, long beginNanos) {
        this.upload = upload;
        this.version = version;
        this.beginNanos = beginNanos;
    }

    /**
     * Takes a round of answers, and returns the conclusion if the attempt need not wait any longer.
     *
     * @param verdicts by server, with nothing for one that did not answer
     */
    Optional<Conclusion> take(SortedMap<Integer, Optional<DryRunVerdict>> verdicts, long nowNanos) {
        boolean isAnyBehind = false;
        runningNanos.keySet().retainAll(verdicts.keySet());
        for (Map.Entry<Integer, Optional<DryRunVerdict>> answer : verdicts.entrySet()) {
            int server = answer.getKey();
            if (answer.getValue().isPresent()) {
                DryRunVerdict verdict = answer.getValue().get();
                if (verdict.stage() == Stage.REFUSED) {
                    return Optional.of(refusal("server " + server + " cannot restore it: " + verdict.reason()));
                }
                note(server, verdict, nowNanos);
                isAnyBehind |= verdict.stage() == Stage.BEHIND;
            } else if (nowNanos - runningNanos.getOrDefault(server, nowNanos) > SILENCE_NANOS_MAX) {
                return Optional.of(refusal("server " + server + " stopped answering while it verified the backup"));
            }
        }
        boolean mustWait = !runningNanos.isEmpty() || (isAnyBehind && nowNanos - beginNanos < SILENCE_NANOS_MAX);
        return mustWait || !hasAnyPassed
                ? Optional.empty()
                : Optional.of(new Conclusion(ControlCodec.encode(new ControlRecord.RestoreVerified(version)), ""));
    }

    private void note(int server, DryRunVerdict verdict, long nowNanos) {
        if (verdict.stage() == Stage.RUNNING) {
            runningNanos.put(server, nowNanos);
        } else if (verdict.stage() == Stage.PASSED) {
            runningNanos.remove(server);
            hasAnyPassed = true;
        }
    }

    Conclusion refusal(String reason) {
        return new Conclusion(ControlCodec.encode(new ControlRecord.RejectUpload(upload)), reason);
    }
}
