package io.paddock.quorum;

/**
 * How the vote of one server counts.
 *
 * @param group G of its {@code group.G} line, or -1 without one
 * @param weight the value of its {@code weight.N} line
 */
public record Vote(long group, int weight) {
    /** For voters of an ensemble without groups, and for observers. */
    public static final Vote PLAIN = new Vote(-1, 1);

    public Vote {
        if (weight < 0 || (group < 0 && (group != -1 || weight != 1))) {
            throw new IllegalArgumentException(
                    "expected a group and a weight of 0 or more but got " + group + " and " + weight);
        }
    }

    /** Reads a result of {@link #encode}, or throws {@link IllegalArgumentException}. */
    public static Vote decode(String encoded) {
        if (encoded.isEmpty()) {
            return PLAIN;
        }
        int star = encoded.indexOf('*');
        if (!encoded.startsWith("@") || star < 0) {
            throw new IllegalArgumentException("expected @GROUP*WEIGHT but got " + encoded);
        }
        return new Vote(Long.parseLong(encoded.substring(1, star)), Integer.parseInt(encoded.substring(star + 1)));
    }

    /** Returns {@code @GROUP*WEIGHT}, or an empty string for {@link #PLAIN}. */
    public String encode() {
        return hasGroup() ? "@" + group + "*" + weight : "";
    }

    /** Returns false for {@link #PLAIN}. */
    public boolean hasGroup() {
        return group >= 0;
    }

    // Written by hand, because generating a record's own methods delays the start.
    @Override
    public boolean equals(Object other) {
        return other instanceof Vote that && group == that.group && weight == that.weight;
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(group) + weight;
    }

    @Override
    public String toString() {
        return hasGroup() ? "group " + group + ", weight " + weight : "no group";
    }
}
