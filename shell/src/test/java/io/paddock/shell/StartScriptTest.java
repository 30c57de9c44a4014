package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code bin/shell.sh}, installed next to an empty jar, with a small program in the place of Java. */
@EnabledOnOs(OS.LINUX)
class StartScriptTest {
    @TempDir
    private Path folder;

    private Redirect input = Redirect.PIPE;

    @Test
    void theScriptStartsTheJavaOfJavaHome() throws Exception {
        assertThat(start("C.UTF-8")).startsWith("Java of JAVA_HOME");
    }

    @Test
    void argumentsAreReadAsUtf8InAnAsciiLocale() throws Exception {
        assertThat(start("C")).endsWith(", C.UTF-8\n");
    }

    @Test
    void clientJvmFlagsReachJava() throws Exception {
        start("C.UTF-8");

        assertThat(folder.resolve("jdk/bin/java.arguments")).content().contains(" -Da=b -Dc=d ", " ls /");
    }

    @Test
    void javaIsAllowedToLoadNativeLibrariesWithoutAWarning() throws Exception {
        start("C.UTF-8", "25");

        assertThat(folder.resolve("jdk/bin/java.arguments")).content().contains(" --enable-native-access=ALL-UNNAMED ");
    }

    /** In a container, each health check would leave a zombie. */
    @Test
    void onlyACommandAtATerminalStartsATraining() throws Exception {
        Path trainings = folder.resolve("trainings");
        Files.writeString(folder.resolve("home/libexec/paddock-train.sh"), "echo $1 >>'" + trainings + "'\n");

        start("C.UTF-8");
        startAtATerminal("await", trainings.toString());

        assertThat(trainings).hasContent("--background");
    }

    @Test
    void aShortCommandAtATerminalTrainsTheCacheOfLaterOnes() throws Exception {
        startAtATerminal("ls", "/");

        start("C.UTF-8", "25", "shell.sh", "await", folder + "/home/shell/target/shell-25.jsa.stamp");
        start("C.UTF-8", "25");

        assertThat(folder.resolve("jdk/bin/java.arguments")).content().contains("-XX:SharedArchiveFile=");
    }

    @Test
    void theClassesAreArchivedAgainOnlyAfterAnUpdateOfJava() throws Exception {
        Path archivings = folder.resolve("jdk/bin/java.archivings");
        train("25.0.1");
        train("25.0.1");
        assertThat(Files.readAllLines(archivings)).hasSize(1);

        train("25.0.2");

        assertThat(Files.readAllLines(archivings)).hasSize(2);
    }

    @Test
    void twoReleasesOfJavaKeepAnArchiveEach() throws Exception {
        for (String version : List.of("25", "26", "25", "26")) {
            train(version);
        }

        assertThat(Files.readAllLines(folder.resolve("jdk/bin/java.archivings")))
                .hasSize(2);
    }

    private void startAtATerminal(String... arguments) throws IOException {
        input = Redirect.from(new File("/dev/ptmx"));
        start("C.UTF-8", "25", "shell.sh", arguments);
        input = Redirect.PIPE;
    }

    private void train(String javaVersion) throws IOException {
        assertThat(start(
                        "C.UTF-8",
                        javaVersion,
                        "../libexec/paddock-train.sh",
                        "--now",
                        folder + "/jdk/bin/java",
                        "shell"))
                .isEmpty();
    }

    private String start(String locale) throws IOException {
        return start(locale, "25.0.1");
    }

    @BeforeEach
    void install() throws IOException {
        Path home = folder.resolve("home");
        for (String name : List.of("bin", "libexec")) {
            Path copy = Files.createDirectories(home.resolve(name));
            try (DirectoryStream<Path> scripts = Files.newDirectoryStream(Path.of("..", name), "*.sh")) {
                for (Path script : scripts) {
                    Files.copy(script, copy.resolve(script.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
        Files.createDirectories(home.resolve("shell/target/lib"));
        Files.createFile(home.resolve("shell/target/paddock-shell-0.jar"));
        Path java = Files.createDirectories(folder.resolve("jdk/bin")).resolve("java");
        Files.writeString(java, """
                #!/bin/sh
                echo "$@" >"$0.arguments"
                for word; do
                  case $word in -XX:ArchiveClassesAtExit=*) echo classes | tee "${word#*=}" >>"$0.archivings" ;; esac
                done
                case $* in *" await "*) timeout 60 sh -c 'until [ -f "$0" ]; do sleep 0.1; done' "$word" ;; esac
                echo "Java of JAVA_HOME, $LC_ALL"
                """);
        assertThat(java.toFile().setExecutable(true)).isTrue();
        // At the lowest priority, a training would starve next to other tests.
        Path renice = Files.writeString(java.resolveSibling("renice"), "#!/bin/sh\n");
        assertThat(renice.toFile().setExecutable(true)).isTrue();
    }

    private String start(String locale, String javaVersion) throws IOException {
        return start(locale, javaVersion, "shell.sh", "ls", "/");
    }

    private String start(String locale, String javaVersion, String script, String... arguments) throws IOException {
        // A training in the background may be reading it.
        Path release = Files.writeString(folder.resolve("release"), "JAVA_VERSION=\"" + javaVersion + "\"\n");
        Files.move(release, folder.resolve("jdk/release"), StandardCopyOption.ATOMIC_MOVE);

        List<String> command = new ArrayList<>(List.of(folder + "/home/bin/" + script));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectInput(input);
        builder.environment().remove("PADDOCK_TRAINING_DELAY");
        builder.environment().put("PATH", folder + "/jdk/bin:" + System.getenv("PATH"));
        builder.environment().put("JAVA_HOME", folder.resolve("jdk").toString());
        builder.environment().put("LC_ALL", locale);
        builder.environment().put("CLIENT_JVMFLAGS", "-Da=b -Dc=d");
        return new String(
                builder.redirectErrorStream(true).start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
