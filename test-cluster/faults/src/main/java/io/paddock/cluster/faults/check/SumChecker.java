package io.paddock.cluster.faults.check;

import java.util.List;

/** Checks that accounts always have the same sum, because transactions only move amounts between them. */
public final class SumChecker {
    private SumChecker() {}

    /** Returns a description of each read of all these accounts that has another sum. */
    public static List<String> check(List<RegisterOperation> operations, List<String> accounts, int total) {
        return operations.stream()
                .filter(operation -> operation.kind() != RegisterOperation.Kind.WRITE && operation.isAcknowledged())
                .filter(read -> read.seen().stream().map(Seen::path).toList().equals(accounts))
                .filter(read -> read.seen().stream().mapToInt(Seen::amount).sum() != total)
                .map(read -> "the accounts do not have the sum " + total + ": " + read)
                .toList();
    }
}
