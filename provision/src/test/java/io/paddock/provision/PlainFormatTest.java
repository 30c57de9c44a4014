package io.paddock.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

final class PlainFormatTest {
    private static final List<String> PIECES = List.of(
            "'",
            "\"",
            "\\",
            "$x",
            "${x}",
            "$(echo x)",
            "`echo x`",
            "\n",
            "\r",
            "\t",
            " ",
            "#",
            "=",
            ": ",
            "no",
            "010",
            "ä",
            "😀",
            "\u0001",
            "\u2028",
            "!",
            "- ",
            "null");

    private static final List<FetchedZnode> SHOP = znodes(
            "/app", "top",
            "/app/.provisioned", "{}",
            "/app/db", "main",
            "/app/db/max-size", "5",
            "/app/empty", "",
            "/app/hosts", "",
            "/app/hosts/[0]", "a",
            "/app/hosts/[1]", "b");

    @Test
    void eachFormatShowsParentsWithDataAndListsButNoRecord() {
        assertThat(PlainFormat.JSON.text("/app", SHOP)).isEqualToIgnoringWhitespace("""
                {".": "top", "db": {".": "main", "max-size": "5"}, "empty": "", "hosts": ["a", "b"]}""");
        assertThat(PlainFormat.YAML.text("/app", SHOP)).isEqualTo("""
                ".": "top"
                "db":
                  ".": "main"
                  "max-size": "5"
                "empty": ""
                "hosts":
                - "a"
                - "b"
                """);
        assertThat(PlainFormat.PROPERTIES.text("/app", SHOP).lines())
                .containsExactly("app=top", "db=main", "db.max-size=5", "empty=", "hosts[0]=a", "hosts[1]=b");
        assertThat(PlainFormat.ENV.text("/app", SHOP).lines())
                .containsExactly("app='top'", "db='main'", "db_max_size='5'", "empty=''", "hosts_0='a'", "hosts_1='b'");
    }

    @Test
    void theUsualReadersGetAwkwardValuesBackUnchanged(@TempDir Path directory) throws Exception {
        Random random = new Random(Long.getLong("paddock.seed", 1));
        Map<String, String> values = new TreeMap<>();
        for (int key = 0; key < 300; key++) {
            values.put(
                    "k" + key,
                    random.ints(random.nextInt(6), 0, PIECES.size())
                            .mapToObj(PIECES::get)
                            .collect(Collectors.joining()));
        }
        List<FetchedZnode> tree = new ArrayList<>(znodes("/app", ""));
        values.forEach((key, value) -> tree.addAll(znodes("/app/" + key, value)));
        Properties properties = new Properties();

        properties.load(new StringReader(PlainFormat.PROPERTIES.text("/app", tree)));

        assertThat(properties).isEqualTo(values);
        assertThat(new Yaml().<Object>load(PlainFormat.YAML.text("/app", tree))).isEqualTo(values);
        assertThat(new Yaml().<Object>load(PlainFormat.JSON.text("/app", tree))).isEqualTo(values);
        assertThat(printedByShell(directory, PlainFormat.ENV.text("/app", tree), values))
                .isEqualTo(String.join("|", values.values()) + "|");
    }

    private static String printedByShell(Path directory, String env, Map<String, String> values) throws IOException {
        String names = values.keySet().stream().map(key -> " \"$" + key + "\"").collect(Collectors.joining());
        Path script = Files.writeString(directory.resolve("script"), env + "printf '%s|'" + names);
        Process shell = new ProcessBuilder("sh", script.toString())
                .redirectErrorStream(true)
                .start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            PROPERTIES | /app/a.b   | /app/a/b has the key 'a.b' too
            ENV        | /app/a-b   | /app/a/b has the key 'a_b' too
            ENV        | /app/x;y   | 'x;y' is no name of a variable
            ENV        | /app/OPTIND | a shell would run commands in the value of OPTIND
            ENV        | /app/1st   | '1st' is no name of a variable
            """)
    void aNameThatDoesNotFitIsAnError(PlainFormat format, String path, String reason) {
        List<FetchedZnode> tree = znodes("/app", "", "/app/a", "", "/app/a/b", "1", path, "2");

        assertThatThrownBy(() -> format.text("/app", tree)).hasMessageContainingAll(path, reason);
    }

    @Test
    void dataThatDoesNotFitIsAnError() {
        FetchedZnode binary = new FetchedZnode("/app", Content.ofNullable(new byte[] {-1}), List.of(), new Stat());

        assertThatThrownBy(() -> PlainFormat.JSON.text("/app", List.of(binary))).hasMessageContaining("not text");
        assertThatThrownBy(() -> PlainFormat.ENV.text("/app", znodes("/app", "a\0b")))
                .hasMessageContaining("zero byte");
    }

    private static List<FetchedZnode> znodes(String... pathsAndData) {
        List<FetchedZnode> znodes = new ArrayList<>();
        for (int at = 0; at < pathsAndData.length; at += 2) {
            znodes.add(new FetchedZnode(pathsAndData[at], Content.of(pathsAndData[at + 1]), List.of(), new Stat()));
        }
        return znodes;
    }
}
