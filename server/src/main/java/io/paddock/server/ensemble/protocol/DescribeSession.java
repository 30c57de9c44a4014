package io.paddock.server.ensemble.protocol;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Asks for the address of a client, and the paths that it watches. */
public record DescribeSession(long session) implements OperatorQuestion<DescribeSession.Reply> {
    private static final String ADDRESS = "address";
    private static final int HEX = 16;

    /**
     * The client of a session.
     *
     * @param address nothing if it is not connected to that server
     * @param watches the first of the paths
     */
    public record Reply(Optional<String> address, int watchCount, List<String> watches) {
        public Reply {
            watches = List.copyOf(watches);
        }
    }

    static DescribeSession parse(String subject) {
        return new DescribeSession(Long.parseUnsignedLong(subject, HEX));
    }

    @Override
    public Topic topic() {
        return Topic.SESSION;
    }

    @Override
    public String subject() {
        return Long.toHexString(session);
    }

    @Override
    public Reply answerWith(Handler handler) {
        return handler.session(session);
    }

    @Override
    public byte[] encodeReply(Reply reply) {
        return new ReplyLines(
                        reply.address().map(address -> Map.of(ADDRESS, address)).orElse(Map.of()),
                        reply.watchCount(),
                        reply.watches())
                .encode();
    }

    @Override
    public Reply decodeReply(byte[] bytes) {
        ReplyLines lines = ReplyLines.decode(bytes);
        return new Reply(lines.field(ADDRESS), lines.count(), lines.items());
    }
}
