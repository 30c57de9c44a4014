package io.paddock.cluster.copy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;

/**
 * Generates trees that are hard to copy, and compares copies by the table in {@code docs/reference/sources.md#copies}. It shares no code
 * with the tools. A tree maps paths below its root to znodes: {@code ""} is the root, {@code "/a"} a child.
 */
public final class AwkwardTrees {
    /** The digest credentials that may read every generated znode and its ACL. */
    public static final String LOGIN = "ann:pw";

    private static final Id ANN = new Id("digest", "ann:RYbu6l5aZwqon8VWmkcGvezdzfc=");
    private static final String PERSISTENT = "persistent";
    private static final String CONTAINER = "container";
    private static final String TTL = "ttl ";
    private static final String NULL = "null";
    private static final String RECORD = ".provisioned";
    private static final List<String> NAMES = List.of(
            "_default",
            "_data",
            ".hidden",
            ".number",
            ".znodes.json",
            "$data",
            "a$",
            "${x}",
            "<<",
            "null",
            "1.10",
            "__proto__",
            " a b ",
            "%41+?#&=",
            "\"'\\:",
            "ä漢\u00a0\u2028",
            "dubbo%3A%2F%2F".repeat(29),
            "n".repeat(1100));
    private static final List<String> DATA = List.of(
            NULL,
            "",
            "00ff10",
            hex("null"),
            hex("${spring.application.name} $${x}"),
            hex("a: 1\n---\nb: 2\n\n"),
            hex("\u0080\u0085"),
            hex("\ufeffmark"),
            hex(" a\r\n\tb\\n "),
            hex("𝄞\n# end of export"));
    private static final List<List<ACL>> ACLS = List.of(
            ZooDefs.Ids.OPEN_ACL_UNSAFE,
            ZooDefs.Ids.READ_ACL_UNSAFE,
            List.of(new ACL(ZooDefs.Perms.ALL, ANN)),
            List.of(
                    new ACL(ZooDefs.Perms.READ | ZooDefs.Perms.ADMIN, ANN),
                    new ACL(ZooDefs.Perms.ALL, new Id("ip", "192.0.2.0/24"))));
    private static final List<String> KINDS =
            List.of(PERSISTENT, PERSISTENT, CONTAINER, TTL + 86_400_000, TTL + ((1L << 40) - 1));

    private AwkwardTrees() {}

    /**
     * The properties that a copy keeps.
     *
     * @param data hexadecimal digits, or the word {@code null}
     * @param kind {@code persistent}, {@code container} or {@code ttl MILLISECONDS}
     * @param sequence the number of the next sequential child
     */
    public record Kept(String data, List<ACL> acl, String kind, int sequence) {
        Kept withSequence(int other) {
            return new Kept(data, acl, kind, other);
        }
    }

    /** Returns a tree with every awkward name, data, ACL and kind. The seed decides how they are combined and nested. */
    public static NavigableMap<String, Kept> generate(long seed) {
        Random random = new Random(seed);
        NavigableMap<String, Kept> tree = new TreeMap<>();
        tree.put(
                "",
                new Kept(DATA.get(random.nextInt(DATA.size())), ACLS.get(random.nextInt(ACLS.size())), PERSISTENT, 1));
        List<String> names = shuffled(NAMES, random);
        List<String> data = shuffled(DATA, random);
        for (int i = 0; i < names.size(); i++) {
            String parent = shuffled(tree.keySet(), random).get(0);
            String kind = KINDS.get(i % KINDS.size());
            int deleted = kind.equals(CONTAINER) ? 0 : random.nextInt(3);
            add(
                    tree,
                    parent + "/" + names.get(i),
                    new Kept(data.get(i % data.size()), ACLS.get(i % ACLS.size()), kind, deleted));
        }
        add(tree, "/emptied", new Kept(NULL, ACLS.get(0), PERSISTENT, 7));
        for (int i = 0; i < 2; i++) {
            add(tree, "/queue" + i, new Kept(NULL, ACLS.get(i), i == 0 ? CONTAINER : PERSISTENT, 3));
            add(tree, "/queue" + i + "/job-0000000003", new Kept("", ACLS.get(0), PERSISTENT, 0));
            add(tree, "/queue" + i + "/job-0000000004", new Kept(NULL, ACLS.get(0), PERSISTENT, 0));
        }
        return tree;
    }

