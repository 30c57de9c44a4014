package io.paddock.server.ensemble.protocol;

import java.util.List;
import java.util.Map;

/** Asks how many connections the limit of each of these users or address ranges matches, in the same order. */
public record CountLimited(List<String> clients) implements OperatorQuestion<List<Integer>> {

    public CountLimited {
        clients = List.copyOf(clients);
    }

    static CountLimited parse(String subject) {
        return new CountLimited(subject.lines().toList());
    }

    @Override
    public Topic topic() {
        return Topic.LIMITED;
    }

    @Override
    public String subject() {
        return String.join("\n", clients);
    }

    @Override
    public List<Integer> answerWith(Handler handler) {
        return handler.limited(clients);
    }

    @Override
    public byte[] encodeReply(List<Integer> reply) {
        return ReplyLines.of(Map.of(), reply.stream().map(String::valueOf)).encode();
    }

    @Override
    public List<Integer> decodeReply(byte[] bytes) {
        return ReplyLines.decode(bytes).items().stream().map(Integer::valueOf).toList();
    }
}
