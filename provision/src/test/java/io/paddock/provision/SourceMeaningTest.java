package io.paddock.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.provision.SourceReader.Substitution;
import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every tag, key and directive of a source has its meaning or an error, however the file was saved. */
class SourceMeaningTest {
    private static final long SEED = Long.getLong("paddock.seed", 1);

    /** The same two znodes in each format. */
    private static final Map<String, String> SAMPLES = new TreeMap<>(Map.of(
            "c.yaml", "# Zürich\nhost: h1\nowner: |-\n  Jürgen\n  Groß\n",
            "c.json", "{\n  \"host\": \"h1\",\n  \"owner\": \"Jürgen\\nGroß\"\n}\n",
            "c.properties", "# Zürich\nhost = h1\nowner = Jürgen\\n\\\n  Groß\n",
            "c.env", "# Zürich\nexport host=h1\nowner=\"Jürgen\nGroß\"\n",
            "c.txt", ZkuiSource.HEADER + "\n/=host=h1\n/=owner=Jürgen\\nGroß\n"));

    private static final List<UnaryOperator<String>> EDITS = List.of(
            text -> text,
            String::strip,
            text -> text + "\n  \n\n",
            text -> text.replace("h1\n", "h1\n\n"),
            text -> text + "\u001a");

    @TempDir
    private Path directory;

    @Test
    void aSavedSourceGivesTheResultOfTheCleanFileOrAnErrorThatNamesTheCause() throws IOException {
        Random random = new Random(SEED);
        for (int i = 0; i < 1_500; i++) {
            String name = oneOf(random, List.copyOf(SAMPLES.keySet()));
            String charset = oneOf(random, List.of("UTF-8", "UTF-16LE", "UTF-16BE", "windows-1252", "UTF-32LE"));
            boolean hasMark = charset.startsWith("UTF") && random.nextBoolean();
            String text = oneOf(random, EDITS).apply(SAMPLES.get(name));
            String saved = text.replace("\n", oneOf(random, List.of("\n", "\r\n", "\r")));
            Path file = Files.write(
                    directory.resolve(name), ((hasMark ? "\ufeff" : "") + saved).getBytes(Charset.forName(charset)));
            boolean isReadable = charset.equals("UTF-8")
                    || (charset.startsWith("UTF-16") && hasMark)
                    || (charset.equals("windows-1252") && name.endsWith(".properties"));
            String variant = "seed " + SEED + ": " + name + " in " + charset + ", mark " + hasMark + ": " + saved;

            if (!isReadable) {
                assertThatThrownBy(() -> read(file, Substitution.IN_FILES), "%s", variant)
                        .hasMessageContaining("save the file as UTF-8");
            } else if (name.equals("c.txt") && text.endsWith("Groß")) {
                assertThatThrownBy(() -> read(file, Substitution.IN_FILES), "%s", variant)
                        .hasMessageContaining("its last line has no line end");
            } else {
                assertThat(read(file, Substitution.IN_FILES))
                        .as(variant)
                        .containsExactly("host=h1", "owner=Jürgen\nGroß");
            }
        }
    }

