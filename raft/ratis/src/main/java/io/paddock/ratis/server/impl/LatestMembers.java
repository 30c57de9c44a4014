package io.paddock.ratis.server.impl;

import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.server.protocol.TermIndex;
import java.io.IOException;
import java.util.List;

/**
 * A follower uses the newest members in its log, committed or not. Ratis forgets all members from the first entry of a request on, also when the log has
 * these entries already and keeps what follows them: after a request that was sent twice, a follower could use members that had been replaced.
 */
final class LatestMembers {
    private LatestMembers() {}

    static void updateConfiguration(ServerState state, List<LogEntryProto> entries) throws IOException {
        int known = 0;
        while (known < entries.size() && state.getLog().contains(TermIndex.valueOf(entries.get(known)))) {
            known++;
        }
        state.updateConfiguration$ratis(entries.subList(known, entries.size()));
    }

    /**
     * Does nothing. {@link #updateConfiguration} runs before the log is truncated: it has forgotten the members of the
     * replaced entries already, and taken those of the new ones. Ratis would forget the new ones here.
     */
    static void truncate(ServerState state, long index) {}
}
