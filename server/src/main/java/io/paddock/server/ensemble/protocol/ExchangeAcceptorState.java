package io.paddock.server.ensemble.protocol;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Sends this server's Paxos state, and asks for that of the other one.
 *
 * @param line the state as its file has it, like the reply. The migration owns that format and its version
 */
public record ExchangeAcceptorState(String line) implements MigrationQuestion<String> {

    @Override
    public Topic topic() {
        return Topic.ACCEPTOR_STATE;
    }

    @Override
    public String subject() {
        return line;
    }

    @Override
    public Optional<String> answerWith(Handler handler) {
        return handler.exchange(line);
    }

    @Override
    public byte[] encodeReply(String reply) {
        return reply.getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public String decodeReply(byte[] bytes) {
        return new String(bytes, StandardCharsets.US_ASCII);
    }
}
