package io.paddock.cluster.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.client.Clients;
import io.paddock.cluster.ensemble.ReleasedBuild;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The packages describe all that they contain, and contain all that they describe. */
@Tag("surface")
final class NoticesInPackagesTest {
    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#\\s]+)");

    @TempDir
    private static Path folder;

    private static Path home;
    private static String index;

    @BeforeAll
    static void install() throws Exception {
        home = ReleasedBuild.unpack(folder);
        index = Files.readString(home.resolve("notices/THIRD-PARTY.txt"));
    }

    @Test
    void everyLibraryIsInTheIndexAndWithItsChecksumInTheBillOfMaterials() throws Exception {
        JsonNode bill =
                new ObjectMapper().readTree(home.resolve("notices/bom.cdx.json").toFile());
        List<Path> jars = files(home, ".*/lib/(server|shell|compare)/lib/.*\\.jar");

        assertThat(jars).hasSizeGreaterThan(30).noneMatch(jar -> jar.toString().contains("boringssl"));
        for (Path jar : jars) {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar));
            assertThat(bill.findValuesAsString("content"))
                    .as("%s", jar)
                    .contains(HexFormat.of().formatHex(digest));
            if (!jar.getFileName().toString().startsWith("paddock-")) {
                assertThat(index).contains("\n" + jar.getFileName() + " (");
            }
        }
    }

    @Test
    void everyTextThatTheIndexNamesExists() {
        assertThat(Pattern.compile("(?m)^  see +(.*)").matcher(index).results())
                .hasSizeGreaterThan(50)
                .allSatisfy(text -> assertThat(home.resolve("notices").resolve(text.group(1)))
                        .isNotEmptyFile());
    }

    @Test
    void ourBuildOfRatisNamesItsOriginAndItsChanges() throws IOException {
        Properties ratis = new Properties();
        try (ZipFile jar = new ZipFile(
                        files(home, ".*/paddock-ratis-[^/]*\\.jar").get(0).toFile());
                InputStream version = jar.getInputStream(jar.getEntry("ratis-version.properties"))) {
            ratis.load(version);

            assertThat(jar.stream().map(entry -> entry.getName()))
                    .contains("META-INF/NOTICE", "META-INF/ratis/LICENSE", "META-INF/ratis/changes.txt");
        }
        assertThat(index).contains("Apache Ratis " + ratis.getProperty("version") + ", Apache-2.0. Relocated");
    }

    @Test
    void theArchiveHasCuratorAndNamesTheGuavaInsideIt() throws IOException {
        assertThat(files(home, ".*/lib/compare/lib/curator-(client|framework|recipes|x-discovery)-.*\\.jar"))
                .hasSize(4);
        assertThat(index).contains("  contains  Guava ");
    }

    @Test
    void theDebianPackageHasTheNotices() throws Exception {
        Clients.require("dpkg-deb (Debian)", List.of("dpkg-deb", "--version"));
        Path deb = SelfContainedPackages.find(Path.of("..", "..", "dist", "target"), ".deb");

        assertThat(ChildCommand.run(List.of("dpkg-deb", "--contents", deb.toString()))
                        .output())
                .contains(
                        "/usr/share/paddock/lib/compare/lib/curator-x-discovery-",
                        "/usr/share/doc/paddock/notices/THIRD-PARTY.txt",
                        "/usr/share/doc/paddock/notices/bom.cdx.json");
    }

    @Test
    void everyLinkInTheArchivesPagesLeadsToAFileInTheArchive() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : files(home, "(?!.*/notices/).*\\.md")) {
            for (MatchResult link :
                    LINK.matcher(Files.readString(page)).results().toList()) {
                if (!Files.exists(page.resolveSibling(link.group(1)))) {
                    broken.add(home.relativize(page) + ": " + link.group(1));
                }
            }
        }

        assertThat(broken).isEmpty();
    }

    private static List<Path> files(Path root, String paths) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.toString().matches(paths)).toList();
        }
    }
}
