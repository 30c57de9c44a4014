package io.paddock.server.http.api;

import java.util.List;

/** The parameters of all operations. Each operation lists those that it accepts, and {@link RequestCheck} rejects others. */
enum Parameter {
    PATH(Place.PATH, "path", Type.TEXT, "The path of the znode without the first slash, percent-encoded."),
    SESSION(Place.PATH, "session", Type.TEXT, "The id of the session, such as 0x100000a1b2c0003."),
    TENANT(Place.PATH, "tenant", Type.TEXT, "The name of the tenant."),
    NOW(Place.QUERY, "now", Type.FLAG, "Ends the old password even if clients still use it."),
    DELETE_DATA(Place.QUERY, "deleteData", Type.FLAG, "Also deletes the root of the tenant with its descendants."),
    CLIENT(Place.QUERY, "client", Type.TEXT, "The user or address range, such as digest:shop or ip:10.1.0.0/16."),
    LINEARIZABLE(
            Place.QUERY,
            "linearizable",
            Type.FLAG,
            "Whether the reply contains every write that was acknowledged before the request, by any server."),
    ENCODING(
            Place.QUERY,
            "encoding",
            List.of("auto", "base64", "none"),
            "How data is returned. The default is text if it is valid UTF-8, otherwise base64. none leaves out the data, except that of children."),
    CHILDREN(
            Place.QUERY,
            "children",
            List.of("names", "stats", "data", "previews"),
            "Adds the children, ordered by name: their names only, also their stats, also their data, or also the first"
                    + " 200 bytes of data that has at most 64 KiB."),
    LIMIT(Place.QUERY, "limit", Type.NUMBER, "The maximum length of the page, from 1 to 1000. The default is 100."),
    AFTER(Place.QUERY, "after", Type.TEXT, "Continues after this item. Pass the field next of the previous page."),
    NAME(Place.QUERY, "name", Type.TEXT, "A part of the name, ignoring case."),
    SEQUENTIAL(Place.QUERY, "sequential", Type.FLAG, "Appends a ten-digit sequence number to the name."),
    PARENTS(Place.QUERY, "parents", Type.FLAG, "Creates missing parents with the same ACL."),
    CONTAINER(Place.QUERY, "container", Type.FLAG, "Creates a container, which the server deletes when it is empty."),
    TTL(
            Place.QUERY,
            "ttl",
            Type.NUMBER,
            "Creates a znode that the server deletes when it has no children and has not"
                    + " changed for this many ms."),
    EPHEMERAL(Place.QUERY, "ephemeral", Type.FLAG, "Creates a znode that is deleted when its lease ends."),
    TIMEOUT(
            Place.QUERY,
            "timeout",
            Type.NUMBER,
            "The time in ms after which a lease expires unless a request renews it, within the limits of the server. The"
                    + " default is 30000."),
    DRY_RUN(Place.QUERY, "dryRun", Type.FLAG, "Changes nothing, and returns what the request would return."),
    NULL_DATA(Place.QUERY, "nullData", Type.FLAG, "Stores no data (null) instead of the empty body."),
    FROM(Place.QUERY, "from", Type.TEXT, "The path of the znode to copy."),
    RECURSIVE(
            Place.QUERY,
            "recursive",
            Type.FLAG,
            "Includes the descendants, in one transaction: up to 10,000 znodes to delete, or 1000 to copy."),
    SINCE(
            Place.QUERY,
            "since",
            Type.TEXT,
            "Only the changes after this zxid count, such as 0x100000005. The default is the current one. A read waits for the first of them."),
    WAIT(
            Place.QUERY,
            "wait",
            Type.NUMBER,
            "The longest wait in ms. The default is 30000 for a read with since, and no limit for a lock."),
    FENCE(Place.QUERY, "fence", Type.NUMBER, "The fencing token with which you got the lock."),
    HISTORY(
            Place.QUERY,
            "history",
            Type.TEXT,
            "The history in the reply that gave you the zxid. If the ensemble has another one, a stream gets the status 410, and a read does not wait."),
    AT(Place.QUERY, "at", Type.TEXT, "The moment: an age such as 15m, a time such as 2026-03-01T14:30:00Z, or a zxid."),
    LOG_SINCE(Place.QUERY, "since", Type.TEXT, "Lists the changes after this age, time or zxid. The default is 1h."),
    UNTIL(Place.QUERY, "until", Type.TEXT, "Lists the changes up to this age, time or zxid."),
    OPERATION(Place.QUERY, "operation", Type.TEXT, "Lists only these operations, such as delete or create,set."),
    LOG_LIMIT(
            Place.QUERY, "limit", Type.NUMBER, "The maximum number of changes, from 1 to 20,000. The default is 100."),
    AUTHOR(Place.QUERY, "author", Type.TEXT, "Lists only changes whose user or address contains this, ignoring case."),
    CONTAINS(Place.QUERY, "contains", Type.TEXT, "Lists only changes whose path contains this, ignoring case."),
    TEXT(
            Place.QUERY,
            "text",
            Type.TEXT,
            "The text to find, ignoring case. In a path, it must reach into the last name."),
    VALUES(Place.QUERY, "values", Type.FLAG, "Also searches the data."),
    NAME_PART(Place.QUERY, "contains", Type.TEXT, "Lists only children whose name contains this, ignoring case."),
    PATH_PART(Place.QUERY, "contains", Type.TEXT, "Lists only paths that contain this, ignoring case."),
    OFFSET(Place.QUERY, "offset", Type.NUMBER, "Leaves out this many children."),
    START(Place.QUERY, "start", Type.TEXT, "Leaves out the children whose names come before this one."),
    FORMAT(Place.QUERY, "format", List.of("yaml", "json"), "The format of the source."),
    OPEN(Place.QUERY, "open", Type.FLAG, "Gives every znode an open ACL."),
    PORTABLE(Place.QUERY, "portable", Type.FLAG, "Leaves out the root, so that the shell applies the source anywhere."),
    ROOT(
            Place.QUERY,
            "root",
            Type.TEXT,
            "The path of the source's top znode. The default is the root that it declares."),
    PRUNE(Place.QUERY, "prune", Type.FLAG, "Also deletes the znodes that the source or the earlier subtree lacks."),
    OLD_ACLS(Place.QUERY, "acls", Type.FLAG, "Also restores the ACLs of existing znodes."),
    NEW_PASSWORDS(
            Place.QUERY, "newPasswords", Type.FLAG, "Gives returning znodes the present passwords of their users."),
    RECREATED(
            Place.QUERY,
            "recreated",
            List.of("keep", "overwrite"),
            "Decides about znodes that were created again. Without it, they stop the plan."),
    ROLLBACK(Place.QUERY, "rollback", Type.FLAG, "Adds the file with which the shell undoes the plan."),
    APPROVE(
            Place.QUERY,
            "approve",
            Type.TEXT,
            "Applies the plan if it still has this fingerprint. Otherwise the status is 412."),
    FOR_RESTORE(
            Place.QUERY,
            "forRestore",
            Type.FLAG,
            "Raises nextSequence to the highest value that the znode had when it was deleted later."),
    READING(
            Place.QUERY,
            "reading",
            Type.TEXT,
            "Continues to wait. Repeat the request with this field of a reply with the status 202."),
    LAST_EVENT_ID(
            Place.HEADER,
            "Last-Event-ID",
            Type.TEXT,
            "The id of the last received event, after which the stream continues. Browsers send it when they reconnect."),
    IF_MATCH(
            Place.HEADER,
            "If-Match",
            Type.TEXT,
            "The versions of which the znode must have one, in quotes like an ETag, or * for any version."),
    IF_NONE_MATCH(
            Place.HEADER,
            "If-None-Match",
            Type.TEXT,
            "With *, a write creates the znode, and fails if it exists. A read of raw data returns 304 for the current ETag of an earlier read with this header."),
    LEASE(
            Place.HEADER,
            "Paddock-Lease",
            Type.TEXT,
            "Executes the request in the session of this lease, and renews it."),
    ACL(
            Place.HEADER,
            "Paddock-Acl",
            Type.TEXT,
            "The ACL of a new znode, such as auth::cdrwa,world:anyone:r. The default is world:anyone:cdrwa. An existing"
                    + " znode must have this ACL already.");

