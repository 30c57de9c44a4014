package io.paddock.server.security.rules;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.acl.AclScheme;
import io.paddock.acl.DigestIds;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.path.ZnodePath;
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

    /** Stands for the permission to see a stat, which a rule for a descendant gives too. */
    static final int STAT = Permission.ALL + 1;

    /** Znodes whose names end with a number or a UUID of at least this length share a row. */
    private static final int UNIQUE_CHARS_MIN = 10;

    private static final int ROWS_FORGOTTEN_MAX = 1_000_000;
    private static final int TEXT_CHARS_MAX = 200;
    private static final Set<String> USERS = Set.of(AclScheme.DIGEST, AclScheme.SASL, AclScheme.X509);

    private final AccessRules rules;
    private final Runnable onDenial;

    @GuardedBy("this")
    private final Map<Key, Denial> rows = new LinkedHashMap<>(16, 0.75f, true);

    @GuardedBy("this")
    private final Set<Key> unlogged = new LinkedHashSet<>();

    @GuardedBy("this")
    private int forgotten;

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
            return rules.mode() == RuleMode.TRIAL;
        }

        /**
         * Records a denial, and returns whether the request may continue anyway.
         *
         * @param permissions 0 if the client needs any rule at all
         */
        boolean add(int permissions, String path) {
            add("", permissions, path);
            onDenial.run();
            return isTrial();
        }

        /** Records a request that an ACL has denied. */
        void addOfAcl(int permission, String path) {
            add(Denial.BY_ACL, permission, path);
        }

        private void add(String cause, int permissions, String path) {
            String known = name.isEmpty() ? nameOf(identities) + remarkOn(identities) : name;
            name = known;
            String client = known + cause;
            String group = permissions == 0 ? "" : rules.subtreeOf(path);
            String row = withoutUniqueEnd(group);
            boolean isShown = row.equals(group) && path.length() <= TEXT_CHARS_MAX && ZnodePath.isLegal(path);
            record(
                    new Key(client, row),
                    new Denial(client, isShown ? path : row, permissions, 1, addressOf(identities), shortened(path)));
        }
    }

    private static String withoutUniqueEnd(String path) {
        int begin = path.length();
        while (begin > 0 && "0123456789abcdef-".indexOf(path.charAt(begin - 1)) >= 0) {
            begin--;
        }
        return path.length() - begin < UNIQUE_CHARS_MIN ? path : path.substring(0, begin) + "*";
    }

    private String remarkOn(List<Identity> identities) {
        return identities.stream().anyMatch(rules::isWrongPassword) ? " (wrong password)" : "";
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

    private synchronized void record(Key key, Denial denial) {
        if (rows.merge(key, denial, Denials::merged).count() == 1
                && !denial.client().endsWith(Denial.BY_ACL)) {
            unlogged.add(key);
        }
        if (rows.size() > ROWS_MAX) {
            Key oldest = rows.keySet().iterator().next();
            rows.remove(oldest);
            unlogged.remove(oldest);
            forgotten += forgotten < ROWS_FORGOTTEN_MAX ? 1 : 0;
        }
    }

    /** The result names the smallest subtree whose rule would permit both. */
    private static Denial merged(Denial earlier, Denial later) {
        String common = earlier.subtree();
        int permissions = earlier.permissions() | later.permissions();
        if (isMetAbove(earlier, later) || isMetAbove(later, earlier)) {
            Denial deeper = isMetAbove(earlier, later) ? later : earlier;
            common = deeper.subtree();
            permissions = deeper.permissions();
        } else {
            while (!common.isEmpty() && !ZnodePath.isWithin(later.subtree(), common)) {
                common = ZnodePath.parentOf(common);
            }
            permissions = readingStats(permissions);
        }
        return new Denial(
                later.client(), common, permissions, earlier.count() + later.count(), later.address(), later.path());
    }

    private static boolean isMetAbove(Denial above, Denial below) {
        return above.permissions() == STAT && ZnodePath.isWithin(below.subtree(), above.subtree());
    }

    private static int readingStats(int permissions) {
        return (permissions & STAT) == 0 ? permissions : (permissions & Permission.ALL) | Permission.READ;
    }

    /** Returns the number of rows that were forgotten for lack of space. */
    public synchronized int forgotten() {
        return forgotten;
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
                row.client(),
                row.subtree(),
                readingStats(row.permissions()),
                row.count(),
                row.address(),
                Printable.of(row.path()));
    }
}
