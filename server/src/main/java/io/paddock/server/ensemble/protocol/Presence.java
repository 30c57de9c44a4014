package io.paddock.server.ensemble.protocol;

/**
 * Whether the other servers can rely on a server, as part of its {@link PeerStatus}.
 *
 * @param isReady whether it leads, or is a member that has caught up with its leader
 * @param intent whether it is going to stop
 * @param changesMembers whether it is changing the members, or its newest members are not committed yet
 * @param committedIndex the last entry that it knows to be committed
 */
public record Presence(boolean isReady, Intent intent, boolean changesMembers, long committedIndex) {
    /** How far a server is on its way to a stop. */
    public enum Intent {
        /** Nobody has asked it to stop. */
        STAYING,
        /** It was asked to stop, and keeps working while the others need it. */
        WAITING,
        /** It may stop at any moment. */
        LEAVING
    }
}
