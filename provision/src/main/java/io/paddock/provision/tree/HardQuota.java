package io.paddock.provision.tree;

import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The room that the hard limits of a subtree leave.
 *
 * @param serverPath the root of the subtree, including the chroot
 */
public record HardQuota(String serverPath, long znodesLeft, long bytesLeft) {
    private static final long UNLIMITED = Long.MAX_VALUE / 2;

    /** Reads the data of a quota's two znodes, which may be null. */
    public static HardQuota of(String serverPath, byte[] limits, byte[] usage) {
        return new HardQuota(
                serverPath,
                number(limits, "countHardLimit").orElse(UNLIMITED)
                        - number(usage, "count").orElse(0),
                number(limits, "byteHardLimit").orElse(UNLIMITED)
                        - number(usage, "bytes").orElse(0));
    }

    /** Returns the room after a write. */
    public HardQuota after(long moreZnodes, long moreBytes) {
        return new HardQuota(serverPath, znodesLeft - moreZnodes, bytesLeft - moreBytes);
    }

    /** The client's own parser throws for text that any client can write there. */
    private static OptionalLong number(byte[] dataOrNull, String name) {
        Matcher pair = Pattern.compile("\\b" + name + "=(\\d{1,18})\\b")
                .matcher(dataOrNull == null ? "" : new String(dataOrNull, StandardCharsets.UTF_8));
        return pair.find() ? OptionalLong.of(Long.parseLong(pair.group(1))) : OptionalLong.empty();
    }
}
