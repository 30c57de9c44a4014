package io.paddock.cluster.extreme;

import static io.paddock.cluster.extreme.Dimension.ACL;
import static io.paddock.cluster.extreme.Dimension.DATA;
import static io.paddock.cluster.extreme.Dimension.DEPTH;
import static io.paddock.cluster.extreme.Dimension.IDENTITIES;
import static io.paddock.cluster.extreme.Dimension.IN_FLIGHT;
import static io.paddock.cluster.extreme.Dimension.NAME;
import static io.paddock.cluster.extreme.Dimension.QUOTAS;

import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The numbers of a round. Each client has a chain of {@code depth} znodes, and its leaves below the last of them.
 *
 * @param leaves the number for each client
 * @param identityChars the length of each user name
 */
record Shape(
        Set<Dimension> extremes,
        int clients,
        int depth,
        int leaves,
        int nameChars,
        int dataBytes,
        int aclEntries,
        int identities,
        int identityChars) {

    /** The length of an ACL entry in a request. */
    private static final int ENTRY_BYTES = 24;

    /** The heap of a decoded ACL entry. */
    private static final int ENTRY_HEAP_BYTES = 100;

    /** The heap of a znode that is being changed, without its name, ACL and data. */
    private static final int ZNODE_BYTES = 500;

    /** The longest requests for which a server reserves no memory before it reads them. */
    private static final int SHORT_REQUEST_BYTES = 32_000;

    private static final int CLIENTS_WITH_SHORT_REQUESTS = 300;

    /** The largest subtree that one request deletes, without its root. */
    private static final int SUBTREE_LEAVES_MAX = 9_998;

    private static final int SUBTREES = 60;

    /** The least heap of a znode that is being deleted. */
    private static final int DELETED_ZNODE_BYTES = 240;

    private static final int EXPANSION_BYTES_MAX = 1 << 20;

    /**
     * Chooses the numbers. Two times out of three, a length is the most that fits into a request. Many clients send
     * either such requests, or short ones.
     *
     * @param bytes about how much heap the tree would take
     */
    static Shape of(Set<Dimension> extremes, long bytes, Random random) {
        if (extremes.equals(Set.of(IN_FLIGHT))) {
            long leaves = Math.min(SUBTREE_LEAVES_MAX, bytes / SUBTREES / DELETED_ZNODE_BYTES);
            return new Shape(extremes, SUBTREES, 1, (int) Math.max(1, leaves), 0, 0, 0, 0, 0);
        }
        long lengths = Stream.of(NAME, DATA, ACL).filter(extremes::contains).count();
        boolean isShort = extremes.contains(IN_FLIGHT) && lengths > 0 && random.nextBoolean();
        int room = (int) ((isShort ? SHORT_REQUEST_BYTES : 1_000_000) / Math.max(1, lengths));
        int nameChars = extremes.contains(NAME) ? length(room, random) : 0;
        int dataBytes = extremes.contains(DATA) ? length(room, random) : 0;
        int aclEntries = extremes.contains(ACL) ? length(room, random) / ENTRY_BYTES : 0;
        int identities = 0;
        if (extremes.contains(IDENTITIES)) {
            identities = random.nextBoolean() ? 1 : 700;
            aclEntries = Math.max(aclEntries, random.nextBoolean() ? 1 : 12);
        }
        int identityChars = identities == 1 ? 30_000 : 5;
        int clients = isShort ? CLIENTS_WITH_SHORT_REQUESTS : clients(extremes, random);
        int copies = extremes.contains(QUOTAS) ? 4 : 1;
        int depth = extremes.contains(DEPTH) ? (int) Math.sqrt(bytes * 0.8 / clients / Math.min(2, copies)) : 1;
        long expansion = (long) aclEntries * identities * (identityChars + 100);
        long leaf = ZNODE_BYTES
                + 2L * depth
                + nameChars
                + dataBytes
                + (long) aclEntries * ENTRY_HEAP_BYTES
                + Math.min(expansion, EXPANSION_BYTES_MAX);
        long chains = (long) depth * depth * Math.min(2, copies);
        int leaves = (int) Math.max(1, (bytes / clients - chains) / copies / leaf);
        if (extremes.contains(IN_FLIGHT)) {
            leaves = Math.min(leaves, SUBTREE_LEAVES_MAX);
        }
        return new Shape(extremes, clients, depth, leaves, nameChars, dataBytes, aclEntries, identities, identityChars);
    }

    private static int clients(Set<Dimension> extremes, Random random) {
        if (extremes.contains(IN_FLIGHT)) {
            return 20 + random.nextInt(60);
        }
        return extremes.contains(DEPTH) ? 1 : 1 + random.nextInt(3);
    }

    private static int length(int max, Random random) {
        return random.nextInt(3) > 0 ? max : (int) (max / Math.pow(1_000, random.nextDouble()));
    }

    /** Returns whether all clients use the same server, because only together they exceed its heap. */
    boolean usesOneServer() {
        return clients == CLIENTS_WITH_SHORT_REQUESTS || hasManySubtrees();
    }

    /** Returns whether each client's tree can be deleted with one request, and all together exceed the heap. */
    boolean hasManySubtrees() {
        return extremes.equals(Set.of(IN_FLIGHT));
    }

    boolean has(Dimension dimension) {
        return extremes.contains(dimension);
    }
}
