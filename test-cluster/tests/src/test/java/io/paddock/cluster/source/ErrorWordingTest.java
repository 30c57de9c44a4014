package io.paddock.cluster.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The wording of an error changes with the locale, the C library and the release, so the product decides nothing by it. */
@Tag("short")
final class ErrorWordingTest {

    private static final List<String> MODULES =
            List.of("formats", "state-machine", "raft", "raft/ratis", "server", "provision", "shell", "testing");

    private static final String MESSAGE = "\\bget(?:Localized|Original|Formatted)?(?:Message|Reason)\\(\\)";
    private static final String SEARCH = "\\s*\\.(?:contains|startsWith|endsWith|matches|indexOf|equals)\\(";
    private static final String VARIABLE = "\\bString (\\w+) =[^;]*" + MESSAGE + "(?s:.{0,600}?)";
    private static final Pattern DECISION = Pattern.compile(String.join(
            "|",
            VARIABLE + "\\b\\1" + SEARCH,
            MESSAGE + "\\)*(?:\\s*\\.\\w+\\([\\w.]*\\))*" + SEARCH,
            "\\.matcher\\([^;]*" + MESSAGE,
            "\"[^\"\\n]*(?:Input/output error|No space left|already in use|Too many open|Connection reset)"));

    /** These choose only the words of an explanation, or of its hint. */
    private static final Set<String> EXPLANATIONS = Set.of(
            "ErrorHints",
            "JsonErrors",
            "RocksStateStore",
            "ServerDiagnosis",
            "SnapshotConversion",
            "SystemErrors",
            "YamlSource");

    /** These compare texts of Paddock: a constant, which is part of the peer protocol in one case, or the last warning. */
    private static final Set<String> OWN_TEXTS = Set.of("PeerChannel", "RefusedException", "ShellFailure");

    @Test
    void noFurtherClassSearchesTheMessageOfAnError() throws IOException {
        Set<String> found = new TreeSet<>();
        for (String module : MODULES) {
            try (Stream<Path> files = Files.walk(Path.of("..", "..", module, "src", "main", "java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (DECISION.matcher(Files.readString(file)).find()) {
                        found.add(file.getFileName().toString().replace(".java", ""));
                    }
                }
            }
        }

        assertThat(found)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(EXPLANATIONS.stream(), OWN_TEXTS.stream()).toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "String.valueOf(failure.getMessage()).contains(EIO)",
                "e.getMessage().toLowerCase(Locale.ROOT).startsWith(FULL)",
                "String text = e.getMessage(); if (text.endsWith(FULL)) {",
                "FULL.matcher(e.getReason()).find()",
                "FULL = \"No space left on device\""
            })
    void theSearchFindsTheUsualForms(String source) {
        assertThat(source).containsPattern(DECISION);
    }
}
