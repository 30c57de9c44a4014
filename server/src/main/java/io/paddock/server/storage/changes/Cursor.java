package io.paddock.server.storage.changes;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A place between two changes. Its text is the zxid of the last change before it, such as {@code 0x100000005}, or {@code
 * 0x100000005.2} after the second change of a transaction with several.
 *
 * @param zxid the transaction
 * @param step the number of the last change before this place in its transaction, starting with 1; 0 before all of them,
 *     {@link #END} after the whole transaction
 */
public record Cursor(long zxid, int step) implements Comparable<Cursor> {

    /** Is after all changes of the transaction. */
    static final int END = Integer.MAX_VALUE;

    private static final Pattern TEXT = Pattern.compile("0x([0-9a-fA-F]{1,16})(?:\\.([0-9]{1,9}))?");
    private static final int HEX = 16;

    /** Returns the place after a whole transaction. */
    public static Cursor after(long zxid) {
        return new Cursor(zxid, END);
    }

    /** Parses a text, or returns nothing if it is malformed. */
    public static Optional<Cursor> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        long zxid = Long.parseUnsignedLong(parts.group(1), HEX);
        int step = parts.group(2) == null ? END : Integer.parseInt(parts.group(2));
        return zxid < 0 ? Optional.empty() : Optional.of(new Cursor(zxid, step));
    }

    /** Returns whether this place is before the other one. */
    public boolean isBefore(Cursor other) {
        return compareTo(other) < 0;
    }

    /** Returns the later place. */
    public Cursor or(Cursor other) {
        return isBefore(other) ? other : this;
    }

    @Override
    public int compareTo(Cursor other) {
        int byZxid = Long.compare(zxid, other.zxid);
        return byZxid == 0 ? Integer.compare(step, other.step) : byZxid;
    }

    @Override
    public String toString() {
        return "0x" + Long.toHexString(zxid) + (step == END ? "" : "." + step);
    }
}
