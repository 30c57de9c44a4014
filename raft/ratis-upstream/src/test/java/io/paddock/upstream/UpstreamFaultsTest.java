package io.paddock.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that each test in README.md shows its fault in Apache Ratis, and that our changes remove the fault. */
@Tag("long")
final class UpstreamFaultsTest {
    private static final String UPSTREAM = "org.apache.ratis";
    private static final String OURS = "io.paddock.ratis";
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final Path SOURCES = Path.of("src/test/java/org/apache/ratis/server/impl");
    private static final Pattern REPORT = Pattern.compile("(?m)^### (.*)(?s:.*?)^- Test: `(.*)`");

    @TempDir
    private Path directory;

    @Test
    void eachTestFailsInApacheRatisWithTheTitleOfItsReport() throws Exception {
        String withoutPaddock = Stream.of(CLASS_PATH.split(File.pathSeparator, -1))
                .filter(entry -> !entry.matches(".*/(paddock-[^/]*\\.jar|target/classes)"))
                .collect(Collectors.joining(File.pathSeparator));

        Properties outcomes = run(UPSTREAM, withoutPaddock);

        assertThat(outcomes).isNotEmpty().containsExactlyInAnyOrderEntriesOf(titlesByTest());
    }

    @Test
    void eachTestPassesInOurBuild() throws Exception {
        Map<String, String> expected = titlesByTest();
        expected.replaceAll((test, title) -> OutcomeRecorder.PASSED);
        compileForOurBuild();

        Properties outcomes = run(OURS, directory + File.pathSeparator + CLASS_PATH);

        assertThat(outcomes).isNotEmpty().containsExactlyInAnyOrderEntriesOf(expected);
    }

    private static Map<String, String> titlesByTest() throws IOException {
        Map<String, String> titles = new TreeMap<>();
        REPORT.matcher(Files.readString(Path.of("README.md")))
                .results()
                .forEach(report -> titles.put(report.group(2), report.group(1)));
        return titles;
    }

    private void compileForOurBuild() throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", CLASS_PATH, "-d", directory.toString()));
        try (Stream<Path> sources = Files.list(SOURCES)) {
            for (Path source : sources.toList()) {
                Path copy = directory.resolve(source.getFileName());
                Files.writeString(copy, Files.readString(source).replace(UPSTREAM, OURS));
                arguments.add(copy.toString());
            }
        }
        int status = ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new));
        assertThat(status).as("status of the compiler").isZero();
    }

    private Properties run(String ratis, String classPath) throws IOException, InterruptedException {
        Path file = directory.resolve("outcomes");
        Path log = Path.of("target", ratis + ".log");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(
                        java,
                        "-Xmx512m",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        classPath,
                        OutcomeRecorder.class.getName(),
                        ratis + ".server.impl",
                        file.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES))
                    .as("the tests end; see %s", log)
                    .isTrue();
            assertThat(process.exitValue()).as("exit status; see %s", log).isZero();
        } finally {
            process.destroyForcibly();
        }
        Properties outcomes = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            outcomes.load(in);
        }
        return outcomes;
    }
}
