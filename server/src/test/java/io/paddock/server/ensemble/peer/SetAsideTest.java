package io.paddock.server.ensemble.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.Wait;
import io.paddock.server.ensemble.admission.Admission;
import io.paddock.server.ensemble.admission.ServerRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Other servers connect while this one moves its files out of the way. */
@Timeout(120)
final class SetAsideTest {
    @Test
    void aPeersStartIsRecordedOnceTheDirectoryIsBack(@TempDir Path directory) throws Exception {
        try (TestPeer peer = TestPeer.start(1, TestPeer.addresses(2), directory)) {
            Admission admission = peer.admission();
            Path own = directory.resolve("server1");
            FutureTask<Boolean> recorded = new FutureTask<>(() -> admission.recordStart(2, 7));
            Thread greeter = new Thread(recorded);

            admission.setAside(ServerRecord.Task.SET_ASIDE_ALL, () -> {
                Files.move(own, directory.resolve("damaged"));
                greeter.start();
                Wait.until(
                        "the write to wait or end",
                        () -> recorded.isDone() || greeter.getState() == Thread.State.BLOCKED);
                Files.createDirectory(own);
            });

            assertThat(recorded.get()).isTrue();
            assertThat(own.resolve("identity")).content().contains("start.2=7");
        }
    }
}