    private static <T> T oneOf(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        c.yaml       | password: !s3cret           | :1:11: this is an unknown YAML tag
        c.yaml       | password: &s3cret           | :1:11: this is a YAML anchor without a value
        c.yaml       | password: *s3cret           | :1:11: not YAML: found undefined alias
        c.yaml       | a: !secret s3cret           | the YAML tag !secret has no meaning
        c.yaml       | a: !include [s3cret]        | the YAML tag !include has no meaning
        c.yaml       | a: !!set {b, c}             | the YAML tag !!set has no meaning
        c.yaml       | !key a: b                   | the YAML tag !key has no meaning
        c.yaml       | a: !!null s3cret            | !!null would drop this value
        c.yaml       | <<: s3cret                  | << merges only mappings
        c.yaml       | $base: [a.yaml]             | $base must be the name of one file
        c.yaml       | a: {$delete: true, b: 1}    | 'b' has no effect next to $delete
        c.yaml       | $schema: x                  | as $$schema, or add --literal
        c.yaml       | example.org/scrape: x       | nest its parts
        c.yaml       | a: [x]                      | data must be a string
        c.yaml       | a: {$lists: children, $sensitive: true, $data: [x]} | do not cover
        c.yaml       | {$lists: children, a: [{$delete: true}]}            | would leave a gap
        c.json       | {"password": s3cret}        | not JSON: Unrecognized token
        c.env        | HOST=db;URL=$HOST:5432      | write ${HOST} for its value, or '$HOST'
        c.env        | HOST=db;URL="$HOST"         | :2: an earlier line sets HOST
        c.properties | a$null=s3cret               | $null takes no value
        c.properties | [db];host=h1                | :1: this is an INI section
        c.properties | export HOST=s3cret          | --format env
        .znodes.json | {"/a": "s3cret"}            | /a needs an object of directives
        .znodes.json | {"$base": "other"}          | a directory has no $base
        .znodes.json | ["s3cret"]                  | expected an object
        """)
    void whatWouldLoseItsMeaningIsAnErrorWithoutTheValue(String name, String lines, String message) throws IOException {
        Path file = Files.writeString(directory.resolve(name), lines.replace(';', '\n'));

        assertThatThrownBy(() -> read(name.equals(".znodes.json") ? directory : file, Substitution.IN_FILES))
                .isInstanceOf(ShellFailure.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void aDollarSignThatNoProgramWouldReplaceStaysText() throws IOException {
        Path file = Files.writeString(directory.resolve(".env"), "A=1\nB='$A'\nC=\"\\$A\"\nD=$AB\n");

        assertThat(read(file, Substitution.IN_FILES)).containsExactly("A=1", "B=$A", "C=$A", "D=$AB");
    }

    @Test
    void aLiteralSourceKeepsNamesWithDollarSignsButNoMisspeltDirective() throws IOException {
        Path yaml = Files.writeString(directory.resolve("c.yaml"), "$lists: json\n$schema: x\na: [{$ref: y}]\n");
        Path properties = Files.writeString(directory.resolve("c.properties"), "$schema=x\nlog.A$B=y\nc$data=z\n");
        Path misspelt = Files.writeString(directory.resolve("d.yaml"), "a: {$acls: 'auth::cdrwa'}");

        assertThat(read(yaml, Substitution.NOWHERE)).containsExactly("$schema=x", "a=[{\"$ref\":\"y\"}]");
        assertThat(read(properties, Substitution.NOWHERE)).containsExactly("$schema=x", "c=z", "log.A$B=y");
        assertThatThrownBy(() -> read(misspelt, Substitution.NOWHERE)).hasMessageContaining("$acls is not a valid");
    }

    /** Spring Cloud ZooKeeper 4.3.0 and Boot 3.5.0 bind the tree in bound.properties as they bind application.yml. */
    @Test
    void theListsOfASpringFileBecomeTheTreeThatSpringBinds() throws IOException {
        Path file = springFile("application.yml", "$lists: children\n");

        assertThat(read(file, Substitution.NOWHERE))
                .isEqualTo(read(springFile("bound.properties", ""), Substitution.IN_FILES));
    }

    @Test
    void anOverlayReplacesAListAsAWhole() throws IOException {
        Path alone = Files.move(springFile("shorter.yml", "$lists: children\n"), directory.resolve("alone.yml"));
        springFile("application.yml", "$lists: children\n");

        assertThat(read(springFile("shorter.yml", "$base: application.yml\n"), Substitution.NOWHERE))
                .isEqualTo(read(alone, Substitution.NOWHERE));
    }

    private Path springFile(String name, String firstLine) throws IOException {
        try (InputStream file = SourceMeaningTest.class.getResourceAsStream("/sources/spring/" + name)) {
            return Files.writeString(
                    directory.resolve(name), firstLine + new String(file.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private static List<String> read(Path source, Substitution substitution) {
        List<String> values = new ArrayList<>();
        new SourceReader(Map.of(), () -> new byte[0], substitution)
                .read(source.toString(), List.of())
                .znodes()
                .tailMap("", false)
                .forEach((path, one) ->
                        values.add(path + "=" + one.content().text().orElse(" null")));
        return values;
    }
}
