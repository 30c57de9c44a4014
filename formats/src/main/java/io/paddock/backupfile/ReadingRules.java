package io.paddock.backupfile;

/**
 * The limits of a reader. It refuses a znode before it takes the memory for it.
 *
 * @param requestBytesMax a znode must be one that requests of this length can make
 * @param partBytesMax the limit for a part
 * @param joinsSurrogates whether to decode the halves of a surrogate pair, which earlier releases wrote one by one
 */
public record ReadingRules(int requestBytesMax, int partBytesMax, boolean joinsSurrogates) {

    /** Accepts every znode, whatever the settings of its servers were. */
    public static final ReadingRules ANY_SIZE = forRequestsOf(Integer.MAX_VALUE);

    /** The server adds the number of a sequential znode, and the usage of a quota. */
    private static final int ADDED_BYTES = 1 << 10;
    /** The server replaces {@code auth} by identities of this length and number at most. */
    private static final int AUTH_CHARS = 1 << 20;

    private static final int AUTH_ENTRIES = 1 << 14;
    private static final int ENTRY_BYTES_MIN = 16;
    /** A malformed byte in a request becomes the character U+FFFD. */
    private static final int CHAR_BYTES_MAX = 3;

    /** Returns the rules for servers with this value of {@code jute.maxbuffer}. */
    public static ReadingRules forRequestsOf(int bytesMax) {
        return new ReadingRules(bytesMax, Integer.MAX_VALUE, true);
    }

    long pathAndDataBytesMax() {
        return (long) requestBytesMax + ADDED_BYTES;
    }

    long aclBytesMax() {
        return CHAR_BYTES_MAX * ((long) requestBytesMax + AUTH_CHARS);
    }

    int aclEntriesMax() {
        return requestBytesMax / ENTRY_BYTES_MIN + AUTH_ENTRIES;
    }
}
