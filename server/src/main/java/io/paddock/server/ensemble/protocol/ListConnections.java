package io.paddock.server.ensemble.protocol;

import io.paddock.clients.SessionClient;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks for the clients of those of these sessions that are connected to a server. */
public record ListConnections(List<Long> sessions) implements OperatorQuestion<List<SessionClient>> {

    public ListConnections {
        sessions = List.copyOf(sessions);
    }

    static ListConnections parse(String subject) {
        return new ListConnections(
                Stream.of(subject.split(" ", -1)).map(Long::valueOf).toList());
    }

    @Override
    public Topic topic() {
        return Topic.CONNECTIONS;
    }

    @Override
    public String subject() {
        return sessions.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    @Override
    public List<SessionClient> answerWith(Handler handler) {
        return handler.connections(sessions);
    }

    @Override
    public byte[] encodeReply(List<SessionClient> reply) {
        return ReplyLines.of(Map.of(), reply.stream().map(SessionClient::line)).encode();
    }

    @Override
    public List<SessionClient> decodeReply(byte[] bytes) {
        return ReplyLines.decode(bytes).items().stream()
                .map(SessionClient::parse)
                .toList();
    }
}
