package io.paddock.cluster.extreme;

import io.paddock.cluster.wire.Bytes;
import io.paddock.cluster.wire.KeeperRequests;
import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.WireWriter;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The requests of one client in a round. Each is made when it is sent, because together they are long. */
final class Script {

    static final String QUOTAS = "/zookeeper/quota";

    private static final int CHANGED_MAX = 20_000;
    private static final int CONDITIONAL_LEAVES_MAX = 5_000;
    private static final int REPEATED_LISTINGS = 3_000;
    private static final int SET_WATCHES_BYTES = 1_000_000;
    private static final long TTL_MS = 3_600_000;

    private final Shape shape;
    private final String root;
    private final String bottom;
    private final String padding;
    private final Bytes acl;

    Script(Shape shape, String root) {
        this.shape = shape;
        this.root = root;
        this.bottom = level(shape.depth() - 1);
        this.padding = "n".repeat(shape.nameChars());
        WireWriter entries = new WireWriter().int32(shape.aclEntries() + 1);
        for (int i = 0; i < shape.aclEntries(); i++) {
            entries.int32(1)
                    .text(shape.identities() > 0 ? "auth" : "digest")
                    .text(Integer.toString(i, Character.MAX_RADIX) + ":x");
        }
        this.acl = entries.int32(31).text("world").text("anyone").toBytes();
    }

    private String level(int number) {
        return root + "/d".repeat(number);
    }

    private String leaf(int number) {
        return bottom + "/_" + Integer.toString(number, Character.MAX_RADIX) + padding;
    }

    private Stream<String> leaves() {
        return IntStream.range(0, shape.leaves()).mapToObj(this::leaf);
    }

    /** Returns the znode with this number, in an order with parents first. */
    private String znode(int number) {
        return number < shape.depth() ? level(number) : leaf(number - shape.depth());
    }

    /** Returns the same for the znodes of quotas: the chain, and a znode with limits and usage for each leaf. */
    private String quota(int number) {
        int below = number - shape.depth();
        if (below < 0) {
            return QUOTAS + level(number);
        }
        return QUOTAS
                + leaf(below / 3)
                + List.of("", "/zookeeper_limits", "/zookeeper_stats").get(below % 3);
    }

    private int quotaZnodes() {
        return shape.has(Dimension.QUOTAS) ? shape.depth() + 3 * shape.leaves() : 0;
    }

    Stream<Operation> logins() {
        return IntStream.range(0, shape.identities())
                .mapToObj(i -> new Operation(
                        OpCode.AUTH,
                        new WireWriter()
                                .int32(0)
                                .text("digest")
                                .text(i + "u".repeat(shape.identityChars() - 3) + ":secret")
                                .toBytes()));
    }

    Stream<Operation> creation() {
        Stream<Operation> chain = IntStream.range(0, shape.depth()).mapToObj(i -> Operation.create(level(i), ""));
        Stream<Operation> quotas =
                IntStream.range(0, quotaZnodes()).mapToObj(i -> Operation.create(quota(i), "count=1000000"));
        Stream<Operation> leaves = IntStream.range(0, shape.leaves()).mapToObj(this::createLeaf);
        return concat(List.of(chain, watches(), inParts(leaves), inParts(quotas)));
    }

    /** Returns a watch for each leaf. One-shot, persistent and recursive watches alternate. */
    private Stream<Operation> watches() {
        return IntStream.range(0, shape.has(Dimension.WATCHES) ? shape.leaves() : 0)
                .mapToObj(i -> i % 3 == 2 ? Operation.watchOnce(leaf(i)) : Operation.addWatch(leaf(i), i % 3));
    }

    /** Returns what a client sends that has moved with a watch on each leaf. The server may disconnect it. */
    Stream<Operation> watchesAgain() {
        int portion = Math.max(1, SET_WATCHES_BYTES / (leaf(shape.leaves()).length() + Integer.BYTES));
        int watches = shape.has(Dimension.WATCHES) ? shape.leaves() : 0;
        return IntStream.iterate(0, first -> first < watches, first -> first + portion)
                .mapToObj(first -> Operation.setWatches(
                        IntStream.range(first, Math.min(watches, first + portion))
                                .mapToObj(this::leaf)
                                .toList(),
                        first / portion));
    }

    /** If two kinds of znodes are extreme, they alternate. */
    private Operation createLeaf(int number) {
        List<Dimension> kinds = Stream.of(Dimension.EPHEMERALS, Dimension.CONTAINERS, Dimension.TTL)
                .filter(shape::has)
                .toList();
        WireWriter body = new WireWriter()
                .text(leaf(number))
                .text("v".repeat(shape.dataBytes()))
                .raw(acl);
        return switch (kinds.isEmpty() ? Dimension.WIDTH : kinds.get(number % kinds.size())) {
            case EPHEMERALS -> new Operation(OpCode.CREATE, body.int32(1).toBytes());
            case CONTAINERS ->
                new Operation(OpCode.CREATE_CONTAINER, body.int32(4).toBytes());
            case TTL ->
                new Operation(OpCode.CREATE_TTL, body.int32(5).int64(TTL_MS).toBytes());
            default -> new Operation(OpCode.CREATE, body.int32(0).toBytes());
        };
    }

    private Stream<Operation> inParts(Stream<Operation> writes) {
        return shape.has(Dimension.PARTS) ? Operation.packed(OpCode.MULTI, writes) : writes;
    }

