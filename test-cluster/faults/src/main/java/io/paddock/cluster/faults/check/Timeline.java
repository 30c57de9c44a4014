package io.paddock.cluster.faults.check;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** All known versions of each register, by zxid. Immutable for its users. */
public final class Timeline {
    private final Map<String, NavigableMap<Long, Seen>> byPath = new TreeMap<>();

    /** Collects all versions that acknowledged requests showed. */
    static Timeline of(Collection<Seen> before, List<RegisterOperation> operations) {
        Timeline timeline = new Timeline();
        before.forEach(timeline::add);
        operations.stream()
                .filter(RegisterOperation::isAcknowledged)
                .flatMap(operation -> operation.seen().stream())
                .forEach(timeline::add);
        return timeline;
    }

    private void add(Seen seen) {
        byPath.computeIfAbsent(seen.path(), _ -> new TreeMap<>()).putIfAbsent(seen.zxid(), seen);
    }

    /** Returns the newest known state of a register at this zxid. */
    Optional<Seen> at(String path, long zxid) {
        return Optional.ofNullable(byPath.getOrDefault(path, new TreeMap<>()).floorEntry(zxid))
                .map(Map.Entry::getValue);
    }

    /** Returns all known states of all registers, ordered by register and zxid. */
    public List<Seen> all() {
        return byPath.values().stream()
                .flatMap(states -> states.values().stream())
                .toList();
    }

    /** Returns the newest known state of each register. */
    public List<Seen> newest() {
        return byPath.values().stream()
                .map(states -> states.lastEntry().getValue())
                .toList();
    }
}
