package io.paddock.backupfile;

import java.util.Map;

/**
 * The description of a backup.
 *
 * @param zxid the last transaction in it
 * @param timeMs the time of that transaction, in ms since 1970
 * @param znodes the number of znodes
 * @param bytes the total length of data and paths
 * @param release the version of the server
 */
public record BackupDescription(long zxid, long timeMs, long znodes, long bytes, String release) {

    /**
     * Reads the description from its keys and values.
     *
     * @throws IllegalArgumentException if a number is missing or invalid
     */
    public static BackupDescription of(Map<String, String> values) {
        return new BackupDescription(
                number(values, "zxid"),
                number(values, "time"),
                number(values, "znodes"),
                number(values, "bytes"),
                values.getOrDefault("release", ""));
    }

    private static long number(Map<String, String> values, String key) {
        return Long.parseLong(values.getOrDefault(key, ""));
    }

    /** Returns the description as lines {@code key=value}. */
    public String text() {
        return "zxid=" + zxid + "\ntime=" + timeMs + "\nznodes=" + znodes + "\nbytes=" + bytes + "\nrelease=" + release
                + "\n";
    }
}
