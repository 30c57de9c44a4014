package io.paddock.store;

/**
 * The version of the store's keys and records, which is the first byte of every value. This program reads all versions
 * up to {@link #CURRENT} and writes that one. Since version 2, the record of a znode contains its data if that is
 * short.
 */
final class FormatVersion {

    /** The version that this program writes. */
    static final byte CURRENT = 2;

    private FormatVersion() {}

    /**
     * Throws an exception if this program does not know the version.
     *
     * @param what the kind of record, for the message
     */
    static void check(byte version, String what) {
        if (version < 1 || version > CURRENT) {
            throw new StoreException(
                    "the " + what + " has format version " + version + ", but this release supports versions 1 to "
                            + CURRENT + ": a newer release wrote the store, or it is damaged");
        }
    }
}
