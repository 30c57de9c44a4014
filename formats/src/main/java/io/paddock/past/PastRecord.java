package io.paddock.past;

import io.paddock.backupfile.SavedZnode;
import java.time.ZoneId;
import java.util.Locale;

/** An element of the result of a query. Znodes and paths come in any order, changes in that of the log. */
public sealed interface PastRecord {
    /** Returns the path of its znode. */
    String path();

    /** A znode, and the number of its children. */
    record Found(SavedZnode znode, int children) implements PastRecord {
        @Override
        public String path() {
            return znode.path();
        }
    }

    /** A znode in a listing. */
    record Listed(String path) implements PastRecord {}

    /** The next sequence number of a znode when it was deleted. A path may have several. */
    record Sequence(String path, int next) implements PastRecord {}

    /**
     * A change of a znode.
     *
     * @param session 0 for the ensemble's own changes
     * @param user the names that the client has authenticated with, or empty
     * @param address that of the client, or empty
     */
    record Changed(String path, long timeMs, long zxid, String operation, long session, String user, String address)
            implements PastRecord {
        private static final String ROW = "%s  %-12s  %-14s  %-18s  %-10s  %-15s  %s";

        /** Returns a copy with another path. */
        public Changed withPath(String other) {
            return new Changed(other, timeMs, zxid, operation, session, user, address);
        }

        /** Returns the titles above the results of {@link #line}. */
        public String titles(ZoneId zone) {
            String time = "TIME" + " ".repeat(Moment.print(timeMs, zone).length() - "TIME".length());
            return String.format(Locale.ROOT, ROW, time, "ZXID", "OPERATION", "SESSION", "USER", "ADDRESS", "PATH");
        }

        /** Returns a row of a table. Only its last column can contain spaces, so that no user name can imitate others. */
        public String line(ZoneId zone) {
            return String.format(
                    Locale.ROOT,
                    ROW,
                    Moment.print(timeMs, zone),
                    Moment.ofZxid(zxid),
                    operation,
                    session == 0 ? "-" : "0x" + Long.toHexString(session),
                    word(user),
                    word(address),
                    path);
        }

        private static String word(String text) {
            return text.isEmpty() ? "-" : text.replaceAll("[\\p{Z}\\p{C}]", "_");
        }
    }
}
