package io.paddock.server.ensemble.replica;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.budget.MemoryBudget;
import io.paddock.machine.StateBuilder;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.storage.DataDirectory;
import io.paddock.session.Owner;
import io.paddock.session.Session;
import io.paddock.store.StateStore;
import io.paddock.tree.Bytes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateOpenerTest {

    @TempDir
    Path directory;

    @Test
    void aStoreWhoseSessionsAreDamagedDoesNotStayLocked() throws Exception {
        Properties settings = new Properties();
        settings.setProperty("zookeeper.dataDir", directory.toString());
        settings.setProperty("zookeeper.clientPort", "0");
        StateOpener opener = new StateOpener(
                ConfigLoader.load(new String[0], settings).config().storage(),
                new ServerStatistics(),
                new MemoryBudget(1 << 20),
                (reason, cause) -> {});
        DataDirectory data = new DataDirectory(directory, directory);
        try (StateStore store = opener.open(data.store(1))) {
            Random random = new Random(1);
            for (int id = 1; id <= 5_000; id++) {
                byte[] password = new byte[16];
                random.nextBytes(password);
                store.publishSession(new Session(id, Bytes.of(password), 1_000, new Owner(1, id)));
            }
            new StateBuilder(store, 1, 1).finish(1, 0);
        }
        try (Stream<Path> files = Files.list(data.store(1))) {
            Path table = files.filter(file -> file.toString().endsWith(".sst"))
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
            byte[] bytes = Files.readAllBytes(table);
            bytes[bytes.length / 2] ^= 1;
            Files.write(table, bytes);
        }

        assertThatThrownBy(() -> opener.open(data)).hasMessageContainingAll("cannot scan", "checksum mismatch");

        opener.open(data.store(1)).close();
    }
}
