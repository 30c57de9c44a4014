package io.paddock.raft.adversary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class LimitTest {

    private static final Path ROOT = Path.of("..", "..");

    @ParameterizedTest
    @EnumSource(Limit.class)
    void theSpecificationStatesEachLimit(Limit limit) throws IOException {
        assertThat(Files.readString(ROOT.resolve("docs/internals/admission.md")))
                .contains("- **" + limit.title());
    }

    @ParameterizedTest
    @EnumSource(Limit.class)
    void theReadmeListsExactlyThePropertiesThatEachLimitExcuses(Limit limit) throws IOException {
        String excused = limit.excused().stream()
                .sorted()
                .map(property -> "`" + property + "`")
                .collect(Collectors.joining(", "));

        assertThat(Files.readAllLines(ROOT.resolve("raft/README.md")))
                .contains("| " + limit.title() + " | " + excused + " |");
    }

    @ParameterizedTest
    @EnumSource(Limit.class)
    void noLimitExcusesAnUncaughtException(Limit limit) {
        assertThat(limit.excused()).doesNotContain(Property.NO_UNCAUGHT_EXCEPTION);
    }
}
