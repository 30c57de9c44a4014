package io.paddock.command;

/**
 * Everything that an ensemble may use only from a certain {@link EnsembleFormat} on. The table of formats in the manual
 * is generated from this one, so the descriptions are Markdown.
 */
public enum FormatFeature {
    FIRST_ENCODINGS(1, "log entries version 1, messages between servers version 1, store version 2"),
    SUBTREE_DELETION(2, "the log entry that deletes a subtree in one transaction"),
    REQUIRED_FORMAT(2, "an empty batch whose first byte is the format, which stops servers of 0.1.0"),
    RESTORE(3, "the log entry that restores a backup"),
    COST_LIMITS(
            4,
            "write cost limits: an entry can leave the rest of a batch, or of the end of a session, to later entries"),
    VERIFIED_RESTORE(4, "the log entry that restores a backup after a dry run"),
    ROLLBACK_COUNTERS(4, "counters by which servers recognize an older copy of a data directory"),
    FOLLOWER_COMMIT(5, "a follower can apply an entry before its leader does"),
    CONDITIONAL_WRITES(5, "the conditional writes and checks of ClickHouse's requests 501 to 505"),
    ABSENT_OBSERVERS(5, "`/zookeeper/config` can list an observer that has not run yet"),
    SECURE_CLIENT_PORTS(6, "secure client ports in `/zookeeper/config`"),
    GROUPS(6, "groups and weights in the membership and in `/zookeeper/config`"),
    ANY_QUORUM(7, "a server can commit and apply an entry before its own fsync"),
    READ_INDEX(7, "the messages with which `sync` and linearizable reads get a read index"),
    LEASES(7, "the messages with which a leader grants leases"),
    OPEN_OPERATORS(7, "a control record that no longer has an effect"),
    RAISED_SEQUENCES(7, "the log entry that raises a sequence number"),
    PURGE(7, "the control record that makes all servers purge deleted data"),
    TIME_SETBACK(8, "an entry can set the time of the log back"),
    CLOCK_JUMPS(9, "log entries version 2, whose steady time shows each jump of the clock"),
    MEMBER_MOVES(9, "a membership entry can change the addresses of a member, and can have its secure client port"),
    TENANTS(
            9,
            "access rules and tenants in the tree, the identity that matches all passwords of a user, and strict quotas");

    private final int since;
    private final String description;

    FormatFeature(int since, String description) {
        this.since = since;
        this.description = description;
    }

    /** Returns the first format with this feature. */
    public int since() {
        return since;
    }

    /** Returns whether an ensemble with this format may use the feature. */
    public boolean isIn(int format) {
        return format >= since;
    }

    String description() {
        return description;
    }
}
