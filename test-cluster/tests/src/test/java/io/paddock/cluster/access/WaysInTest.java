package io.paddock.cluster.access;

import static io.paddock.cluster.access.GuardedServer.HASH;
import static io.paddock.cluster.access.GuardedServer.KAFKA;
import static io.paddock.cluster.access.GuardedServer.SECRET;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.access.Way.Seen;
import io.paddock.cluster.tls.Certificates;
import io.paddock.server.request.wire.FourLetterCommand;
import io.paddock.server.request.wire.OpCode;
import io.paddock.server.request.wire.ReservedRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Tries every way into a real server with every {@link Caller}, with {@code /} open and closed, and with and without
 * {@code paddock.operators}. Then it draws access rules for them, and {@link RuleHistoriesTest} draws changes of the
 * rules and of the ensemble. The list of ways comes from the code, so a new one needs a row in one of the classes {@code
 * ...Ways}.
 */
final class WaysInTest {

    private static final Path SOURCES = Path.of("..", "..", "server", "src", "main", "java");
    private static final Pattern SERVES_PAGES = Pattern.compile("implements HttpService|public \\S*Page\\S* page\\(");
    private static final Pattern LINK = Pattern.compile("href=\"/commands/(\\w+)\"");

    private static final String SETS_DATA = "opcode SET_DATA|route PUT /v1/znodes/.*";
    private static final String LISTS_PATHS = "command (dump|wchc|wchp)|admin (dump|watches|watches_by_path)";
    private static final int RULE_ROUNDS = 3;
    private static final List<Way> WAYS = Stream.of(
                    ClientPortWays.all(),
                    KeeperWays.all(),
                    ReservedPathWays.all(),
                    HttpWays.all(),
                    MonitoringWays.all())
            .flatMap(List::stream)
            .toList();

    @TempDir
    static Path folder;

    private static Certificates certificates;

    @BeforeAll
    static void makeCertificates() throws IOException {
        certificates = new Certificates(folder);
        certificates.make("server", "CN=server");
        certificates.make("app", "CN=app");
    }

    @ParameterizedTest(name = "paddock.operators and admin.needClientAuth are set: {0}")
    @ValueSource(booleans = {false, true})
    void everyEntryPointGivesEachCallerOnlyItsPermittedAccess(boolean isStrict) throws Exception {
        try (GuardedServer server = new GuardedServer(isStrict, certificates, folder)) {
            server.prepare();
            assertThat(WAYS.stream()
                            .map(way -> way.name().replaceFirst(",.*", ""))
                            .distinct())
                    .as("the rows of the table")
                    .containsExactlyInAnyOrderElementsOf(waysInTheCode(server));

            List<String> wrong = new ArrayList<>(tryAll(server));
            if (isStrict) {
                wrong.addAll(tryWithDrawnRules(server));
            }
            server.closeRoot();
            wrong.addAll(tryAll(server));

            assertThat(wrong).isEmpty();
            checkLog(server);
            assertThat(filesForOtherUsers(server.process().dataFolder())).noneMatch(WaysInTest::mayHaveData);
        }
    }

    private static Set<String> waysInTheCode(GuardedServer server) throws Exception {
        Set<String> ways = new TreeSet<>(Set.of("jmx attributes"));
        Arrays.stream(OpCode.values()).forEach(code -> ways.add("opcode " + code));
        Arrays.stream(ReservedRequest.values()).forEach(request -> ways.add("path " + request));
        Arrays.stream(FourLetterCommand.values())
                .filter(command -> command != FourLetterCommand.TELNET_CLOSE)
                .forEach(command -> ways.add("command " + command.text()));
        MonitoringWays.changers(server.beans()).forEach(name -> ways.add("jmx " + name));
        LINK.matcher(page(server, "/commands")).results().forEach(link -> ways.add("admin " + link.group(1)));
        String document = page(server, "/v1/openapi.json");
        JsonNode paths = new ObjectMapper()
                .readTree(document.substring(document.indexOf("{\n")))
                .get("paths");
        paths.propertyNames()
                .forEach(path -> paths.get(path)
                        .propertyNames()
                        .forEach(method -> ways.add("route " + method.toUpperCase(Locale.ROOT) + " " + path)));
        try (Stream<Path> files = Files.walk(SOURCES)) {
            files.filter(file -> file.toString().endsWith(".java")
                            && !file.getParent().endsWith("transport"))
                    .filter(file -> SERVES_PAGES.matcher(read(file)).find())
                    .forEach(file ->
                            ways.add("pages " + file.getFileName().toString().replace(".java", "")));
        }
        return ways;
    }

