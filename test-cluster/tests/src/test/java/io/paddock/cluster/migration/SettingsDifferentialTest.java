package io.paddock.cluster.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.config.ConfigEnvironment;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.Notice;
import io.paddock.server.config.ParsedConfig;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.SettingDefinition;
import io.paddock.server.config.SettingDefinition.Place;
import io.paddock.server.config.SettingDefinition.Trait;
import io.paddock.server.config.SettingDifference;
import io.paddock.server.config.SettingTable;
import io.paddock.server.config.ZooCfgParser;
import io.paddock.server.config.ZooKeeperSettings;
import io.paddock.server.config.ZooKeeperVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Writes each setting in many ways, and lets ZooKeeper's classes judge. Paddock must predict ZooKeeper's value, and have the
 * same one unless docs/zookeeper/compatibility.md explains the difference and the migration lists it.
 */
@Isolated
final class SettingsDifferentialTest {
    private static final Path PAGE = Path.of("..", "..", "docs/zookeeper/compatibility.md");
    private static final ZooKeeperClasses ZOOKEEPER = new ZooKeeperClasses();
    private static final Map<String, String> FILES =
            Map.of("/d/myid", "1", "/password", "x", "/dynamic", "server.1=127.0.0.1:1:2");
    private static final Map<String, String> OTHER_DEFAULTS =
            Map.of("globalOutstandingLimit", "outstanding", "admin.enableServer", "admin-server");
    private static final String UNEXPLAINED = "unexplained";

