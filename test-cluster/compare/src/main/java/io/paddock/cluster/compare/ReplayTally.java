package io.paddock.cluster.compare;

import io.paddock.cluster.compare.report.Side;
import io.paddock.cluster.script.Operation;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.zookeeper.KeeperException.Code;

/**
 * Counts what the clients of one side saw in a replay. Two sides that reject every request are alike too, so it also
 * counts the requests that do not end as they did originally. Owned by one thread.
 */
final class ReplayTally {
    private static final int DEVIATING_ONE_IN = 10;

    private long requests;
    private long failed;
    private long events;
    private long withOriginal;
    private long deviating;
    private String firstDeviation = "";

    static List<Observation> replies(List<Observation> step) {
        return step.stream()
                .filter(each -> each.what().equals(Observation.REPLY))
                .toList();
    }

    /** {@code originals} has the original outcome of each step. */
    void add(Transcript transcript, List<OptionalInt> originals) {
        for (int step = 0; step < originals.size(); step++) {
            List<Observation> seen = transcript.observations().get(step);
            events += seen.stream()
                    .filter(each -> each.what().equals(Observation.EVENT))
                    .count();
            Iterator<Observation> replies = replies(seen).iterator();
            for (Operation request : transcript.script().steps().get(step).operations()) {
                add(
                        request,
                        replies.hasNext() ? outcome(replies.next()) : Code.CONNECTIONLOSS.intValue(),
                        originals.get(step));
            }
        }
    }

    private void add(Operation request, int outcome, OptionalInt original) {
        requests++;
        failed += outcome == 0 ? 0 : 1;
        withOriginal += original.isPresent() ? 1 : 0;
        if (original.orElse(outcome) != outcome && deviating++ == 0) {
            firstDeviation = request.kind().word() + " "
                    + request.paths().stream().findFirst().orElse("") + ", with " + outcome + " instead of "
                    + original.getAsInt();
        }
    }

    private static int outcome(Observation reply) {
        return Operation.outcome(Integer.parseInt(reply.value("err").orElseThrow()), reply.values());
    }

    long requests() {
        return requests;
    }

    /** Whether the replay is close enough to the original to prove something about it. */
    boolean isFaithful() {
        return deviating * DEVIATING_ONE_IN <= withOriginal;
    }

    /** Explains the deviations from the original, if any. */
    Optional<String> deviations() {
        return deviating == 0
                ? Optional.empty()
                : Optional.of(String.format(
                        Locale.ROOT,
                        "%,d of %,d requests did not end as in the original. The first is %s.",
                        deviating,
                        withOriginal,
                        firstDeviation));
    }

    Side side(String name, long znodes) {
        Map<String, Long> numbers = new LinkedHashMap<>();
        numbers.put("requests", requests);
        numbers.put("error replies", failed);
        numbers.put("watch events", events);
        numbers.put("unlike original", deviating);
        numbers.put("final znodes", znodes);
        return new Side(name, numbers);
    }
}