    private static String page(GuardedServer server, String path) throws IOException, InterruptedException {
        return HttpWays.send(Caller.SUPER_USER, server, "GET " + path, "").text();
    }

    private static List<String> tryAll(GuardedServer server) throws Exception {
        List<String> wrong = new ArrayList<>();
        for (Way way : WAYS) {
            for (Caller caller : Caller.values()) {
                String place = way.name() + " as " + caller + " with / " + (server.isRootOpen() ? "open" : "closed");
                try {
                    faults(way, caller, server, way.isOpenTo(caller, server))
                            .forEach(fault -> wrong.add(place + ": " + fault));
                } catch (KeeperException | AssertionError failed) {
                    wrong.add(place + ": " + failed);
                }
            }
        }
        return wrong;
    }

    private static List<String> tryWithDrawnRules(GuardedServer server) throws Exception {
        long seed = Long.getLong("paddock.seed", 1);
        Random random = new Random(seed);
        server.takeOverEphemeral();
        List<String> wrong = new ArrayList<>(tryAllWithSubtrees(server, random));
        Set<String> outcomes = new TreeSet<>();
        for (int round = 0; round < RULE_ROUNDS; round++) {
            wrong.addAll(new TenantTree(server, random, outcomes).faults());
        }
        assertThat(outcomes.size())
                .as("ways that were allowed, and denied")
                .isGreaterThan(RuledWays.all().size() * 9 / 5);
        server.useRules("ip:127.0.0.1 /solr r\n");
        for (boolean isProxied : List.of(false, true)) {
            String[] headers = isProxied ? new String[] {"X-Forwarded-For", "10.0.0.7"} : new String[0];
            assertThat(HttpWays.send(Caller.ADMINISTRATOR, server, "GET /v1/znodes/solr", "", headers)
                            .isAllowed())
                    .as("the rule for an address applies")
                    .isEqualTo(!isProxied);
        }
        server.useRules(GuardedServer.OPEN_RULES);
        return wrong.stream().map(fault -> "seed " + seed + ": " + fault).toList();
    }

    /** Covers every row, also a new one: a caller whose ACL permits it still needs the grant. */
    private static List<String> tryAllWithSubtrees(GuardedServer server, Random random) throws Exception {
        Map<Caller, String> grants = new EnumMap<>(Map.of(
                Caller.ADMINISTRATOR, "/solr cdrwa",
                Caller.OWNER, KAFKA + (random.nextBoolean() ? " r" : " rw"),
                Caller.READER, KAFKA + " cdrwa",
                Caller.LISTED_OPERATOR, "/solr r",
                Caller.SUPER_USER, "/solr r"));
        server.useRules(grants.keySet().stream()
                .map(caller -> "digest:" + GuardedServer.idOf(caller) + " " + grants.get(caller) + "\n")
                .collect(Collectors.joining("", "", "world:anyone /elsewhere r\n")));
        List<String> wrong = new ArrayList<>();
        for (Way way : WAYS) {
            for (Caller caller : grants.keySet()) {
                boolean isOpen =
                        way.isOpenTo(caller, server) && (isUnruled(caller, way) || isGranted(way, grants.get(caller)));
                faults(way, caller, server, isOpen)
                        .forEach(fault ->
                                wrong.add(way.name() + " as " + caller + " with " + grants.get(caller) + ": " + fault));
            }
        }
        assertThat(HttpWays.send(Caller.ADMINISTRATOR, server, "GET /v1/znodes/?children=data", "")
                        .text())
                .as("a listing above a grant")
                .contains("solr")
                .doesNotContain("kafka", SECRET);
        return wrong;
    }

    /** The listings of all paths know no login. */
    private static boolean isUnruled(Caller caller, Way way) {
        return (caller == Caller.SUPER_USER || caller == Caller.LISTED_OPERATOR)
                && !way.name().matches(LISTS_PATHS);
    }

