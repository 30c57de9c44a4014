package io.paddock.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.ServerKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class ShippedJvmOptionsTest {
    private static final Path REPOSITORY = Path.of("..", "..");
    private static final String ASSERTIONS = "-ea:io.paddock.server...";

    @Test
    void theServersOfTheSoakHaveAssertionsAndExactlyTheOptionsOfTheLauncher() throws Exception {
        List<String> shipped = optionsOfLauncher();

        List<String> arguments = jvmArguments("--home", REPOSITORY.toString());

        assertThat(shipped).isNotEmpty();
        assertThat(arguments).first().isEqualTo(ASSERTIONS);
        assertThat(arguments.subList(1, arguments.size())).isEqualTo(shipped);
    }

    @Test
    void aQuickStartReadsNoFileAndOmitsTheOptimisingCompiler() throws Exception {
        assertThat(jvmArguments("--home", "missing", "--quick-start")).contains(ASSERTIONS, "-XX:TieredStopAtLevel=1");
    }

    private static List<String> jvmArguments(String... line) throws IOException {
        return Servers.settings(SoakCommandLine.parse(List.of(line)), Setup.PLAIN)
                .jvmArguments();
    }

    /** Leaves out the sizes of the heap, the labels for scripts, and the options that silence warnings of later JDKs. */
    private static List<String> optionsOfLauncher() throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        ServerKind.PADDOCK.classPath(),
                        "io.paddock.server.launch.LaunchMain",
                        "jvm")
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PADDOCK_ROOT", REPOSITORY.toString());
        Process launcher = builder.start();
        String plan = new String(launcher.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(launcher.waitFor()).as(plan).isZero();
        return Pattern.compile("'(-(?:XX:|Xlog:|D)[^']*)'")
                .matcher(plan)
                .results()
                .map(option -> option.group(1))
                .filter(option -> !option.matches("-XX:\\w*(Heap|New)Size=.*"))
                .filter(option -> !option.startsWith("-Dpaddock.launcher."))
                .toList();
    }
}
