package io.paddock.server.ensemble.protocol;

import io.paddock.acl.Identity;
import io.paddock.server.admin.operations.Operations.Handler;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks a server to reject a session until it has expired, or until its client has its grants again.
 *
 * @param ephemeral one that the client may not keep, or an empty text
 * @param identities those that the client has presented
 */
public record BarSession(long session, int timeoutMs, String ephemeral, List<Identity> identities)
        implements OperatorQuestion<Boolean> {
    private static final int FIXED_WORDS = 3;

    public BarSession {
        identities = List.copyOf(identities);
    }

    static BarSession parse(String subject) {
        List<String> words = Stream.of(subject.split(" ", -1))
                .map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8))
                .toList();
        if (words.size() < FIXED_WORDS || !words.stream().skip(FIXED_WORDS).allMatch(word -> word.contains(":"))) {
            throw new IllegalArgumentException("expected a session, a timeout, a path and identities");
        }
        return new BarSession(
                Long.parseLong(words.get(0)),
                Integer.parseInt(words.get(1)),
                words.get(2),
                words.stream()
                        .skip(FIXED_WORDS)
                        .map(word -> word.split(":", 2))
                        .map(parts -> new Identity(parts[0], parts[1]))
                        .toList());
    }

    @Override
    public Topic topic() {
        return Topic.BAR;
    }

    @Override
    public String subject() {
        return Stream.concat(
                        Stream.of(Long.toString(session), Integer.toString(timeoutMs), ephemeral),
                        identities.stream().map(identity -> identity.scheme() + ":" + identity.id()))
                .map(word -> URLEncoder.encode(word, StandardCharsets.UTF_8))
                .collect(Collectors.joining(" "));
    }

    @Override
    public Boolean answerWith(Handler handler) {
        handler.bar(this);
        return true;
    }

    @Override
    public byte[] encodeReply(Boolean reply) {
        return ReplyLines.of(Map.of(), Stream.empty()).encode();
    }

    @Override
    public Boolean decodeReply(byte[] bytes) {
        return true;
    }

    /** Leaves out the hashes of passwords. */
    @Override
    public String toString() {
        return "the bar of session 0x" + Long.toHexString(session);
    }
}
