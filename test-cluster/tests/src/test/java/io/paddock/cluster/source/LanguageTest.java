package io.paddock.cluster.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Finds unclear wording in docs, comments, messages and identifiers.
 *
 * <p>The patterns are typical signs, not proofs: a match is often fixed by naming who does what.
 */
@Tag("short")
final class LanguageTest {
    private static final Path ROOT = Path.of("..", "..");

    /** The patterns to look for, by the advice to print. */
    private static final Map<String, Pattern> PATTERNS = new TreeMap<>(Map.of(
            "name the subject instead of 'who ...' or 'what ...'",
            Pattern.compile("(?:^|[.;:] )(?:Who|Whoever|What|Whatever) [a-z][^.?]*+(?!\\?)"),
            "log, report, return or document instead of 'tell' and 'say'",
            Pattern.compile("\\b(?:tells?|told|telling|says?|said)\\b"),
            "'the current ...' instead of '... there are'",
            Pattern.compile("\\bthere (?:is|are|was|were)(?=[.,;:)]|$)"),
            "a program is 'it'",
            Pattern.compile("\\b(?:he|his|him|himself)\\b"),
            "use the usual term",
            Pattern.compile(
                    "\\b(?:besides?|stands? still|stood still|mend(?:s|ed)?|as it stands|without a word|of no use"
                            + "|news|succession|farewell|bystanders?|patience|lots|handed over|hands? over)\\b")));

    /** Matches the words of an identifier without a subject. {@code whoAmI} is a request of ZooKeeper. */
    private static final Pattern NO_SUBJECT =
            Pattern.compile("^(?:who|whoever|whose|what|whatever|it|its|they|those|there) (?!am i\\b)");

    private static final Pattern JAVA_TEXT = Pattern.compile(
            "/\\*(?s:.*?)\\*/|(?://[^\\n]*\\n\\s*)+" + "|\"{3}(?s:.*?)\"{3}|\"(?:\\\\.|[^\"\\\\\\n])*\"|'\\\\?.'");
    private static final Pattern IDENTIFIER = Pattern.compile("\\b[A-Za-z]\\w*");
    private static final Pattern WORD_BOUNDARY = Pattern.compile("_|(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])");
    private static final Pattern SCRIPT_TEXT = Pattern.compile("(?m)(?:^\\s*#.*\\n)+|'[^'\\n]*'|\"[^\"\\n]*\"");
    private static final Pattern CODE_BLOCK = Pattern.compile("```(?s:.*?)```|`[^`\\n]*`");
    private static final Pattern LINE_START = Pattern.compile("\\s*\\n[\\s#/*]*");

    @Test
    void noTextOrIdentifierHasUnclearWording() throws IOException {
        List<String> places = new ArrayList<>();
        for (Path file : files()) {
            findInTexts(file, places);
            if (file.toString().endsWith(".java")) {
                findInIdentifiers(file, places);
            }
        }
        assertThat(places).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "whoDoesNotProvesNothing, true",
        "itHasABound, true",
        "WHAT_IS_LEFT, true",
        "aFullDiskIsTold, true",
        "CLOSE_PATIENCE_MS, true",
        "WhoAmICommand, false",
        "wholeTree, false",
        "theSnapshotIsInstalled, false"
    })
    void anIdentifierIsCheckedWordByWord(String identifier, boolean isUnclear) {
        assertThat(adviceFor(identifier).isPresent()).isEqualTo(isUnclear);
    }

    private static void findInTexts(Path file, List<String> places) throws IOException {
        for (String text : texts(file)) {
            PATTERNS.forEach((advice, pattern) -> pattern.matcher(text)
                    .results()
                    .forEach(match ->
                            places.add(ROOT.relativize(file) + ": " + excerpt(text, match) + " -> " + advice)));
        }
    }

    private static void findInIdentifiers(Path file, List<String> places) throws IOException {
        String code = JAVA_TEXT.matcher(Files.readString(file)).replaceAll(" ");
        IDENTIFIER
                .matcher(code)
                .results()
                .map(MatchResult::group)
                .distinct()
                .forEach(name -> adviceFor(name)
                        .ifPresent(advice -> places.add(ROOT.relativize(file) + ": " + name + " -> " + advice)));
    }

    private static Optional<String> adviceFor(String identifier) {
        String words = WORD_BOUNDARY.matcher(identifier).replaceAll(" ").toLowerCase(Locale.ROOT);
        if (NO_SUBJECT.matcher(words).find()) {
            return Optional.of("begin with the subject");
        }
        return PATTERNS.keySet().stream()
                .filter(advice -> PATTERNS.get(advice).matcher(words).find())
                .findFirst();
    }

    private static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(ROOT)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> !file.toString().matches(".*/(target|\\.git|node_modules|data)/.*"))
                    .filter(file -> !file.endsWith("LanguageTest.java"))
                    .filter(file ->
                            file.toString().matches(".*\\.(md|java|sh|options|cfg)|.*/bin/[a-z]+|.*/changes\\.txt"))
                    .sorted()
                    .toList();
        }
    }

    private static List<String> texts(Path file) throws IOException {
        String content = Files.readString(file);
        if (file.toString().endsWith(".md")) {
            return CODE_BLOCK.matcher(content).replaceAll("").lines().toList();
        }
        Pattern text = file.toString().endsWith(".java") ? JAVA_TEXT : SCRIPT_TEXT;
        return text.matcher(content)
                .results()
                .map(match ->
                        LINE_START.matcher("\n" + match.group()).replaceAll(" ").strip())
                .toList();
    }

    private static String excerpt(String text, MatchResult match) {
        return text.substring(Math.max(0, match.start() - 30), Math.min(text.length(), match.start() + 60));
    }
}
