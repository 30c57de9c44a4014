package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.provision.Export;
import io.paddock.shell.provision.RoundTripTest;
import io.paddock.shell.tree.AclText;
import io.paddock.shell.tree.FetchedZnode;
import io.paddock.shell.tree.ZnodePaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import org.junit.jupiter.api.Test;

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
