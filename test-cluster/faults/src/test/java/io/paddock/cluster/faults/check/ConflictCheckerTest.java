package io.paddock.cluster.faults.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConflictCheckerTest {
    @ParameterizedTest
    @CsvSource({"-1, 228, 1", "-1, 231, 1", "-1, 232, 0", "228, 228, 0"})
    void onlyACommittedEntryAfterTheSnapshotIsAConflict(long snapshot, long missing, int conflicts) {
        String messages = """
                INFO 2@group-9E: Failed appendEntries as the first entry (index 230) already exists (snapshotIndex: %d, commitIndex: 231)
                INFO 2@group-9E: appendEntries* reply 3<-2#45:FAIL-t3,INCONSISTENCY,nextIndex=232,followerCommit=231,matchIndex=-1
                INFO 2@group-9E: Failed appendEntries, previous log entry (t:3, i:%d) not found
                """.formatted(snapshot, missing);

        assertThat(ConflictChecker.check(2, messages)).hasSize(conflicts);
    }
}
