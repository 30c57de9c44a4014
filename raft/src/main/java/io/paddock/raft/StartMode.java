package io.paddock.raft;

/** The membership with which a server starts while its log has none. */
public enum StartMode {
    /** The members in the settings, including this server. */
    FOUNDING,
    /** None: the ensemble exists and does not know this server, which waits to be added. */
    JOINING
}
