package io.paddock.cluster.history;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Records the attempts of all clients. Guarded by its own lock. */
public final class AttemptHistory {
    @GuardedBy("this")
    private final Map<Integer, List<Attempt>> attempts = new TreeMap<>();

    /** Records that a client sends a request now. Returns the number of the attempt, which {@link #end} needs. */
    public synchronized int begin(int client, WriteKind kind, String path, String value, int expectedVersion) {
        List<Attempt> own = attempts.computeIfAbsent(client, _ -> new ArrayList<>());
        own.add(new Attempt(
                client, own.size(), kind, path, value, expectedVersion, System.nanoTime(), AttemptOutcome.UNKNOWN));
        return own.size() - 1;
    }

    /** Records the outcome of an attempt. */
    public synchronized void end(int client, int number, AttemptOutcome outcome) {
        List<Attempt> own = attempts.get(client);
        own.set(number, own.get(number).ended(outcome));
    }

    /** Returns all attempts so far, grouped by client, in the order in which each client sent them. */
    public synchronized List<Attempt> all() {
        return attempts.values().stream().flatMap(List::stream).toList();
    }

    /** Returns how many of a client's attempts have been acknowledged so far. */
    public synchronized long acknowledged(int client) {
        return attempts.getOrDefault(client, List.of()).stream()
                .filter(Attempt::isAcknowledged)
                .count();
    }

    /** Returns the number of attempts by kind and fate, as readable text. */
    public String summary() {
        Map<String, Integer> counts = new TreeMap<>();
        all().forEach(each -> counts.merge(each.kind() + " " + each.outcome().fate(), 1, Integer::sum));
        return counts.toString();
    }
}
