package io.paddock.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.provision.file.TargetDirectory;
import io.paddock.provision.tree.AclText;
import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Variables, inherited ACLs, and sources that must be rejected. */
class SourcesTest {
    private static final Map<String, String> ENVIRONMENT = Map.of("SET", "a$b", "EMPTY", "");

    @TempDir
    private Path directory;

    @Test
    void variablesAreReplacedAsByTheSystemShell() throws Exception {
        for (String name : List.of("SET", "EMPTY", "UNSET")) {
            for (String rest : List.of("", ":-", ":-x y", ":+x", ":?x", ":-${SET}z", ":-${UNSET}", ":+${EMPTY:-x}")) {
                String text = "<${" + name + rest + "}>";
                ProcessBuilder builder = new ProcessBuilder("sh", "-uc", "printf %s \"" + text + "\"");
                builder.environment().clear();
                builder.environment().putAll(ENVIRONMENT);
                Process shell = builder.start();
                String expected = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

                if (shell.waitFor() == 0) {
                    assertThat(Variables.replace(ENVIRONMENT, text, "here"))
                            .as(text)
                            .isEqualTo(expected);
                } else {
                    assertThatThrownBy(() -> Variables.replace(ENVIRONMENT, text, "here"), "%s", text)
                            .hasMessageContaining("not set");
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "${server-port}",
                "${A:8080}",
                "${A:=x}",
                "${#A}",
                "${A:-$SET}",
                "${A:-'x'}",
                "${A:-{x}}",
                "${A:-x"
            })
    void otherExpressionsAreRejected(String text) {
        assertThatThrownBy(() -> Variables.replace(ENVIRONMENT, text, "here")).hasMessageContaining("--literal");
    }

    @Test
    void theNearestAclAppliesAcrossBaseAndOverlay() throws IOException {
        file("base.yaml", "$exact: true\na: {b: 1, c: {$acl: 'world:anyone:c'}}\nd: {$subtreeAcl: 'world:anyone:d'}");

        Map<String, Desired> znodes =
                read(file("top.yaml", "$base: base.yaml\n$subtreeAcl: world:anyone:r\nd: {e: 1}"));

        assertThat(Stream.of("a/b", "a/c", "d/e")
                        .map(path -> AclText.text(znodes.get(path).acl())))
                .containsExactly("world:anyone:r", "world:anyone:c", "world:anyone:d");
    }

    @Test
    void noBeginningOfAnExportIsASource() throws IOException {
        for (Export.Format format : Export.Format.values()) {
            String text = Export.text(format, "/", tree("/a", "/b")).strip();
            for (int length = 0; length < text.length(); length++) {
                Path part = file("part." + format, text.substring(0, length));

                assertThatThrownBy(() -> read(part), "%s, %d", format, length).isInstanceOf(ShellFailure.class);
            }
        }
    }

    @Test
    void aDirectoryHasSolrsNamesAndDubbosLongOnes() throws IOException {
        String name = "x".repeat(400);
        export("/old");

        export("/_default", "/" + name, "/" + name + "/below");
        file("%5Fearlier", "x");

        assertThat(directory.resolve("_default")).exists();
        assertThat(read(directory)).containsOnlyKeys("", "_default", "_earlier", name, name + "/below");
    }

    @Test
    void aFailedExportLeavesTheEarlierOneOrNoSource() {
        failToExport(directory);
        assertThatThrownBy(() -> read(directory)).hasMessageContaining("it is empty");

        export("/old");
        failToExport(directory);
        assertThat(read(directory)).containsOnlyKeys("", "old");
    }

    @ParameterizedTest
    @ValueSource(strings = {".export-complete", ".export-moving"})
    void anInterruptedExchangeIsNoSourceUntilTheNextExport(String phase) throws IOException {
        export("/old");
        Files.createDirectory(directory.resolve(phase));
        file(phase + "/half", "x");
        file(".gitignore", "x");
        file(".export-lock", "");
        assertThatThrownBy(() -> read(directory)).hasMessageContaining("incomplete");

        export("/new");

        assertThat(directory.toFile().list()).containsExactlyInAnyOrder(".gitignore", ".znodes.json", "_data", "new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "app/part"})
    void noDirectoryAboveOrInAnInterruptedExportIsASource(String source) throws IOException {
        DirectoryExport.write(directory.resolve("app"), "/", tree("/part", "/part/a"), Markers.of(List.of()));
        assertThat(read(directory.resolve(source))).isNotEmpty();

        Files.createDirectory(directory.resolve("app/.export-complete"));

        assertThatThrownBy(() -> read(directory.resolve(source))).hasMessageContaining("incomplete");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "app/part"})
    void aDirectoryThatMissesTheDirectivesOfAnExportIsNoSource(String source) {
        List<FetchedZnode> znodes = tree("/part", "/part/" + "x".repeat(400), "/plain", "/plain/a");
        DirectoryExport.write(directory.resolve("app"), "/", znodes, Markers.of(List.of()));

        assertThatThrownBy(() -> read(directory.resolve(source))).hasMessageContaining("would lose");
        assertThat(read(directory.resolve("app/plain"))).containsOnlyKeys("", "a");
    }

    @Test
    void aFailedFirstExportIsNoEmptySubtreeOfASource() throws IOException {
        Path app = Files.createDirectory(directory.resolve("app"));
        assertThat(read(directory)).containsOnlyKeys("", "app");

        failToExport(app);

        assertThatThrownBy(() -> read(directory)).hasMessageContaining("incomplete");
    }

    @Test
    void aSubdirectoryIsRejectedIfAnExportReplacesItWhileItIsRead() {
        export("/old");

        assertThatThrownBy(() -> PartialExports.readNested(directory, () -> {
                    export("/new");
                    return SourceNode.parent("here");
                }))
                .hasMessageContaining("changed while it was read");
    }

    @Test
    void aSecondExportFailsAndLeavesTheRunningOneWhole() throws IOException {
        TargetDirectory.write(directory, DirectorySource.DIRECTIVES, empty -> {
            Files.writeString(empty.resolve("first"), "x");
            assertThatThrownBy(() -> export("/second")).hasMessageContaining("Another export holds");
        });

        assertThat(directory.toFile().list()).containsExactly("first");
    }

    @Test
    @Tag("long")
    void theLimitOfYamlValuesGrowsWithTheFile() {
        String values = "a: &a [" + "x,".repeat(1000) + "]\nb: [" + "*a ,".repeat(1000) + "]\n";
        String padding = ("#".repeat(99) + "\n").repeat(10_100);

        assertThat(YamlSource.parse("f", values + padding).children()).containsOnlyKeys("a", "b");
    }

    @Test
    void anExportOfZkuiWithAHiddenPasswordIsRejected() throws IOException {
        Path file = file("dump.txt", ZkuiSource.HEADER + "\n/db=password=SOPA/PIPA BLACKLISTED VALUE\n");

        assertThatThrownBy(() -> read(file)).hasMessageContaining("dump.txt:2: zkui has hidden this value");
    }

    private void failToExport(Path target) {
        assertThatThrownBy(() -> TargetDirectory.write(target, DirectorySource.DIRECTIVES, empty -> {
                    Files.writeString(empty.resolve("half"), "x");
                    throw new IOException("disk full");
                }))
                .hasMessage("disk full");
    }

    private void export(String... paths) {
        DirectoryExport.write(directory, "/", tree(paths), Markers.of(List.of()));
    }

    private static List<FetchedZnode> tree(String... paths) {
        return Stream.concat(Stream.of("/"), Stream.of(paths))
                .map(path -> new FetchedZnode(path, Content.of("x"), ZooDefs.Ids.OPEN_ACL_UNSAFE, new Stat()))
                .toList();
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    private static Map<String, Desired> read(Path source) {
        return new SourceReader(ENVIRONMENT, () -> new byte[0], SourceReader.Substitution.IN_FILES)
                .read(source.toString(), List.of())
                .znodes();
    }
}
