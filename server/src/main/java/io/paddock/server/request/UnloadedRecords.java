package io.paddock.server.request;

import io.paddock.store.ColdKey;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The records that a read needs from the disk.
 *
 * @param keys the records to load
 * @param countBelow a path whose descendants must be counted, if any
 */
public record UnloadedRecords(Set<ColdKey> keys, Optional<String> countBelow) {

    /** Nothing is missing. */
    public static final UnloadedRecords NOTHING = new UnloadedRecords(Set.of(), Optional.empty());

    /** Only memory for the reply is missing. The client waits for its turn. Compared by identity. */
    public static final UnloadedRecords AWAITING_ROOM = new UnloadedRecords(Set.of(), Optional.of(""));

    /**
     * Nothing is missing, but a part is done and other clients have their turn before the next one. Compared by
     * identity.
     */
    public static final UnloadedRecords AWAITING_TURN = new UnloadedRecords(Set.of(), Optional.of(""));

    public UnloadedRecords {
        // Set.copyOf takes quadratic time if hashes are close to each other, as those of short names are.
        keys = Collections.unmodifiableSet(new HashSet<>(keys));
    }

    /** Returns a value with these records and no count. */
    public static UnloadedRecords of(Set<ColdKey> keys) {
        return new UnloadedRecords(keys, Optional.empty());
    }

    /** Returns whether this is {@link #AWAITING_TURN}. */
    @SuppressWarnings("ReferenceEquality") // a single object
    public boolean isAwaitingTurn() {
        return this == AWAITING_TURN;
    }

    /** Returns whether nothing is missing. */
    public boolean isNothing() {
        return keys.isEmpty() && countBelow.isEmpty();
    }

    /** Returns this combined with {@code more}. */
    public UnloadedRecords and(UnloadedRecords more) {
        Set<ColdKey> both = new HashSet<>(keys);
        both.addAll(more.keys);
        return new UnloadedRecords(both, more.countBelow.or(() -> countBelow));
    }
}
