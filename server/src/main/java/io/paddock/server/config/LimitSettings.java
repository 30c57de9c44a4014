package io.paddock.server.config;

/**
 * The limits for the clients of one server. 0 means no limit, except where noted.
 *
 * @param connectionsPerAddressMax {@code maxClientCnxns}: connections of one IP address
 * @param connectionsMax {@code zookeeper.maxCnxns}: connections of all
 * @param frameBytesMax {@code jute.maxbuffer}: the longest request
 * @param outstandingRequestsMax {@code globalOutstandingLimit}: writes being worked on before clients that have some
 *     are read no further
 * @param largeRequestBytesMax {@code zookeeper.largeRequestMaxBytes}: bytes of large requests being worked on
 * @param largeRequestThresholdBytes {@code zookeeper.largeRequestThreshold}: from where a request is large; -1 for
 *     never
 * @param clientBytesMax {@code paddock.clientBytesMax}: memory that clients may make the server hold; three eighths of
 *     the heap if not set
 */
public record LimitSettings(
        int connectionsPerAddressMax,
        int connectionsMax,
        int frameBytesMax,
        int outstandingRequestsMax,
        int largeRequestBytesMax,
        int largeRequestThresholdBytes,
        long clientBytesMax) {
    /** ZooKeeper's default, one byte less than a MiB. */
    public static final int FRAME_BYTES_MAX = 0xfffff;

    private static final int UNBOUNDED = 0;

    private static final int HEAP_PARTS = 8;
    private static final int CLIENT_PARTS = 3;
    private static final long CLIENT_BYTES_MIN = 1L << 20;

    static LimitSettings from(SettingSource source, long heapBytesMax) throws ConfigException {
        LimitSettings limits = read(source, heapBytesMax);
        if (limits.clientBytesMax() > heapBytesMax) {
            source.find("paddock.clientBytesMax")
                    .ifPresent(setting -> source.warn(
                            setting,
                            "is more than the heap of " + (heapBytesMax >> 20)
                                    + " MB, so clients can use up the memory; lower it, or raise PADDOCK_HEAP"));
        }
        return limits;
    }

    private static LimitSettings read(SettingSource source, long heapBytesMax) throws ConfigException {
        return new LimitSettings(
                connections(source, "maxClientCnxns"),
                connections(source, "maxCnxns"),
                source.number("jute.maxbuffer"),
                source.number("globalOutstandingLimit"),
                source.number("largeRequestMaxBytes"),
                source.number("largeRequestThreshold"),
                source.longNumber(
                        "paddock.clientBytesMax",
                        Math.max(CLIENT_BYTES_MIN, heapBytesMax / HEAP_PARTS * CLIENT_PARTS)));
    }

    /** Like ZooKeeper, treats a negative number as no limit. */
    private static int connections(SettingSource source, String key) throws ConfigException {
        return Math.max(UNBOUNDED, source.number(key));
    }
}
