package io.paddock.server.request.wire;

import java.util.Arrays;
import java.util.Optional;

/** The requests that Paddock adds to ZooKeeper's. Clients send them as reads and writes of {@link OperatorPaths}. */
public enum ReservedRequest {
    FINALIZE_UPGRADE(Verb.SET, "format", Senders.OPERATORS),
    EXPIRE_SESSION(Verb.SET, "expired-session", Senders.OPERATORS),
    SET_LIMIT(Verb.SET, "limit", Senders.TRUSTED),
    REMOVE_LIMIT(Verb.SET, "removed-limit", Senders.TRUSTED),
    LIMITS(Verb.GET, "limits", Senders.TRUSTED),
    SESSIONS(Verb.GET, "sessions", Senders.TRUSTED),
    DENIALS(Verb.GET, "denials", Senders.TRUSTED),
    CHANGE_TENANT(Verb.SET, "tenant", Senders.TRUSTED),
    TENANTS(Verb.GET, "tenants", Senders.TRUSTED),
    MOVE_LEADER(Verb.SET, "leader", Senders.OPERATORS),
    BACKUP(Verb.SET, "backup", Senders.OPERATORS),
    SNAPSHOT(Verb.GET, "snapshot", Senders.OPERATORS),
    PAST(Verb.GET, "past", Senders.TRUSTED),
    PURGE(Verb.SET, "purge", Senders.NAMED),
    PURGE_STATUS(Verb.GET, "purge-status", Senders.NAMED),
    UPLOAD(Verb.OTHER, "upload", Senders.OPERATORS),
    RESTORE(Verb.SET, "restore", Senders.OPERATORS),
    DESCRIBE_TREE(Verb.GET, "restore", Senders.OPERATORS),
    REMOVE_RESERVED(Verb.OTHER, "remove-reserved", Senders.OPERATORS),
    LAST_RESTORE(Verb.GET, "last-restore", Senders.ALL),
    RIGHTS(Verb.GET, "rights", Senders.ALL),
    ACCESS(Verb.GET, "access", Senders.ALL),
    SERVERS(Verb.GET, "servers", Senders.ALL),
    HEALTH(Verb.GET, "health", Senders.ALL),
    TOP(Verb.GET, "top", Senders.ALL),
    CHILDREN(Verb.GET, "children", Senders.ALL),
    KINDS(Verb.GET, "kinds", Senders.ALL),
    SUBTREE(Verb.GET, "subtree", Senders.ALL),
    CHANGES(Verb.GET, "changes", Senders.ALL),
    DELETE_TREE(Verb.OTHER, "tree", Senders.ALL);

    /** The request of ZooKeeper that carries it. */
    enum Verb {
        GET,
        SET,
        OTHER
    }

    /** The clients that may send a request. */
    public enum Senders {
        /** Super users and listed operators. */
        NAMED,
        /** Those, and the readers of the data directory. */
        TRUSTED,
        OPERATORS,
        /** Every client. The ACLs of the znodes decide what it gets. */
        ALL
    }

    private final Verb verb;
    private final String word;
    private final Senders senders;

    ReservedRequest(Verb verb, String word, Senders senders) {
        this.verb = verb;
        this.word = word;
        this.senders = senders;
    }

    static Optional<ReservedRequest> of(Verb verb, String word) {
        return Arrays.stream(values())
                .filter(request -> request.verb == verb && request.word.equals(word))
                .findFirst();
    }

    /** Returns its name in logs. */
    public String word() {
        return this == DESCRIBE_TREE ? "describe-tree" : word;
    }

    /** Returns whether its reply has data. */
    public boolean isReading() {
        return verb == Verb.GET;
    }

    /** Returns whether it stands for ordinary reads of znodes, and is therefore served whenever they are. */
    public boolean readsZnodes() {
        return this == CHILDREN || this == KINDS || this == SUBTREE;
    }

    /** Returns whether only operators may send it. */
    public boolean isForOperators() {
        return senders != Senders.ALL;
    }

    /** Returns the clients that may send it. */
    public Senders senders() {
        return senders;
    }
}
