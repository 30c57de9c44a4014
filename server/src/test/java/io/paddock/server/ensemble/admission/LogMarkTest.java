package io.paddock.server.ensemble.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogMarkTest {
    @Test
    void anOldCopyOfOnlyTheLogDirectoryCountsAsALoss(@TempDir Path data, @TempDir Path log) throws IOException {
        RecordFile file = new RecordFile(data, log, "main", 1);
        ServerRecord started = ServerRecord.EMPTY
                .with(ServerRecord.Condition.SOUND, "")
                .with(RollbackCounters.NONE.restarted(100).announcingTo(2));
        file.write(started);
        byte[] copy = Files.readAllBytes(log.resolve("mark"));
        file.write(started.with(started.counters().withRaisedMarks()));
        assertThat(file.read().loss()).isEmpty();

        Files.write(log.resolve("mark"), copy);

        assertThat(file.read().loss()).contains("its dataLogDir is older than its dataDir");
    }
}
