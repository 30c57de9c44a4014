package io.paddock.clients;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the holders and waiters among the children of a lock or an election of Curator, kazoo, ZooKeeper or the shell. */
public final class LockQueue {
    /** Excludes longer words, such as {@code block-} and {@code clock-}. */
    private static final Pattern NAME = Pattern.compile(
            "((?<!\\p{Alpha})(?:lock|latch)-|__lock__|__WRIT__|__READ__|__rlock__|^x--?\\d+?-)(\\d{10}|-\\d{9,10})$");

    private static final int NUMBER_LENGTH = 10;

    /** A number that has overflowed is negative. */
    private static final Pattern SEQUENTIAL = Pattern.compile("(?s).+[-\\d]\\d{9}");

    private static final Set<String> READERS = Set.of("__READ__", "__rlock__");

    /**
     * A child that holds the lock or waits for it.
     *
     * @param isShared whether it asks for a read lock
     */
    public record Place(String name, boolean isShared, boolean isHolder) {}

    private record Child(String name, boolean isShared, String number) {}

    private LockQueue() {}

    /**
     * Returns whether an exclusive contender must wait for a child with a lower number. That is every sequential child, also
     * of an unknown recipe. Other children, such as the queue of another lock, never leave.
     */
    public static boolean isSequential(String name) {
        return SEQUENTIAL.matcher(name).matches();
    }

    /** Compares the numbers at the end of two names as strings, like the recipes. A name that is too short comes first. */
    public static int compareNumbers(String one, String other) {
        int order = Integer.compare(Math.min(one.length(), NUMBER_LENGTH), Math.min(other.length(), NUMBER_LENGTH));
        for (int left = Math.min(one.length(), NUMBER_LENGTH); left > 0 && order == 0; left--) {
            order = Character.compare(one.charAt(one.length() - left), other.charAt(other.length() - left));
        }
        return order;
    }

    /** Returns the contenders among these names, in the order in which they get the lock. */
    public static List<Place> of(Collection<String> names) {
        List<Child> children = new ArrayList<>();
        for (String name : names) {
            Matcher parts = NAME.matcher(name);
            if (parts.find()) {
                children.add(new Child(name, READERS.contains(parts.group(1)), parts.group(2)));
            }
        }
        // The recipes compare the numbers as strings, also after an overflow.
        children.sort(Comparator.comparing(Child::number).thenComparing(Child::name));
        List<Place> places = new ArrayList<>();
        boolean areAllShared = true;
        for (Child child : children) {
            areAllShared &= child.isShared();
            // Curator gives a read lock inside a write lock the number of that one.
            boolean isFirst = child.number().equals(children.get(0).number());
            places.add(new Place(child.name(), child.isShared(), areAllShared || isFirst));
        }
        return places;
    }
}
