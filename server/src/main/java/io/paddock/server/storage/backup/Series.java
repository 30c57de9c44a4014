package io.paddock.server.storage.backup;

/** Backups that replace each other. A new backup never deletes one of another series. */
public enum Series {
    /** Scheduled backups, and those that the super user or a listed operator requests. */
    MAIN(""),
    /** Those that another client requests, which is an operator only because the tree is open to it. */
    UNLISTED("-unlisted");

    private final String suffix;

    Series(String suffix) {
        this.suffix = suffix;
    }

    /** Returns the end of the name of a backup. */
    String ending() {
        return suffix + ".snapshot";
    }

    /** Returns the series of the backup with this name. */
    static Series of(String name) {
        return name.endsWith(UNLISTED.ending()) ? UNLISTED : MAIN;
    }
}
