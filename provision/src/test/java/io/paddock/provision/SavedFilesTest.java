package io.paddock.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.provision.tree.AclText;
import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sources as editors, spreadsheets and other systems save them: read as they are meant, or refused with place and cause. */
class SavedFilesTest {
    private static final Map<String, String> SAMPLES = Map.of(
            "c.yaml", "# shop\ndb:\n  host: h1\n  owner: \"Jürgen\"\n",
            "c.json", "{\n  \"db\": {\n    \"host\": \"h1\",\n    \"owner\": \"Jürgen\"\n  }\n}\n",
            "c.properties", "db/host = h1\ndb/owner = Jürgen\n");

    @TempDir
    private Path folder;

    static Stream<Arguments> variants() {
        List<Arguments> variants = new ArrayList<>();
        SAMPLES.forEach((name, text) -> {
            variants.add(Arguments.of("CRLF", name, text.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8)));
            variants.add(Arguments.of("CR", name, text.replace("\n", "\r").getBytes(StandardCharsets.UTF_8)));
            variants.add(Arguments.of("no line end", name, text.strip().getBytes(StandardCharsets.UTF_8)));
            for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
                byte[] marked = ("\ufeff" + text).getBytes(Charset.forName(charset));
                variants.add(Arguments.of(charset + " with a mark", name, marked));
            }
        });
        return variants.stream();
    }

    @ParameterizedTest(name = "{1} in {0}")
    @MethodSource("variants")
    void aSourceMeansTheSameHoweverItIsSaved(String variant, String name, byte[] bytes) throws IOException {
        assertThat(values(Files.write(folder.resolve(name), bytes)))
                .containsExactly("= null", "db= null", "db/host=h1", "db/owner=Jürgen");
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of(
                        "c.yaml", "db:\n  host:\u00a0h1\n", ":2:3: the colon is followed by U+00A0 (no-break space)"),
                Arguments.of("c.yaml", "db:\n  host:\u00a0h1\n  port: 1\n", ":2:8: not YAML: found U+00A0"),
                Arguments.of("c.yaml", "db:\n\u00a0 host: h1\n", ":2:1: this text begins or ends with U+00A0"),
                Arguments.of("c.yaml", "a: b\n\ufeffdb: x\n", ":2:1: this text begins or ends with U+FEFF"),
                Arguments.of("c.yaml", "db: \u201cJ M\u201d\n", ":1:5: the quote \u201c is a typographic one; type"),
                Arguments.of("c.yaml", "\u201cdb\u201d: x\n", ":1:1: the quote \u201c is a typographic one; type"),
                Arguments.of("c.yaml", "db: \u2018a #b\u2019\n", ":1:5: the quote \u2018 is a typographic one; type"),
                Arguments.of("c.yaml", "db:\n\thost: h1\n", "(TAB) for indentation"),
                Arguments.of("c.yaml", "db: a\u0000\n", ":1:6: not YAML: U+0000 is a control character"),
                Arguments.of("c.json", "{\"a\":\u00a01}", ":1:6: not JSON: found U+00A0 (no-break space)"),
                Arguments.of("c.json", "{\"a\": NaN}", ":1:10: not JSON: Non-standard token"),
                Arguments.of("c.json", "{\"a\": None}", "not JSON: Unrecognized token: was expecting (JSON"),
                Arguments.of("c.json", "{\"a\": +5}", "character in numeric value: JSON spec does not allow"),
                Arguments.of("c.json", "{\"a\": 1,}", ":1:9: not JSON: Unexpected character: was expecting double-"),
                Arguments.of("c.json", "{\"a\" 1}", "a colon to separate field name and value"),
                Arguments.of("c.json", "{\"a\": 0x1F}", "hexadecimal number literals are not allowed"),
                Arguments.of("c.json", "{\"a\":\u001e1}", "only regular white space"),
                Arguments.of("c.json", "// x\n{}", "not JSON: Unexpected character: maybe a (non-standard) comment?"),
                Arguments.of("c.json", "{'a': 1}", "not JSON: Unexpected character: was expecting double-quote"),
                Arguments.of("c.json", "{\"a\": 1", "not JSON: Unexpected end-of-input: expected close marker"),
                Arguments.of("c.json", "{\"a\": 1]", "not JSON: Unexpected close marker ']': expected '}'"),
                Arguments.of("c.properties", "a=1\n\n\u00a0db=x\n", ":3: the key begins or ends with U+00A0"),
                Arguments.of("c.properties", "a=1\nb=2\na=3\n", ":3: 'a' appears twice; the first is at "));
    }

    @ParameterizedTest(name = "{0}: {2}")
    @MethodSource("mistakes")
    void anErrorNamesItsPositionAndDoesNotMentionJackson(String name, String text, String message) throws IOException {
        Path file = Files.writeString(folder.resolve(name), text);

        assertThatThrownBy(() -> values(file))
                .isInstanceOf(ShellFailure.class)
                .hasMessageStartingWith(file + ":")
                .hasMessageContaining(message)
                .message()
                .doesNotContainIgnoringCase("feature")
                .doesNotContain("[Source", "code ");
    }

    /** It would delete every znode with {@code --prune}. */
    @Test
    void theEmptyFileOfAFailedExportIsRefused() throws IOException {
        for (String name : SAMPLES.keySet()) {
            Path file = Files.writeString(folder.resolve(name), "\n");

            assertThatThrownBy(() -> values(file)).hasMessageContaining("it is empty");
        }
        assertThat(values(Files.writeString(folder.resolve("c.yaml"), "{}"))).containsExactly("= null");
    }

    @Test
    void aDirectoryWithOnlyIgnoredFilesIsRefused() throws IOException {
        Files.writeString(folder.resolve(".gitkeep"), "");
        Files.writeString(folder.resolve("plan"), "{\"paddockPlan\":1}\n{}\n");
        assertThatThrownBy(() -> values(folder)).hasMessageContaining("it is empty");

        Files.writeString(folder.resolve(".znodes.json"), "null");
        assertThatThrownBy(() -> values(folder)).hasMessageContaining("it is empty");

        Files.writeString(folder.resolve(".znodes.json"), "{}");
        assertThat(values(folder)).containsExactly("= null");
    }

    /** The rollback files of 0.1.0, 0.6.0 and the console, one after a formatter, and a plan. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"format\":1}\n{\"root\":\"/app\",\"changes\":[{\"change\":\"SET\"}]}\n",
                "{\"format\":1}\n{\"progress\":\"0\",\"servers\":\"h:1\",\"root\":\"/\",\"changes\":[{\"cha",
                "{\"format\":1}\n{\"root\":\"/ü\",\"owned\":true,\"changes\":[]}\n",
                "{\n  \"format\": 1\n}\n{\n  \"root\": \"/app\",\n  \"changes\": [\n  ]\n}\n",
                "{\"paddockPlan\":1}\n{\"servers\":\"h:1\"}\n"
            })
    void aRollbackFileOrAPlanIsNoPartOfASourceHoweverItIsSaved(String text) throws IOException {
        Path sub = Files.createDirectory(folder.resolve("sub"));
        Files.writeString(sub.resolve("theirs"), "{\"format\":1}\n{\"a\":1}\n");
        for (byte[] bytes : savedForms(text)) {
            Files.write(sub.resolve("_data"), bytes);
            Path file = Files.write(folder.resolve("any.properties"), bytes);

            assertThat(values(folder)).containsExactly("= null", "sub= null", "sub/theirs={\"format\":1}\n{\"a\":1}\n");
            assertThatThrownBy(() -> values(file)).hasMessageContaining("is a rollback file or a saved plan");
        }
    }

    private static List<byte[]> savedForms(String text) {
        List<byte[]> forms = new ArrayList<>();
        for (String form : List.of(text, "\ufeff" + text.replace("\n", "\r\n"))) {
            forms.add(form.getBytes(StandardCharsets.UTF_8));
        }
        for (String charset : List.of("UTF-16LE", "UTF-16BE")) {
            forms.add(("\ufeff" + text).getBytes(Charset.forName(charset)));
        }
        return forms;
    }

    @Test
    void latin1IsRefusedWithItsPositionAndTheRemedy() throws IOException {
        byte[] latin1 = SAMPLES.get("c.yaml").getBytes(StandardCharsets.ISO_8859_1);
        Path file = Files.write(folder.resolve("c.yaml"), latin1);

        assertThatThrownBy(() -> values(file)).hasMessageContaining(":4:12: ").hasMessageContaining("save the file as");
    }

    @Test
    void nonBreakingSpacesInsideAValueAreKept() throws IOException {
        Path file = Files.writeString(
                folder.resolve("c.yaml"), "price: 10\u00a0000\nquoted: \"\u00a0x\"\nnote: Achtung:\u00a0heute\n");

        assertThat(values(file)).contains("price=10\u00a0000", "quoted=\u00a0x", "note=Achtung:\u00a0heute");
    }

    @Test
    void typographicQuotesInsideAValueAreKept() throws IOException {
        Path file = Files.writeString(
                folder.resolve("c.yaml"),
                "a: \u201cOne\u201d or \u201ctwo\u201d\nb: '\u201cx\u201d'\nc: |\n  \u201cy\u201d\nd: the \u201cz\u201d\n");

        assertThat(values(file))
                .contains(
                        "a=\u201cOne\u201d or \u201ctwo\u201d",
                        "b=\u201cx\u201d",
                        "c=\u201cy\u201d\n",
                        "d=the \u201cz\u201d");
    }

    /** With SnakeYAML's own reader it takes minutes: the time grows with the square of the length. */
    @Test
    @Timeout(120)
    void aYamlValueOfTwentyMegabytesIsReadInOnePass() throws IOException {
        String value = "x".repeat(20_000_000);

        assertThat(values(Files.writeString(folder.resolve("c.yaml"), "a: " + value)))
                .contains("a=" + value);
    }

    @Test
    void aSourceIsReadUpToTheLimitOfNesting() throws IOException {
        for (Export.Format format : Export.Format.values()) {
            Path file = folder.resolve("c." + format.name().toLowerCase(Locale.ROOT));

            Files.writeString(file, Export.text(format, "/", deepTree(SourceNode.LEVELS_MAX - 1)));

            assertThat(values(file)).as(format.name()).hasSize(SourceNode.LEVELS_MAX);
        }
        assertThatThrownBy(() -> Export.text(Export.Format.YAML, "/", deepTree(SourceNode.LEVELS_MAX + 1)))
                .hasMessageContaining("deeper than 500 levels");
        Map<String, String> tooDeep = Map.of(
                "d.properties", "a/".repeat(4_000) + "a=x",
                "d.json", "{\"a\":".repeat(4_000) + "1" + "}".repeat(4_000),
                "d.yaml", "{a: ".repeat(4_000) + "1" + "}".repeat(4_000));
        for (Map.Entry<String, String> one : tooDeep.entrySet()) {
            Path file = Files.writeString(folder.resolve(one.getKey()), one.getValue());
            assertThatThrownBy(() -> values(file))
                    .hasMessageStartingWith(file + ":1")
                    .hasMessageEndingWith(": deeper than 500 levels");
        }
    }

    private static List<FetchedZnode> deepTree(int levels) {
        List<FetchedZnode> znodes = new ArrayList<>();
        StringBuilder path = new StringBuilder("/");
        for (int level = 0; level <= levels; level++) {
            znodes.add(new FetchedZnode(
                    path.toString(), Content.of("x"), AclText.parse("world:anyone:cdrwa"), new Stat()));
            path.append(level == 0 ? "a" : "/a");
        }
        return znodes;
    }

    @ParameterizedTest
    @ValueSource(strings = {".env", "prod.env", ".env.local"})
    void anEnvFileLosesItsQuotesCommentsAndExports(String name) throws IOException {
        String text = """
            # shop
            export A=db # the host
            B="x \\"y\\"\\n#${A}\\${A}"
            C = '${A} \\n
            z'
            D=pa$s#word
            E=
            F=${C}
            """;

        assertThat(values(Files.writeString(folder.resolve(name), text.replace("\n", "\r\n"))))
                .containsExactly(
                        "= null", "A=db", "B=x \"y\"\n#db${A}", "C=${A} \\n\nz", "D=pa$s#word", "E=", "F=${A} \\n\nz");
    }

    @ParameterizedTest
    @ValueSource(strings = {"A=1\nB", "A=1\nB='x", "A=1\nB=\"x\"y", "A=1\nA=2", "A=1\nsource other.env"})
    void anEnvFileWithAnUnclearLineIsRejected(String text) throws IOException {
        Path file = Files.writeString(folder.resolve(".env"), text);

        assertThatThrownBy(() -> values(file)).hasMessageContaining(".env:2: ");
    }

    @Test
    void aListInJsonKeepsTheTypeOfEverySpellingThatAllYamlVersionsShare() throws IOException {
        Path file = Files.writeString(
                folder.resolve("c.yaml"),
                "$lists: json\na: [{on: False}, TRUE, Null, ~, +1, .5, -.5, 1., 0x1F, !!int '3', 'False', no, 010, .inf]");

        assertThat(values(file))
                .contains("a=[{\"on\":false},true,null,null,1,0.5,-0.5,1.0,31,3,\"False\",\"no\",\"010\",\".inf\"]");
    }

    private List<String> values(Path file) {
        List<String> values = new ArrayList<>();
        new SourceReader(Map.of(), () -> new byte[0], SourceReader.Substitution.IN_FILES)
                .read(file.toString(), List.of())
                .znodes()
                .forEach((path, one) ->
                        values.add(path + "=" + one.content().text().orElse(" null")));
        return values;
    }
}
