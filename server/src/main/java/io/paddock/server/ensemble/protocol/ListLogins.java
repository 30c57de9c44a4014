package io.paddock.server.ensemble.protocol;

import io.paddock.clients.SessionClient;
import io.paddock.server.admin.operations.Operations.Handler;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks for the connections that have a valid login with a name. Those of operators do not count.
 *
 * @param client {@code scheme:id}, without a hash
 * @param passwords the ids of the scheme {@code digest} that are expected
 */
public record ListLogins(String client, List<String> passwords) implements OperatorQuestion<ListLogins.Reply> {
    private static final String ALL = "all";

    /**
     * The connections of a server.
     *
     * @param otherCount how many of them have only other passwords
     * @param others the first of those
     */
    public record Reply(int count, int otherCount, List<SessionClient> others) {
        public Reply {
            others = List.copyOf(others);
        }
    }

    public ListLogins {
        passwords = List.copyOf(passwords);
    }

    static ListLogins parse(String subject) {
        List<String> lines = List.of(subject.split("\n", -1));
        return new ListLogins(lines.get(0), lines.subList(1, lines.size()));
    }

    @Override
    public Topic topic() {
        return Topic.LOGINS;
    }

    @Override
    public String subject() {
        return Stream.concat(Stream.of(client), passwords.stream()).collect(Collectors.joining("\n"));
    }

    @Override
    public Reply answerWith(Handler handler) {
        return handler.logins(this);
    }

    @Override
    public byte[] encodeReply(Reply reply) {
        return new ReplyLines(
                        Map.of(ALL, Integer.toString(reply.count())),
                        reply.otherCount(),
                        reply.others().stream().map(SessionClient::line).toList())
                .encode();
    }

    @Override
    public Reply decodeReply(byte[] bytes) {
        ReplyLines lines = ReplyLines.decode(bytes);
        return new Reply(
                Integer.parseInt(lines.field(ALL).orElseThrow()),
                lines.count(),
                lines.items().stream().map(SessionClient::parse).toList());
    }

    /** Leaves out the hashes. */
    @Override
    public String toString() {
        return "the logins of " + client;
    }
}
