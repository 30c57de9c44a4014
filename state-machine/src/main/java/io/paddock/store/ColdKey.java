package io.paddock.store;

/**
 * Something that a read needs and that is not in memory. Keys are ordered so that hash tables stay fast if many paths
 * have the same hash.
 */
public record ColdKey(Part part, String path) implements Comparable<ColdKey> {

    /** The parts of a znode that can be read separately. */
    public enum Part {
        ZNODE,
        DATA,
        CHILDREN
    }

    @Override
    public int compareTo(ColdKey other) {
        return part == other.part ? path.compareTo(other.path) : part.compareTo(other.part);
    }
}
