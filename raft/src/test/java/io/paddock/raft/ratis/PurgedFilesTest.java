package io.paddock.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PurgedFilesTest {

    @TempDir
    private Path directory;

    @Test
    void aFileThatCannotBeOpenedDoesNotFailTheSnapshot() throws Exception {
        Path loop = directory.resolve("log_0-9");
        Files.createSymbolicLink(loop, loop);

        assertThatCode(() -> PurgedFiles.hold(directory).release(9)).doesNotThrowAnyException();
    }

    @Test
    void theWaitEndsWhenThePurgedFilesAreDeleted() throws Exception {
        Path purged = Files.createFile(directory.resolve("log_0-9"));
        PurgedFiles files = PurgedFiles.hold(directory);
        FutureTask<Void> release = new FutureTask<>(() -> {
            files.release(9);
            return null;
        });
        Thread releasing = new Thread(release);
        releasing.start();

        while (releasing.getState() != Thread.State.TIMED_WAITING) {
            assertThat(release.isDone()).isFalse();
            Thread.onSpinWait();
        }
        Files.delete(purged);

        release.get();
    }
}
