package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.paddock.provision.Export;
import io.paddock.provision.RoundTripTest;
import io.paddock.provision.tree.AclText;
import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ExitStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every tree that is applied to a server is exported byte for byte. */
@OnAServer
class ServerRoundTripTest {
    private static final long SEED = Long.getLong("paddock.seed", 1);
    private static final List<Export.Format> FORMATS = List.of(Export.Format.values());
    private static final String ANN = "ann:RYbu6l5aZwqon8VWmkcGvezdzfc=";

    @Test
    void anAppliedTreeIsExportedByteForByte(ServerUnderTest.Server server) {
        Random random = new Random(SEED);
        for (int i = 0; i < 30; i++) {
            NavigableMap<String, FetchedZnode> tree = tree(random);
            Export.Format format = FORMATS.get(i % FORMATS.size());

            assertAll(
                    "seed " + SEED + ": " + format + ", " + tree.keySet(), () -> assertExported(server, tree, format));
        }
    }

    @Test
    void anyNameInAnAclIsOneLineOfAPlanAndReturnsFromSavedPlansAndRollbackFiles(
            ServerUnderTest.Server server, @TempDir Path directory) throws Exception {
        Random random = new Random(SEED);
        List<ACL> acl = new ArrayList<>(ZooDefs.Ids.OPEN_ACL_UNSAFE);
        for (int i = 0; i < 60; i++) {
            acl.add(new ACL(
                    1, new Id("digest", RoundTripTest.hostileName(random).replace(':', ';') + i + ":h=")));
        }
        String exported = Export.text(
                Export.Format.YAML,
                "/r",
                List.of(
                        new FetchedZnode("/r", Content.NULL, ZooDefs.Ids.OPEN_ACL_UNSAFE, new Stat()),
                        new FetchedZnode("/r/a", Content.NULL, acl, new Stat())));
        Path source = Files.writeString(directory.resolve("tree.yaml"), exported);
        String plan = directory.resolve("saved.plan").toString();
        String rollback = directory.resolve("undo.rollback").toString();
        Path copy = directory.resolve("copy.yaml");
        ShellUnderTest shell = new ShellUnderTest(Map.of("PADDOCK_SERVERS", server.addressOfEmptyTree()));

        shell.run("plan", source.toString(), "--root", "/r", "--out", plan);
        shell.run("apply", plan, "--yes", "--no-backup");
        Files.writeString(source, "a: {$acl: 'world:anyone:cdrwa'}");
        shell.run("apply", source.toString(), "--root", "/r", "--yes", "--backup", rollback);
        shell.run("rollback", rollback, "--yes", "--no-backup");
        shell.run("getAcl", "/r/a");
        shell.run("export", "/r", copy.toString());

        String printed = shell.transcript().text();
        assertThat(printed).contains("~ /r/a acl").doesNotContain("\n- /prod", "\u001b", "\u009b", "\u202e");
        assertThat(read(copy)).as(printed).isEqualTo(exported);
    }

    private static void assertExported(
            ServerUnderTest.Server server, NavigableMap<String, FetchedZnode> tree, Export.Format format)
            throws Exception {
        String text = Export.text(format, "/r", tree.values());
        Path file = Files.createTempFile("tree", "." + format.name().toLowerCase(Locale.ROOT));
        Files.writeString(file, text);
        ShellUnderTest shell = new ShellUnderTest(
                Map.of("PADDOCK_SERVERS", server.addressOfEmptyTree(), "PADDOCK_AUTH", "digest:ann:pw"));

        ExitStatus applied = shell.run("apply", file.toString(), "--root", "/r", "--yes", "--no-backup");
        ExitStatus plannedAgain = shell.run("plan", file.toString(), "--root", "/r");
        ExitStatus exported = shell.run("export", "/r", file.toString());

        assertThat(List.of(applied, plannedAgain, exported))
                .as(shell.transcript().text())
                .containsOnly(ExitStatus.DONE);
        assertThat(read(file)).isEqualTo(text);
    }

    /** With an identity that this shell has, and without ACLs that would forbid to make what lies below. */
    private static NavigableMap<String, FetchedZnode> tree(Random random) {
        NavigableMap<String, FetchedZnode> tree = RoundTripTest.randomTree(random);
        tree.replaceAll((path, znode) -> {
            String acl = isLeaf(tree, path) ? AclText.text(znode.acl()).replace("ann:x=", ANN) : "world:anyone:cdrwa";
            return new FetchedZnode(path, znode.content(), AclText.parse(acl), znode.stat());
        });
        return tree;
    }

    private static boolean isLeaf(NavigableMap<String, FetchedZnode> tree, String path) {
        return tree.keySet().stream()
                        .noneMatch(other -> ZnodePaths.parent(other).equals(path))
                && !path.equals("/r");
    }

    private static String read(Path file) throws IOException {
        String text = Files.readString(file, StandardCharsets.UTF_8);
        Files.delete(file);
        return text;
    }
}
