package io.paddock.server.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** macOS has Bash 3.2 and BSD's tools, and no check runs there. */
final class PortableScriptsTest {
    private static final Pattern NEWER_BASH = Pattern.compile(
            "source <\\(|\\b(mapfile|readarray|coproc|BASHPID|wait -n)\\b|(declare|local) -[Agn]|\\|&|&>>|;;&"
                    + "|\\$\\{\\w+(,|\\^|@[A-Z]|\\[-1])|\\[ -v ");
    private static final Pattern GNU_TOOL =
            Pattern.compile("\\b(sed -i|stat -c|date -d|grep -P|xargs -d|readlink -[em]|nproc)\\b| -printf |wc -l\\)");

    @ParameterizedTest
    @ValueSource(strings = {"bin", "libexec"})
    void theScriptsAvoidTheCommonFeaturesThatMacOsLacks(String folder) throws IOException {
        try (Stream<Path> scripts = Files.list(Path.of("..", folder))) {
            for (Path script : scripts.toList()) {
                assertThat(Files.readAllLines(script))
                        .as(script.toString())
                        .noneMatch(NEWER_BASH.asPredicate().or(GNU_TOOL.asPredicate()));
            }
        }
    }
}
