package io.paddock.server.storage;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DirectoryCheckTest {
    private static final int CHECKS = 50;
    private static final int FILES = 200;

    /** A restart checks the directory of a server that still runs. */
    @Test
    void filesMayDisappearDuringTheCheck(@TempDir Path directory) throws Exception {
        Path checkpoints = Files.createDirectory(directory.resolve("checkpoints"));
        AtomicBoolean isDone = new AtomicBoolean();
        FutureTask<Void> server = new FutureTask<>(() -> {
            for (int i = 0; !isDone.get(); i++) {
                Files.createDirectory(checkpoints.resolve("c" + i));
                Files.deleteIfExists(checkpoints.resolve("c" + (i - FILES)));
            }
            return null;
        });
        new Thread(server).start();

        try {
            for (int i = 0; i < CHECKS; i++) {
                assertThatCode(() -> DirectoryCheck.run(directory)).doesNotThrowAnyException();
            }
        } finally {
            isDone.set(true);
            server.get();
        }
    }
}
