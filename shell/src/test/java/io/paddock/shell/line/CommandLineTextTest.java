package io.paddock.shell.line;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class CommandLineTextTest {
    @TempDir
    private Path folder;

    @Test
    void wordsAreSplitAtBlanks() {
        assertThat(CommandLineText.words("  set  /a\tb ")).containsExactly("set", "/a", "b");
    }

    @Test
    void aQuotedWordKeepsItsBlanksAndTheOtherQuotes() {
        assertThat(CommandLineText.words("set /a \"it's here\" 'yes \"hi\"' ''"))
                .containsExactly("set", "/a", "it's here", "yes \"hi\"", "");
    }

    @Test
    void jsonInDoubleQuotesWithBackslashesIsOneWord() {
        assertThat(CommandLineText.words("set /x \"{\\\"a\\\": \\\"b c\\\"}\""))
                .containsExactly("set", "/x", "{\"a\": \"b c\"}");
    }

    @Test
    void aWordThatBeginsWithABraceOrABracketStaysAsItIsTyped() {
        assertThat(CommandLineText.words("set /x {\"a\":\"b c\",\"d\":'\\n'}")).endsWith("{\"a\":\"b c\",\"d\":'\\n'}");
        assertThat(CommandLineText.words("grep [a-z]\\.x /a")).containsExactly("grep", "[a-z]\\.x", "/a");
    }

    @Test
    void anUnmatchedQuoteInsideAWordIsLiteral() {
        assertThat(CommandLineText.words("get /it's")).containsExactly("get", "/it's");
        assertThat(CommandLineText.words("set /a 5\"")).containsExactly("set", "/a", "5\"");
    }

    /** Lines put together from everything that POSIX knows of quoting, each of them also read by the shell of this system. */
    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void wordsAreThoseOfAPosixShell() throws IOException {
        long seed = Long.getLong("paddock.seed", 1);
        Random random = new Random(seed);
        List<String> lines = Stream.generate(() -> line(random)).limit(2_000).toList();
        StringBuilder script = new StringBuilder();
        lines.forEach(line -> script.append("printf '%s|' ").append(line).append("; echo\n"));
        Path file = Files.writeString(folder.resolve("script"), script);

        List<String> expected = new ProcessBuilder("sh", file.toString())
                .redirectErrorStream(true)
                .start()
                .inputReader(StandardCharsets.UTF_8)
                .lines()
                .toList();

        for (int at = 0; at < lines.size(); at++) {
            String words = String.join("|", CommandLineText.words(lines.get(at))) + "|";
            assertThat(words).as("%s, seed %d", lines.get(at), seed).isEqualTo(expected.get(at));
        }
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void aQuotedWordMeansTheSameAtThePromptAndInBash() throws IOException {
        long seed = Long.getLong("paddock.seed", 1);
        Random random = new Random(seed);
        String characters = "a/ '\"\\$`;&|<>(){},[]*?!#~=%@-\t\u00a0\u201c";
        List<String> words = Stream.generate(() -> random.ints(random.nextInt(6), 0, characters.length())
                        .mapToObj(at -> characters.substring(at, at + 1))
                        .collect(Collectors.joining()))
                .limit(2_000)
                .toList();
        Path file = Files.write(
                folder.resolve("script"),
                words.stream()
                        .map(word -> "printf '%s\\n' " + CommandLineText.quoted(word))
                        .toList());

        List<String> inBash = new ProcessBuilder("bash", file.toString())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start()
                .inputReader(StandardCharsets.UTF_8)
                .lines()
                .toList();

        assertThat(inBash).as("seed %d", seed).isEqualTo(words);
        for (String word : words) {
            String line = "get " + CommandLineText.quoted(word);
            assertThat(CommandLineText.commands(line)).containsExactly(line);
            assertThat(CommandLineText.words(line)).containsExactly("get", word);
        }
    }

    private static String line(Random random) {
        List<String> pieces = List.of(
                "a",
                "/b",
                "ü",
                " ",
                "  ",
                "''",
                "\"\"",
                "'a b'",
                "'\"'",
                "'\\'",
                "'\\n'",
                "\"'\"",
                "\"a  b\"",
                "\"\\\"\"",
                "\"\\\\\"",
                "\"\\n\"",
                "\"\\$x\"",
                "\"\\`\"",
                "\\ ",
                "\\'",
                "\\\"",
                "\\\\",
                "\\n",
                "\\#",
                "\\;",
                "x#",
                "x{",
                "]");
        return "w"
                + IntStream.range(0, 1 + random.nextInt(8))
                        .mapToObj(i -> pieces.get(random.nextInt(pieces.size())))
                        .collect(Collectors.joining());
    }

    /** Hours, if the time grows with the square of the length. */
    @Test
    @Timeout(600)
    void aLineOfAMillionWordsOrQuotesIsReadInOnePass() {
        for (String part : List.of("a ", "x' ", "x\" ", "\\ ", "'' ", "#", "# ", "{\"", "\\\"\" ")) {
            String line = "ls " + part.repeat(1_000_000);

            assertThat(CommandLineText.commands(line)).as(part).isNotEmpty();
            assertThat(CommandLineText.words(line)).as(part).hasSizeGreaterThan(1);
        }
    }

    @Test
    void aSpaceOrQuoteFromAWordProcessorIsNamed() {
        assertThatThrownBy(() -> CommandLineText.words("ls /a\u00a0"))
                .hasMessageStartingWith("Column 6 contains U+00A0 (no-break space), which only looks like a space");
        assertThatThrownBy(() -> CommandLineText.words("ls\u00a0/a"))
                .hasMessageStartingWith("Column 3 contains U+00A0 (no-break space)");
        assertThatThrownBy(() -> CommandLineText.words("set /a \u201ca b\u201d"))
                .hasMessage("The quote \u201c at column 8 is a typographic one; type \" or '");
        assertThatThrownBy(() -> CommandLineText.words("set /a \u201ca\u201d"))
                .hasMessage("The quote \u201c at column 8 is a typographic one; type \" or '");
        assertThat(CommandLineText.words("set '/a\u00a0b' '\u00a0' '\u201ca\u201d' {\"a\":\"\u00a0\"}"))
                .containsExactly("set", "/a\u00a0b", "\u00a0", "\u201ca\u201d", "{\"a\":\"\u00a0\"}");
    }

    @Test
    void terminalEscapesAndNullCharactersAreNamed() {
        assertThatThrownBy(() -> CommandLineText.words("\u001b[32mls /a\u001b[0m"))
                .hasMessageStartingWith("Column 1 contains U+001B (escape), a control character");
        assertThatThrownBy(() -> CommandLineText.words("\u001b[32m# old\u001b[0m"))
                .hasMessageStartingWith("Column 1 contains U+001B (escape)");
        assertThatThrownBy(() -> CommandLineText.words("set /a \"b c\"\u0000"))
                .hasMessageStartingWith("Column 13 contains U+0000 (null)");
    }

    @Test
    void aQuoteThatIsNeverClosedIsRefused() {
        assertThatThrownBy(() -> CommandLineText.words("set /a 'b"))
                .isInstanceOf(ShellFailure.class)
                .hasMessage("The quote ' at column 8 is never closed");
    }

    @Test
    void blankLinesAndCommentsHaveNoWords() {
        assertThat(CommandLineText.words("   ")).isEmpty();
        assertThat(CommandLineText.words("  # ls /")).isEmpty();
    }

    @Test
    void aScriptIsSplitAtSemicolonsAndLineEnds() {
        assertThat(CommandLineText.commands("ls /;get /a ; \n set /a b;"))
                .containsExactly("ls /", "get /a", "set /a b");
    }

    @Test
    void aCommentNeverContainsACommand() {
        assertThat(CommandLineText.commands("# old; rm -r /app")).isEmpty();
        assertThat(CommandLineText.commands("ls /; # don't; ls /b\nset /a #1; ls /c"))
                .containsExactly("ls /", "set /a #1", "ls /c");
    }

    @Test
    void aSemicolonInQuotesDoesNotSplitCommands() {
        assertThat(CommandLineText.commands("set /a 'b;c'; set /d {\"e\":\"f;g\"}; get /it's; ls /"))
                .containsExactly("set /a 'b;c'", "set /d {\"e\":\"f;g\"}", "get /it's", "ls /");
    }
}