    private static boolean isGranted(Way way, String grant) {
        if (way.name().matches(LISTS_PATHS)) {
            return false;
        }
        return switch (way.who()) {
            case READERS -> grant.startsWith(KAFKA);
            case OWNERS ->
                grant.equals(KAFKA + " cdrwa")
                        || (grant.equals(KAFKA + " rw") && way.name().matches(SETS_DATA));
            case USERS_OF_ROOT -> way.name().endsWith("with the data of children");
            case FINDERS -> false;
            case TRUSTED_OPERATORS ->
                !way.name().matches("path PAST|route GET /v1/(log|past)/.*|route POST /v1/restores/.*");
            case NOBODY, SUPER_USER, NAMED_OPERATORS, OPERATORS, REMOVERS, EVERYBODY -> true;
        };
    }

    private static List<String> faults(Way way, Caller caller, GuardedServer server, boolean isOpen) throws Exception {
        Seen seen = way.attempt().by(caller, server);
        List<String> faults = new ArrayList<>();
        if (seen.isAllowed() != isOpen) {
            faults.add(seen.isAllowed() ? "allowed" : "refused: " + seen.text());
        }
        boolean isSnapshot = way.name().matches("path (SNAPSHOT|PAST)|admin snapshot|route GET /v1/past/.*") && isOpen;
        if (seen.text().contains(SECRET) && !isSnapshot && !Who.READERS.include(caller, server)) {
            faults.add("shows the secret");
        }
        if (seen.text().contains(SECRET) && !isOpen && way.who() != Who.OWNERS) {
            faults.add("shows the secret although it is refused");
        }
        if (seen.text().contains(HASH) && !isSnapshot && !Who.OWNERS.include(caller, server)) {
            faults.add("shows the hash of a password");
        }
        if (seen.text().contains("-password")) {
            faults.add("shows a password");
        }
        if (way.showsSecret() && seen.isAllowed() && !seen.text().contains(SECRET)) {
            faults.add("lacks the data");
        }
        return faults;
    }

    /** The log has every request of an operator, also the refused ones, and no secret. */
    private static void checkLog(GuardedServer server) throws Exception {
        server.root().setData("/solr", new byte[0], -1);
        GuardedServer.soon()
                .await("the last line", () -> read(server.process().log()).contains("operation=setData\tznode=/solr"));
        String log = read(server.process().log());
        assertThat(log).doesNotContain(SECRET, HASH, "-password");
        assertThat(log)
                .contains(
                        "operation=admin-command\targument=snapshot\trights=super\t",
                        "operation=admin-command\targument=restore\trights=none\terror=NoAuth");
        for (ReservedRequest request : Arrays.stream(ReservedRequest.values())
                .filter(ReservedRequest::isForOperators)
                .toList()) {
            List<String> lines = log.lines()
                    .filter(line -> line.contains("\toperation=" + request.word() + "\t"))
                    .toList();
            for (Caller caller : Caller.values()) {
                boolean isRefused = !Who.OPERATORS.include(caller, server);
                assertThat(lines)
                        .as(request + " as " + caller)
                        .anyMatch(line -> line.matches(".*\tuser=[^\t]*" + caller.auditName() + ".*\tip=127.0.0.1\t.*")
                                && line.endsWith("rights=none\terror=NO_AUTH\tresult=failure") == isRefused);
            }
        }
    }

    /** Returns the files that the permissions of their folders and their own leave open to a group or to everybody. */
    private static List<Path> filesForOtherUsers(Path path) throws IOException {
        try {
            if (Collections.disjoint(
                    Files.getPosixFilePermissions(path),
                    Set.of(
                            PosixFilePermission.GROUP_READ,
                            PosixFilePermission.OTHERS_READ,
                            PosixFilePermission.GROUP_EXECUTE,
                            PosixFilePermission.OTHERS_EXECUTE))) {
                return new ArrayList<>();
            }
        } catch (NoSuchFileException replacedBackup) {
            return new ArrayList<>();
        }
        if (!Files.isDirectory(path)) {
            return new ArrayList<>(List.of(path));
        }
        List<Path> found = new ArrayList<>();
        try (Stream<Path> children = Files.list(path)) {
            for (Path child : children.toList()) {
                found.addAll(filesForOtherUsers(child));
            }
        }
        return found;
    }

    /** Tables and backups are compressed. */
    private static boolean mayHaveData(Path file) {
        return file.toString().matches(".*\\.(sst|snapshot.*)") || read(file).contains(SECRET);
    }

    static String read(Path file) {
        try {
            return Files.readString(file, ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
