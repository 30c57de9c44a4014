package io.paddock.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LoggedDamageTest {
    @ParameterizedTest
    @CsvSource({
        "the servers hold different states after log entry 1102, wipe, replicas",
        "servers [2] differ from the majority after log entry 7, wipe, replicas",
        "the store of this server is damaged: its records have the digest 1 instead of 2, restart, replicas",
        "the snapshot is damaged: its records have the digest 1 instead of 2, restart, replicas",
        "this server has lost its data, restart, durability"
    })
    void unexplainedDamageIsReportedOnce(String message, String fault, String check) {
        assertThat(LoggedDamage.find(3, "started\n" + (message + "\n").repeat(2), FaultKind.kinds(fault)))
                .containsExactly(new Violation(check, "server 3: " + message));
    }

    @Test
    void aFaultThatDamagesFilesExplainsCorruptionAndLoss() {
        String messages = "the store of this server is damaged\nthis server has lost its data\n";

        assertThat(LoggedDamage.find(3, messages, FaultKind.kinds("restart,damage")))
                .isEmpty();
    }
}
