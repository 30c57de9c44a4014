package io.paddock.server.ensemble.protocol;

import io.paddock.clients.SessionClient;
import java.util.List;
import java.util.Map;

/** Asks for the addresses and watch counts of the clients in a range of sessions. 0.3.0 lacks {@link ListConnections}. */
public record ListClients(long first, long last) implements OperatorQuestion<List<SessionClient>> {

    static ListClients parse(String subject) {
        String[] bounds = subject.split(" ", -1);
        if (bounds.length != 2) {
            throw new IllegalArgumentException("expected two sessions but got " + subject);
        }
        return new ListClients(Long.parseLong(bounds[0]), Long.parseLong(bounds[1]));
    }

    @Override
    public Topic topic() {
        return Topic.CLIENTS;
    }

    @Override
    public String subject() {
        return first + " " + last;
    }

    @Override
    public List<SessionClient> answerWith(Handler handler) {
        return handler.clients(first, last);
    }

    @Override
    public byte[] encodeReply(List<SessionClient> reply) {
        return ReplyLines.of(
                        Map.of(),
                        reply.stream()
                                .map(client -> client.session() + " " + client.watches() + " " + client.address()))
                .encode();
    }

    @Override
    public List<SessionClient> decodeReply(byte[] bytes) {
        return ReplyLines.decode(bytes).items().stream()
                .map(line -> line.split(" ", 3))
                .map(parts -> SessionClient.at(Long.parseLong(parts[0]), Integer.parseInt(parts[1]), parts[2]))
                .toList();
    }
}
