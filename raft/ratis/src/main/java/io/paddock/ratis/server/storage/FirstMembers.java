package io.paddock.ratis.server.storage;

import io.paddock.ratis.server.RaftConfiguration;

/**
 * Until its log has a membership, a server uses the one that the current start gives it. Ratis stores the membership of
 * the first start instead. It would then fail to start with corrected {@code server.N} lines, and a server that waits to
 * be added to an ensemble would campaign as a voter of the stored membership.
 */
final class FirstMembers {
    private FirstMembers() {}

    static void writeBootstrapConfiguration(RaftStorageImpl storage, RaftConfiguration members) {}
}
