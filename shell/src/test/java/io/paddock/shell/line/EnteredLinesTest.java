package io.paddock.shell.line;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.shell.command.CommandHistory;
import io.paddock.shell.outcome.ShellFailure;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EnteredLinesTest {
    @Test
    void eachKindOfLineEndSeparatesCommands() {
        for (String end : List.of("\n", "\r", "\r\n", " \n\t\n", "\n# it's \"old\\\n")) {
            assertThat(commands("rm -rf /old" + end + "ls\t/app")).containsExactly("rm|-rf|/old", "ls|/app");
            assertThat(commands(end + "ls /a" + end)).containsExactly("ls|/a");
        }
    }

    @Test
    void aLineBreakInQuotesStaysInTheValue() {
        assertThat(commands("set /a 'b\r\n\r\n# c'\nset /d \"e\\\"\nf\"\nset /g h='i\nj'\nset /k 'it'\\''s\nl'"))
                .containsExactly("set|/a|b\n\n# c", "set|/d|e\"\nf", "set|/g|h=i\nj", "set|/k|it's\nl");
    }

    @Test
    void apostrophesOfDifferentLinesAreNoPair() {
        assertThat(commands("rm /it's\nls /app\nget /it's\nset /a 5\"\nset /b 6\""))
                .containsExactly("rm|/it's", "ls|/app", "get|/it's", "set|/a|5\"", "set|/b|6\"");
        assertThat(commands("set /it's \"a\nit's\"")).containsExactly("set|/it's|a\nit's");
    }

    @Test
    void aCommandWithAnUnclearEndIsRejectedAndStays() {
        for (String text : List.of(
                "rm -rf /old \\\nls /app",
                "rm -rf /old \\ \nls /app",
                "set /a b\\\nc",
                "rm -rf \"/old\nls \"/a b\" /app",
                "set /a {\n  \"b\": 1\n}",
                "set /a {\"b\":1\n,\"c\":2}",
                "set /a {\"b\":{\"c\":\"}\"}\n}",
                "set /a {\"b\": 1\n}",
                "set /a [1,\n2]")) {
            EnteredLines lines = new EnteredLines(text);

            assertThatThrownBy(lines::next).as(text).isInstanceOf(ShellFailure.class);
            assertThat(lines.takeRest()).isEqualTo(text);
        }
    }

    @Test
    void bracketsThatAreClosedOrQuotedContinueNoLine() {
        assertThat(commands("set /a {\"b\":[\"{\"]}\nset /c '{'\nset /d e[\nls /"))
                .containsExactly("set|/a|{\"b\":[\"{\"]}", "set|/c|{", "set|/d|e[", "ls|/");
    }

    @Test
    void anUnclosedQuoteFailsItsOwnLine() {
        assertThatThrownBy(() -> commands("set /a 'b\nls /app")).hasMessage("The quote ' at column 8 is never closed");
    }

    @Test
    void aBackslashThatContinuesNothingIsAnOrdinaryCharacter() {
        assertThat(commands("set /a b\\\\\nset /c 'd\\'\nset /e f\\\n"))
                .containsExactly("set|/a|b\\", "set|/c|d\\", "set|/e|f\\");
    }

    @Test
    void noLineBreakSeparatesWords() {
        for (String end : List.of("\n", "\r", "\f", "\u000b", "\u0085", "\u2028", "\u2029")) {
            assertThatThrownBy(() -> CommandLineText.words("rm -rf /old" + end + "ls /app"))
                    .hasMessageStartingWith("Column 12 contains ");
        }
    }

    @Test
    void aSecretOnALaterLineStaysOutOfTheHistory() {
        CommandHistory history = new CommandHistory();

        history.add("set /a 'b\naddauth digest ann:secret'");

        assertThat(history.recent()).containsExactly("0 - addauth ...");
    }

    private static List<String> commands(String text) {
        List<String> commands = new ArrayList<>();
        EnteredLines lines = new EnteredLines(text);
        while (lines.hasNext()) {
            commands.add(String.join("|", CommandLineText.words(lines.next())));
        }
        return commands.stream().filter(command -> !command.isEmpty()).toList();
    }
}
