package io.paddock.cluster.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.Clients;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs {@code paddock server --temporary}. */
@Tag("surface")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class TemporaryServerTest {
    private static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();

    private final List<Process> started = new ArrayList<>();

    @TempDir
    private Path directory;

    private Path temporary;

    @BeforeEach
    void createTheTemporaryDirectory() throws IOException {
        temporary = Files.createDirectory(directory.resolve("a \"b\" $c"));
    }

    @AfterEach
    void stop() {
        started.forEach(Process::destroyForcibly);
    }

    @ParameterizedTest
    @CsvSource({"python, /usr/bin/python3", "bash, bash"})
    void theRecipesOfTheManualWriteAndLeaveNothing(String language, String program) throws Exception {
        Clients.require("kazoo", List.of("/usr/bin/python3", "-c", "import kazoo"));
        String recipe = recipes(language, "docs/start/clients.md").getFirst();

        Process test = start(program, "-c", recipe);

        assertThat(outputOf(test)).contains("/n-0000000000");
        assertThat(test.waitFor()).isZero();
        awaitEmpty();
    }

    /** One temporary server serves both recipes. The program of the first ends its watch. */
    @Test
    void theRecipesForWatchedFilesWork() throws Exception {
        List<String> recipes = recipes("bash", "docs/data/reload.md");
        Path systemctl = Files.writeString(
                directory.resolve("systemctl"), "#!/bin/sh\necho \"$*: $(cat shop.json)\" >reloaded; kill $PPID\n");
        assertThat(systemctl.toFile().setExecutable(true)).isTrue();
        String script = """
                cd; PATH=$HOME:$PATH
                exec 3< <(exec paddock server --temporary)
                export PADDOCK_SERVERS=$(head -n 1 <&3 | cut -d '"' -f 4)
                paddock shell --connect-timeout 120000 put -p /shop/config/db/host db1 >&2
                """;

        Process test = start("bash", "-c", script + String.join("", recipes).replace("/etc/shop/", ""));

        assertThat(outputOf(test)).isEqualTo("db1\n");
        assertThat(directory.resolve("reloaded"))
                .content()
                .isEqualToIgnoringWhitespace("reload shop: {\"db\": {\"host\": \"db1\"}}");
        awaitEmpty();
    }

    private static List<String> recipes(String language, String page) throws IOException {
        List<String> recipes = Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(ROOT.resolve(page)))
                .results()
                .map(found -> found.group(1))
                .toList();
        assertThat(recipes).isNotEmpty().allMatch(recipe -> recipe.lines().count() <= 15);
        return recipes;
    }

    /** Each of the variables is meant for another server, and would prevent the line of JSON. */
    @Test
    void itServesAmongOtherServersVariablesAndAfterSigtermExitsWhenEverythingIsGone() throws Exception {
        Process command = start("bash", "-c", """
                export ZOO_DATADIR_AUTOCREATE_DISABLE=1 JMXPORT=none JVMFLAGS=-Dzookeeper.admin.enableServer=false
                exec paddock server --temporary""");
        JsonNode addresses = new ObjectMapper()
                .readTree(command.inputReader(StandardCharsets.UTF_8).readLine());
        List<ProcessHandle> servers = serversBelow(command);
        try (HttpClient http = HttpClient.newHttpClient()) {
            URI ready = URI.create(addresses.get("httpUrl").asString() + "/ready");
            assertThat(http.send(HttpRequest.newBuilder(ready).build(), HttpResponse.BodyHandlers.ofString())
                            .body())
                    .isEqualTo("ready\n");
        }
        assertThat(Path.of(addresses.get("dataDir").asString())).isDirectory().startsWith(temporary);
        assertThat(addresses.get("pid").asLong()).isEqualTo(command.pid());

        command.toHandle().destroy();

        assertThat(command.waitFor()).isZero();
        assertThat(temporary).isEmptyDirectory();
        assertThat(servers).noneMatch(ProcessHandle::isAlive);
        assertThat(outputOf(command)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"$$", "$!", "-$$"})
    void aKillOfTheParentTheCommandOrTheirGroupLeavesNothing(String victim) throws Exception {
        Process parent =
                start("setsid", "bash", "-c", "paddock server --temporary & read -r; kill -9 -- " + victim + "; wait");
        assertThat(parent.inputReader(StandardCharsets.UTF_8).readLine()).contains("connectString");
        List<ProcessHandle> servers = serversBelow(parent);

        parent.getOutputStream().close();

        awaitEmpty();
        assertThat(servers).noneMatch(ProcessHandle::isAlive);
    }

    @Test
    void aParentThatIsKilledDuringTheStartLeavesNothing() throws Exception {
        Process parent = start("bash", "-c", "paddock server --temporary & wait");
        soon().await("the directory exists", () -> temporary.toFile().list().length > 0);

        parent.toHandle().destroyForcibly();

        awaitEmpty();
    }

    @Test
    void aKillOfTheCallerOfAWrapperLeavesNothing() throws Exception {
        Process caller = start("bash", "-c", """
                exec 3< <(sh -c 'paddock server --temporary; true')
                head -n 1 <&3; read -r; kill -9 $$""");
        assertThat(caller.inputReader(StandardCharsets.UTF_8).readLine()).contains("connectString");
        List<ProcessHandle> servers = serversBelow(caller);

        caller.getOutputStream().close();

        awaitEmpty();
        assertThat(servers).noneMatch(ProcessHandle::isAlive);
    }

    /** The command begins when its parent has been collected. */
    @Test
    void aStartWhoseParentHasEndedFails() throws Exception {
        Process caller = start("bash", "-c", """
                setsid --wait sh -c '{ while kill -0 $$ 2>/dev/null; do sleep 0.1; done
                    exec paddock server --temporary; } &' 2>&1 | head -n 1""");

        assertThat(outputOf(caller)).contains("has already ended");
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void aStartThatFailsNamesTheCauseAndLeavesNothing() throws Exception {
        Process command = start("bash", "-c", "PADDOCK_HEAP=Nonsense paddock server --temporary 2>&1");

        assertThat(outputOf(command)).contains("Nonsense").doesNotContain("connectString");
        assertThat(command.waitFor()).isOne();
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void aConfigurationIsRejectedBecauseItsDataIsNotTemporary() throws Exception {
        Process command = start("bash", "-c", "paddock server --temporary zoo.cfg 2>&1");

        assertThat(outputOf(command)).contains("takes no configuration");
        assertThat(command.waitFor()).isEqualTo(2);
    }

    private Process start(String... words) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(words).directory(temporary.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment()
                .putAll(Map.of(
                        "PATH",
                        ROOT.resolve("bin") + ":" + System.getenv("PATH"),
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "HOME",
                        directory.toString(),
                        "TMPDIR",
                        temporary.toString(),
                        "PADDOCK_HEAP",
                        "128m",
                        "PADDOCK_TRAINING_DELAY",
                        "never",
                        "SERVER_JVMFLAGS",
                        "-XX:TieredStopAtLevel=1"));
        started.add(builder.start());
        return started.getLast();
    }

    private static List<ProcessHandle> serversBelow(Process process) {
        List<ProcessHandle> servers = process.descendants()
                .filter(child -> child.info().command().orElse("").endsWith("/java"))
                .toList();
        assertThat(servers).isNotEmpty();
        return servers;
    }

    private static String outputOf(Process process) throws IOException {
        return process.inputReader(StandardCharsets.UTF_8).readAllAsString();
    }

    private void awaitEmpty() throws InterruptedException {
        soon().await("the directory is gone", () -> temporary.toFile().list().length == 0);
    }

    private static Deadline soon() {
        return Deadline.in(Duration.ofMinutes(3));
    }
}
