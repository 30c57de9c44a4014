package io.paddock.server.ensemble.protocol;

import java.util.List;
import java.util.Map;

/** Asks how far a server has purged deleted data. */
public record DescribePurge() implements OperatorQuestion<DescribePurge.Reply> {

    private static final String COMPLETED = "completed";
    private static final String OBSTACLE = "obstacle";

    /**
     * The progress of a server.
     *
     * @param completed the number of its last purge, or 0
     * @param obstacle why a later one waits, or empty
     * @param copies its directories with data that no purge deletes
     */
    public record Reply(long completed, String obstacle, List<String> copies) {}

    @Override
    public Topic topic() {
        return Topic.PURGE;
    }

    @Override
    public String subject() {
        return "";
    }

    @Override
    public Reply answerWith(Handler handler) {
        return handler.purge();
    }

    @Override
    public byte[] encodeReply(Reply reply) {
        return ReplyLines.of(
                        Map.of(COMPLETED, Long.toString(reply.completed()), OBSTACLE, reply.obstacle()),
                        reply.copies().stream())
                .encode();
    }

    @Override
    public Reply decodeReply(byte[] bytes) {
        ReplyLines lines = ReplyLines.decode(bytes);
        return new Reply(
                Long.parseLong(lines.field(COMPLETED).orElseThrow()),
                lines.field(OBSTACLE).orElse(""),
                lines.items());
    }
}
