package io.paddock.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Generates the table of formats in the manual, with {@code -Dgolden.rewrite=true}. */
class FormatsPageTest {
    private static final Path PAGE = Path.of("../docs/internals/formats.md");
    private static final String HEAD = "| format | since | feature |\n|---|---|---|\n";
    private static final Map<Integer, String> RELEASES = Map.of(
            1, "0.1.0", 2, "0.2.0", 3, "0.2.0", 4, "0.3.0", 5, "0.3.0", 6, "0.4.0", 7, "0.5.0", 8, "0.7.0", 9, "0.8.0");

    @Test
    void everyFormatHasAReleaseAndAFeature() {
        assertThat(RELEASES).hasSize(EnsembleFormat.CURRENT);
        assertThat(FormatFeature.values())
                .extracting(FormatFeature::since)
                .isSorted()
                .hasSameElementsAs(RELEASES.keySet());
    }

    @Test
    void thePageListsEveryFeature() throws IOException {
        String page = Files.readString(PAGE);
        assertThat(page).contains(HEAD);
        int begin = page.indexOf(HEAD) + HEAD.length();
        String rows = Arrays.stream(FormatFeature.values())
                .map(feature -> String.format(
                        Locale.ROOT,
                        "| %d | %s | %s |",
                        feature.since(),
                        RELEASES.get(feature.since()),
                        feature.description()))
                .collect(Collectors.joining("\n"));
        String expected = page.substring(0, begin) + rows + page.substring(page.indexOf("\n\n", begin));
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(PAGE, expected);
        }

        assertThat(PAGE).hasContent(expected);
    }
}
