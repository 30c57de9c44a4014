package io.paddock.acl;

import java.util.List;

/**
 * The ACL of a znode as it is stored: without {@code auth} entries, in the order given. {@link AclFixup} makes it.
 *
 * @param entries who may do what; an empty list allows everything
 */
public record Acl(List<AclEntry> entries) {

    /** Has no entries, which allows everything. */
    public static final Acl NONE = new Acl(List.of());

    /** Allows everybody everything. Nearly all znodes have this ACL. */
    public static final Acl OPEN = new Acl(List.of(new AclEntry(Permission.ALL, "world", "anyone")));

    /** Allows everybody to read, and nothing else. */
    public static final Acl READ_ONLY = new Acl(List.of(new AclEntry(Permission.READ, "world", "anyone")));

    /** Heap of an entry: the object, its id, and their references. */
    private static final int ENTRY_BYTES = 72;

    public Acl {
        entries = List.copyOf(entries);
    }

    /** Returns the estimated heap in bytes: 0 for {@link #OPEN} and {@link #NONE}, which are shared. */
    public long heapBytes() {
        if (isOpen() || isEmpty()) {
            return 0;
        }
        long bytes = 0;
        for (AclEntry entry : entries) {
            bytes += heapBytes(entry.id());
        }
        return bytes;
    }

    /** Returns the estimated heap of an entry with this id. */
    static long heapBytes(String id) {
        return ENTRY_BYTES + (long) id.length();
    }

    /** Returns whether this is the instance {@link #OPEN}. An equal ACL may return false. */
    @SuppressWarnings("ReferenceEquality") // compares with the one instance that nearly all znodes share
    public boolean isOpen() {
        return this == OPEN;
    }

    /** Returns whether this equals {@link #OPEN}. Each write asks several times, and comparing the lists is slow. */
    public boolean equalsOpen() {
        return isOpen()
                || (entries.size() == 1
                        && entries.getFirst().permissions() == Permission.ALL
                        && entries.getFirst().equals(OPEN.entries.getFirst()));
    }

    /** Returns whether an entry contains the hash of a password. */
    public boolean hasHashes() {
        return entries.stream().anyMatch(entry -> entry.scheme().equals(AclScheme.DIGEST));
    }

    /** Returns the entries as a client without the admin permission sees them: without hashes (ZooKeeper 3.9.5). */
    public List<AclEntry> maskedEntries() {
        return entries.stream()
                .map(entry -> entry.scheme().equals(AclScheme.DIGEST)
                        ? new AclEntry(entry.permissions(), AclScheme.DIGEST, DigestIds.masked(entry.id()))
                        : entry)
                .toList();
    }

    /** Returns whether there are no entries. */
    public boolean isEmpty() {
        return entries.isEmpty();
    }
}