    private static <T> List<T> shuffled(Collection<T> values, Random random) {
        List<T> all = new ArrayList<>(values);
        Collections.shuffle(all, random);
        return all;
    }

    private static void add(Map<String, Kept> tree, String path, Kept znode) {
        tree.put(path, znode);
        tree.compute(parent(path), (key, above) -> above.withSequence(above.sequence() + 1));
    }

    private static String parent(String path) {
        return path.substring(0, path.lastIndexOf('/'));
    }

    private static String hex(String text) {
        return HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Creates a tree at a new path. The server needs {@code extendedTypesEnabled=true}. */
    public static void plant(ZooKeeper client, String root, NavigableMap<String, Kept> tree)
            throws KeeperException, InterruptedException {
        List<Op> ops = new ArrayList<>();
        tree.forEach((path, znode) -> {
            ops.add(creation(root + path, znode));
            long children = tree.keySet().stream()
                    .filter(other -> !other.isEmpty() && parent(other).equals(path))
                    .count();
            for (long used = children; used < znode.sequence(); used++) {
                ops.add(Op.create(root + path + "/used", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
                ops.add(Op.delete(root + path + "/used", -1));
            }
        });
        client.multi(ops);
        for (Map.Entry<String, Kept> znode : tree.entrySet()) {
            client.setACL(
                    root + znode.getKey(), new ArrayList<>(znode.getValue().acl()), -1);
        }
    }

    private static Op creation(String path, Kept znode) {
        byte[] data = znode.data().equals(NULL) ? null : HexFormat.of().parseHex(znode.data());
        List<ACL> open = ZooDefs.Ids.OPEN_ACL_UNSAFE;
        return switch (znode.kind()) {
            case PERSISTENT -> Op.create(path, data, open, CreateMode.PERSISTENT);
            case CONTAINER -> Op.create(path, data, open, CreateMode.CONTAINER);
            default ->
                Op.create(
                        path,
                        data,
                        open,
                        CreateMode.PERSISTENT_WITH_TTL,
                        Long.parseLong(znode.kind().substring(TTL.length())));
        };
    }

    /** Reads a tree from Paddock without the records of sources. The client has no chroot. */
    public static NavigableMap<String, Kept> read(ZooKeeper client, String root)
            throws KeeperException, InterruptedException {
        NavigableMap<String, Kept> tree = new TreeMap<>();
        Deque<String> waiting = new ArrayDeque<>(List.of(root));
        while (!waiting.isEmpty()) {
            String path = waiting.pop();
            Stat stat = new Stat();
            byte[] data = client.getData(path, false, stat);
            String kind =
                    new String(client.getData("/zookeeper/paddock/kinds" + path, false, null), StandardCharsets.UTF_8);
            tree.put(
                    path.substring(root.length()),
                    new Kept(
                            data == null ? NULL : HexFormat.of().formatHex(data),
                            client.getACL(path, null),
                            kind.strip(),
                            (stat.getCversion() + stat.getNumChildren()) / 2));
            if (stat.getNumChildren() > 0) {
                client.getChildren(path, false).stream()
                        .filter(name -> !name.equals(RECORD))
                        .forEach(name -> waiting.add(path + "/" + name));
            }
        }
        return tree;
    }

    /** Returns a line for each znode that differs. The root may have a higher number, because tools write their record there. */
    public static List<String> differences(Map<String, Kept> original, Map<String, Kept> copy) {
        Set<String> paths = new TreeSet<>(original.keySet());
        paths.addAll(copy.keySet());
        List<String> lines = new ArrayList<>();
        for (String path : paths) {
            Kept expected = original.get(path);
            Kept found = copy.get(path);
            if (path.isEmpty()) {
                found = found.withSequence(Math.min(found.sequence(), expected.sequence()));
            }
            if (!Objects.equals(expected, found)) {
                lines.add("'" + path + "': expected " + expected + " but found " + found);
            }
        }
        return lines;
    }
}
