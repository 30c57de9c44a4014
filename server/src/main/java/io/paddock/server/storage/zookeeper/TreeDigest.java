package io.paddock.server.storage.zookeeper;

import io.paddock.path.ZnodePath;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeStat;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32;

/**
 * The digest that ZooKeeper 3.6 and later write into each log record: the sum of a CRC-32 over the path, data and stat of each
 * znode. It covers neither ACLs nor the descendants of {@code /zookeeper}. Not thread-safe.
 */
final class TreeDigest {
    /** The number by which ZooKeeper names this method. */
    static final int VERSION = 2;

    /** ZooKeeper encodes paths in the default charset of its leader, which no file names. */
    private static final List<Charset> CHARSETS =
            List.of(StandardCharsets.UTF_8, StandardCharsets.US_ASCII, StandardCharsets.ISO_8859_1);

    private final long[] sums = new long[CHARSETS.size()];
    private final ByteBuffer fields = ByteBuffer.allocate(6 * Long.BYTES + 3 * Integer.BYTES);
    private final CRC32 checksum = new CRC32();

    void add(String path, ZnodeStat stat, Bytes data) {
        change(path, stat, data, 1);
    }

    void remove(String path, ZnodeStat stat, Bytes data) {
        change(path, stat, data, -1);
    }

    private void change(String path, ZnodeStat stat, Bytes data, int sign) {
        if (path.startsWith(ZnodePath.ZOOKEEPER + "/")) {
            return;
        }
        fields.clear().putLong(stat.czxid()).putLong(stat.mzxid()).putLong(stat.pzxid());
        fields.putLong(stat.ctimeMs()).putLong(stat.mtimeMs());
        fields.putInt(stat.version()).putInt(stat.childCreates()).putInt(stat.aversion());
        fields.putLong(stat.owner());
        String name = ZnodePath.isRoot(path) ? "" : path;
        boolean isAscii = name.getBytes(StandardCharsets.UTF_8).length == name.length();
        for (int i = 0; i < sums.length; i++) {
            if (i == 0 || !isAscii) {
                checksum.reset();
                checksum.update(name.getBytes(CHARSETS.get(i)));
                if (data.length() > 0) {
                    checksum.update(data.array());
                }
                checksum.update(fields.array());
            }
            sums[i] += sign * checksum.getValue();
        }
    }

    boolean matches(long logged) {
        return Arrays.stream(sums).anyMatch(sum -> sum == logged);
    }
}
