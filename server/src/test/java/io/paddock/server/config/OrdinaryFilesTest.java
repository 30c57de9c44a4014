package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Configuration files mean what their authors meant, however they were typed and saved: each variant differs from the sample in one way. */
class OrdinaryFilesTest {
    private static final long SEED = Long.getLong("paddock.seed", 1);
    private static final String SAMPLE = """
            # The number of milliseconds of each tick
            tickTime=2500
            dataDir=FOLDER/data
            clientPort=2181
            paddock.httpHosts=zk,lb
            admin.commandURL=/j\u00f6rg
            server.1=zk1.example.org:2888:3888
            server.2=zk2.example.org:2888:3888
            server.3=zk3.example.org:2888:3888
            """;
    private static final String DYNAMIC = """
            server.1=zk1.example.org:2888:3888:participant;2181
            server.2=zk2.example.org:2888:3888:participant;2181
            server.3=zk3.example.org:2888:3888:observer;2181
            version=100000000
            """;

    @TempDir
    private Path folder;

    private String sample = "";

    @BeforeEach
    void makeDataDirectory() throws IOException {
        Path data = Files.createDirectory(folder.resolve("data"));
        Files.writeString(data.resolve("myid"), "2\n");
        sample = SAMPLE.replace("FOLDER", folder.toString());
    }

    static Stream<String> savings() {
        return SavedText.variants("").keySet().stream();
    }

    static Stream<String> typings() {
        return typed("").keySet().stream();
    }

    private static Map<String, String> typed(String text) {
        Map<String, String> variants = new LinkedHashMap<>();
        variants.put(
                "lower-case keys", eachSetting(text, line -> key(line).toLowerCase(Locale.ROOT) + "=" + value(line)));
        variants.put(
                "upper-case keys", eachSetting(text, line -> key(line).toUpperCase(Locale.ROOT) + "=" + value(line)));
        variants.put("quotes", eachSetting(text, line -> key(line) + "=\"" + value(line) + "\""));
        variants.put("single quotes", eachSetting(text, line -> key(line) + "='" + value(line) + "'"));
        variants.put("comments behind values", eachSetting(text, line -> line + " # a note"));
        variants.put("semicolons behind values", eachSetting(text, line -> line + ";"));
        variants.put("blanks around equals signs", text.replace("=", " = "));
        variants.put("colons for equals signs", text.replace("=", ":"));
        variants.put("blanks between words", text.replace("zk,lb", "zk lb"));
        variants.put("semicolons between words", text.replace("zk,lb", "zk; lb"));
        return variants;
    }

    private static String eachSetting(String text, UnaryOperator<String> change) {
        return String.join(
                "\n",
                text.lines()
                        .map(line -> line.startsWith("#") || line.isEmpty() ? line : change.apply(line))
                        .toList());
    }

    private static String key(String line) {
        return line.substring(0, line.indexOf('='));
    }

    private static String value(String line) {
        return line.substring(line.indexOf('=') + 1);
    }

    @ParameterizedTest
    @MethodSource("savings")
    void aConfigurationMeansTheSameHoweverItWasSaved(String saving) throws IOException, ConfigException {
        checkSample(SavedText.variants(sample).get(saving));
    }

