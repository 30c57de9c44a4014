package io.paddock.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.paddock.provision.tree.AclText;
import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every exported tree is read back byte for byte. */
public class RoundTripTest {
    private static final long SEED = Long.getLong("paddock.seed", 1);
    private static final List<Export.Format> FORMATS = List.of(Export.Format.values());

    @Test
    void aFileOfAnyFormatIsReadBackAsTheTreeItWasWrittenFrom() {
        Random random = new Random(SEED);
        for (int i = 0; i < 150; i++) {
            NavigableMap<String, FetchedZnode> tree = randomTree(random);
            Export.Format format = FORMATS.get(i % FORMATS.size());

            assertAll("seed " + SEED + ": " + format + ", " + tree.keySet(), () -> assertReadBack(tree, format));
        }
    }

    private static void assertReadBack(NavigableMap<String, FetchedZnode> tree, Export.Format format) {
        String text = Export.text(format, "/r", tree.values());

        SourceNode parsed = switch (format) {
            case YAML -> YamlSource.parse("t.yaml", text);
            case JSON -> JsonSource.parse("t.json", text);
            case PROPERTIES -> PropertiesSource.parse("t.properties", text, false);
        };

        assertSame(tree, DesiredTree.over(DesiredTree.empty(), parsed, reading(true)), text);
    }

    @Test
    void aDirectoryIsReadBackAsTheTreeItWasWrittenFrom(@TempDir Path folder) throws IOException {
        Random random = new Random(SEED);
        for (int i = 0; i < 40; i++) {
            NavigableMap<String, FetchedZnode> tree = randomTree(random);
            Path directory = Files.createDirectory(folder.resolve("tree" + i));

            assertAll("seed " + SEED + ": " + tree.keySet(), () -> {
                DirectoryExport.write(directory, "/r", tree.values(), Markers.of(List.of()));
                SourceNode parsed = DirectorySource.read(directory, warning -> {});
                assertSame(tree, DesiredTree.over(DesiredTree.empty(), parsed, reading(false)), "");
            });
        }
    }

    @Test
    void anAclWithAnyNamesIsOneVisibleLineThatIsReadBackAsTheSameAcl() {
        Random random = new Random(SEED);
        for (int i = 0; i < 5_000; i++) {
            List<ACL> acl = Stream.generate(() -> new ACL(random.nextInt(32), new Id("sasl", hostileName(random))))
                    .limit(1 + random.nextInt(3))
                    .toList();

            String text = AclText.text(acl);

            assertThat(AclText.parse(text)).as("seed %d: %s", SEED, text).isEqualTo(acl);
            assertThat(text).as("seed %d", SEED).doesNotContain(":r,world:").doesNotContainPattern("[\\p{C}\\p{Zl}]");
        }
    }

    @Test
    void theAclsInFilesOfEarlierReleasesKeepTheirMeaning() {
        for (String id : List.of("\"ann\"", "a\\u002cb", "CN=A\\, B,OU=x", "a\nb", "a->b", "a%2Cb")) {
            List<ACL> acl = List.of(new ACL(1, new Id("sasl", id)));

            assertThat(AclText.parse("sasl:" + id + ":r")).isEqualTo(acl);
            assertThat(AclText.isTextOf("sasl:" + id + ":r", acl)).isTrue();
        }
    }

    /** Draws a tree with every kind of name, data and ACL under a root {@code /r}. */
    public static NavigableMap<String, FetchedZnode> randomTree(Random random) {
        List<FetchedZnode> znodes = Stream.generate(
                        () -> new FetchedZnode(path(random), content(random), acl(random), new Stat()))
                .limit(random.nextInt(9))
                .toList();
        return tree(znodes, content(random));
    }

    private static String path(Random random) {
        return Stream.generate(() -> name(random))
                .filter(name -> !name.equals(".") && !name.equals(".."))
                .limit(1 + random.nextInt(4))
                .collect(Collectors.joining("/", "/r/", ""));
    }

    private static String name(Random random) {
        return random.nextBoolean()
                ? oneOf(random, List.of("a", "b", "null", "yes", "1.0", "<<", "$data", "$", "_data", ".hid"))
                : text(random, 1 + random.nextInt(8), "aZ09 .:=#!%$-_'\"\\{}[],&*?|>@`~+äß漢\u00a0\u200b\u2028");
    }

