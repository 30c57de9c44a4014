package io.paddock.shell.session;

/** How much a {@link SubtreeReader} reads of each znode. */
public enum Detail {
    /** The stat; the content and the ACL are left empty. */
    STAT,
    /** The stat and the data. */
    DATA,
    /** The stat and the ACL. */
    ACL,
    /** The stat, the data, the ACL and the kind. */
    ALL;

    boolean hasData() {
        return this == DATA || this == ALL;
    }

    boolean hasAcl() {
        return this == ACL || this == ALL;
    }
}
