package io.paddock.quota;

/**
 * A write that exceeds a limit of a quota.
 *
 * @param root the subtree of the quota
 * @param measure what is limited
 * @param current the value after the write
 * @param limit the limit
 * @param isHard whether the write is refused
 */
public record QuotaExcess(String root, Measure measure, long current, long limit, boolean isHard) {

    /** The quantities that a quota can limit. */
    public enum Measure {
        /** The number of znodes. */
        COUNT,
        /** The number of bytes of data. */
        BYTES
    }
}
