package io.paddock.server.security.rules;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.acl.AclScheme;
import io.paddock.acl.DigestIds;
import io.paddock.acl.Identity;
import io.paddock.server.process.Printable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Counts what one version of the rules has denied, by client and subtree. Thread-safe; no method logs or waits. */
public final class Denials {
    /** Beyond this number, the row that has not grown for the longest time is forgotten. */
    static final int ROWS_MAX = 1000;

    private static final int TEXT_CHARS_MAX = 200;
    private static final Set<String> USERS = Set.of(AclScheme.DIGEST, AclScheme.SASL, AclScheme.X509);

    private final AccessRules rules;
    private final Runnable onDenial;

    @GuardedBy("this")
    private final Map<Key, Denial> rows = new LinkedHashMap<>(16, 0.75f, true);

    @GuardedBy("this")
    private final Set<Key> unlogged = new LinkedHashSet<>();

    private record Key(String client, String subtree) {}

    /** @param onDenial runs for each denial, and must be quick */
    Denials(AccessRules rules, Runnable onDenial) {
        this.rules = rules;
        this.onDenial = onDenial;
    }

    /** Records the denials of one client. */
    final class OfClient {
        private final List<Identity> identities;

        /** Is computed for the first denial. Threads that race compute the same. */
        private String name = "";

        OfClient(List<Identity> identities) {
            this.identities = identities;
        }

        boolean isTrial() {
            return rules.isTrial();
        }

        /**
         * Records a denial, and returns whether the request may continue anyway.
         *
         * @param permissions 0 if the client needs any rule at all
         */
        boolean add(int permissions, String path) {
            String client = name.isEmpty() ? nameOf(identities) : name;
            name = client;
            String subtree = permissions == 0 ? "" : rules.subtreeOf(path);
            record(new Denial(client, subtree, permissions, 1, addressOf(identities), shortened(path)));
            onDenial.run();
            return isTrial();
        }
    }

    /** Returns the users of a client without the hashes of their passwords, or its address if it has none. */
    public static String nameOf(List<Identity> identities) {
        String users = identities.stream()
                .filter(identity -> USERS.contains(identity.scheme()))
                .map(identity -> identity.scheme() + ":"
                        + (identity.scheme().equals(AclScheme.DIGEST)
                                ? DigestIds.userOf(identity.id())
                                : identity.id()))
                .distinct()
                .collect(Collectors.joining(" + "));
        return users.isEmpty() ? AclScheme.IP + ":" + addressOf(identities) : Printable.of(shortened(users));
    }

    private static String addressOf(List<Identity> identities) {
        for (Identity identity : identities) {
            if (identity.scheme().equals(AclScheme.IP)) {
                return identity.id();
            }
        }
        return "";
    }

    private static String shortened(String text) {
        return text.length() > TEXT_CHARS_MAX ? text.substring(0, TEXT_CHARS_MAX) + "..." : text;
    }

    private synchronized void record(Denial denial) {
        Key key = new Key(denial.client(), denial.subtree());
        if (rows.merge(key, denial, Denial::plus).count() == 1) {
            unlogged.add(key);
        }
        if (rows.size() > ROWS_MAX) {
            Key oldest = rows.keySet().iterator().next();
            rows.remove(oldest);
            unlogged.remove(oldest);
        }
    }

    /** Returns all rows, the most frequent first. */
    public synchronized List<Denial> all() {
        return rows.values().stream()
                .sorted(Comparator.comparingLong(Denial::count).reversed())
                .map(Denials::printable)
                .toList();
    }

    /** Returns the oldest rows that no earlier call has returned. */
    synchronized List<Denial> takeUnlogged(int most) {
        List<Denial> taken = new ArrayList<>();
        for (Iterator<Key> keys = unlogged.iterator(); keys.hasNext() && taken.size() < most; keys.remove()) {
            Denial row = rows.get(keys.next());
            if (row != null) {
                taken.add(printable(row));
            }
        }
        return taken;
    }

    private static Denial printable(Denial row) {
        return new Denial(
                row.client(), row.subtree(), row.permissions(), row.count(), row.address(), Printable.of(row.path()));
    }
}
