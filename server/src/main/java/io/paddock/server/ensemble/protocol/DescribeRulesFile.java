package io.paddock.server.ensemble.protocol;

import io.paddock.server.admin.operations.Operations.Handler;
import java.util.Map;
import java.util.OptionalLong;

/** Asks for the checksum of a server's own file with access rules, if it has one. */
public record DescribeRulesFile() implements OperatorQuestion<OptionalLong> {

    @Override
    public Topic topic() {
        return Topic.RULES_FILE;
    }

    @Override
    public String subject() {
        return "";
    }

    @Override
    public OptionalLong answerWith(Handler handler) {
        return handler.rulesFile();
    }

    @Override
    public byte[] encodeReply(OptionalLong reply) {
        return ReplyLines.of(Map.of(), reply.stream().mapToObj(Long::toString)).encode();
    }

    @Override
    public OptionalLong decodeReply(byte[] bytes) {
        return ReplyLines.decode(bytes).items().stream()
                .mapToLong(Long::parseLong)
                .findFirst();
    }
}