    /** Where a request has the parameter. */
    enum Place {
        PATH,
        QUERY,
        HEADER
    }

    /** The type of its value. */
    enum Type {
        TEXT("string"),
        NUMBER("integer"),
        FLAG("boolean");

        private final String schema;

        Type(String schema) {
            this.schema = schema;
        }

        /** Returns the name in JSON schemas. */
        String schema() {
            return schema;
        }
    }

    private final Place place;
    private final String text;
    private final Type type;

    @SuppressWarnings("ImmutableEnumChecker") // created by List.of
    private final List<String> choices;

    private final String description;

    Parameter(Place place, String text, Type type, String description) {
        this(place, text, type, List.of(), description);
    }

    Parameter(Place place, String text, List<String> choices, String description) {
        this(place, text, Type.TEXT, choices, description);
    }

    Parameter(Place place, String text, Type type, List<String> choices, String description) {
        this.place = place;
        this.text = text;
        this.type = type;
        this.choices = choices;
        this.description = description;
    }

    Place place() {
        return place;
    }

    /** Returns the name in requests. */
    String text() {
        return text;
    }

    /** Returns whether every operation with this parameter needs it. */
    boolean isRequired() {
        return place == Place.PATH || this == NAME || this == TEXT || this == FROM || this == AT || this == FENCE;
    }

    Type type() {
        return type;
    }

    /** Returns the allowed values, the default first. Empty if there is no such list. */
    List<String> choices() {
        return choices;
    }

    String description() {
        return description;
    }
}
