package io.paddock.raft.transport;

import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import java.util.List;

/**
 * The addition of a follower to its reply to a heartbeat.
 *
 * @param priority its priority for the leadership, or {@link #UNFIT}
 * @param fsyncMs a high estimate of an fsync of its log
 * @param applied the last entry that it has applied
 */
public record FollowerNote(int priority, long fsyncMs, long applied) {

    /** The priority of a server that should not lead. */
    public static final int UNFIT = -1;

    /** Stands for a number that a follower has not reported yet. */
    public static final long UNKNOWN = -1;

    /** For a follower that has reported nothing. */
    public static final FollowerNote NONE = new FollowerNote(0, UNKNOWN, UNKNOWN);

    /** Returns a copy of the reply with this note, and with its {@link #intervalNanosIn interval}. */
    AppendEntriesReplyProto addTo(AppendEntriesReplyProto reply, long intervalNanos) {
        return reply.toBuilder()
                .setUnknownFields(ExtraField.of(priority, fsyncMs, applied + 1, intervalNanos))
                .build();
    }

    /** Returns how long after the previous heartbeat on its connection this one has arrived, or 0. */
    public static long intervalNanosIn(AppendEntriesReplyProto reply) {
        List<Long> numbers = ExtraField.in(reply);
        return numbers.size() < 4 ? 0 : numbers.get(3);
    }

    /** Returns the note of a reply. */
    public static FollowerNote in(AppendEntriesReplyProto reply) {
        List<Long> numbers = ExtraField.in(reply);
        return numbers.size() < 3
                ? NONE
                : new FollowerNote(numbers.get(0).intValue(), numbers.get(1), numbers.get(2) - 1);
    }
}