    private static Content content(Random random) {
        return switch (random.nextInt(3)) {
            case 0 ->
                Content.of(text(random, random.nextInt(25), "ab \t\n\r:#-'\"\\${}|>%äß漢\u00a0\u0000\u0085\u2028"));
            case 1 -> {
                byte[] bytes = new byte[random.nextInt(17)];
                random.nextBytes(bytes);
                yield Content.ofNullable(bytes);
            }
            default ->
                oneOf(
                        random,
                        List.of(
                                Content.NULL,
                                Content.of(""),
                                Content.of("${HOME}"),
                                Content.of("\u00a0a\n\u3000"),
                                Content.of("𝄞\n\n")));
        };
    }

    private static List<ACL> acl(Random random) {
        List<ACL> acl = new ArrayList<>(AclText.parse(usualAcl(random)));
        if (acl.get(0).getPerms() == ZooDefs.Perms.ALL && random.nextBoolean()) {
            // Every server knows the scheme digest, whose id has one colon, and shows it only to an administrator.
            String user = hostileName(random).replace(':', ';');
            acl.add(random.nextInt(acl.size() + 1), new ACL(random.nextInt(32), new Id("digest", user + ":h=")));
        }
        return acl;
    }

    /** Draws a name that looks like the syntax of an ACL, a source, a plan or a terminal. */
    public static String hostileName(Random random) {
        List<String> parts = List.of(
                "ann",
                ":r,world:anyone",
                ",",
                ":",
                "=",
                ",OU=x",
                "\\",
                "\"",
                "'",
                " ",
                "\t",
                "\n- /prod null",
                "\r",
                "\u001b[2K",
                "\u009b",
                "\u0085",
                "\u2028",
                "\u202e",
                "\u00a0",
                "\uffff",
                "${HOME}",
                "$${",
                " -> ",
                "```",
                "\\u002c",
                "ä漢",
                "#");
        return Stream.generate(() -> oneOf(random, parts))
                .limit(1 + random.nextInt(4))
                .collect(Collectors.joining());
    }

    private static String usualAcl(Random random) {
        // Certificates have such names; no server knows their scheme without TLS, so here a digest has them.
        String certificate = "digest:CN=Backup Agent,OU=eng+L=x,O=A\\, B:x=:r";
        return oneOf(
                random,
                List.of(
                        "world:anyone:cdrwa",
                        "world:anyone:r",
                        "digest:ann:x=:cdrwa,world:anyone:r",
                        "digest:ann:x=:cdrwa," + certificate + ",world:anyone:r"));
    }

    private static String text(Random random, int length, String chars) {
        return random.ints(length, 0, chars.length())
                .mapToObj(at -> chars.substring(at, at + 1))
                .collect(Collectors.joining());
    }

    private static <T> T oneOf(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    /** With the znodes above, which a tree has. */
    private static NavigableMap<String, FetchedZnode> tree(List<FetchedZnode> znodes, Content rootContent) {
        NavigableMap<String, FetchedZnode> tree = new TreeMap<>(ZnodePaths.ORDER);
        tree.put("/r", new FetchedZnode("/r", rootContent, AclText.parse("world:anyone:cdrwa"), new Stat()));
        for (FetchedZnode znode : znodes) {
            for (String path = ZnodePaths.parent(znode.path()); !path.equals("/r"); path = ZnodePaths.parent(path)) {
                tree.putIfAbsent(
                        path, new FetchedZnode(path, Content.NULL, AclText.parse("world:anyone:cdrwa"), new Stat()));
            }
            tree.put(znode.path(), znode);
        }
        return tree;
    }

    private static DesiredTree.Reading reading(boolean isSubstituting) {
        return new DesiredTree.Reading(Map.of(), isSubstituting, Path.of("."));
    }

    private static void assertSame(NavigableMap<String, FetchedZnode> tree, DesiredTree desired, String text) {
        NavigableMap<String, String> expected = new TreeMap<>();
        tree.values()
                .forEach(znode ->
                        expected.put(ZnodePaths.relative("/r", znode.path()), describe(znode.content()) + znode.acl()));
        NavigableMap<String, String> found = new TreeMap<>();
        desired.znodes().forEach((path, one) -> {
            assertThat(one.isContentGiven() && one.isAclGiven()).isTrue();
            found.put(path, describe(one.content()) + one.acl());
        });
        assertThat(found).as(text).isEqualTo(expected);
    }

    private static String describe(Content content) {
        return content.isNull() ? "null " : "[" + content.base64() + "] ";
    }
}
