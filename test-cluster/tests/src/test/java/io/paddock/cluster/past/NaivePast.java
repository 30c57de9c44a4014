package io.paddock.cluster.past;

import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;

/** Keeps a whole copy of a subtree for each zxid. It shares no code with the product, and takes only zxids from it. */
final class NaivePast {
    static final String ROOT = "/m";
    private static final List<String> PATHS =
            List.of(ROOT, ROOT, "/m/a", "/m/a", "/m/b", "/m/a/x", "/m/a/y", "/m/b/x", "/m/a/x/z");
    private static final int EPHEMERAL = 1;
    private static final int SEQUENTIAL = 2;

    final NavigableMap<Long, Map<String, Node>> states = new TreeMap<>(Map.of(0L, Map.of()));
    /** The operations and paths of each transaction, in no order. */
    final NavigableMap<Long, List<String>> changes = new TreeMap<>();

    record Node(String data, long czxid, long mzxid, int version, int creates, long owner) {}

    record Write(String kind, String path, String data, int flags) {
        static Write of(Random random) {
            String kind = List.of("create", "create", "create", "create", "set", "set", "delete", "tree")
                    .get(random.nextInt(8));
            String path = PATHS.get(random.nextInt(PATHS.size()));
            int flags = path.length() > "/m/a".length() ? random.nextInt(4) : 0;
            return new Write(kind, path, ("v" + random.nextInt(100)).repeat(random.nextInt(4) == 0 ? 100 : 1), flags);
        }

        Request request(int xid) {
            return switch (kind) {
                case "create" -> Requests.create(xid, path, data, flags);
                case "set" -> Requests.setData(xid, path, data);
                case "delete" -> Requests.delete(xid, path);
                default ->
                    new Request(
                            xid,
                            OpCode.DELETE,
                            new WireWriter()
                                    .text("/zookeeper/paddock/tree" + path)
                                    .int32(Integer.MAX_VALUE)
                                    .toBytes());
            };
        }
    }

    Map<String, Node> at(long zxid) {
        return states.floorEntry(zxid).getValue();
    }

    /** Returns whether the write succeeds. */
    boolean apply(Write write, long session, long zxid) {
        Map<String, Node> tree = begin(zxid);
        String path = write.path();
        Node old = tree.get(path);
        List<String> subtree = tree.keySet().stream()
                .filter(other -> (other + "/").startsWith(path + "/"))
                .toList();
        if (write.kind().equals("create")) {
            create(tree, write, session, zxid);
        } else if (write.kind().equals("set") && old != null) {
            tree.put(path, new Node(write.data(), old.czxid(), zxid, old.version() + 1, old.creates(), old.owner()));
            changes.get(zxid).add("set " + path);
        } else if (write.kind().equals("tree") || subtree.size() == 1) {
            remove(subtree, "delete", zxid);
        }
        return !changes.get(zxid).isEmpty();
    }

    private void create(Map<String, Node> tree, Write write, long session, long zxid) {
        String above = write.path().substring(0, write.path().lastIndexOf('/'));
        Node parent = tree.get(above);
        if (!above.isEmpty() && (parent == null || parent.owner() != 0)) {
            return;
        }
        String path = write.path() + ((write.flags() & SEQUENTIAL) == 0 ? "" : "%010d".formatted(parent.creates()));
        if (tree.putIfAbsent(
                        path, new Node(write.data(), zxid, zxid, 0, 0, (write.flags() & EPHEMERAL) == 0 ? 0 : session))
                == null) {
            tree.computeIfPresent(
                    above,
                    (key, old) -> new Node(old.data(), old.czxid(), old.mzxid(), old.version(), old.creates() + 1, 0));
            changes.get(zxid).add("create " + path);
        }
    }

    void close(long session, long zxid) {
        Map<String, Node> tree = begin(zxid);
        remove(
                tree.keySet().stream()
                        .filter(path -> tree.get(path).owner() == session)
                        .toList(),
                "delete:closed",
                zxid);
    }

    void restore(long saved, long zxid) {
        states.put(zxid, at(saved));
        changes.put(zxid, List.of("restore " + ROOT));
    }

    private Map<String, Node> begin(long zxid) {
        states.put(zxid, new TreeMap<>(at(zxid)));
        changes.put(zxid, new ArrayList<>());
        return states.get(zxid);
    }

    private void remove(List<String> paths, String operation, long zxid) {
        for (String path : paths) {
            states.get(zxid).remove(path);
            changes.get(zxid).add(operation + " " + path);
        }
    }
}
