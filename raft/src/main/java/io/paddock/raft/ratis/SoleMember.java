package io.paddock.raft.ratis;

import io.paddock.raft.DurableFiles;
import io.paddock.raft.MembershipCallbacks;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftSettings;
import io.paddock.raft.ReplicatedState;
import io.paddock.raft.SnapshotFiles;
import io.paddock.raft.StartMode;
import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.proto.RaftProtos.RaftConfigurationProto;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Makes this server the only member of its ensemble, in what Ratis 3.3.0 reads when it starts. Raft itself changes members only where a majority of
 * them agrees, and no address at all; here the others are gone, or the server stood alone, where nobody could reach it.
 */
public final class SoleMember {

    private final RaftSettings settings;
    private final ReplicatedState state;
    private final SnapshotFiles snapshots;
    private final MembershipCallbacks witness;

    public SoleMember(
            RaftSettings settings, ReplicatedState state, SnapshotFiles snapshots, MembershipCallbacks witness) {
        this.settings = settings;
        this.state = state;
        this.snapshots = snapshots;
        this.witness = witness;
    }

    /**
     * Whether the log has other members than the configuration.
     *
     * @param members as the log has them
     * @throws IOException if this server must not go on with its data in that way
     */
    public boolean isDue(List<RaftMember> members, StartMode mode) throws IOException {
        boolean isSole = members.stream().allMatch(member -> member.id() == settings.serverId());
        boolean stoodAlone = isSole && members.stream().anyMatch(member -> member.raftPort() == RaftMember.NO_PORT);
        boolean standsAlone = settings.self().raftPort() == RaftMember.NO_PORT;
        if (standsAlone && !isSole && mode != StartMode.ALONE) {
            throw new IOException("the data belongs to the ensemble of servers " + RaftMember.roster(members)
                    + ", but the configuration lists no other servers: add their server.N lines. If they are lost"
                    + " permanently, set paddock.startAlone=true to run this server alone");
        }
        if (stoodAlone && !standsAlone && witness.confirmsMembership()) {
            throw new IOException(
                    "this server has data, but the other servers have formed an ensemble without it: stop them,"
                            + " remove their data, and start them again once this server is running");
        }
        return standsAlone ? !isSole : stoodAlone;
    }

    /** When it returns, it stands on disk. While Ratis does not run. */
    public void write() throws IOException {
        Path directory = settings.logDirectory();
        long applied = state.applied().index();
        long last = Math.max(applied, new LogTailCheck(directory, applied).run().last());
        last = Math.max(last, snapshots.newest().map(c -> c.position().index()).orElse(last));
        // Of all members that Ratis finds, those with the highest index count. This is the one at which it writes them
        // down when it leads.
        LogEntryProto entry = LogEntryProto.newBuilder()
                .setIndex(last + 1)
                .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                        .addPeers(RatisTypes.peer(settings.self()).getRaftPeerProto()))
                .build();
        DurableFiles.replace(directory.resolve(StartupCheck.MEMBERS_FILE), entry.toByteArray());
    }
}
