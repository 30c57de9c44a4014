package io.paddock.cluster.faults.planted;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.faults.SoakMain;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class PlantedBugTest {
    private static final Path REPOSITORY = Path.of("..", "..");

    /**
     * The first of the successive seeds of a search. With the faults of any bug, both waves of its round aim a fault at
     * the leader, and those of the next seed complete the kinds.
     */
    private static final long SEED = Long.getLong("paddock.seed", 3);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(PlantedBug.class)
    void eachPlantedBugAppliesToTheCurrentSources(PlantedBug bug) throws Exception {
        assertThat(ChangedServer.compile(bug, REPOSITORY, folder).classPath())
                .startsWith(folder.resolve("classes").toString());
        assertThat(folder.resolve("classes")).isNotEmptyDirectory();
    }

    @ParameterizedTest
    @EnumSource(PlantedBug.class)
    @Tag("release")
    void theSoakFindsTheBug(PlantedBug bug) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);

        int status = SoakMain.run(
                List.of(
                        "--home",
                        REPOSITORY.toString(),
                        "--planted",
                        "--bugs",
                        bug.title(),
                        "--seed",
                        Long.toString(SEED)),
                out,
                out);

        assertThat(output.toString(StandardCharsets.UTF_8)).contains("  found by ");
        assertThat(status).isZero();
    }
}
