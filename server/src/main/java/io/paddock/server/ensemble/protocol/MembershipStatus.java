package io.paddock.server.ensemble.protocol;

/** The status of a server in the ensemble of the server that replies. */
public enum MembershipStatus {
    /** The replying server does not belong to an ensemble yet. */
    UNDECIDED,
    /** The server is a member. */
    MEMBER,
    /** The server is not a member, and waits to be added. */
    STRANGER,
    /** The replying server has belonged to an ensemble and is still starting. Ask again. */
    NOT_YET
}
