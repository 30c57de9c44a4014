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

    /** The weight of a znode without its name, ACL and data. */
    private static final int ZNODE_BYTES = 300;

    private static final int EXPANSION_BYTES_MAX = 1 << 20;

    /**
     * Chooses the numbers. Two times out of three, a length is the most that fits into a request.
     *
     * @param bytes about how much the round stores
     */
    static Shape of(Set<Dimension> extremes, long bytes, Random random) {
        long lengths = Stream.of(NAME, DATA, ACL).filter(extremes::contains).count();
        int room = (int) (1_000_000 / Math.max(1, lengths));
        int nameChars = extremes.contains(NAME) ? length(room, random) : 0;
        int dataBytes = extremes.contains(DATA) ? length(room, random) : 0;
        int aclEntries = extremes.contains(ACL) ? length(room, random) / ENTRY_BYTES : 0;
        int identities = 0;
        if (extremes.contains(IDENTITIES)) {
            identities = random.nextBoolean() ? 1 : 700;
            aclEntries = Math.max(aclEntries, random.nextBoolean() ? 1 : 12);
        }
        int identityChars = identities == 1 ? 30_000 : 5;
        int clients = extremes.contains(IN_FLIGHT) ? 20 + random.nextInt(60) : 1 + random.nextInt(3);
        int copies = extremes.contains(QUOTAS) ? 4 : 1;
        long share = bytes / clients / copies;
        int depth = extremes.contains(DEPTH) ? (int) Math.sqrt(share * 0.8) : 1;
        long expansion = (long) aclEntries * identities * (identityChars + 100);
        long leaf = ZNODE_BYTES
                + 2L * depth
                + nameChars
                + dataBytes
                + (long) aclEntries * ENTRY_BYTES
                + Math.min(expansion, EXPANSION_BYTES_MAX);
        int leaves = (int) Math.max(1, (share - (long) depth * depth) / leaf);
        if (extremes.contains(IN_FLIGHT)) {
            // The largest subtree that one request deletes.
            leaves = Math.min(leaves, 9_998);
        }
        return new Shape(extremes, clients, depth, leaves, nameChars, dataBytes, aclEntries, identities, identityChars);
    }

    private static int length(int max, Random random) {
        return random.nextInt(3) > 0 ? max : (int) (max / Math.pow(1_000, random.nextDouble()));
    }

    boolean has(Dimension dimension) {
        return extremes.contains(dimension);
    }
}
