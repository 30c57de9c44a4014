package io.paddock.raft.transport;

import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.server.raftlog.RaftLog;
import io.paddock.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import java.util.List;
import java.util.Optional;

/**
 * The addition of a leader to each AppendEntries request. {@code EarlyCommit} and {@code ServiceRule} explain its use.
 *
 * @param committable the follower may commit the entries up to this index once it has acknowledged them in this term
 * @param lastIndex the end of the leader's log
 * @param roundTripNanos the round trip that a write of this follower waits for, 0 if unknown
 * @param progress how far the leader is; earlier releases do not report it
 */
public record LeaderNote(long committable, long lastIndex, long roundTripNanos, Optional<Progress> progress) {

    /** For a leader of an earlier release, which lets no follower commit early. */
    static final LeaderNote NONE =
            new LeaderNote(RaftLog.INVALID_LOG_INDEX, RaftLog.INVALID_LOG_INDEX, 0, Optional.empty());

    private static final int NUMBERS = 3;
    private static final int NUMBERS_WITH_PROGRESS = 5;

    /**
     * The numbers by which followers judge the leader and themselves.
     *
     * @param applied the last entry that the leader has applied
     * @param partsReceived grows while the leader has a reason not to propose a follower's write yet: see {@link
     *     io.paddock.raft.WritePath#partsReceived} and {@link io.paddock.raft.WritePath#deliveries}
     */
    public record Progress(long applied, long partsReceived) {}

    /** Returns a copy of the request with this note. */
    public AppendEntriesRequestProto addTo(AppendEntriesRequestProto request) {
        // Plus one, because the index -1 would take ten bytes.
        UnknownFieldSet numbers = progress.isEmpty()
                ? ExtraField.of(committable + 1, lastIndex + 1, roundTripNanos)
                : ExtraField.of(
                        committable + 1,
                        lastIndex + 1,
                        roundTripNanos,
                        progress.get().applied() + 1,
                        progress.get().partsReceived());
        return request.toBuilder().setUnknownFields(numbers).build();
    }

    /** Returns the note of a request. */
    public static LeaderNote in(AppendEntriesRequestProto request) {
        List<Long> numbers = ExtraField.in(request);
        if (numbers.size() < NUMBERS) {
            return NONE;
        }
        Optional<Progress> progress = numbers.size() < NUMBERS_WITH_PROGRESS
                ? Optional.empty()
                : Optional.of(new Progress(numbers.get(3) - 1, numbers.get(4)));
        return new LeaderNote(numbers.get(0) - 1, numbers.get(1) - 1, numbers.get(2), progress);
    }
}
