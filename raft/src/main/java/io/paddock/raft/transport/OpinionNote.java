package io.paddock.raft.transport;

import io.paddock.ratis.proto.RaftProtos.RequestVoteReplyProto;
import java.util.List;

/**
 * The addition of a voter to its reply to the question whether the leader has failed.
 *
 * @param hasWorkingLeader whether it leads, or follows a leader that answers
 */
public record OpinionNote(boolean hasWorkingLeader) {

    /** Returns a copy of the reply with this note. */
    public RequestVoteReplyProto addTo(RequestVoteReplyProto reply) {
        return reply.toBuilder()
                .setUnknownFields(ExtraField.of(hasWorkingLeader ? 1 : 0))
                .build();
    }

    /** Returns the note of a reply. */
    public static OpinionNote in(RequestVoteReplyProto reply) {
        List<Long> numbers = ExtraField.in(reply);
        return new OpinionNote(!numbers.isEmpty() && numbers.get(0) == 1);
    }
}
