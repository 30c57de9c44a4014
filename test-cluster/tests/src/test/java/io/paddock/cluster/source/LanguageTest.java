package io.paddock.cluster.source;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Counts unclear wording in docs, comments and messages. Each group of files may contain as much of it as {@code language.txt} lists, and that file
 * may only shrink: {@code -Dgolden.rewrite=true} lowers its counts, and never raises one.
 *
 * <p>The patterns are typical signs, not proofs: a match is often fixed by naming who does what.
 */
@Tag("short")
final class LanguageTest {
    private static final Path ROOT = Path.of("..", "..");
    /** Modified copies of Ratis classes, with their original comments. */
    private static final Path RATIS = ROOT.resolve("raft/ratis");

    private static final Path BASELINE = Path.of("src/test/resources/language.txt");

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

    private static final Pattern JAVA_TEXT =
            Pattern.compile("/\\*(?s:.*?)\\*/|(?://[^\\n]*\\n\\s*)+|\"(?:\\\\.|[^\"\\\\\\n])*\"");
    private static final Pattern SCRIPT_TEXT = Pattern.compile("(?m)(?:^\\s*#.*\\n)+|'[^'\\n]*'|\"[^\"\\n]*\"");
    private static final Pattern CODE_BLOCK = Pattern.compile("```(?s:.*?)```|`[^`\\n]*`");
    private static final Pattern LINE_START = Pattern.compile("\\s*\\n[\\s#/*]*");

    @Test
    void wordingOnlyGetsClearer() throws IOException {
        SortedMap<String, Integer> allowed = read();
        SortedMap<String, Integer> found = new TreeMap<>();
        StringBuilder places = new StringBuilder();
        for (Path file : files()) {
            String group = group(file);
            for (String text : texts(file)) {
                PATTERNS.forEach((advice, pattern) -> pattern.matcher(text)
                        .results()
                        .forEach(match -> {
                            found.merge(group, 1, Integer::sum);
                            places.append(group + "\t" + ROOT.relativize(file) + ": " + excerpt(text, match) + " -> "
                                    + advice + "\n");
                        }));
            }
        }

        String more = found.keySet().stream()
                .filter(group -> found.get(group) > allowed.getOrDefault(group, 0))
                .map(group -> group + " has " + found.get(group) + " unclear places, " + allowed.getOrDefault(group, 0)
                        + " are allowed:\n" + placesOf(group, places))
                .collect(joining("\n"));
        assertThat(more).isEmpty();
        lower(allowed, found);
    }

    private static SortedMap<String, Integer> read() throws IOException {
        SortedMap<String, Integer> counts = new TreeMap<>();
        for (String line : Files.readAllLines(BASELINE)) {
            int end = line.lastIndexOf(' ');
            counts.put(line.substring(0, end), Integer.parseInt(line.substring(end + 1)));
        }
        return counts;
    }

    private static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(ROOT)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> !file.toString().matches(".*/(target|\\.git|node_modules|data)/.*"))
                    .filter(file -> !file.startsWith(RATIS))
                    .filter(file -> file.toString().matches(".*\\.(md|java|sh|options|cfg)|.*/bin/[a-z]+"))
                    .sorted()
                    .toList();
        }
    }

    /** Returns the module of a source file, followed by the package for the main code of {@code server}. */
    private static String group(Path file) {
        String path = ROOT.relativize(file).toString();
        if (path.endsWith(".md")) {
            return "docs";
        }
        if (!path.endsWith(".java")) {
            return "scripts";
        }
        String module = path.replaceFirst("/src/.*", path.contains("/src/test/") ? " tests" : "");
        return path.replaceFirst("^server/src/main/java/io/paddock/server/([a-z]+)/.*", "server $1")
                .replaceFirst(".*\\.java$", module);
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

    private static String placesOf(String group, StringBuilder places) {
        return places.toString()
                .lines()
                .filter(line -> line.startsWith(group + "\t"))
                .map(line -> line.substring(group.length() + 1))
                .collect(joining("\n"));
    }

    private static void lower(SortedMap<String, Integer> allowed, SortedMap<String, Integer> found) throws IOException {
        String lowered = found.entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue() + "\n")
                .collect(joining());
        if (found.equals(allowed)) {
            return;
        }
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(BASELINE, lowered);
        } else {
            System.out.println("The wording is clearer than " + BASELINE + " allows. Run this test with"
                    + " -Dgolden.rewrite=true, or write there:\n" + lowered);
        }
    }
}
