package io.paddock.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.budget.MemoryBudget;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.ensemble.protocol.BarSession;
import io.paddock.server.request.wire.Call;
import io.paddock.server.security.auth.AccessPolicy;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.security.rules.ClientAccess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WithheldWatchesTest {
    private final MemoryBudget budget = new MemoryBudget(1 << 20);
    private final UngrantedClients all = new UngrantedClients(budget);

    private static Call.SetWatches watches(int count) {
        return new Call.SetWatches(
                0, Collections.nCopies(count, "/a"), List.of(), List.of(), List.of(), List.of(), false);
    }

    @Test
    void aStrangerThatFillsTheSharedMemoryLeavesOthersAFewWatches(@TempDir Path directory) throws Exception {
        Properties settings = new Properties();
        settings.setProperty(
                "paddock.accessRules",
                Files.writeString(directory.resolve("rules"), "sasl:a /a r").toString());
        ClientAccess stranger = new AccessControl(
                        ConfigLoader.load(new String[0], settings).config(), AccessPolicy::isSuper, () -> {})
                .of(List.of());
        WithheldWatches flooding = new WithheldWatches(all);

        while (flooding.take(watches(1), stranger).isPresent()) {
            assertThat(budget.bytes()).isLessThanOrEqualTo(budget.bytesMax() / 8);
        }

        assertThat(new WithheldWatches(all).take(watches(50), stranger)).isPresent();
        assertThat(new WithheldWatches(all).take(watches(500), stranger)).isEmpty();
        flooding.close();
        assertThat(budget.bytes()).isZero();
    }

    @Test
    void theBarOfASessionLapses() {
        all.bar(new BarSession(7, 30_000, "", List.of()), -5);

        assertThat(all.isBarred(7, 120_000)).isTrue();
        assertThat(all.isBarred(7, 360_000)).isFalse();
        assertThat(all.isBarred(8, 0)).isFalse();
    }
}