    @ParameterizedTest
    @MethodSource("typings")
    void aConfigurationMeansTheSameHoweverItWasTyped(String typing) throws IOException, ConfigException {
        String directory = "dataDir=" + folder.resolve("data") + "\n";

        checkSample((directory + typed(sample.replace(directory, "")).get(typing)).getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void everyMixtureOfTypingAndSavingMeansTheSame() throws IOException, ConfigException {
        Random random = new Random(SEED);
        List<String> typings = typings().toList();
        for (int i = 0; i < 300; i++) {
            String text = eachSetting(
                    sample,
                    line -> line.startsWith("dataDir")
                            ? line
                            : typed(line).get(typings.get(random.nextInt(typings.size()))));
            String myid = SavedText.pick(random, "2", "\"2\"", "2 # zk2", "# zk2\n2");
            Files.write(folder.resolve("data/myid"), SavedText.random(myid, random));
            byte[] saved = SavedText.random(text, random);

            assertAll("seed " + SEED + ": " + text, () -> checkSample(saved));
        }
    }

    @Test
    void anInvisibleCharacterIsNamedOrChangesNothing() {
        Random random = new Random(SEED);
        for (int i = 0; i < 200; i++) {
            try {
                checkSample(SavedText.pasted(sample, random));
            } catch (IOException | ConfigException refused) {
                assertThat(refused).as("seed %d", SEED).hasMessageMatching(".*zoo.cfg:\\d: .*invisible character U.*");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "dataDir=\u201c/d\u201d|the typographic quote U+201C",
                "tickTime\u00a02500|the invisible character U+00A0",
                "dataDir=\"/d\"|changes a directory",
                "dataDir=/d # a note|changes a directory",
                "data_log_dir=/log|did you mean dataLogDir?",
                "admin.enable_server=false|did you mean admin.enableServer?",
                "super_user=bob|did you mean superUser?"
            })
    void anAmbiguousLineIsRefusedWithItsCause(String line, String cause) {
        assertThatThrownBy(() -> new ConfigFixture().parseMore(line)).hasMessageContainingAll("zoo.cfg:3: ", cause);
    }

    @ParameterizedTest
    @ValueSource(strings = {"skipACL=yes", "dataLogDir=/log"})
    void aLineThatAByteOrderMarkHidesFromZooKeeperOpensAndMovesNothing(String line) {
        assertThatThrownBy(() -> load(("\ufeff" + line + "\n" + sample).getBytes(StandardCharsets.UTF_8)))
                .hasMessageContaining("zoo.cfg:1: ")
                .hasMessageEndingWith("without a byte-order mark: " + line);
    }

    private void checkSample(byte[] bytes) throws IOException, ConfigException {
        ServerConfig config = load(bytes).config();

        assertThat(config.storage().dataDir()).isEqualTo(folder.resolve("data"));
        assertThat(config.clientPort().listen()).isEqualTo(new HostPort("0.0.0.0", 2181));
        assertThat(config.ensemble().tickTimeMs()).isEqualTo(2500);
        assertThat(config.ensemble().serverId()).isEqualTo(2);
        assertThat(config.ensemble().members().stream().map(EnsembleMember::text))
                .containsExactly(
                        "zk1.example.org:2888:3888:participant",
                        "zk2.example.org:2888:3888:participant",
                        "zk3.example.org:2888:3888:participant");
        assertThat(config.admin().httpHosts()).containsExactly("zk", "lb");
        assertThat(config.admin().server().commandPath()).isEqualTo("/j\u00f6rg");
    }

    private ParsedConfig load(byte[] bytes) throws IOException, ConfigException {
        Path file = Files.write(folder.resolve("zoo.cfg"), bytes);
        return ConfigLoader.load(new String[] {file.toString()}, new Properties());
    }

    @Test
    void anEmptyDynamicFileDoesNotMakeAServerStandalone() throws IOException {
        Path dynamic = Files.createFile(folder.resolve("zoo.cfg.dynamic"));
        String text = sample.replaceAll("(?m)^(server\\.|clientPort).*\n", "") + "dynamicConfigFile=" + dynamic;

        assertThatThrownBy(() -> load(text.getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("dynamicConfigFile: expected a file with a server.N line for each server");
    }

    @ParameterizedTest
    @MethodSource("savings")
    void aDynamicFileMeansTheSameHoweverItWasSaved(String saving) throws IOException, ConfigException {
        Path dynamic = Files.write(
                folder.resolve("zoo.cfg.dynamic"), SavedText.variants(DYNAMIC).get(saving));
        String text = sample.replaceAll("(?m)^(server\\.|clientPort).*\n", "") + "dynamicConfigFile=" + dynamic;

        assertThat(load(text.getBytes(StandardCharsets.UTF_8)).config().ensemble().members().stream()
                        .map(EnsembleMember::text))
                .containsExactly(
                        "zk1.example.org:2888:3888:participant;0.0.0.0:2181",
                        "zk2.example.org:2888:3888:participant;0.0.0.0:2181",
                        "zk3.example.org:2888:3888:observer;0.0.0.0:2181");
    }

    @ParameterizedTest
    @MethodSource("savings")
    void myidMeansTheSameHoweverItWasSaved(String saving) throws IOException, ConfigException {
        checkMyid(SavedText.variants("3\n").get(saving));
    }

    @ParameterizedTest
    @ValueSource(strings = {"3 # the third", "# my number\n3", "\n3", "\"3\"", "03"})
    void myidMeansTheSameHoweverItWasTyped(String text) throws IOException, ConfigException {
        checkMyid(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aMyidWithOnlyCommentsIsReported() throws IOException {
        Files.writeString(folder.resolve("data").resolve("myid"), "#2\n");

        assertThatThrownBy(() -> load(sample.getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(ConfigException.class)
                .hasMessageEndingWith("but found only comments, which begin with #");
    }

    private void checkMyid(byte[] bytes) throws IOException, ConfigException {
        Files.write(folder.resolve("data").resolve("myid"), bytes);

        ParsedConfig parsed = load(sample.getBytes(StandardCharsets.UTF_8));

        assertThat(parsed.config().ensemble().serverId()).isEqualTo(3);
    }

    @Test
    void aKeyInAnotherSpellingIsNamed() throws ConfigException {
        ParsedConfig parsed = new ConfigFixture().parse("datadir=/d\nCLIENTPORT=2181\n");

        assertThat(parsed.notices().stream().map(Notice::text))
                .containsExactly(
                        "conf/zoo.cfg:1: datadir is read as dataDir",
                        "conf/zoo.cfg:2: CLIENTPORT is read as clientPort");
    }

    @Test
    void theCorrectSpellingWinsIfBothArePresent() throws ConfigException {
        ParsedConfig parsed = new ConfigFixture().parse("dataDir=/right\ndatadir=/wrong\nclientPort=2181\n");

        assertThat(parsed.config().storage().dataDir()).isEqualTo(Path.of("/right"));
        assertThat(parsed.notices().stream().map(Notice::text))
                .containsExactly("conf/zoo.cfg:2: datadir is not understood and has no effect; did you mean dataDir?");
    }

    @ParameterizedTest
    @CsvSource({
        "'dataDri=/d',conf/zoo.cfg: dataDir is not set; conf/zoo.cfg:1 sets dataDri",
        "'dataDir=',conf/zoo.cfg:1: dataDir is empty",
        "'',conf/zoo.cfg holds no settings; it needs at least dataDir and clientPort",
        "'clientPort=2181','conf/zoo.cfg: dataDir is not set'"
    })
    void aMissingSettingIsNamedWithTheLineThatMayBeItsMisspelling(String text, String message) {
        assertThatThrownBy(() -> new ConfigFixture().parse(text))
                .isInstanceOf(ConfigException.class)
                .hasMessage(message);
    }

    @Test
    void anExistingPathIsTakenLiterally() throws IOException, ConfigException {
        Path odd = Files.createDirectory(folder.resolve("data # 1"));
        String text = "clientPort=1\ndataDir=" + odd + "\n";

        assertThat(load(text.getBytes(StandardCharsets.UTF_8))
                        .config()
                        .storage()
                        .dataDir())
                .isEqualTo(odd);
        Files.delete(odd);
        assertThatThrownBy(() -> load(text.getBytes(StandardCharsets.UTF_8)))
                .hasMessageContaining("changes a directory");
    }

    @ParameterizedTest
    @ValueSource(strings = {"~/data", "$HOME/data", "${DATA}", "%HOMEPATH%/data"})
    void aPathThatOnlyAShellUnderstandsIsRefused(String path) {
        assertThatThrownBy(() -> new ConfigFixture().parse("clientPort=1\ndataDir=" + path + "\n"))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("conf/zoo.cfg:2: dataDir: expected a path without ~ or variables")
                .hasMessageEndingWith("but found '" + path + "'");
    }

    @Test
    void aMyidWithTheSuffixTxtIsNamed() {
        List<String> lines = List.of("dataDir=/d", "clientPort=1", ConfigFixture.THREE_SERVERS);

        assertThatThrownBy(() -> new ConfigFixture().file("/d/myid.txt", "1").parse(String.join("\n", lines)))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("/d/myid is missing")
                .hasMessageEndingWith("Rename the existing file /d/myid.txt");
    }
}
