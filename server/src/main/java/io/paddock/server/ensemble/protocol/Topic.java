package io.paddock.server.ensemble.protocol;

/** The kinds of {@link Question}, with their names between servers. Never change or reuse a name. */
public enum Topic {
    WATCHERS("WATCHERS"),
    SESSION("SESSION"),
    CONNECTIONS("CONNECTIONS"),
    LIMITED("LIMITED"),
    LOAD("LOAD"),
    BACKUPS("BACKUPS"),
    RESTORE("RESTORE"),
    PURGE("PURGE"),
    DENIALS("DENIALS"),
    LOGINS("LOGINS"),
    RULES_FILE("RULES_FILE"),
    BAR("BAR"),
    TICKS("TICKS"),
    ACCEPTOR_STATE("TAKEOVER"),
    TRANSACTIONS("TAKEOVER_LOG");

    private final String wireName;

    Topic(String wireName) {
        this.wireName = wireName;
    }

    String wireName() {
        return wireName;
    }
}
