package io.paddock.server.ensemble.protocol;

import io.paddock.server.security.rules.Denial;
import java.util.List;
import java.util.Map;

/** Asks what the access rules of a server have denied. */
public record ListDenials() implements OperatorQuestion<ListDenials.Reply> {
    private static final String MODE = "mode";
    private static final String SINCE = "since";
    private static final int FIELDS = 6;

    /**
     * The denials of a server.
     *
     * @param mode {@code off}, {@code trial} or {@code enforce}
     * @param sinceMs when its rules came into force, in ms since 1970, or 0
     * @param count the number of its rows, which may be more than {@code rows}
     * @param rows the most frequent first
     */
    public record Reply(String mode, long sinceMs, int count, List<Denial> rows) {
        public Reply {
            rows = List.copyOf(rows);
        }
    }

    @Override
    public Topic topic() {
        return Topic.DENIALS;
    }

    @Override
    public String subject() {
        return "";
    }

    @Override
    public Reply answerWith(Handler handler) {
        return handler.denials();
    }

    @Override
    public byte[] encodeReply(Reply reply) {
        return new ReplyLines(
                        Map.of(MODE, reply.mode(), SINCE, Long.toString(reply.sinceMs())),
                        reply.count(),
                        reply.rows().stream().map(ListDenials::text).toList())
                .encode();
    }

    private static String text(Denial row) {
        return String.join(
                "\t",
                row.client(),
                row.subtree(),
                Integer.toString(row.permissions()),
                Long.toString(row.count()),
                row.address(),
                row.path());
    }

    @Override
    public Reply decodeReply(byte[] bytes) {
        ReplyLines lines = ReplyLines.decode(bytes);
        return new Reply(
                lines.field(MODE).orElseThrow(),
                Long.parseLong(lines.field(SINCE).orElseThrow()),
                lines.count(),
                lines.items().stream().map(ListDenials::row).toList());
    }

    private static Denial row(String text) {
        String[] fields = text.split("\t", FIELDS);
        return new Denial(
                fields[0], fields[1], Integer.parseInt(fields[2]), Long.parseLong(fields[3]), fields[4], fields[5]);
    }
}
