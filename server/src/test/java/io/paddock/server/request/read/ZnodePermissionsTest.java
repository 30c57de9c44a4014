package io.paddock.server.request.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.budget.MemoryBudget;
import io.paddock.cluster.time.Deadline;
import io.paddock.machine.CoordinationMachine;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.security.auth.AccessPolicy;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.store.ReadView;
import io.paddock.store.StateStore;
import io.paddock.store.StoreSettings;
import io.paddock.store.WriteBehindStore;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class ZnodePermissionsTest {
    private static final int READERS = 3 * ZnodePermissions.LOADS_MAX;

    private final Semaphore disk = new Semaphore(0);

    @Test
    void aSlowDiskOccupiesOnlyAFewThreads(@TempDir Path directory) throws Exception {
        try (StateStore store = WriteBehindStore.open(directory, StoreSettings.DEFAULT, cause -> {
            throw new AssertionError(cause);
        })) {
            ZnodePermissions permissions = new ZnodePermissions(
                    new PublishedState(stalled(store), CoordinationMachine.open(store), new MemoryBudget(1 << 20)),
                    new AccessControl(
                            ConfigLoader.load(new String[0], new Properties()).config(),
                            AccessPolicy::isSuper,
                            () -> {}));
            List<Thread> readers = new ArrayList<>();
            try {
                for (int i = 0; i < READERS; i++) {
                    String path = "/cold" + i;
                    Thread reader = Thread.ofPlatform().start(() -> permissions.stat(path));
                    readers.add(reader);
                    int loads = Math.min(readers.size(), ZnodePermissions.LOADS_MAX);
                    Deadline.in(Duration.ofMinutes(2))
                            .await(
                                    "the reader waits",
                                    () -> reader.getState() == Thread.State.WAITING && disk.getQueueLength() >= loads);
                }

                assertThat(disk.getQueueLength()).isEqualTo(ZnodePermissions.LOADS_MAX);
            } finally {
                disk.release();
                for (Thread reader : readers) {
                    reader.join();
                }
            }
        }
    }

    /** Returns a store without a cache, whose loads wait until {@link #disk} has a permit. */
    private StateStore stalled(StateStore store) {
        return (StateStore) Proxy.newProxyInstance(
                StateStore.class.getClassLoader(), new Class<?>[] {StateStore.class}, (_, method, arguments) -> {
                    if (method.getName().equals("view") && arguments == null) {
                        return Proxy.newProxyInstance(
                                ReadView.class.getClassLoader(),
                                new Class<?>[] {ReadView.class},
                                (_, _, _) -> Optional.empty());
                    }
                    if (method.getName().equals("load")) {
                        disk.acquire();
                        disk.release();
                    }
                    return method.invoke(store, arguments);
                });
    }
}
