package io.paddock.cluster.checker;

import io.paddock.cluster.history.Attempt;
import io.paddock.cluster.history.Fate;
import io.paddock.cluster.history.WriteKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Compares a history with the final state. Every acknowledged write must be present exactly once, and the writes of
 * each client must take effect in the order of its requests. No write may take effect twice, and no sequence number may
 * be used twice. Owned by one thread; used once.
 */
public final class HistoryChecker {
    private static final int SEQUENCE_DIGITS = 10;

    private final List<Attempt> attempts;
    private final FinalState state;
    private final List<String> broken = new ArrayList<>();
    private final Set<Attempt> lost = new HashSet<>();

    private HistoryChecker(List<Attempt> attempts, FinalState state) {
        this.attempts = attempts;
        this.state = state;
    }

    /**
     * Returns a description of each broken rule; empty if there is none.
     *
     * @param attempts all attempts, grouped by client, in the order in which each client sent them
     * @param state the final state
     * @param sequenceParent the parent of all {@link WriteKind#SEQUENCE} znodes, which has no other children
     */
    public static List<String> check(List<Attempt> attempts, FinalState state, String sequenceParent) {
        return List.copyOf(run(attempts, state, sequenceParent).broken);
    }

    /** Returns the acknowledged writes that {@link #check} finds missing or overwritten. */
    public static Set<Attempt> lostWrites(List<Attempt> attempts, FinalState state, String sequenceParent) {
        return Set.copyOf(run(attempts, state, sequenceParent).lost);
    }

    private static HistoryChecker run(List<Attempt> attempts, FinalState state, String sequenceParent) {
        HistoryChecker checker = new HistoryChecker(List.copyOf(attempts), state);
        checker.checkOrderOfEachClient();
        checker.checkOrderInTime();
        checker.byPath(WriteKind.REGISTER).forEach(checker::checkVersions);
        checker.byPath(WriteKind.PAIR).forEach(checker::checkVersions);
        checker.byPath(WriteKind.COUNTER).forEach(checker::checkVersions);
        checker.checkSequence(sequenceParent);
        checker.checkEphemerals();
        return checker;
    }

    /** Checks that the acknowledged writes of each client took effect in the order of its requests. */
    private void checkOrderOfEachClient() {
        Map<Integer, Attempt> last = new HashMap<>();
        for (Attempt attempt : attempts) {
            if (!attempt.isAcknowledged() || attempt.outcome().zxid() == 0) {
                continue;
            }
            Attempt before = last.put(attempt.client(), attempt);
            if (before != null && before.outcome().zxid() >= attempt.outcome().zxid()) {
                broken.add("writes took effect out of the client's order: " + before + " and then " + attempt);
            }
        }
    }

    /**
     * Checks that a write that was answered before another write was sent also took effect first, whichever clients
     * sent them.
     */
    private void checkOrderInTime() {
        List<Attempt> known = attempts.stream()
                .filter(Attempt::isAcknowledged)
                .filter(attempt -> attempt.outcome().zxid() != 0)
                .sorted(Comparator.comparingLong(Attempt::calledNanos))
                .toList();
        PriorityQueue<Attempt> pending = new PriorityQueue<>(
                Comparator.comparingLong(attempt -> attempt.outcome().answeredNanos()));
        Optional<Attempt> latest = Optional.empty();
        for (Attempt attempt : known) {
            while (!pending.isEmpty() && pending.peek().outcome().answeredNanos() < attempt.calledNanos()) {
                Attempt answered = pending.remove();
                if (latest.isEmpty()
                        || latest.get().outcome().zxid() < answered.outcome().zxid()) {
                    latest = Optional.of(answered);
                }
            }
            if (latest.isPresent()
                    && latest.get().outcome().zxid() >= attempt.outcome().zxid()) {
                broken.add("a write took effect before one that was acknowledged earlier: " + attempt + " before "
                        + latest.get());
            }
            pending.add(attempt);
        }
    }

    private Map<String, List<Attempt>> byPath(WriteKind kind) {
        Map<String, List<Attempt>> byPath = new TreeMap<>();
        attempts.stream()
                .filter(attempt -> attempt.kind() == kind)
                .forEach(attempt -> byPath.computeIfAbsent(attempt.path(), _ -> new ArrayList<>())
                        .add(attempt));
        return byPath;
    }

    /** Checks that exactly one write created each version of a znode, and that it expected the previous version. */
    private void checkVersions(String path, List<Attempt> writes) {
        Optional<FinalNode> found = state.node(path);
        if (found.isEmpty()) {
            broken.add("a znode is missing: " + path);
            return;
        }
        Map<Integer, Attempt> makers = new HashMap<>();
        for (Attempt write : writes) {
            if (write.isAcknowledged()) {
                checkAcknowledgedVersion(write, found.get(), makers);
            }
        }
        Set<Integer> expectedVersions = writes.stream()
                .filter(Attempt::mayBeDone)
                .map(Attempt::expectedVersion)
                .collect(Collectors.toSet());
        for (int version = 1; version <= found.get().version(); version++) {
            if (!expectedVersions.contains(version - 1)) {
                broken.add("no client wrote version " + version + " of " + path);
            }
        }
        checkLastVersion(
                found.get(), writes, Optional.ofNullable(makers.get(found.get().version())));
    }

