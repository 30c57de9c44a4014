package io.paddock.server.config;

import java.util.List;
import java.util.Optional;

/**
 * Which servers form the ensemble and how they keep time.
 *
 * @param clusterName {@code paddock.clusterName}: servers of different names never join
 * @param serverId this server's id, from {@code myid}; {@link #NO_ID} for a standalone server without one
 * @param members all {@code server.N} lines, by id; empty for a standalone server without them
 * @param tickTimeMs {@code zookeeper.tickTime}
 * @param initLimitTicks {@code initLimit}
 * @param syncLimitTicks {@code syncLimit}
 * @param startsAlone {@code paddock.startAlone}: a server that stands alone has the data of an ensemble that is lost
 * @param finalizesUpgrades {@code paddock.finalizeUpgrades}: a newer release's formats are used as soon as all servers know them
 * @param standaloneEnabled {@code standaloneEnabled}: one {@code server.N} line makes no ensemble
 * @param reconfigEnabled {@code reconfigEnabled}
 * @param readOnlyModeEnabled {@code readonlymode.enabled}
 * @param quorumListenOnAllIps {@code zookeeper.quorumListenOnAllIPs}
 * @param memberFile where {@code members} come from
 * @param foundsWithAll {@code paddock.newEnsembleNeedsAll}: a new ensemble begins only when all listed servers answer
 * @param stopWaitSeconds {@code paddock.stopWaitSeconds}: how long a stop may wait for a majority without this server
 * @param stopKeepsQuorum {@code paddock.stopKeepsQuorum}: that time counts only while no other voter serves and stays
 */
public record EnsembleSettings(
        String clusterName,
        int serverId,
        List<EnsembleMember> members,
        int tickTimeMs,
        int initLimitTicks,
        int syncLimitTicks,
        boolean startsAlone,
        boolean finalizesUpgrades,
        boolean standaloneEnabled,
        boolean reconfigEnabled,
        boolean readOnlyModeEnabled,
        boolean quorumListenOnAllIps,
        MemberFile memberFile,
        boolean foundsWithAll,
        int stopWaitSeconds,
        boolean stopKeepsQuorum) {

    /** The id of a standalone server without one. */
    public static final int NO_ID = -1;

    /** Copies the members. */
    public EnsembleSettings {
        members = List.copyOf(members);
    }

    /** Returns whether this server is standalone: it has no members, or one and {@link #standaloneEnabled}. */
    public boolean isStandalone() {
        long participants = members.stream()
                .filter(member -> member.role() == Role.PARTICIPANT)
                .count();
        return standaloneEnabled && participants <= 1;
    }

    EnsembleSettings withMembers(List<EnsembleMember> lines) {
        return new EnsembleSettings(
                clusterName,
                serverId,
                lines,
                tickTimeMs,
                initLimitTicks,
                syncLimitTicks,
                startsAlone,
                finalizesUpgrades,
                standaloneEnabled,
                reconfigEnabled,
                readOnlyModeEnabled,
                quorumListenOnAllIps,
                memberFile,
                foundsWithAll,
                stopWaitSeconds,
                stopKeepsQuorum);
    }

    /** Returns the member with this id. */
    public Optional<EnsembleMember> member(int id) {
        return members.stream().filter(member -> member.id() == id).findFirst();
    }

    /** Returns this server's own line, if there is one. */
    public Optional<EnsembleMember> self() {
        return member(serverId);
    }

    /** Returns how long a member may be without its leader, in ms: {@code syncLimit} ticks. */
    public long syncLimitMs() {
        return (long) syncLimitTicks * tickTimeMs;
    }
}
