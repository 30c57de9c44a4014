package io.paddock.cluster.faults.planted;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class PlantedBugTest {
    private static final Path REPOSITORY = Path.of("..", "..");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(PlantedBug.class)
    void eachPlantedBugAppliesToTheCurrentSources(PlantedBug bug) throws Exception {
        assertThat(ChangedServer.compile(bug, REPOSITORY, folder).classPath())
                .startsWith(folder.resolve("classes").toString());
        assertThat(folder.resolve("classes")).isNotEmptyDirectory();
    }
}