    private void checkAcknowledgedVersion(Attempt write, FinalNode node, Map<Integer, Attempt> makers) {
        int version = write.expectedVersion() + 1;
        if (write.outcome().version() != version) {
            broken.add("a write took effect on another version than it expected: " + write);
        }
        Attempt other = makers.put(version, write);
        if (other != null) {
            lost.add(other);
            broken.add("two writes produced the same version: " + other + " and " + write);
        }
        if (version > node.version()) {
            lost.add(write);
            broken.add("an acknowledged write is lost: " + write + ", found " + node);
        }
    }

    private void checkLastVersion(FinalNode node, List<Attempt> writes, Optional<Attempt> acknowledged) {
        boolean isAnyOnes = node.version() == 0
                || writes.stream()
                        .anyMatch(write -> write.mayBeDone()
                                && write.expectedVersion() == node.version() - 1
                                && write.value().equals(node.value()));
        if (!isAnyOnes) {
            broken.add("no client wrote the final value: " + node);
        }
        if (acknowledged.isPresent()
                && (!acknowledged.get().value().equals(node.value())
                        || acknowledged.get().outcome().zxid() != node.mzxid())) {
            broken.add(
                    "the final value differs from the acknowledged write: " + acknowledged.get() + ", found " + node);
        }
    }

    private void checkSequence(String parent) {
        Map<String, FinalNode> byValue = new HashMap<>();
        Map<Long, FinalNode> byNumber = new TreeMap<>();
        List<FinalNode> children = state.children(parent);
        for (FinalNode node : children) {
            FinalNode same = byValue.put(node.value(), node);
            if (same != null) {
                broken.add("one create took effect twice: " + same + " and " + node);
            }
            FinalNode sameNumber = byNumber.put(number(node.path()), node);
            if (sameNumber != null) {
                broken.add("one sequence number was assigned twice: " + sameNumber + " and " + node);
            }
        }
        for (long number = 0; number < children.size(); number++) {
            if (!byNumber.containsKey(number)) {
                broken.add(String.format(Locale.ROOT, "no node of %s has the sequence number %d", parent, number));
            }
        }
        checkSequenceAttempts(byValue);
    }

    private void checkSequenceAttempts(Map<String, FinalNode> byValue) {
        Map<String, FinalNode> unclaimed = new TreeMap<>(byValue);
        Map<Integer, FinalNode> last = new HashMap<>();
        for (Attempt attempt : attempts) {
            if (attempt.kind() != WriteKind.SEQUENCE) {
                continue;
            }
            FinalNode node = byValue.get(attempt.value());
            if (node == null) {
                if (attempt.isAcknowledged()) {
                    lost.add(attempt);
                    broken.add("an acknowledged write is lost: " + attempt);
                }
                continue;
            }
            unclaimed.remove(attempt.value());
            checkSequenceNode(attempt, node);
            FinalNode before = last.put(attempt.client(), node);
            if (before != null && (before.czxid() >= node.czxid() || number(before.path()) >= number(node.path()))) {
                broken.add("znodes were created out of the client's order: " + before + " and then " + node);
            }
        }
        unclaimed.values().forEach(node -> broken.add("no client created this znode: " + node));
    }

    private void checkSequenceNode(Attempt attempt, FinalNode node) {
        if (!attempt.mayBeDone()) {
            broken.add("a refused write took effect: " + attempt + ", found " + node);
        }
        boolean isAsAnswered = node.path().equals(attempt.outcome().path())
                && node.czxid() == attempt.outcome().zxid();
        if (attempt.isAcknowledged() && !isAsAnswered) {
            broken.add("the reply named another znode: " + attempt + ", found " + node);
        }
    }

    private static long number(String path) {
        return Long.parseLong(path.substring(path.length() - SEQUENCE_DIGITS));
    }

    private void checkEphemerals() {
        Map<String, Attempt> removals = new HashMap<>();
        attempts.stream()
                .filter(attempt -> attempt.kind() == WriteKind.REMOVAL && attempt.mayBeDone())
                .forEach(attempt ->
                        removals.merge(attempt.path(), attempt, (one, other) -> one.isAcknowledged() ? one : other));
        for (Attempt attempt : attempts) {
            if (attempt.kind() == WriteKind.EPHEMERAL) {
                checkEphemeral(attempt, Optional.ofNullable(removals.get(attempt.path())));
            }
        }
    }

    private void checkEphemeral(Attempt attempt, Optional<Attempt> removal) {
        Optional<FinalNode> node = state.node(attempt.path());
        Optional<Long> session = Optional.ofNullable(state.sessions().get(attempt.client()));
        boolean isMissing = attempt.isAcknowledged() && removal.isEmpty() && session.isPresent() && node.isEmpty();
        if (isMissing) {
            lost.add(attempt);
            broken.add("an acknowledged ephemeral is lost although its session is alive: " + attempt);
        }
        if (node.isPresent() && removal.filter(Attempt::isAcknowledged).isPresent()) {
            broken.add("a deleted znode still exists: " + node.get() + " after " + removal.get());
        }
        if (node.isPresent() && attempt.outcome().fate() == Fate.REFUSED) {
            broken.add("a refused write took effect: " + attempt);
        }
        if (node.isPresent() && !Optional.of(node.get().ephemeralOwner()).equals(session)) {
            broken.add("an ephemeral does not belong to its client's session " + session + ": " + node.get());
        }
    }
}
