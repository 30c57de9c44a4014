package io.paddock.provision.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PropertiesFileTest {
    private static final long SEED = Long.getLong("paddock.seed", 1);

    @Test
    void everyTextIsReadAsJavaReadsIt() {
        Random random = new Random(SEED);
        for (int i = 0; i < 5_000; i++) {
            String text = text(random);

            assertAll("seed " + SEED + ": " + text, () -> assertReadAsByJava(text));
        }
    }

    private static void assertReadAsByJava(String text) throws IOException {
        Properties expected = new Properties();
        expected.load(new StringReader(text));

        Map<String, String> found = new HashMap<>();
        PropertiesFile.parse("f", text).forEach(line -> found.put(line.key(), line.value()));

        // Of a backslash that nothing follows Java makes a property without a name.
        expected.remove("");
        found.remove("");
        assertThat(found).isEqualTo(expected);
    }

    private static String text(Random random) {
        List<String> parts = List.of(
                "a", "b", "=", ":", " ", "\t", "\f", "#", "!", "\n", "\r", "\r\n", "\\", "\\\n", "\\\\", "\\u00e4", "ü",
                "\\n", "\\=", "\\ ");
        // Java takes a backslash before a u for a code, whatever follows; here a code is always whole.
        return random.ints(random.nextInt(31), 0, parts.size())
                .mapToObj(parts::get)
                .collect(Collectors.joining())
                .replaceAll("\\\\(?=u(?!00e4))", "");
    }

    @Test
    void aLineIsNamedWithItsNumber() {
        assertThat(PropertiesFile.parse("f", "# x\r\n\r\na = 1\\\r\n  2\rb\n"))
                .extracting(PropertiesFile.Property::where, PropertiesFile.Property::value)
                .containsExactly(tuple("f:3", "12"), tuple("f:5", ""));
    }

    @Test
    void aWindowsPathThatLooksLikeAnEscapeIsExplained() {
        assertThatThrownBy(() -> PropertiesFile.parse("f", "a=1\nstore=C:\\users\\x"))
                .isInstanceOf(ShellFailure.class)
                .hasMessage("f:2: \\u needs four hexadecimal digits; a backslash itself is written \\\\");
    }

    @Test
    void aNonBreakingSpaceAroundAKeyOrValueIsNamed() {
        for (String text :
                new String[] {"x=1\n\u00a0host=a", "x=1\nhost\u00a0= a", "x=1\nhost=\u00a0a", "x=1\nhost=a\u00a0"}) {
            assertThatThrownBy(() -> PropertiesFile.parse("f", text))
                    .as(text)
                    .isInstanceOf(ShellFailure.class)
                    .hasMessageStartingWith("f:2: ")
                    .hasMessageContaining("U+00A0 (no-break space)");
        }
        assertThat(PropertiesFile.parse("f", "price=10\u00a0000\nmargin=\\u00a0x"))
                .extracting(PropertiesFile.Property::value)
                .containsExactly("10\u00a0000", "\u00a0x");
    }
}
