package io.paddock.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Checks that the manual shows the example that the build runs as a separate project. */
class ExampleTest {
    @Test
    void theManualHasTheExampleThatTheBuildRuns() throws IOException {
        String page = Files.readString(Path.of("..", "docs/start/clients.md"));
        String example = Files.readString(Path.of("src", "it", "applications", "client-tests", "CounterTest.java"));

        assertThat(page).contains(example.substring(example.indexOf("@ExtendWith")));
    }
}
