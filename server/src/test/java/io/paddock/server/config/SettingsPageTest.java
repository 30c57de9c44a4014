package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each setting of ZooKeeper 3.9.5 is honoured, ignored with a notice, or refused, as docs/settings.md documents. */
class SettingsPageTest {
    private static final Path PAGE = Path.of("..", "docs", "settings.md");
    private static final String INTRODUCTION = """
            # Settings

            Settings are lines `name=value` in `zoo.cfg`. [The sample](../conf/zoo_sample.cfg) shows them by subject. Each can also be a Java system property, with `zookeeper.` in front unless it begins with `paddock.`: `SERVER_JVMFLAGS="-Dzookeeper.maxCnxns=1000"`. A line in the file wins.

            At its start, a server logs unknown settings and those without effect. It exits if a value is invalid, or if a restriction of access would have no effect, and names the file, line and setting. [Install and run](install.md#environment-variables) lists the environment variables. This page is generated from the code.

            ## Paddock's own settings

            Bytes may have the suffix K, M or G.

            | setting | default | meaning |
            |---|---|---|
            """;
    private static final String ZOOKEEPERS = """

            ## ZooKeeper's settings

            These are all settings that ZooKeeper 3.9.5 documents or reads.

            | setting | Paddock |
            |---|---|
            """;
    private static final Pattern OWN = Pattern.compile("\"(paddock\\.\\w+)\"");
    private static final Pattern NO_EFFECT = Pattern.compile("ignored, because (.*): .*");
    private static final Pattern WARNING = Pattern.compile("\\S+: \\S+ has no effect: (.*)");
    private static final Pattern AUTOPURGE = Pattern.compile("autopurge\\.\\* has no effect: (.*)");
    private static final Pattern REFUSAL =
            Pattern.compile("\\S+: \\S+: (.*?)(: expected this setting to be absent|,)? but found .*");
    /** Settings that change nothing at this value, or nothing but what they are checked against. */
    private static final List<String> CHECKED_ONLY = List.of("peerType");

    /**
     * A setting as the list has it.
     *
     * @param key its name
     * @param value a value other than the default
     * @param needed other lines that it needs
     * @param remark additional text for the page
     */
    record Known(String key, String value, List<String> needed, String remark) {
        static Known parse(String line) {
            String[] parts = line.split("\\|", -1);
            int equals = parts[0].indexOf('=');
            return new Known(
                    parts[0].substring(0, equals),
                    parts[0].substring(equals + 1),
                    parts.length < 2 || parts[1].isEmpty() ? List.of() : List.of(parts[1].split(";", -1)),
                    parts.length < 3 ? "" : parts[2]);
        }

        /** The configuration without it; what the setting itself replaces is left out. */
        List<String> others() {
            List<String> lines = new ArrayList<>(List.of("dataDir=/d", "clientPort=2181"));
            lines.addAll(needed);
            lines.removeIf(line -> line.startsWith(key + "="));
            return lines;
        }

        @Override
        public String toString() {
            return key;
        }
    }

    /** All settings of ZooKeeper. */
    static List<Known> settings() throws IOException {
        return read("zookeeper-settings.txt");
    }

    /** All settings that ZooKeeper does not have. The remark is the default, the meaning follows. */
    static List<Known> ownSettings() throws IOException {
        return read("paddock-settings.txt");
    }

    private static List<Known> read(String resource) throws IOException {
        return lines(resource).map(Known::parse).toList();
    }

