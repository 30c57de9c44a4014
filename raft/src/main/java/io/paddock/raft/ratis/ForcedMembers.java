package io.paddock.raft.ratis;

import io.paddock.raft.Checkpoint;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftSettings;
import io.paddock.raft.ReplicatedState;
import io.paddock.raft.SnapshotFiles;
import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.proto.RaftProtos.RaftConfigurationProto;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Replaces the membership in the files that Ratis 3.3.1 reads when it starts. Raft itself changes it only if a quorum
 * agrees, and changes no address; here the quorum is gone, or the server was standalone and had no address.
 */
public record ForcedMembers(RaftSettings settings, ReplicatedState state, SnapshotFiles snapshots) {
    /** Writes the members to disk. Without a log, the next one begins after the state. While Ratis does not run. */
    public void write(List<RaftMember> members) throws IOException {
        Path directory = settings.logDirectory();
        if (LogFiles.segments(directory).isEmpty()
                && newestSnapshot() < state.applied().index()) {
            Path target = snapshots.unfinished();
            snapshots.finish(target, state.checkpoint(target));
        }
        new StartupCheck(settings, state, snapshots).run();
        long applied = state.applied().index();
        long last = Math.max(
                Math.max(applied, newestSnapshot()),
                new LogTailCheck(directory, applied).run().last());
        RaftConfigurationProto.Builder configuration = RaftConfigurationProto.newBuilder();
        for (RaftMember member : members) {
            if (member.observer()) {
                configuration.addListeners(RatisTypes.peer(member).getRaftPeerProto());
            } else {
                configuration.addPeers(RatisTypes.peer(member).getRaftPeerProto());
            }
        }
        // Of all memberships that Ratis finds, the one with the highest index counts. A leader writes it at this index.
        LogEntryProto entry = LogEntryProto.newBuilder()
                .setIndex(last + 1)
                .setConfigurationEntry(configuration)
                .build();
        StoppedLog.forfeitTermsUpTo(settings, Math.max(1, state.applied().term()));
        new MetadataFiles(directory).replaceMembers(entry);
        new CutTail(directory).forget();
    }

    private long newestSnapshot() {
        return snapshots
                .newest()
                .map(Checkpoint::position)
                .orElse(LogPosition.START)
                .index();
    }
}
