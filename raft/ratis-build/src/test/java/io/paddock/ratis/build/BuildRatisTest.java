package io.paddock.ratis.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BuildRatisTest {

    private static final String CLASS = "server.impl.RoleInfo";
    private static final String DIGEST = "0a6b816432bc3b87e215e7546619a3c81e2b0366402d2094049cf37930de84c7";

    @TempDir
    private Path directory;

    private void build(String... lines) throws IOException {
        Path changes = Files.write(directory.resolve("changes.txt"), List.of(lines));
        BuildRatis.main(
                new String[] {changes.toString(), directory.resolve("classes").toString()});
    }

    @Test
    void theBuildNamesAClassThatUpstreamChangedAndOurChangesToIt() {
        assertThatThrownBy(() -> build("open " + CLASS + " 0", "  wrap isLeaderReady server.impl.Ours"))
                .hasMessageContaining("org.apache.ratis." + CLASS + " " + DIGEST)
                .hasMessageContaining("isLeaderReady");
    }

    @Test
    void theBuildNamesAChangedClassThatOurChangeReliesOn() {
        assertThatThrownBy(() -> build("check " + CLASS + " 0")).hasMessageContaining(CLASS);
    }

    @Test
    void theBuildRefusesToWrapAMissingMethod() {
        assertThatThrownBy(() ->
                        build("root " + CLASS, "open " + CLASS + " " + DIGEST, "  wrap isLeaderRead server.impl.Ours"))
                .hasMessageContaining("isLeaderRead");
    }

    @Test
    void theBuildRefusesToReplaceAMissingCall() {
        assertThatThrownBy(() -> build(
                        "root " + CLASS,
                        "open " + CLASS + " " + DIGEST,
                        "  call java.lang.System.exit server.Ours.exit"))
                .hasMessageContaining("java/lang/System/exit");
    }

    @Test
    void theBuildRefusesToChangeAnUnusedClass() {
        assertThatThrownBy(() -> build("open " + CLASS + " " + DIGEST)).hasMessageContaining(CLASS);
    }

    @Test
    void theBuildWritesTheClassesThatARootNeeds() throws IOException {
        build("root util.Preconditions");

        assertThat(directory.resolve("classes/io/paddock/ratis/util/Preconditions.class"))
                .exists();
    }
}
