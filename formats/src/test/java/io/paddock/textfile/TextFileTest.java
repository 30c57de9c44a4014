package io.paddock.textfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
    private static final String TEXT = "owner: Jürgen Groß 漢 𝄞\r\n";

    static Stream<byte[]> encodings() {
        return Stream.concat(
                Stream.of(TEXT.getBytes(StandardCharsets.UTF_8)),
                Stream.of("UTF-8", "UTF-16LE", "UTF-16BE")
                        .map(name -> ("\ufeff" + TEXT).getBytes(Charset.forName(name))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE", "X-UTF-32LE-BOM", "X-UTF-32BE-BOM"})
    void anotherWideEncodingIsAnErrorWithTheRemedy(Charset charset) {
        byte[] bytes = TEXT.getBytes(charset);

        assertThatThrownBy(() -> TextFile.decodeStrictly(bytes)).hasMessageEndingWith("save the file as UTF-8");
        assertThatThrownBy(() -> TextFile.decodeLeniently(bytes)).hasMessageEndingWith("save the file as UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u0085", "\u2028", "\u2029"})
    void aLineEndOfUnicodeCannotHideASettingInAComment(String end) {
        byte[] bytes = ("a=1\r# note" + end + "b=2").getBytes(StandardCharsets.UTF_8);

        assertThatThrownBy(() -> TextFile.decodeLeniently(bytes)).hasMessageStartingWith("2:7: this line end");
    }

    @ParameterizedTest
    @MethodSource("encodings")
    void textIsReadInEveryEncodingWithoutItsByteOrderMark(byte[] bytes) throws IOException, InvalidTextException {
        assertThat(TextFile.decodeStrictly(bytes)).isEqualTo(TEXT);
        assertThat(TextFile.decodeProperties(bytes)).isEqualTo(TEXT);
        assertThat(TextFile.reader(new ByteArrayInputStream(bytes)).lines()).containsExactly(TEXT.strip());
    }

    @Test
    void shortAndEmptyTextsAreRead() throws IOException, InvalidTextException {
        for (String text : new String[] {"", "a", "ab", "\n", "ü"}) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            assertThat(TextFile.decodeStrictly(bytes)).isEqualTo(text);
            assertThat(TextFile.reader(new ByteArrayInputStream(bytes)).lines())
                    .containsExactlyElementsOf(text.lines().toList());
        }
    }

    @Test
    void aLineIsReadAsSoonAsItArrives() throws IOException {
        try (PipedOutputStream typed = new PipedOutputStream()) {
            PipedInputStream input = new PipedInputStream(typed);
            typed.write("\n".getBytes(StandardCharsets.UTF_8));

            assertThat(TextFile.reader(input).readLine()).isEmpty();
        }
    }

    @Test
    void anUnknownEncodingIsRefusedWithItsPositionButNotItsText() {
        assertThatThrownBy(() -> TextFile.decodeStrictly("a: b\nowner: Jürgen".getBytes(StandardCharsets.ISO_8859_1)))
                .isInstanceOf(InvalidTextException.class)
                .hasMessage("2:9: this character is not in the encoding UTF-8; save the file as UTF-8");
    }

    @Test
    void aServersFileMayBeInWindows1252AndHaveUnusualLineEnds(@TempDir Path folder) throws IOException {
        Path file = Files.write(folder.resolve("zoo.cfg"), "a=€\rb=ü\r\n".getBytes(Charset.forName("windows-1252")));

        assertThat(TextFile.readLeniently(file)).isEqualTo("a=€\nb=ü\r\n");
    }

    @Test
    void aPropertiesFileOfZooKeeperMayBeLatin1() throws IOException {
        assertThat(TextFile.decodeProperties("password=ü".getBytes(StandardCharsets.ISO_8859_1)))
                .isEqualTo("password=ü");
    }
}
