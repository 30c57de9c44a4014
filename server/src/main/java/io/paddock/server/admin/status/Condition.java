package io.paddock.server.admin.status;

import java.util.Locale;

/**
 * The figures of a server that only the check of its health needs. They travel with its other figures, so servers of
 * earlier releases lack them.
 */
public enum Condition {
    /** The free space and the size of the disk that is fuller, of those with the store and with the log. */
    DISK_FREE_BYTES,
    DISK_BYTES,
    /** The free space beyond the reserve; negative if a disk is nearly full. Other servers reject growth by it. */
    DISK_SPARE_BYTES,
    /** The average time of a flush of the log in the last minute, if there were enough of them; the median of a slow disk. */
    FSYNC_MS,
    /** The age of the newest backup. Missing if the server has none. */
    BACKUP_AGE_SECONDS,
    /** For how long a scheduled backup has been due. */
    BACKUP_OVERDUE_SECONDS,
    /** 0 without a schedule. */
    BACKUP_INTERVAL_SECONDS,
    /** 1 if the last backup has failed. */
    BACKUP_FAILED,
    /** The validity of the certificate that expires first, in ms since 1970. */
    CERTIFICATE_BEGIN_MS,
    CERTIFICATE_END_MS,
    CLIENT_MEMORY_PERCENT,
    CLOCK_AHEAD_MS,
    /** The names of recent {@link io.paddock.server.client.Refusal refusals}, with commas between them. */
    REFUSALS;

    /** The beginning of each name among the figures. */
    public static final String PREFIX = "condition.";

    /** Returns the name among the figures. */
    public String figure() {
        return PREFIX + name().toLowerCase(Locale.ROOT);
    }
}