    /** A line of setting-probes.txt. */
    record Probe(String name, String sample, String expression, String needed) {
        SettingDefinition row() {
            return SettingTable.find(name).orElseThrow();
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /** One way of writing a setting. */
    private record Variant(Probe probe, String value, String lines, Map<String, String> options) {
        String file() {
            return Stream.of(("dataDir=/d;clientPort=2181;" + probe.needed()).split(";"))
                    .filter(line -> !line.startsWith(probe.name() + "="))
                    .collect(Collectors.joining("\n", "", "\n" + lines));
        }

        ZooKeeperSettings predicted() {
            return ZooKeeperSettings.of(file(), options, ZooKeeperVersion.REFERENCE);
        }

        Optional<String> inZooKeeper() throws IOException, ReflectiveOperationException {
            return ZOOKEEPER.read(probe.name(), probe.row(), probe.expression(), file(), options);
        }

        ParsedConfig inPaddock() throws ConfigException {
            Map<String, String> properties = new HashMap<>(options);
            properties.put("java.security.auth.login.config", "/jaas.conf");
            return ZooCfgParser.parse(
                    "zoo.cfg",
                    file(),
                    new ConfigEnvironment(
                            properties, path -> Optional.ofNullable(FILES.get(path.toString())), 1 << 30));
        }

        boolean isIgnoredByZooKeeper() {
            return predicted()
                    .written(probe.name())
                    .filter(text -> text.trim().equals(value.trim()))
                    .isEmpty();
        }
    }

    static List<Probe> probes() throws IOException {
        try (InputStream in = SettingsDifferentialTest.class.getResourceAsStream("setting-probes.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> (line + "|").split("\\|", -1))
                    .map(parts -> new Probe(parts[0], parts[1], parts[2], parts[3]))
                    .toList();
        }
    }

    @Test
    void everySettingWithAnEffectHasAProbeExceptTheMembership() throws IOException {
        List<SettingDefinition> probed = probes().stream().map(Probe::row).toList();

        assertThat(SettingTable.all())
                .filteredOn(row -> row.place() != Place.NOWHERE && !row.isIgnored() && !probed.contains(row))
                .extracting(SettingDefinition::name)
                .containsExactly("group.", "peerType", "server.", "weight.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "server.1=127.0.0.1:1:2",
                "server.01 = 127.0.0.1:1:2",
                "server.1:[::1]:1:2",
                "server.1=0.0.0.0:1:2",
                "server.1=127.0.0.1:8:9\nserver.1=127.0.0.1:1:2"
            })
    void aMemberHasThePortsAndTheRoleThatItHasInZooKeeper(String own, @TempDir Path data) throws Exception {
        Files.writeString(data.resolve("myid"), "1");
        var environment = new ConfigEnvironment(Map.of(), path -> Optional.of("1"), 1 << 30);
        String others =
                "dataDir=" + data + "\ninitLimit=5\nsyncLimit=2\nserver.2=127.0.0.1:3:4\nserver.3=127.0.0.1:5:6\n";

        for (String role : List.of("", ":participant", ":observer", ":OBSERVER")) {
            for (String port : List.of("\nclientPort=7", ";7", ";127.0.0.1:7", ";7\nclientPort=7", ";\nclientPort=7")) {
                for (String type :
                        List.of("", "\npeerType=observer", "\npeerType=Participant", "\nPEERTYPE=observer")) {
                    String file = others + own + role + port + type;
                    ServerConfig config =
                            ZooCfgParser.parse("zoo.cfg", file, environment).config();
                    EnsembleMember self = config.ensemble().self().orElseThrow();

                    assertThat(inZooKeeper(file, "peerType"))
                            .as(file)
                            .isEqualTo(self.role().name());
                    assertThat(inZooKeeper(file, "quorumVerifier"))
                            .as(file)
                            .containsPattern(
                                    "server\\.1=.*:" + self.raftAddress().port() + ":"
                                            + self.peerAddress().port() + ":");
                    assertThat(inZooKeeper(file, "clientPortAddress"))
                            .as(file)
                            .endsWith("/" + config.clientPort().listen());
                }
            }
        }
    }

    private static String inZooKeeper(String file, String field) throws Exception {
        return ZOOKEEPER
                .read("server.1", SettingTable.find("server.1").orElseThrow(), "config " + field, file, Map.of())
                .orElse("refused");
    }

    @Test
    void noValueOfASettingWithoutEffectStopsAServerThatZooKeeperStarts() throws Exception {
        for (SettingDefinition row : SettingTable.all()) {
            if (row.isIgnored() && !row.isFamily() && !row.meaning().contains("rejected")) {
                for (String value : List.of("true", "yes", "3", "")) {
                    var variant = new Variant(
                            new Probe(row.name(), value, "forwarded", ""), value, row.name() + "=" + value, Map.of());
                    Optional<String> isForwarded = variant.inZooKeeper();
                    if (isForwarded.isPresent()) {
                        assertThat(variant.inPaddock().notices())
                                .as(variant.lines())
                                .isNotEmpty();
                        assertThat(row.place() == Place.FILE
                                        && isForwarded.get().equals("true"))
                                .as(row.name())
                                .isFalse();
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("probes")
    void aSettingMeansWhatItMeansInZooKeeperUnlessTheDifferenceIsDocumented(Probe probe) throws Exception {
        String page = Files.readString(PAGE);
        int accepted = 0;

        for (Variant variant : variants(probe)) {
            Optional<String> theirs = variant.inZooKeeper().map(value -> comparable(probe, value));
            if (theirs.isPresent()) {
                accepted++;
                assertThat(variant.predicted().value(probe.name()).map(value -> comparable(probe, value)))
                        .as("the prediction for %s", variant)
                        .isEqualTo(theirs);
                difference(variant, theirs.get())
                        .ifPresent(id -> assertThat(page.contains("| " + id + " |"))
                                .as("%s: %s, where ZooKeeper has %s", id, variant, theirs.get())
                                .isTrue());
            }
        }

        assertThat(accepted).isGreaterThan(2);
    }

    private static List<Variant> variants(Probe probe) {
        String name = probe.name();
        List<Variant> variants = new ArrayList<>(List.of(new Variant(probe, "", "", Map.of())));
        for (String value : values(probe)) {
            String line = name + "=" + value;
            for (String lines : List.of(
                    line,
                    "zookeeper." + line,
                    name.toUpperCase(Locale.ROOT) + "=" + value,
                    name + "=" + probe.sample() + "\n" + line,
                    name + "=" + probe.sample() + "\nzookeeper." + line,
                    "\u00a0" + line)) {
                variants.add(new Variant(probe, value, lines, Map.of()));
            }
            variants.add(new Variant(probe, value, "", Map.of(name, value)));
            variants.add(new Variant(probe, value, "", Map.of("zookeeper." + name, value)));
            variants.add(new Variant(probe, value, line, Map.of("zookeeper." + name, probe.sample())));
        }
        return variants;
    }

    private static List<String> values(Probe probe) {
        String sample = probe.sample();
        if (probe.name().endsWith("PortAddress")) {
            // ZooKeeper would look any other value up in the DNS.
            return List.of(sample, "");
        }
        if (probe.expression().contains("metricsProviderConfiguration")) {
            // The provider that converts the value is not in ZooKeeper's jar.
            return List.of(sample);
        }
        Stream<String> typed = switch (probe.row().type().kind()) {
            case FLAG, CHOICE -> Stream.of("true", "false", "yes", "no", "1", sample.toUpperCase(Locale.ROOT));
            case NUMBER, LONG, BYTES -> Stream.of("0", "-5", "0" + sample, "0x" + sample, sample + "k", "99999999999");
            case FRACTION -> Stream.of("1", "2");
            case LIST, TEXT, LITERAL -> Stream.of(sample.toUpperCase(Locale.ROOT));
            case PATH -> Stream.empty();
        };
        return Stream.concat(Stream.of(sample, "", sample + " ", '"' + sample + '"', sample + " # note"), typed)
                .distinct()
                .toList();
    }

    /** Fills in the defaults that both servers compute, and translates where ZooKeeper's field has another form. */
    private static String comparable(Probe probe, String value) {
        return switch (probe.name()) {
            case "skipACL" -> String.valueOf(value.equals("yes") || value.equals("true"));
            case "4lw.commands.whitelist" -> String.valueOf(value.equals("ruok") || value.equals("true"));
            case "authProvider.1" -> String.valueOf(value.equals(probe.sample()) || value.equals("true"));
            case "ensembleAuthName", "security.auth_to_local" -> value.trim();
            case "minSessionTimeout" -> value.equals("-1") ? "6000" : value;
            case "maxSessionTimeout" -> value.equals("-1") ? "60000" : value;
            case "dataLogDir" -> value.isEmpty() ? "/d" : value;
            // ZooKeeper has no default: only a standalone server, which does not use them, starts with 0.
            case "initLimit", "syncLimit" -> value.equals("0") ? probe.row().defaultValue() : value;
            case "ssl.ciphersuites", "ssl.quorum.ciphersuites", "ssl.enabledProtocols", "ssl.quorum.enabledProtocols" ->
                value.trim();
            default ->
                value.isEmpty() && probe.name().startsWith("metricsProvider.")
                        ? probe.row().defaultValue()
                        : value;
        };
    }

    /** Returns the name under which the page must list the difference, if there is one. */
    private static Optional<String> difference(Variant variant, String theirs) throws Exception {
        Probe probe = variant.probe();
        ParsedConfig parsed;
        try {
            parsed = variant.inPaddock();
        } catch (ConfigException refused) {
            return Optional.of(reasonToRefuse(variant, refused.getMessage()));
        }
        SettingDifference.Value ours = parsed.config().effective().value(probe.name());
        if (comparable(probe, ours.text()).equals(theirs)) {
            return Optional.empty();
        }
        assertThatItIsReported(variant, parsed);
        assertThatItOpensNothing(variant, parsed, theirs);
        if (ours.isDefault()) {
            return Optional.of(OTHER_DEFAULTS.getOrDefault(probe.name(), UNEXPLAINED));
        }
        if (variant.isIgnoredByZooKeeper()) {
            return Optional.of("setting-places");
        }
        if (variant.value().matches("-?\\d+") && parsed.notices().toString().contains(" number ")) {
            return Optional.of("setting-ranges");
        }
        boolean isUnusual =
                !variant.value().equals(probe.sample()) && variant.value().matches("|\".*|.* (# note)?|0\\d+|[A-Z]+");
        return Optional.of(isUnusual ? "setting-values" : UNEXPLAINED);
    }

    private static void assertThatItIsReported(Variant variant, ParsedConfig parsed) {
        assertThat(parsed.config().effective().differencesFrom(variant.predicted()))
                .as("the differences that the migration lists for %s", variant)
                .filteredOn(listed -> listed.name().equals(variant.probe().name()))
                .singleElement()
                .matches(
                        listed ->
                                !(listed.weakensAccess() || listed.definition().locatesData())
                                        || parsed.notices().stream()
                                                .anyMatch(notice -> notice.level() == Notice.Level.WARNING
                                                        && notice.text()
                                                                .startsWith(listed.ours()
                                                                        .origin())),
                        "causes a warning if it concerns access or moves data");
    }

    /** A server that starts has no laxer switch than ZooKeeper, no further super user, no further address, and no other directory. */
    private static void assertThatItOpensNothing(Variant variant, ParsedConfig parsed, String theirs) {
        Probe probe = variant.probe();
        String ours = parsed.config().effective().value(probe.name()).text();
        String safe = probe.row().traits().get(Trait.SAFE);
        if (safe != null && parsed.config().isInUse(probe.name())) {
            List<String> strictestFirst = Stream.of(safe.split(","))
                    .map(value -> comparable(probe, value))
                    .toList();
            if (strictestFirst.contains(theirs)) {
                assertThat(strictestFirst.subList(0, strictestFirst.indexOf(theirs) + 1))
                        .as("the values that are as strict as ZooKeeper's for %s", variant)
                        .contains(comparable(probe, ours));
            }
        }
        if (probe.name().matches("(?i).*(super|letAnySasl|whitelist).*")) {
            assertThat(ours).as("the grant of %s", variant).isIn("", "srvr");
        }
        if (probe.name().matches("data(Log)?Dir")
                && !variant.predicted().written("dataDir").isEmpty()) {
            assertThat(comparable(probe, ours))
                    .as("the directory of %s", variant)
                    .isEqualTo(theirs);
        }
        if (probe.name().endsWith("PortAddress")) {
            assertThat(ours).as("the address of %s", variant).isNotEqualTo("0.0.0.0");
        }
    }

    @Test
    void noMisspeltSettingOfPaddockIsIgnored() {
        for (SettingDefinition row : SettingTable.all()) {
            if (row.place() == Place.NOWHERE) {
                String name = row.name();
                for (String wrong : List.of(
                        name + "File",
                        name.substring(0, name.length() - 1),
                        name.replace(".", ".server."),
                        name.toUpperCase(Locale.ROOT) + "_X",
                        "zookeeper." + name + "x")) {
                    var probe = new Probe(wrong, "hush", "", "");
                    for (Variant variant : List.of(
                            new Variant(probe, "hush", wrong + "=hush", Map.of()),
                            new Variant(probe, "hush", "", Map.of(wrong, "hush")))) {
                        assertThatThrownBy(variant::inPaddock, "%s", variant)
                                .hasMessageContaining(wrong.replace("zookeeper.", "") + " is not understood")
                                .hasMessageNotContaining("hush");
                    }
                }
            }
        }
    }

    private static String reasonToRefuse(Variant variant, String message) throws Exception {
        Probe probe = variant.probe();
        if (message.contains("not supported")) {
            return "refused-settings";
        }
        if (message.contains("may widen access") || message.contains("changes a directory")) {
            return variant.lines().equals(probe.name() + "=" + probe.sample()) ? UNEXPLAINED : "setting-places";
        }
        if (probe.row().traits().containsKey(Trait.BOUNDED) && message.contains("expected a whole number")) {
            return "setting-ranges";
        }
        var usual = new Variant(probe, variant.value(), probe.name() + "=" + variant.value(), Map.of());
        if (variant.isIgnoredByZooKeeper() && usual.inZooKeeper().isEmpty()) {
            return "setting-places";
        }
        if (probe.name().equals("dataDir") || probe.name().equals("dynamicConfigFile")) {
            return variant.value().isEmpty() ? "setting-values" : UNEXPLAINED;
        }
        boolean restricts = probe.row().controlsAccess() || probe.name().startsWith("authProvider.");
        boolean isUsual = variant.value().equals(probe.sample()) && !variant.isIgnoredByZooKeeper();
        return restricts && (!isUsual || probe.row().meaning().contains("rejected"))
                ? "ineffective-restrictions"
                : UNEXPLAINED + " " + message;
    }
}
