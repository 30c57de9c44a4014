package io.paddock.server.migration.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.server.migration.ZooKeeperProgram;
import io.paddock.server.storage.zookeeper.ZooKeeperExport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A script stands for ZooKeeper's Java here. The migrations of whole servers run the real one. */
class LoadProofTest {
    private static final String LOADED = "echo 'ZNode Details (count=6):'";

    @TempDir
    private Path directory;

    @BeforeEach
    void install() throws IOException {
        permit("", "rwxr-xr-x");
        for (String name : List.of("java", "zookeeper.jar", "record", "snapshot")) {
            Files.createFile(directory.resolve(name));
            permit(name, "rwxr-xr-x");
        }
    }

    @Test
    void javaGetsTheLimitsButNeitherOtherOptionsNorTheEnvironment() throws IOException {
        assertThat(prove("echo \"Error $* home=$HOME.\""))
                .contains("Not proved", "-Djute.maxbuffer=9 -XX:+UseSerialGC -Xmx49152k", "home=.")
                .doesNotContain("agent");
    }

    @Test
    void theProofDoesNotWaitForTheListOfZnodes() throws IOException {
        assertThat(prove(LOADED + "; exec yes")).startsWith("Proved").contains("5 znodes");
    }

    @ParameterizedTest
    @CsvSource({
        "Exception in thread \"main\" java.io.IOException: no parent\\n at FileSnap.deserialize(), no parent",
        "ZNode Details (count=5):, 4 of 5 znodes"
    })
    void aFailureToLoadRejectsTheRollback(String output, String message) {
        assertThatThrownBy(() -> prove("printf '" + output + "'")).hasMessageContaining(message);
    }

    @Test
    void aLackOfHeapRejectsTheRollbackWhateverJavaPrints() {
        assertThatThrownBy(() -> prove("case $* in *+ExitOnOutOfMemoryError*) echo Kein Speicher; exit 3; esac"))
                .hasMessageContaining("Add -Xmx128m");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "java", "zookeeper.jar", "record"})
    void nothingRunsThatOtherUsersCanChange(String name) throws IOException {
        permit(name, "rwxrwxr-x");

        assertThat(prove(LOADED)).startsWith("Not proved").contains("another user can change");
    }

    @ParameterizedTest
    @CsvSource({
        "'', (Error 4711 65534)",
        "record, (Error 4711 65534)",
        "java, another user",
        "zookeeper.jar, another user"
    })
    void aFileOfAnotherUserNeverRunsAsRoot(String name, String result) throws IOException {
        assumeTrue(ZooKeeperUser.current() == ZooKeeperUser.ROOT, "only root can act as another user");
        Files.setAttribute(directory.resolve(name), "unix:uid", 4711);

        assertThat(prove("cat /dev/stdin && echo Error $(id -u) $(id -G)")).contains(result);
    }

    private void permit(String name, String mode) throws IOException {
        Files.setPosixFilePermissions(directory.resolve(name), PosixFilePermissions.fromString(mode));
    }

    private String prove(String script) throws IOException {
        Path java = Files.writeString(directory.resolve("java"), "#!/bin/sh\n" + script + "\n");
        ZooKeeperProfile profile = new ZooKeeperProfile(
                ZooKeeperUser.parse("0"),
                "3.9.5",
                List.of("-Xmx64m", "-javaagent:a.jar", "-XX:+UseSerialGC", "-Djute.maxbuffer=9"),
                "",
                RecordedOptions.NONE,
                new ZooKeeperProgram(java.toString(), List.of(directory.resolve("zookeeper.jar"))));
        return new LoadProof(profile, directory.resolve("record"), new ZooKeeperExport.Size(5, 50, "/a", 9, ""))
                .run(() -> directory.resolve("snapshot"));
    }
}