    /** Returns short requests that reach much of what was created. */
    Stream<Operation> use() {
        return concat(List.of(
                aboutClients(),
                Stream.of(
                        Operation.read(OpCode.GET_CHILDREN, bottom),
                        Operation.ofPath(OpCode.GET_ALL_CHILDREN_NUMBER, root),
                        Operation.ofPath(OpCode.GET_EPHEMERALS, root),
                        Operation.ofPath(OpCode.GET_ACL, leaf(0)),
                        Operation.read(OpCode.GET_DATA, "/zookeeper/paddock/children/100000=" + bottom)),
                Operation.packed(OpCode.MULTI_READ, leaves().map(path -> Operation.read(OpCode.GET_DATA, path)))
                        .limit(2),
                Operation.packed(OpCode.MULTI, leaves().map(path -> Operation.ofAnyVersion(OpCode.CHECK, path)))
                        .limit(2),
                Stream.of("", "/zookeeper_limits", "/zookeeper_stats")
                        .map(name -> Operation.create(QUOTAS + root + name, "")),
                inParts(leaves().limit(Math.min(CHANGED_MAX, shape.leaves() / 2))
                        .map(path -> Operation.setData(path, "v"))),
                leaves().limit(Math.min(CHANGED_MAX, shape.leaves() / 4))
                        .map(path -> Operation.setAcl(path, Operation.OPEN))));
    }

    /** The first client lists all sessions, and sets a generous limit through which the requests of all then pass. */
    private Stream<Operation> aboutClients() {
        String reserved = "/zookeeper/paddock/";
        return Stream.of(
                        Operation.setData(reserved + "limit", "rate=1000000 seconds=5 ip:127.0.0.0/8"),
                        Operation.setData(reserved + "limit", "rate=0 sasl:n" + padding),
                        Operation.read(OpCode.GET_DATA, reserved + "limits"),
                        Operation.setData(reserved + "removed-limit", "sasl:n" + padding),
                        Operation.read(OpCode.GET_DATA, reserved + "sessions"),
                        Operation.read(OpCode.GET_DATA, reserved + "sessions/1" + ",1".repeat(shape.nameChars() / 2)))
                .filter(operation -> root.endsWith("-0"));
    }

    /** Returns the same for the extensions of ClickHouse's Keeper, as the first requests of a connection. */
    Stream<Operation> useAsClickHouse() {
        List<Operation> listings = Stream.of(
                        KeeperRequests.filteredList(bottom, KeeperRequests.EPHEMERAL),
                        KeeperRequests.listWithStatAndData(bottom, KeeperRequests.ALL),
                        KeeperRequests.listRecursive(root, KeeperRequests.ANY))
                .map(Operation::of)
                .toList();
        // Each repetition walks the tree, which takes too long with many clients.
        int repeated = shape.has(Dimension.IN_FLIGHT) ? listings.size() : REPEATED_LISTINGS;
        Stream<Operation> checks = leaves().limit(CONDITIONAL_LEAVES_MAX)
                .flatMap(path -> Stream.of(
                        KeeperRequests.createIfNotExists(path, "", 0),
                        KeeperRequests.checkStat(path, KeeperRequests.anyStat()),
                        KeeperRequests.checkNotExists(path, Integer.MAX_VALUE),
                        KeeperRequests.tryRemove(path, Integer.MAX_VALUE)))
                .map(Operation::of);
        return concat(List.of(
                Stream.of(Operation.of(KeeperRequests.discovery())),
                listings.stream(),
                Operation.packed(
                                OpCode.MULTI_READ,
                                IntStream.range(0, repeated).mapToObj(i -> listings.get(i % listings.size())))
                        .limit(1),
                Operation.packed(OpCode.MULTI_READ, leaves().map(path -> Operation.read(OpCode.EXISTS, path)))
                        .limit(1),
                Operation.packed(OpCode.MULTI, checks).limit(1)));
    }

    /** Returns a deletion of the tree that, unlike one by the reserved path, lets the next request follow at once. */
    Operation recursiveRemoval() {
        return Operation.of(KeeperRequests.removeRecursive(root, KeeperRequests.ANY));
    }

    /** Returns the deletions of whole subtrees, which may be refused. Every other client uses Keeper's request. */
    Stream<Operation> treeDeletion() {
        return Stream.of(root, QUOTAS + root)
                .map(path -> root.hashCode() % 2 == 0
                        ? Operation.of(KeeperRequests.removeRecursive(path, KeeperRequests.ANY))
                        : Operation.ofAnyVersion(OpCode.DELETE, "/zookeeper/paddock/tree" + path));
    }

    /** Returns the deletion of each znode that may exist, children first. */
    Stream<Operation> deletion() {
        int znodes = shape.depth() + shape.leaves();
        int quotas = quotaZnodes();
        return concat(List.of(
                        IntStream.range(0, znodes).mapToObj(i -> znode(znodes - 1 - i)),
                        Stream.of(QUOTAS + root + "/zookeeper_limits", QUOTAS + root + "/zookeeper_stats"),
                        IntStream.range(0, quotas).mapToObj(i -> quota(quotas - 1 - i)),
                        Stream.of(QUOTAS + root)))
                .map(path -> Operation.ofAnyVersion(OpCode.DELETE, path));
    }

    /** Returns queries for the past of the tree, which existed at this zxid. */
    List<String> pastQueries(long zxid) {
        return List.of(
                "restore,0x" + Long.toHexString(zxid) + root, "log,0x" + Long.toHexString(zxid) + ",0s,1000" + root);
    }

    /** Returns the request for the stat of the first leaf. */
    Operation firstLeaf() {
        return Operation.read(OpCode.EXISTS, leaf(0));
    }

    /** Returns the paths that must be gone at the end. */
    List<String> roots() {
        return List.of(root, QUOTAS + root);
    }

    /** Unlike {@link Stream#flatMap}, this stays lazy behind an iterator. */
    private static <T> Stream<T> concat(List<Stream<T>> streams) {
        return streams.stream().reduce(Stream.empty(), Stream::concat);
    }
}
