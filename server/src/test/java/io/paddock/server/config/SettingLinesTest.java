package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.io.StringReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SettingLinesTest {

    private static final long SEED = Long.getLong("paddock.seed", 1);

    /** java.util.Properties is the judge. */
    @Test
    void everyTextIsReadAsJavaPropertiesReadsIt() {
        Random random = new Random(SEED);
        for (int i = 0; i < 2_000; i++) {
            String text = text(random);

            assertAll("seed " + SEED + ": " + text, () -> assertReadAsByProperties(text));
        }
    }

    private static void assertReadAsByProperties(String text) throws IOException, ConfigException {
        Properties judge = new Properties();
        judge.load(new StringReader(text));
        Map<String, String> expected = new LinkedHashMap<>();
        judge.forEach((key, value) ->
                expected.put(key.toString().trim(), value.toString().trim()));
        // Keys that differ in escaped blanks only: Properties forgets which of them came last.
        if (expected.size() != judge.size()) {
            return;
        }

        Map<String, String> read = new LinkedHashMap<>();
        for (SettingLines.Line line : SettingLines.read("f", text)) {
            read.put(line.key(), line.value());
        }

        // Java makes a property without a name of a backslash at the end of the text.
        expected.remove("");
        read.remove("");
        assertThat(read).containsExactlyInAnyOrderEntriesOf(expected);
    }

    private static String text(Random random) {
        List<String> parts =
                List.of("a", "b", "=", ":", "#", "!", "\\", "\\\n", "\n", "\r", "\r\n", " ", "\t", "\f", "<u>", "x=y");
        return random.ints(random.nextInt(26), 0, parts.size())
                .mapToObj(parts::get)
                .collect(Collectors.joining())
                .replaceAll("\\\\+<u>", "<u>");
    }

    @Test
    void aContinuedLineHasTheNumberOfItsFirstLine() throws ConfigException {
        String text = "# first\n\nclientPort=2181\r\nserver.1=a:\\\n    1:2\n dataDir : /data \n";

        assertThat(SettingLines.read("zoo.cfg", text))
                .containsExactly(
                        new SettingLines.Line(3, "clientPort", "2181"),
                        new SettingLines.Line(4, "server.1", "a:1:2"),
                        new SettingLines.Line(6, "dataDir", "/data"));
    }

    @Test
    void aKeyGivenTwiceIsReturnedTwice() throws ConfigException {
        assertThat(SettingLines.read("f", "a=1\na=2"))
                .containsExactly(new SettingLines.Line(1, "a", "1"), new SettingLines.Line(2, "a", "2"));
    }

    @Test
    void anEscapeThatIsCutOffIsAnErrorWithItsLine() {
        assertThatThrownBy(() -> SettingLines.read("zoo.cfg", "a=1\nb=\\u12"))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("zoo.cfg:2: ");
    }
}
