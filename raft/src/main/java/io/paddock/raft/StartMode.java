package io.paddock.raft;

/** How a server joins its group. The first two apply only to a server without a log. */
public enum StartMode {
    /** Creates the ensemble with the members in the settings, including this server. */
    FOUNDING,
    /** The ensemble exists and does not know this server, which waits to be added. */
    JOINING,
    /** A member that has lost its data. It does not vote before it has caught up. */
    REJOINING,
    /** Like {@link #REJOINING}, but it votes for other servers at once. An operator has accepted the loss of writes. */
    SUPPORTING,
    /** All members have lost data, and an operator has decided that this one takes part with what it has. */
    RESUMING,
    /** The other members are lost for ever. This server continues alone with its data. */
    ALONE
}
