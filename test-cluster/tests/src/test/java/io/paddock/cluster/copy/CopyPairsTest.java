package io.paddock.cluster.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.console.ConsoleUser;
import io.paddock.cluster.copy.AwkwardTrees.Kept;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.provision.Export;
import io.paddock.provision.SourceFormat;
import io.paddock.shell.command.dispatch.CommandTable;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every way to copy a subtree keeps what {@code docs/reference/sources.md#copies} lists, whichever tool wrote the znodes or the file.
 * {@code -Dpaddock.copy.trees=N} tries more trees.
 */
final class CopyPairsTest {
    private static final long SEED = Long.getLong("paddock.seed", 1);
    private static final String SUPER = "super:secret";
    private static final List<CopyRows> ROWS = new ArrayList<>();

    @TempDir
    private static Path directory;

    private static LocalEnsemble ensemble;
    private static OfficialClient client;
    private static ShellRows shell;
    private static HttpRows http;
    private static ConsoleUser console;

    /** A copier, or an exporter followed by an importer. */
    private record Route(String reader, String format, String writer, CopyRows.Transfer<String, String> transfer) {}

    @BeforeAll
    static void start() throws Exception {
        int port = FreePorts.next();
        ensemble = LocalEnsemble.start(ConsoleUser.settings(port)
                .withConfig("extendedTypesEnabled", "true")
                .withConfig(
                        "paddock.operators",
                        "digest:" + DigestAuthenticationProvider.generateDigest(AwkwardTrees.LOGIN))
                .withConfig(
                        "DigestAuthenticationProvider.superDigest",
                        DigestAuthenticationProvider.generateDigest(SUPER)));
        client = OfficialClient.connect(ensemble.connectString(), 30_000);
        client.zookeeper().addAuthInfo("digest", SUPER.getBytes(StandardCharsets.UTF_8));
        shell = new ShellRows(ensemble.connectString(), SUPER, directory);
        http = new HttpRows(port);
        console = new ConsoleUser(port, Files.createDirectory(directory.resolve("browser")));
        ROWS.addAll(List.of(shell.rows(), http.rows(), console.rows()));
        CopyRows.Copier restore = new CopyRows.Copier(
                "restore in the console", (from, to) -> console.restore(to, shell.copyAndDelete(from, to)));
        ROWS.add(new CopyRows(List.of(restore), List.of(), List.of()));
    }

    @AfterAll
    static void stop() {
        try {
            Optional.ofNullable(console).ifPresent(ConsoleUser::close);
        } finally {
            Optional.ofNullable(client).ifPresent(OfficialClient::close);
            Optional.ofNullable(ensemble).ifPresent(LocalEnsemble::close);
        }
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("paddock.copy.trees", 1)).map(index -> SEED + index);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void everyToolCopiesWhatEveryToolHasWritten(long seed) throws Exception {
        NavigableMap<String, Kept> tree = AwkwardTrees.generate(seed);
        String original = "/original" + seed;
        String copies = "/copies" + seed;
        AwkwardTrees.plant(client.zookeeper(), original, tree);
        client.zookeeper().create(copies, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        List<Route> routes = routes();
        Collections.shuffle(routes, new Random(seed));

        // One result of each writing tool goes below one parent, so that each reading tool needs one run for all.
        Set<String> writers = new HashSet<>();
        for (Route route : routes) {
            assertCopies(
                    route, tree, original, copies + (writers.add(route.writer()) ? "/" : "-") + routes.indexOf(route));
        }
        Map<String, Kept> written = AwkwardTrees.read(client.zookeeper(), copies);
        Set<String> readers = new HashSet<>();
        for (Route route : routes) {
            if (readers.add(route.reader())) {
                assertCopies(route, written, copies, copies + "-again" + readers.size());
            }
        }

        assertThat(AwkwardTrees.read(client.zookeeper(), original)).isEqualTo(tree);
    }

    @ParameterizedTest
    @EnumSource
    void anExportOfAnotherProgramIsAppliedWithAllThatItHolds(ForeignFormat format) throws Exception {
        Map<String, Kept> held = format.held(AwkwardTrees.generate(SEED));
        Path file = directory.resolve(format.fileName());

        shell.apply(Files.writeString(file, format.file(held)), "/" + format.word());

        Map<String, Kept> copy = AwkwardTrees.read(client.zookeeper(), "/" + format.word());
        if (format != ForeignFormat.ENV) {
            assertThat(copy.get("/queue1").sequence()).isEqualTo(5);
        }
        copy.replaceAll((path, znode) -> znode.withSequence(0));
        assertThat(AwkwardTrees.differences(held, copy)).as("seed " + SEED).isEmpty();
    }

    @Test
    void everyCommandAndFormatOfTheShellHasItsRow() {
        Set<String> commands = new TreeSet<>(ShellRows.OTHER_COMMANDS);
        routes().forEach(route -> commands.addAll(List.of(route.reader(), route.writer())));
        List<String> written =
                shell.rows().exporters().stream().map(CopyRows.Exporter::format).toList();
        List<String> read = Stream.concat(
                        shell.rows().importers().stream().map(CopyRows.Importer::format),
                        Stream.of(ForeignFormat.values()).map(ForeignFormat::word))
                .toList();

        assertThat(commands).containsAll(CommandTable.names());
        assertThat(Export.Format.values())
                .allMatch(format -> written.contains(format.name().toLowerCase(Locale.ROOT)));
        assertThat(SourceFormat.values()).allMatch(format -> read.contains(format.word()));
    }

    @Test
    void everyOperationOfTheHttpApiHasItsRow() throws Exception {
        Set<String> known = new TreeSet<>(HttpRows.OTHER_OPERATIONS);
        routes().forEach(route -> known.addAll(List.of(route.reader(), route.writer())));

        assertThat(http.operations()).isNotEmpty().isSubsetOf(known);
    }

    @Test
    void theConsoleShowsEveryAwkwardZnode() throws Exception {
        NavigableMap<String, Kept> tree = AwkwardTrees.generate(SEED);
        AwkwardTrees.plant(client.zookeeper(), "/shown", tree);

        for (String path : tree.keySet()) {
            assertThat(console.show("/shown" + path)).as("seed " + SEED).contains("Export", "Version", "Access");
        }
    }

    private static void assertCopies(Route route, Map<String, Kept> expected, String from, String to) throws Exception {
        route.transfer().run(from, to);
        Map<String, Kept> found = new TreeMap<>(AwkwardTrees.read(client.zookeeper(), to));
        if (route.writer().startsWith("restore")) {
            // It raises a number before it creates the children of later transactions, each of which skips one.
            expected.forEach((path, wanted) -> found.computeIfPresent(
                    path, (same, kept) -> kept.withSequence(Math.min(kept.sequence(), wanted.sequence()))));
        }
        assertThat(AwkwardTrees.differences(expected, found))
                .as("%s, %s, %s, from %s", route.reader(), route.format(), route.writer(), from)
                .isEmpty();
    }

    private static List<Route> routes() {
        List<Route> routes = new ArrayList<>();
        for (CopyRows rows : ROWS) {
            rows.copiers()
                    .forEach(copier ->
                            routes.add(new Route(copier.tool(), "no file", copier.tool(), copier.transfer())));
            for (CopyRows.Exporter exporter : rows.exporters()) {
                List<Route> pairs = ROWS.stream()
                        .flatMap(other -> other.importers().stream())
                        .filter(importer -> importer.format().equals(exporter.format()))
                        .map(importer -> through(exporter, importer))
                        .toList();
                assertThat(pairs).as("importers of " + exporter.format()).isNotEmpty();
                routes.addAll(pairs);
            }
        }
        return routes;
    }

    private static Route through(CopyRows.Exporter exporter, CopyRows.Importer importer) {
        return new Route(exporter.tool(), exporter.format(), importer.tool(), (from, to) -> {
            Path file = Files.createTempDirectory(directory, "route").resolve("tree." + exporter.format());
            exporter.transfer().run(from, file);
            importer.transfer().run(file, to);
        });
    }
}