    private static Stream<String> lines(String resource) throws IOException {
        try (InputStream in = SettingsPageTest.class.getResourceAsStream(resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().filter(line -> !line.startsWith("#"));
        }
    }

    @ParameterizedTest
    @MethodSource("ownSettings")
    void anOwnSettingChangesTheConfiguration(Known known) throws ConfigException {
        assertThat(configuration(known, known.key() + "=" + known.value())).isNotEqualTo(configuration(known, ""));
    }

    @Test
    void noOwnSettingIsMissing() throws IOException {
        Set<String> inCode = new TreeSet<>();
        try (Stream<Path> files = Files.list(Path.of("src/main/java/io/paddock/server/config"))) {
            for (Path file : files.toList()) {
                OWN.matcher(Files.readString(file)).results().forEach(name -> inCode.add(name.group(1)));
            }
        }
        // The start script passes this one.
        inCode.remove("paddock.logFile");

        assertThat(ownSettings()).extracting(Known::key).containsExactlyElementsOf(inCode);
    }

    @ParameterizedTest
    @MethodSource("settings")
    void aSettingMeansTheSameInTheFileAndAsASystemProperty(Known known) {
        String inFile = verdict(known, fixture(), known.key() + "=" + known.value());
        String withPrefix = verdict(known, fixture(), "zookeeper." + known.key() + "=" + known.value());
        String asProperty = verdict(known, fixture().property("zookeeper." + known.key(), known.value()), "");

        assertThat(inFile).doesNotContain("not understood");
        assertThat(withPrefix).isEqualTo(inFile);
        assertThat(asProperty).isEqualTo(inFile);
    }

    @ParameterizedTest
    @MethodSource("settings")
    void everySettingThatIsNotIgnoredChangesTheConfiguration(Known known) throws ConfigException {
        if (verdict(known, fixture(), known.key() + "=" + known.value()).isEmpty()
                && !CHECKED_ONLY.contains(known.key())) {
            assertThat(configuration(known, known.key() + "=" + known.value())).isNotEqualTo(configuration(known, ""));
        }
    }

    /** Returns the resulting configuration, or the error if it is invalid. */
    private static String configuration(Known known, String line) {
        try {
            return fixture().parse(text(known, line)).config().toString();
        } catch (ConfigException incomplete) {
            return incomplete.getMessage();
        }
    }

    @Test
    void thePageMatchesTheCode() throws IOException {
        StringBuilder page = new StringBuilder(INTRODUCTION);
        lines("paddock-settings.txt")
                .map(line -> line.split("\\|", -1))
                .forEach(parts -> page.append("| `")
                        .append(parts[0], 0, parts[0].indexOf('='))
                        .append("` | " + parts[2] + " | " + parts[3] + " |\n"));
        page.append(ZOOKEEPERS);
        for (Known known : settings()) {
            page.append("| `" + known.key().replaceFirst("\\.1$", ".N") + "` | " + description(known) + " |\n");
        }
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(PAGE, page);
        }

        assertThat(PAGE).hasContent(page.toString());
    }

    /** A refusal concerns the test's value, so the remark must document which values work. */
    private static String description(Known known) {
        String verdict = verdict(known, fixture(), known.key() + "=" + known.value());
        if (verdict.startsWith("refused")) {
            assertThat(known.remark()).as(known.key()).contains("refused");
            return known.remark();
        }
        return (verdict.isEmpty() ? "as ZooKeeper" : verdict) + (known.remark().isEmpty() ? "" : "; " + known.remark());
    }

    /** Returns an empty text if the setting is honoured, otherwise the reason why it is ignored or refused. */
    private static String verdict(Known known, ConfigFixture fixture, String line) {
        try {
            return fixture.parse(text(known, line)).notices().stream()
                    .filter(notice ->
                            notice.text().contains(known.key()) || notice.text().contains("autopurge.*"))
                    .map(notice -> noEffect(notice.text()))
                    .reduce("", (one, other) -> one + other);
        } catch (ConfigException refused) {
            Matcher reason = REFUSAL.matcher(refused.getMessage());
            assertThat(reason.matches()).as(refused.getMessage()).isTrue();
            assertThat(refused.getMessage()).contains(" " + known.key() + ": ");
            return "refused: " + reason.group(1);
        }
    }

    private static String noEffect(String notice) {
        for (Pattern pattern : List.of(NO_EFFECT, WARNING, AUTOPURGE)) {
            Matcher matcher = pattern.matcher(notice);
            if (matcher.matches()) {
                return "no effect: " + matcher.group(1);
            }
        }
        return notice;
    }

    private static String text(Known known, String line) {
        return String.join("\n", known.others()) + "\n" + line + "\n";
    }

    private static ConfigFixture fixture() {
        return new ConfigFixture()
                .property("java.security.auth.login.config", "/jaas.conf")
                .file("/d/myid", "1")
                .file("/e/myid", "1")
                .file("/dynamic", ConfigFixture.THREE_SERVERS)
                .file("/password", "x");
    }
}
