package io.paddock.server.request.subtree;

import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.security.rules.ClientAccess;
import io.paddock.store.FrozenTree;
import io.paddock.store.StateStore;
import io.paddock.store.StoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Opens the readings of subtrees for all clients of a server, and bounds them.
 *
 * <p>An open reading keeps replaced records on disk, so it ends when its client pauses for {@link #IDLE_MAX}, and after
 * {@link #AGE_MAX} in any case. Their number is limited too. A limit that rejected new readings would let one client
 * keep all others from reading. So a new reading is always admitted, and whoever holds the most loses the reading that
 * it has not used for the longest time: first the address that holds the most, and then the client at that address.
 *
 * <p>Thread-safe. Its methods may wait for the disk, but not while they hold the lock of this object.
 */
public final class Subtrees {

    /** The longest pause between two pages. */
    public static final Duration IDLE_MAX = Duration.ofMinutes(1);

    /** The longest life of a reading. */
    public static final Duration AGE_MAX = Duration.ofMinutes(15);

    /** The limit for the open readings of a server. */
    public static final int READINGS_MAX = 256;

    /** A reading counts once more for each so many characters of the paths that it holds. */
    private static final int CHARS_OF_A_READING = 32 << 10;

    private final PublishedState state;
    private final Function<List<Identity>, ClientAccess> rules;
    private final LongSupplier nanoTime;

    /** The reading that was used last comes last. Guarded by this object. */
    private final Map<SubtreeReading, Open> open = new LinkedHashMap<>();

    /** A frozen tree, and the store that it belongs to. */
    private record Source(StateStore store, FrozenTree tree) {}

    private record Client(List<Identity> identities, long session) {
        List<Identity> address() {
            return identities.stream()
                    .filter(identity -> identity.scheme().equals(AclScheme.IP))
                    .toList();
        }
    }

    private record Open(SubtreeReading reading, Client client, long openedNanos, long usedNanos) {
        long weight() {
            return 1 + reading.heldChars() / CHARS_OF_A_READING;
        }

        boolean isOverdue(long nowNanos) {
            return nowNanos - usedNanos > IDLE_MAX.toNanos() || nowNanos - openedNanos > AGE_MAX.toNanos();
        }
    }

    /** @param rules returns what the access rules permit a client now */
    public Subtrees(PublishedState state, Function<List<Identity>, ClientAccess> rules, LongSupplier nanoTime) {
        this.state = state;
        this.rules = rules;
        this.nanoTime = nanoTime;
    }

    /**
     * Begins a reading that shows every write that this server has published. A caller that needs every acknowledged
     * write sends a {@code sync} first. The caller closes the reading.
     *
     * <p>If the ACL of the root denies the client, the reading has only that root, as an unreadable member.
     *
     * @throws ReadingException if the root does not exist, or the access rules hide it
     */
    public SubtreeReading open(Selection selection, List<Identity> identities) throws ReadingException {
        return open(selection, identities, 0);
    }

    /** Like {@link #open(Selection, List)}. The session tells apart clients with the same identities. */
    SubtreeReading open(Selection selection, List<Identity> identities, long session) throws ReadingException {
        ClientAccess access = rules.apply(identities);
        if (!access.isUnrestricted() && !access.permitsStatOf(selection.root())) {
            throw new ReadingException(ErrorCode.NO_AUTH, "no access rule grants " + selection.root());
        }
        Source source = state.read(store -> freezeWith(selection.root(), store))
                .orElseThrow(() -> new ReadingException(ErrorCode.NO_NODE, selection.root() + " does not exist"));
        SubtreeReading reading = new SubtreeReading(
                new Keeper(source, identities, access),
                source.tree(),
                new Walk(source.tree(), selection, identities, access),
                new Pace(state::zxid));
        long now = nanoTime.getAsLong();
        synchronized (this) {
            open.put(reading, new Open(reading, new Client(identities, session), now, now));
        }
        // Otherwise, any client could keep deleted data on the disk.
        source.tree().yieldToRewrites(() -> reading.end("the server removes deleted data from its disk"));
        endSurplus();
        return reading;
    }

    private static Optional<Source> freezeWith(String root, StateStore store) {
        FrozenTree tree = store.freeze();
        boolean exists = false;
        try {
            exists = tree.znode(root).exists();
        } finally {
            if (!exists) {
                tree.close();
            }
        }
        return exists ? Optional.of(new Source(store, tree)) : Optional.empty();
    }

    /** Ends the readings that have exceeded their time. A server calls this periodically. */
    public void endOverdue() {
        long now = nanoTime.getAsLong();
        for (Open one : snapshot()) {
            if (one.isOverdue(now)) {
                one.reading().end("its client has read too slowly");
            }
        }
    }

    /** Returns the number of open readings. */
    public synchronized int count() {
        return open.size();
    }

    private synchronized List<Open> snapshot() {
        return new ArrayList<>(open.values());
    }

    private void endSurplus() {
        for (Optional<Open> surplus = takeSurplus(); surplus.isPresent(); surplus = takeSurplus()) {
            surplus.get().reading().end("its client has too many readings");
        }
    }

    private synchronized Optional<Open> takeSurplus() {
        List<Open> all = snapshot();
        if (weightOf(all) <= READINGS_MAX) {
            return Optional.empty();
        }
        List<Open> ofAddress = heaviest(all, one -> one.client().address());
        return Optional.ofNullable(
                open.remove(heaviest(ofAddress, Open::client).getFirst().reading()));
    }

    private static List<Open> heaviest(List<Open> readings, Function<Open, Object> holder) {
        return readings.stream()
                .collect(Collectors.groupingBy(holder, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .max(Comparator.comparingLong(Subtrees::weightOf))
                .orElseThrow();
    }

    private static long weightOf(List<Open> readings) {
        return readings.stream().mapToLong(Open::weight).sum();
    }

    private final class Keeper implements SubtreeReading.Keeper {
        private final Source source;
        private final List<Identity> identities;
        private final ClientAccess access;

        Keeper(Source source, List<Identity> identities, ClientAccess access) {
            this.source = source;
            this.identities = identities;
            this.access = access;
        }

        @Override
        public Optional<String> obstacle() {
            if (isReplaced()) {
                return Optional.of("the server has replaced its state");
            }
            // With other grants, the later pages would not fit the earlier ones.
            return rules.apply(identities).grantsTheSameAs(access)
                    ? Optional.empty()
                    : Optional.of("the access rules of its client have changed");
        }

        private boolean isReplaced() {
            return !source.store().equals(state.store());
        }

        @Override
        public void used(SubtreeReading reading) {
            long now = nanoTime.getAsLong();
            synchronized (Subtrees.this) {
                Open before = open.remove(reading);
                if (before != null) {
                    open.put(reading, new Open(reading, before.client(), before.openedNanos(), now));
                }
            }
            endSurplus();
        }

        @Override
        public void release(SubtreeReading reading) {
            synchronized (Subtrees.this) {
                open.remove(reading);
            }
            try {
                source.tree().close();
            } catch (StoreException failed) {
                // A store that is being replaced releases its frozen trees itself.
                if (!isReplaced()) {
                    throw failed;
                }
            }
        }
    }
}
