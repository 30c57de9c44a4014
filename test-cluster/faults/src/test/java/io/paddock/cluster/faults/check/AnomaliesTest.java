package io.paddock.cluster.faults.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.faults.check.RegisterOperation.Kind;
import io.paddock.cluster.history.Fate;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("short")
final class AnomaliesTest {
    @Test
    void aReadIsStaleOnlyIfItWasSentAfterTheReplyToANewerWrite() {
        RegisterOperation write = operation(Kind.WRITE, 10, 1, 101);
        RegisterOperation concurrent = operation(Kind.READ, 12, 0, 100);
        RegisterOperation stale = operation(Kind.READ, 20, 0, 100);
        RegisterOperation current = operation(Kind.READ, 20, 1, 101);

        assertThat(Anomalies.staleReads(List.of(write, concurrent, stale, current)))
                .containsExactly(stale);
    }

    @Test
    void allWritesAfterTheVersionToWhichARegisterReturnedAreLost() {
        List<RegisterOperation> writes = List.of(
                operation(Kind.WRITE, 10, 1, 101),
                operation(Kind.WRITE, 20, 2, 102),
                operation(Kind.WRITE, 30, 3, 103),
                operation(Kind.WRITE, 40, 2, 201));

        assertThat(Anomalies.lostWrites(writes)).isEqualTo(writes.subList(1, 3));
    }

    private static RegisterOperation operation(Kind kind, long called, int version, long zxid) {
        return new RegisterOperation(
                0, kind, -1, called, called + 5, Fate.ACKNOWLEDGED, List.of(new Seen("/r", "v" + zxid, version, zxid)));
    }
}
