package io.paddock.acl;

/** The permission bits of ZooKeeper 3.9.5. */
public final class Permission {
    public static final int READ = 1;
    public static final int WRITE = 2;
    public static final int CREATE = 4;
    public static final int DELETE = 8;
    public static final int ADMIN = 16;
    public static final int ALL = 31;

    /** In the order in which ZooKeeper's tools show them. */
    private static final String SHOWN = "cdrwa";

    /** In the order of the bits. */
    private static final String BITS = "rwcda";

    private Permission() {}

    /** Returns the letters of permissions, such as {@code cdrwa}. */
    public static String letters(int permissions) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < SHOWN.length(); i++) {
            if ((permissions & (1 << BITS.indexOf(SHOWN.charAt(i)))) != 0) {
                text.append(SHOWN.charAt(i));
            }
        }
        return text.toString();
    }

    /** Returns the permissions with these letters, or 0 if there is another character among them. */
    public static int ofLetters(String letters) {
        int permissions = 0;
        for (int i = 0; i < letters.length(); i++) {
            int bit = BITS.indexOf(letters.charAt(i));
            if (bit < 0) {
                return 0;
            }
            permissions |= 1 << bit;
        }
        return permissions;
    }
}
