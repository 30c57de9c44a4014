package io.paddock.cluster.faults.check;

import io.paddock.cluster.history.Fate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * Checks that registers are linearizable, that sessions see no older state than before, and that transactions are atomic.
 * Owned by one thread; used once.
 */
public final class RegisterChecker {
    private final Collection<Seen> before;
    private final List<RegisterOperation> operations;
    private final Timeline timeline;
    private final List<String> violations = new ArrayList<>();

    private RegisterChecker(Collection<Seen> before, List<RegisterOperation> operations) {
        this.before = before;
        this.operations = operations;
        this.timeline = Timeline.of(before, operations);
    }

    /**
     * The result of a check.
     *
     * @param violations a description of each violation
     * @param timeline all versions that the requests showed
     */
    public record Result(List<String> violations, Timeline timeline) {}

    /**
     * Checks the requests of all clients.
     *
     * @param before the state of each register before the first request
     * @param operations the requests; those of one client in the order in which it sent them
     */
    public static Result check(Collection<Seen> before, List<RegisterOperation> operations) {
        RegisterChecker checker = new RegisterChecker(List.copyOf(before), List.copyOf(operations));
        checker.checkVersions();
        checker.checkWriters();
        checker.checkCounts();
        checker.checkOrder();
        checker.checkAtomicReads();
        checker.checkRefusals();
        return new Result(List.copyOf(checker.violations), checker.timeline);
    }

    /** Each version has one value and one zxid, and zxids grow with the versions. */
    private void checkVersions() {
        Map<String, Seen> byVersion = new HashMap<>();
        operations.stream()
                .filter(RegisterOperation::isAcknowledged)
                .flatMap(operation -> operation.seen().stream())
                .forEach(seen -> {
                    Seen other = byVersion.putIfAbsent(seen.path() + " " + seen.version(), seen);
                    if (other != null && !other.equals(seen)) {
                        violations.add("one version has two states, so a write was lost: " + other + " and " + seen);
                    }
                });
        Seen last = new Seen("", "", -1, 0);
        for (Seen seen : timeline.all()) {
            if (seen.path().equals(last.path()) && seen.version() <= last.version()) {
                violations.add("a later transaction has a lower version: " + last + " and then " + seen);
            }
            last = seen;
        }
        for (RegisterOperation write : operations) {
            if (write.isAcknowledged()
                    && write.expectedVersion() >= 0
                    && write.seen().get(0).version() != write.expectedVersion() + 1) {
                violations.add("a write took effect on another version than it expected: " + write);
            }
        }
    }

    /** Each value was written by a client, and only once. */
    private void checkWriters() {
        Set<String> written = new HashSet<>();
        before.forEach(seen -> written.add(seen.path() + " " + seen.value()));
        for (RegisterOperation write : operations) {
            if (write.kind() == RegisterOperation.Kind.WRITE && write.fate() != Fate.REFUSED) {
                write.seen().forEach(seen -> written.add(seen.path() + " " + seen.value()));
            }
        }
        Map<String, Seen> byValue = new HashMap<>();
        for (Seen seen : timeline.all()) {
            String key = seen.path() + " " + seen.value();
            Seen other = byValue.put(key, seen);
            if (other != null) {
                violations.add("one write took effect twice: " + other + " and " + seen);
            }
            if (!written.contains(key)) {
                violations.add("a register has a value that no client wrote: " + seen);
            }
        }
    }

    /** A register does not change more often than clients wrote it. */
    private void checkCounts() {
        Map<String, Integer> possible = new HashMap<>();
        before.forEach(seen -> possible.merge(seen.path(), seen.version(), Integer::sum));
        operations.stream()
                .filter(operation ->
                        operation.kind() == RegisterOperation.Kind.WRITE && operation.fate() != Fate.REFUSED)
                .flatMap(write -> write.seen().stream())
                .forEach(seen -> possible.merge(seen.path(), 1, Integer::sum));
        for (Seen seen : timeline.newest()) {
            int highest = possible.getOrDefault(seen.path(), 0);
            if (seen.version() > highest) {
                violations.add("a register changed more often than clients wrote it: " + seen
                        + ", expected at most version " + highest);
            }
        }
    }

