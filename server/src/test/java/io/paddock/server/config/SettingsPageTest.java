package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.SettingDefinition.Place;
import io.paddock.server.config.SettingDefinition.Trait;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each setting of ZooKeeper 3.9.7 is honoured, ignored with a notice, or refused, as docs/reference/settings.md documents. */
class SettingsPageTest {
    private static final Path PAGE = Path.of("..", "docs/reference/settings.md");
    private static final String INTRODUCTION = """
            # Settings

            Settings are lines `name=value` in `zoo.cfg`. [The sample](../../conf/zoo_sample.cfg) shows them by subject, and [Run an ensemble](../deploy/ensemble.md) helps you choose. [The glossary](../start/concepts.md#glossary) explains the terms. Each setting can also be a Java system property, with `zookeeper.` in front unless it begins with `paddock.`: `SERVER_JVMFLAGS="-Dzookeeper.maxCnxns=1000"`. A line in the file wins.

            At its start, a server logs unknown settings and those without effect. If a value is invalid and ZooKeeper would start with it, the server warns and names the value that it uses. It exits at other invalid values, at an unknown name that begins with `paddock.`, or if a restriction of access would have no effect, and names the file, line and setting. [Install and run](../deploy/install.md#environment-variables) lists the environment variables. This page is generated from the table by which the server reads its settings.

            ## Paddock's own settings

            Bytes may have the suffix K, M or G.

            | setting | default | values | meaning |
            |---|---|---|---|
            """;
    private static final String ZOOKEEPERS = """

            ## ZooKeeper's settings

            The last column matters for a [migration](../zookeeper/migrate.md). Unless it states otherwise, ZooKeeper reads the setting from the file or from `-Dzookeeper.NAME`. ZooKeeper ignores a line with `zookeeper.` in front or in another letter case, which Paddock accepts. Paddock also accepts a byte-order mark, and quotes or a comment around a value. If any of these may widen access, or changes `dataDir` or `dataLogDir`, the server does not start, and prints the line to write instead. Typographic quotes and invisible characters around a value are errors.

            | setting | default | values | meaning | in ZooKeeper |
            |---|---|---|---|---|
            """;
    private static final String IGNORED = """

            ## Settings without effect

            The server accepts these settings of ZooKeeper, and logs that it ignores them.

            | settings | reason |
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
     */
    record Known(String key, String value, List<String> needed) {
        static Known parse(String line) {
            String[] parts = line.split("\\|", -1);
            int equals = parts[0].indexOf('=');
            return new Known(
                    parts[0].substring(0, equals),
                    parts[0].substring(equals + 1),
                    parts.length < 2 || parts[1].isEmpty() ? List.of() : List.of(parts[1].split(";", -1)));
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

    /** All settings that ZooKeeper does not have. */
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
        assertThat(SettingTable.all())
                .filteredOn(row -> row.place() == Place.NOWHERE)
                .extracting(SettingDefinition::name)
                .containsExactlyElementsOf(inCode);
    }

    @ParameterizedTest
    @MethodSource("settings")
    void aSettingMeansTheSameInEveryPlaceUnlessZooKeeperIgnoresItThereAndItWidensAccess(Known known) {
        String inFile = verdict(known, fixture(), known.key() + "=" + known.value());
        String withPrefix = verdict(known, fixture(), "zookeeper." + known.key() + "=" + known.value());
        String asProperty = verdict(known, fixture().property("zookeeper." + known.key(), known.value()), "");

        assertThat(inFile).doesNotContain("not understood", "may widen access");
        SettingDefinition row = SettingTable.get(known.key());
        boolean isGuarded = row.controlsAccess() || row.name().matches("metricsProvider.className|data(Log)?Dir");
        String refusal = ".*(may widen access|changes a directory).*";
        if (!isGuarded || !withPrefix.matches(refusal)) {
            assertThat(withPrefix).isEqualTo(inFile);
        }
        if (!isGuarded || row.place() != Place.FILE || !asProperty.matches(refusal)) {
            assertThat(asProperty).isEqualTo(inFile);
        }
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
        StringBuilder zooKeepers = new StringBuilder(ZOOKEEPERS);
        Map<String, List<String>> ignored = new LinkedHashMap<>();
        for (SettingDefinition row : SettingTable.all()) {
            if (row.isIgnored()) {
                ignored.computeIfAbsent(row.ignoredBecause(), reason -> new ArrayList<>())
                        .add("`" + row.name() + (row.isFamily() ? "*`" : "`")
                                + (row.meaning().isEmpty() ? "" : " (" + row.meaning() + ")"));
            } else if (row.place() == Place.NOWHERE) {
                page.append(cells(row) + "\n");
            } else {
                zooKeepers.append(cells(row) + " " + place(row) + " |\n");
            }
        }
        page.append(zooKeepers).append(IGNORED);
        ignored.forEach((reason, names) -> page.append("| " + String.join(", ", names) + " | " + reason + " |\n"));
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(PAGE, page);
        }

        assertThat(PAGE).hasContent(page.toString());
    }

    private static String cells(SettingDefinition row) {
        String fallback =
                row.defaultText().isEmpty() ? "not set" : row.defaultText().replaceAll("^\\(|\\)$", "");
        return "| `" + row.name() + (row.isFamily() ? "N" : "") + "` | " + fallback + " | " + values(row.type()) + " | "
                + row.meaning() + " |";
    }

    private static String values(SettingType type) {
        String range = type.max().isEmpty() ? type.min() + " or more" : type.min() + " to " + type.max();
        return switch (type.kind()) {
            case FLAG, CHOICE -> String.join(", ", type.words());
            case NUMBER, LONG, BYTES -> type.min().isEmpty() ? "a whole number" : range;
            case FRACTION, LIST, PATH, TEXT, LITERAL -> type.expected();
        };
    }

    private static String place(SettingDefinition row) {
        String place = switch (row.place()) {
            case FILE -> "file only";
            case BOTH -> "";
            case BARE -> "`-DNAME` only";
            case ANYWHERE -> "also `-DNAME`";
            case NOWHERE -> "nowhere";
        };
        return Stream.of(
                        place,
                        row.trait(Trait.EXACT)
                                .map(word -> "only exactly `" + word + "` counts")
                                .orElse(""),
                        row.trait(Trait.DEFAULT)
                                .map(value -> "its default is " + value)
                                .orElse(""))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
    }

    @ParameterizedTest
    @MethodSource("settings")
    void theTableDocumentsWhetherASettingIsIgnoredOrRefused(Known known) {
        SettingDefinition row = SettingTable.get(known.key());

        String verdict = verdict(known, fixture(), known.key() + "=" + known.value());

        if (verdict.startsWith("refused")) {
            assertThat(row.meaning()).contains("rejected");
        } else {
            assertThat(verdict).isEqualTo(row.isIgnored() ? "no effect: " + row.ignoredBecause() : "");
        }
    }

    /** Returns an empty text if the setting is honoured, otherwise the reason why it is ignored or refused. */
    private static String verdict(Known known, ConfigFixture fixture, String line) {
        try {
            return fixture.parse(text(known, line)).notices().stream()
                    .filter(notice ->
                            notice.text().contains(known.key()) || notice.text().contains("autopurge.*"))
                    .filter(notice -> !notice.text().contains("although ZooKeeper reads"))
                    .map(notice -> noEffect(notice.text()))
                    .reduce("", (one, other) -> one + other);
        } catch (ConfigException refused) {
            if (refused.getMessage().contains(" " + known.key() + " would be ")) {
                return refused.getMessage();
            }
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
