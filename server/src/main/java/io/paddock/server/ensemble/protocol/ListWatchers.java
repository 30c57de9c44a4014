package io.paddock.server.ensemble.protocol;

import java.util.List;
import java.util.Map;

/** Asks for the sessions whose clients watch a znode through a server. */
public record ListWatchers(String path) implements OperatorQuestion<ListWatchers.Reply> {
    private static final String PREFIX = "0x";
    private static final int HEX = 16;

    /** The number of sessions, and the first of them by id. */
    public record Reply(int count, List<Long> sessions) {
        public Reply {
            sessions = List.copyOf(sessions);
        }
    }

    @Override
    public Topic topic() {
        return Topic.WATCHERS;
    }

    @Override
    public String subject() {
        return path;
    }

    @Override
    public Reply answerWith(Handler handler) {
        return handler.watchers(path);
    }

    @Override
    public byte[] encodeReply(Reply reply) {
        return new ReplyLines(
                        Map.of(),
                        reply.count(),
                        reply.sessions().stream()
                                .map(id -> PREFIX + Long.toHexString(id))
                                .toList())
                .encode();
    }

    @Override
    public Reply decodeReply(byte[] bytes) {
        ReplyLines lines = ReplyLines.decode(bytes);
        return new Reply(
                lines.count(),
                lines.items().stream()
                        .map(id -> Long.parseUnsignedLong(id.substring(PREFIX.length()), HEX))
                        .toList());
    }
}
