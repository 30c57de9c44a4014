package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.command.dispatch.CommandTable;
import io.paddock.shell.outcome.ExitStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The completion scripts, in the shells they are for. */
@Tag("long")
class CompletionScriptTest {
    private static final long TIMEOUT_S = 60;

    @TempDir
    private Path folder;

    @BeforeEach
    void installTheShell() throws IOException {
        JavaCommand.installShell(folder);
    }

    @Test
    void bashCompletesTheCommands() throws Exception {
        assertThat(completedByBash("shell.sh", "wa")).containsExactlyInAnyOrder("wait-for", "watch");
        assertThat(completedByBash("bin/shell.sh", "getAl")).containsExactly("getAllChildrenNumber");
    }

    @Test
    void bashCompletesTheOptionsOfTheShellAndOfACommand() throws Exception {
        assertThat(completedByBash("shell.sh", "--wait")).contains("--wait-for-connection");
        assertThat(completedByBash("shell.sh", "create", "--te")).containsExactly("--text");
        assertThat(completedByBash("shell.sh", "apply", "--pr")).containsExactlyInAnyOrder("--prune", "--protect");
    }

    @Test
    void bashCompletesAtARealTerminal() throws Exception {
        List<String> bash = List.of("bash", "--norc", "--noprofile", "-i");
        try (TerminalSession session = TerminalSession.run(Map.of(), bash)) {
            session.type("PS1='rea''dy> '\r");
            session.awaitOutput("ready> ");
            session.type("cd " + folder + "; source " + script("bash") + "; echo sour''ced\r");
            session.awaitOutput("sourced");
            session.type("bin/shell.sh getAl\t");
            session.awaitOutput("bin/shell.sh getAllChildrenNumber ");
        }
    }

    @Test
    void bashKnowsEveryCommand() throws Exception {
        assertThat(completedByBash("shell.sh", "")).containsAll(CommandTable.names());
    }

    @Test
    void theScriptForZshUsesItsCompletionSystem() throws Exception {
        Path script = script("zsh");

        assertThat(script)
                .content(StandardCharsets.UTF_8)
                .startsWith("#compdef shell.sh\n")
                .contains("compadd");
        if (isThere("zsh")) {
            assertThat(run("zsh", "-n", script.toString())).isEmpty();
            String ask =
                    "autoload -U +X compinit && compinit -u -D; source " + script + "; print -r -- ${_comps[shell.sh]}";
            assertThat(run("zsh", "-f", "-c", ask)).anyMatch(line -> line.contains("_complete_shell"));
        }
    }

    /** The command has a copy, so that packaging and the start of bash need no Java. */
    @Test
    void theCommandPaddockHasTheSameFunctions() throws IOException {
        for (String name : List.of("bash", "zsh")) {
            String script = CompletionScript.of(name);
            String function = script.substring(script.indexOf("() {"), script.indexOf("\n}\n"));

            assertThat(Path.of("../bin/paddock")).content().contains("_paddock" + function + "\n}\n");
        }
    }

    /** Calls the completion function as bash does, and returns its suggestions after these words. */
    private List<String> completedByBash(String... words) throws Exception {
        String asked = String.join(
                "\n",
                "cd " + folder + "; PATH=$PWD/bin:$PATH",
                "source " + script("bash"),
                // Only while bash itself completes is there anything for it to set.
                "compopt() { :; }",
                "set -- $(complete -p shell.sh)",
                "while [ \"$1\" != -F ]; do shift; done",
                "COMP_WORDS=(" + quoted(words) + ")",
                "COMP_CWORD=" + (words.length - 1),
                "COMP_LINE=\"${COMP_WORDS[*]}\"; COMP_POINT=${#COMP_LINE}",
                "\"$2\" shell.sh \"${COMP_WORDS[COMP_CWORD]}\"",
                "printf '%s\\n' \"${COMPREPLY[@]}\"");
        return run("bash", "-c", asked).stream().map(String::strip).toList();
    }

    private static String quoted(String... words) {
        List<String> quoted = new ArrayList<>();
        Arrays.stream(words).forEach(word -> quoted.add("'" + word + "'"));
        return String.join(" ", quoted);
    }

    private Path script(String name) throws IOException {
        ShellUnderTest shell = new ShellUnderTest(Map.of());
        assertThat(shell.run("completion", name)).isEqualTo(ExitStatus.DONE);
        return Files.writeString(folder.resolve(name), shell.transcript().text());
    }

    private static boolean isThere(String program) throws Exception {
        return new ProcessBuilder("sh", "-c", "command -v " + program)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor()
                == 0;
    }

    private List<String> run(String... command) throws Exception {
        Path log = folder.resolve("log");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        assertThat(process.waitFor(TIMEOUT_S, TimeUnit.SECONDS)).isTrue();
        List<String> lines = Files.readAllLines(log);
        assertThat(process.exitValue()).as(String.join("\n", lines)).isZero();
        return lines;
    }
}
