package io.paddock.server.ensemble.protocol;

import io.paddock.tree.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Encodes a {@link Question} as its topic, a space and its subject. An empty reply means that the server has no answer. */
public final class QuestionCodec {
    private static final Logger LOG = LoggerFactory.getLogger(QuestionCodec.class);

    private QuestionCodec() {}

    /** Returns the body of the message. */
    public static Bytes encode(Question<?> question) {
        return Bytes.of((question.topic().wireName() + " " + question.subject()).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the bytes of the reply to an encoded question. They are empty if this release cannot read it. */
    public static Bytes answer(Bytes question, Responder responder) {
        return decode(question).map(known -> replyTo(known, responder)).orElse(Bytes.EMPTY);
    }

    static Optional<Question<?>> decode(Bytes bytes) {
        String[] parts = new String(bytes.array(), StandardCharsets.UTF_8).split(" ", 2);
        try {
            return WireNames.find(Topic.values(), Topic::wireName, parts[0])
                    .filter(topic -> parts.length == 2)
                    .map(topic -> parse(topic, parts[1]));
        } catch (IllegalArgumentException malformed) {
            LOG.debug("cannot read a question about {}", parts[0], malformed);
            return Optional.empty();
        }
    }

    private static Question<?> parse(Topic topic, String subject) {
        return switch (topic) {
            case WATCHERS -> new ListWatchers(subject);
            case SESSION -> DescribeSession.parse(subject);
            case CONNECTIONS -> ListConnections.parse(subject);
            case LIMITED -> CountLimited.parse(subject);
            case LOAD -> new DescribeLoad();
            case PURGE -> new DescribePurge();
            case DENIALS -> new ListDenials();
            case LOGINS -> ListLogins.parse(subject);
            case RULES_FILE -> new DescribeRulesFile();
            case BAR -> BarSession.parse(subject);
            case TICKS -> ExchangeTicks.parse(subject);
            case BACKUPS -> new ListBackups();
            case RESTORE -> VerifyUpload.parse(subject);
            case ACCEPTOR_STATE -> new ExchangeAcceptorState(subject);
            case TRANSACTIONS -> FetchTransactions.parse(subject);
        };
    }

    private static <R> Bytes replyTo(Question<R> question, Responder responder) {
        return responder
                .answer(question)
                .map(question::encodeReply)
                .map(Bytes::of)
                .orElse(Bytes.EMPTY);
    }

    /** Returns the reply, or nothing if the server has no answer. Throws an unchecked exception if it is malformed. */
    public static <R> Optional<R> decodeReply(Question<R> question, Bytes reply) {
        return reply.length() == 0 ? Optional.empty() : Optional.of(question.decodeReply(reply.array()));
    }

    /** Returns a reply of this server as another one would receive it: cut and rounded in the same way. */
    public static <R> R asReceived(Question<R> question, R reply) {
        return question.decodeReply(question.encodeReply(reply));
    }
}
