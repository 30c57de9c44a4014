package io.paddock.raft;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The settings of a server for its Raft group.
 *
 * @param serverId its own id, one of {@code members}
 * @param cluster the name of the ensemble; servers with other names are refused
 * @param members the members at the first start; later the replicated members count
 * @param reconfigurable whether a single server may get more members
 * @param storageDirectory the directory of the log
 * @param bindHost the address to listen on, empty for all
 * @param timeouts the timeouts
 * @param limits the limits of the log
 * @param tls mutual TLS between servers, if any
 * @param proof how servers authenticate in addition to that
 * @param locator finds members that have moved
 * @param hosts resolves the names of servers
 */
public record RaftSettings(
        int serverId,
        String cluster,
        List<RaftMember> members,
        boolean reconfigurable,
        Path storageDirectory,
        String bindHost,
        RaftTimeouts timeouts,
        LogLimits limits,
        Optional<PeerTls> tls,
        PeerAuthentication proof,
        PeerLocator locator,
        HostAddresses hosts) {

    private static final String USUAL_CLUSTER = "paddock";
    /**
     * The {@link #groupIdOf} of the default name. Computing it takes 20 ms at each start, because Java loads its
     * cryptography.
     */
    private static final UUID USUAL_GROUP = UUID.fromString("7ebc7893-87c3-31d2-825f-9ec980d77859");

    public RaftSettings {
        members = List.copyOf(members);
        Set<Integer> ids = new HashSet<>();
        for (RaftMember member : members) {
            if (!ids.add(member.id())) {
                throw new IllegalArgumentException("server " + member.id() + " is listed twice");
            }
        }
        if (!ids.contains(serverId)) {
            throw new IllegalArgumentException("server " + serverId + " is not one of " + members);
        }
    }

    /** Creates settings without authentication whose addresses in the log are right. */
    public RaftSettings(
            int serverId,
            String cluster,
            List<RaftMember> members,
            boolean reconfigurable,
            Path storageDirectory,
            String bindHost,
            RaftTimeouts timeouts,
            LogLimits limits,
            Optional<PeerTls> tls) {
        this(
                serverId,
                cluster,
                members,
                reconfigurable,
                storageDirectory,
                bindHost,
                timeouts,
                limits,
                tls,
                PeerAuthentication.NONE,
                PeerLocator.NONE,
                new HostAddresses());
    }

    /** Returns a copy that finds the members with this locator. */
    public RaftSettings with(PeerLocator other) {
        return new RaftSettings(
                serverId,
                cluster,
                members,
                reconfigurable,
                storageDirectory,
                bindHost,
                timeouts,
                limits,
                tls,
                proof,
                other,
                hosts);
    }

    /** Returns the id of the Raft group, which is the same on all servers with this cluster name. */
    public UUID groupId() {
        return groupId(cluster);
    }

    private static UUID groupId(String cluster) {
        return cluster.equals(USUAL_CLUSTER) ? USUAL_GROUP : groupIdOf(cluster);
    }

    static UUID groupIdOf(String cluster) {
        return UUID.nameUUIDFromBytes(("paddock/" + cluster).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns this server's own entry. */
    public RaftMember self() {
        return members.stream().filter(m -> m.id() == serverId).findFirst().orElseThrow();
    }

    /** Returns whether this server is the whole ensemble and will remain so. */
    public boolean isAlone() {
        return members.size() == 1 && !reconfigurable;
    }

    /** Returns the directory in which Ratis keeps the group's log. */
    public Path logDirectory() {
        return logDirectory(storageDirectory, cluster);
    }

    /** The same, before the other settings are known. */
    public static Path logDirectory(Path storageDirectory, String cluster) {
        return storageDirectory.resolve(groupId(cluster).toString()).resolve("current");
    }
}
