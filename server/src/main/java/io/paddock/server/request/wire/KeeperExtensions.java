package io.paddock.server.request.wire;

import io.paddock.outcome.ErrorCode;
import io.paddock.tree.Bytes;
import java.nio.charset.StandardCharsets;

/**
 * The extensions of ClickHouse's Keeper that this server offers, and the paths at which ClickHouse discovers them. These
 * paths are not part of the tree, where they would collide with existing data, enter backups, and ignore the settings of
 * each server. Thread-safe.
 *
 * <p>A recursive listing is neither assembled from pages nor cut at a limit, because ClickHouse relies on a complete
 * listing of one moment. Compression and tracing are not offered, because both replace the framing of every request.
 * ClickHouse falls back from compression by itself.
 *
 * @param isEnabled the setting {@code paddock.keeperExtensions}
 * @param hasTtl whether TTL znodes are enabled
 */
public record KeeperExtensions(boolean isEnabled, boolean hasTtl) {

    /** The parent of the paths for discovery. */
    static final String ROOT = "/keeper";
    /** The path that ClickHouse reads first. */
    static final String FLAGS = ROOT + "/feature_flags";

    /** The path that releases without feature flags read first. */
    static final String API_VERSION = ROOT + "/api_version";

    private static final String ZONE = ROOT + "/availability_zone";
    /** Stands for the flags {@link Flag#FILTERED_LIST} and {@link Flag#MULTI_READ}. */
    private static final Bytes VERSION = Bytes.of("2".getBytes(StandardCharsets.US_ASCII));

    private static final int FLAGS_BYTES = 2;
    private static final int HIGHEST_BIT = 0x80;

    /** The feature flags with their numbers in ClickHouse 26. */
    private enum Flag {
        FILTERED_LIST(0),
        MULTI_READ(1),
        CHECK_NOT_EXISTS(2),
        CREATE_IF_NOT_EXISTS(3),
        REMOVE_RECURSIVE(4),
        MULTI_WATCHES(5),
        CHECK_STAT(6),
        PERSISTENT_WATCHES(7),
        CREATE_WITH_STATS(8),
        TRY_REMOVE(9),
        LIST_WITH_STAT_AND_DATA(10),
        GET_CHILDREN_RECURSIVE(11),
        CREATE_TTL(12),
        CREATE_CONTAINER(13);

        private final int number;

        Flag(int number) {
            this.number = number;
        }
    }

    /** Returns whether ClickHouse reads a path to find out what its server is. */
    public static boolean isForDiscovery(String path) {
        return path.equals(FLAGS) || path.equals(API_VERSION) || path.equals(ZONE);
    }

    /** Returns the call for a read of ClickHouse if its path is one for discovery, or else {@code read}. */
    Call discoveryOr(Call.GetData read) {
        return switch (read.path()) {
            case FLAGS -> new Call.Constant(flags());
            case API_VERSION -> new Call.Constant(VERSION);
            // A znode of another application at this path must not fail the connection with NoAuth.
            case ZONE -> new Call.Refused(ErrorCode.NO_NODE, false);
            default -> read;
        };
    }

    private Bytes flags() {
        byte[] bits = new byte[FLAGS_BYTES];
        for (Flag flag : Flag.values()) {
            if (flag != Flag.CREATE_TTL || hasTtl) {
                bits[flag.number / Byte.SIZE] |= (byte) (HIGHEST_BIT >> (flag.number % Byte.SIZE));
            }
        }
        return Bytes.of(bits);
    }
}
