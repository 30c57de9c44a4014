package io.paddock.raft.transport;

import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import java.util.List;

/**
 * The addition of a follower to its reply to a heartbeat.
 *
 * @param priority its priority for the leadership, or {@link #UNFIT}
 * @param fsyncMs a high estimate of an fsync of its log
 */
public record FollowerNote(int priority, long fsyncMs) {

    /** The priority of a server that should not lead. Earlier releases report 0, and treat both alike. */
    public static final int UNFIT = -1;

    /** The fsync time of a follower of an earlier release. */
    public static final long UNKNOWN = -1;

    /** For a follower that has reported nothing. */
    public static final FollowerNote NONE = new FollowerNote(0, UNKNOWN);

    /** Returns a copy of the reply with this note. */
    AppendEntriesReplyProto addTo(AppendEntriesReplyProto reply) {
        return reply.toBuilder()
                .setUnknownFields(ExtraField.of(priority, fsyncMs))
                .build();
    }

    /** Returns the note of a reply. */
    public static FollowerNote in(AppendEntriesReplyProto reply) {
        List<Long> numbers = ExtraField.in(reply);
        return new FollowerNote(
                numbers.isEmpty() ? 0 : numbers.get(0).intValue(), numbers.size() < 2 ? UNKNOWN : numbers.get(1));
    }
}