    /**
     * A write takes effect after every transaction that a client knew when the write was sent. A read after a sync shows
     * all of them, and any read shows at least what its own client knew.
     */
    private void checkOrder() {
        List<RegisterOperation> byCall = operations.stream()
                .filter(RegisterOperation::isAcknowledged)
                .sorted(Comparator.comparingLong(RegisterOperation::calledNanos))
                .toList();
        PriorityQueue<RegisterOperation> pending =
                new PriorityQueue<>(Comparator.comparingLong(RegisterOperation::answeredNanos));
        Map<Integer, Long> ownZxids = new HashMap<>();
        long knownZxid = 0;
        for (RegisterOperation operation : byCall) {
            while (!pending.isEmpty() && pending.peek().answeredNanos() < operation.calledNanos()) {
                knownZxid = Math.max(knownZxid, pending.remove().newestZxid());
            }
            long ownZxid = ownZxids.getOrDefault(operation.client(), 0L);
            switch (operation.kind()) {
                case WRITE -> checkWrite(operation, Math.max(knownZxid, ownZxid));
                case READ -> checkRead(operation, ownZxid, "a client saw an older state than before");
                case SYNCED_READ ->
                    checkRead(
                            operation,
                            Math.max(knownZxid, ownZxid),
                            "a read after a sync did not return an acknowledged write");
            }
            ownZxids.put(operation.client(), Math.max(ownZxid, operation.newestZxid()));
            pending.add(operation);
        }
    }

    private void checkWrite(RegisterOperation write, long knownZxid) {
        if (write.newestZxid() <= knownZxid) {
            violations.add("a write took effect before transaction 0x" + Long.toHexString(knownZxid)
                    + ", which a client knew earlier: " + write);
        }
    }

    private void checkRead(RegisterOperation read, long knownZxid, String violation) {
        for (Seen seen : read.seen()) {
            timeline.at(seen.path(), knownZxid)
                    .filter(known -> known.zxid() > seen.zxid())
                    .ifPresent(known -> violations.add(violation + ": " + read + " instead of " + known));
        }
    }

    /** A request that reads several registers returns them as of one moment. */
    private void checkAtomicReads() {
        for (RegisterOperation read : operations) {
            if (read.kind() != RegisterOperation.Kind.WRITE && read.isAcknowledged()) {
                checkRead(read, read.newestZxid(), "a client saw a part of a transaction");
            }
        }
    }

    /** No write is refused for its version while the register has that version. */
    private void checkRefusals() {
        Map<String, Long> lastCalls = new HashMap<>();
        Map<String, Long> firstAnswers = new HashMap<>();
        for (RegisterOperation operation : operations) {
            if (operation.isAcknowledged()) {
                for (Seen seen : operation.seen()) {
                    String version = seen.path() + " " + seen.version();
                    if (operation.kind() == RegisterOperation.Kind.SYNCED_READ) {
                        lastCalls.merge(version, operation.calledNanos(), Math::max);
                    }
                    firstAnswers.merge(version, operation.answeredNanos(), Math::min);
                }
            }
        }
        for (RegisterOperation write : operations) {
            if (write.fate() == Fate.REFUSED && write.expectedVersion() >= 0) {
                String version = write.seen().get(0).path() + " " + write.expectedVersion();
                if (firstAnswers.getOrDefault(version, Long.MAX_VALUE) < write.calledNanos()
                        && lastCalls.getOrDefault(version, Long.MIN_VALUE) > write.answeredNanos()) {
                    violations.add("a write was refused although the register had the expected version: " + write);
                }
            }
        }
    }
}
