package io.paddock.provision.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class TerminalTextTest {
    @Test
    void controlCharactersAreWrittenAsInJson() {
        String text = "\0\u0007\b\r\u001b[2J\u007f\u009b\u202e\u2066";

        assertThat(TerminalText.of(text)).isEqualTo("\\u0000\\u0007\\u0008\\r\\u001b[2J\\u007f\\u009b\\u202e\\u2066");
        assertThat(TerminalText.of(text.getBytes(StandardCharsets.UTF_8))).isEqualTo(TerminalText.of(text));
    }

    @Test
    void ordinaryTextIsUnchanged() {
        String text = "Jürgen\t漢 𝄞 C:\\temp\n";

        assertThat(TerminalText.of(text)).isEqualTo(text);
        assertThat(TerminalText.of(text.getBytes(StandardCharsets.UTF_8))).isEqualTo(text);
    }

    @Test
    void bytesThatAreNotUtf8AreWrittenInHexadecimal() {
        assertThat(TerminalText.of(HexFormat.of().parseHex("619b62c09be21be282")))
                .isEqualTo("a\\x9bb\\xc0\\x9b\\xe2\\u001b\\xe2\\x82");
    }
}
