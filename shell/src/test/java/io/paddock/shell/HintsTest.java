package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.command.dispatch.CommandTable;
import io.paddock.shell.output.Sink;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A person at a terminal gets advice, and a program does not. */
@OnAServer
class HintsTest {
    @TempDir
    private Path directory;

    private Map<String, String> environment = Map.of();

    @BeforeEach
    void useAnEmptyTree(ServerUnderTest.Server server) throws Exception {
        environment = Map.of("PADDOCK_SERVERS", server.addressOfEmptyTree());
    }

    @Test
    void commonErrorsAddAHintOnlyAtATerminal() {
        run(false, "-c", "create -p /app/db; set /app 1; create /closed x world:anyone:a");
        String mistakes = "create /app/a/b/c; create -s /queue/; create /app; set /no x; rm /app; delete /app;"
                + " set -v 0 /app y; setAcl -v 7 /app world:anyone:r; get /closed; create /closed/a";

        String shown = run(true, "-k", "-c", mistakes);

        assertThat(shown)
                .containsSubsequence(
                        "! Node does not exist: /app/a/b/c\n! Hint: /app/a does not exist; add -p",
                        "! Hint: /queue does not exist",
                        "! Hint: 'set'",
                        "! Hint: 'put -p'",
                        "! Hint: 'rm -r'",
                        "! Hint: 'rm -r'",
                        "! Hint: the data now has version 1.",
                        "! Hint: the ACL now has version 0.",
                        "! Hint: the znode's ACL",
                        "! Hint: the parent's ACL");
        assertThat(run(false, "-k", "-c", mistakes)).isEqualTo(shown.replaceAll("! Hint: .*\n", ""));
        assertThat(run(true, "-o", "json", "-k", "-c", mistakes)).doesNotContain("Hint");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            put /j {"a": 1}           | Hint: a value with spaces needs quotes
            set /j {"a": 1}           | Hint: a value with spaces needs quotes
            create /j two words       | Hint: a value with spaces needs quotes
            undo                      | did you mean restore?
            cat /j                    | did you mean get?
            tree -2                   | Hint: -2 is not an option of tree
            rm /j --profile prod      | Hint: --profile is an option of the shell only before 'rm'
            ls -s 127.0.0.1:2181      | Hint: -s 127.0.0.1:2181 is an option of the shell
            create /y -s 127.0.0.1:22 | -s is an option of create here
            """)
    void aLineFromAnotherToolGetsAdvice(String line, String advice) {
        assertThat(run(true, "-c", line)).contains(advice);
        assertThat(run(false, "-c", line)).doesNotContain("Hint", "Warning");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ls --profile prod /       | --profile
            rm /j --profile=prod      | --profile
            get /j --auth @file       | --auth
            pwd --read-only           | --read-only
            create /j x --keep-going  | --keep-going
            stat /j --timeout 5000    | --timeout
            rm /j -s 127.0.0.1:2181   | -s
            """)
    void aScriptLearnsWhereAnOptionOfTheShellBelongs(String line, String option) {
        assertThat(run(false, "-c", line))
                .contains("(put " + option + " before '" + line.split(" ", -1)[0] + "')")
                .doesNotContain("put -- ");
    }

    @Test
    void anOptionOfTheCommandIsNotTakenForThatOfTheShell() {
        assertThat(run(true, "-c", "watch --timeout 5 /j")).doesNotContain("option of the shell");
    }

    @Test
    void lsPrintsOneNameOnEachLineOnRequest() {
        run(false, "-c", "create -p /demo/b; create /demo/a");

        assertThat(run(false, "ls", "-1", "/demo")).isEqualTo("a\nb\n");
    }

    @Test
    void whoamiReportsAFailedAuthentication() {
        environment = Map.of("PADDOCK_SERVERS", environment.get("PADDOCK_SERVERS"), "PADDOCK_AUTH", "unknown:x");

        assertThat(run(false, "whoami")).contains("The server refused the authentication");
    }

    @Test
    void aRejectedTtlNamesTheSetting() throws Exception {
        try (ServerSource plain =
                ServiceLoader.load(ServerSource.class).findFirst().orElseGet(ZooKeeperProcess::new)) {
            String servers = plain.start(Map.of("tickTime", "2000", "extendedTypesEnabled", "false"));

            assertThat(run(true, "-s", servers, "--connect-timeout", "60000", "create", "-t", "5000", "/ttl", "x"))
                    .contains("! Hint: TTL znodes need extendedTypesEnabled=true");
        }
    }

    @Test
    void aListInASourceIsNamedByItsKey() throws IOException {
        String source = Files.writeString(directory.resolve("a.yaml"), "db:\n  hosts: [a, b]\n")
                .toString();

        assertThat(run(true, "plan", source)).contains("! Hint: 'db/hosts' is a list.", "as children");
        assertThat(run(false, "plan", source))
                .contains("data must be a string, not a list or a mapping\n! Hint: 'db/hosts' is a list.", "$lists");
    }

    @Test
    void anIniSectionInPropertiesIsAnError() throws IOException {
        String source = Files.writeString(directory.resolve("a.properties"), "[0]=[a]\n[1]=\n[my cache]\n")
                .toString();

        assertThat(run(false, "plan", source)).contains(source + ":3: this is an INI section");
    }

    @Test
    void helpIsGroupedOnlyAtATerminal() {
        assertThat(run(true, "help")).startsWith("Read znodes:\n  ls ");
        assertThat(run(false, "help"))
                .startsWith("4lw ")
                .hasLineCount(CommandTable.names().size() + 2);
    }

    private String run(boolean isTerminal, String... words) {
        Transcript printed = new Transcript();
        new Shell(
                        environment,
                        InputStream.nullInputStream(),
                        new Sink(printed.data(), isTerminal, () -> false),
                        new Sink(printed.remarks(), isTerminal, () -> false))
                .run(words);
        return printed.text();
    }
}
