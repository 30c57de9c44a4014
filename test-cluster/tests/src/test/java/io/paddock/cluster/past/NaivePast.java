package io.paddock.cluster.past;

import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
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
    private static final int CONTAINER = 4;
    private static final int TTL = 5;
    private static final long DAY_MS = 86_400_000;

    final NavigableMap<Long, Map<String, Node>> states = new TreeMap<>(Map.of(0L, Map.of()));
    /** The operations and paths of each transaction, in no order. */
    final NavigableMap<Long, List<String>> changes = new TreeMap<>();

    /** @param owner a session, or ZooKeeper's encoding of a container or a TTL */
    record Node(String data, long czxid, long mzxid, int version, int creates, long owner, String acl, int aversion) {
        Node withData(String other, long zxid) {
            return new Node(other, czxid, zxid, version + 1, creates, owner, acl, aversion);
        }

        Node withAcl(String other) {
            return new Node(data, czxid, mzxid, version, creates, owner, other, aversion + 1);
        }

        Node withChild() {
            return new Node(data, czxid, mzxid, version, creates + 1, owner, acl, aversion);
        }
    }

    /** @param variant chooses the ACL and the TTL */
    record Write(String kind, String path, String data, int flags, int variant) {
        static Write of(Random random) {
            String kind = List.of("create", "create", "create", "create", "set", "set", "setAcl", "delete", "tree")
                    .get(random.nextInt(9));
            String path = PATHS.get(random.nextInt(PATHS.size()));
            int flags = path.length() > "/m/a".length() ? random.nextInt(4) : 0;
            if (random.nextInt(3) == 0) {
                // The ensemble keeps a container that never had a child.
                flags = path.equals("/m/a/y") ? CONTAINER : TTL;
            }
            return new Write(
                    kind,
                    path,
                    ("v" + random.nextInt(100)).repeat(random.nextInt(4) == 0 ? 100 : 1),
                    flags,
                    1 + random.nextInt(30));
        }

        String acl() {
            return "31:world:anyone," + variant + ":ip:10.0.0." + variant;
        }

        long owner(long session) {
            return switch (flags) {
                case CONTAINER -> Long.MIN_VALUE;
                case TTL -> (0xffL << 56) | (variant * DAY_MS);
                default -> (flags & EPHEMERAL) == 0 ? 0 : session;
            };
        }

        private WireWriter withAcl(WireWriter out) {
            out.int32(2).int32(31).text("world").text("anyone");
            return out.int32(variant).text("ip").text("10.0.0." + variant);
        }

        private Request creation(int xid) {
            WireWriter out = withAcl(new WireWriter().text(path).text(data)).int32(flags);
            return flags == TTL
                    ? new Request(
                            xid, OpCode.CREATE_TTL, out.int64(variant * DAY_MS).toBytes())
                    : new Request(xid, flags == CONTAINER ? OpCode.CREATE_CONTAINER : OpCode.CREATE, out.toBytes());
        }

        Request request(int xid) {
            return switch (kind) {
                case "create" -> creation(xid);
                case "setAcl" ->
                    new Request(
                            xid,
                            OpCode.SET_ACL,
                            withAcl(new WireWriter().text(path)).int32(-1).toBytes());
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
        } else if (write.kind().startsWith("set") && old != null) {
            tree.put(path, write.kind().equals("set") ? old.withData(write.data(), zxid) : old.withAcl(write.acl()));
            changes.get(zxid).add(write.kind() + " " + path);
        } else if (write.kind().equals("tree") || subtree.size() == 1) {
            remove(subtree, "delete", zxid);
        }
        return !changes.get(zxid).isEmpty();
    }

    private void create(Map<String, Node> tree, Write write, long session, long zxid) {
        String above = write.path().substring(0, write.path().lastIndexOf('/'));
        Node parent = tree.get(above);
        if (!above.isEmpty() && (parent == null || parent.owner() == session)) {
            return;
        }
        String path = write.path()
                + ((write.flags() & SEQUENTIAL) == 0 ? "" : String.format(Locale.ROOT, "%010d", parent.creates()));
        if (tree.putIfAbsent(path, new Node(write.data(), zxid, zxid, 0, 0, write.owner(session), write.acl(), 0))
                == null) {
            tree.computeIfPresent(above, (key, old) -> old.withChild());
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
