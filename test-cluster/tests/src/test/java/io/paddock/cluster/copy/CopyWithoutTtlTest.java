package io.paddock.cluster.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.shell.EmbeddedShell;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Servers with default settings have no TTL znodes. */
final class CopyWithoutTtlTest {
    @ParameterizedTest
    @EnumSource(names = {"PADDOCK", "ZOOKEEPER"})
    void anApplyNamesTheTtlThatTheServerCannotKeep(ServerKind kind, @TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("c.yaml"), "lease: {$ttl: 60000}\nlocks: {$container: true}");
        try (LocalEnsemble ensemble =
                LocalEnsemble.start(EnsembleSettings.of(kind, 1).embedded())) {
            EmbeddedShell shell = new EmbeddedShell(ensemble.connectString(), AwkwardTrees.LOGIN);

            String apply = "apply " + file + " --root /app --yes --no-backup";
            assertThat(shell.run(status -> status == 1, "-c", apply)).contains("--allow-persistent");

            String printed = shell.run("-c", apply + " --allow-persistent; ls /app");

            assertThat(printed)
                    .contains("/app/lease becomes persistent", "lease, locks]")
                    .containsOnlyOnce("Warning");
        }
    }
}
