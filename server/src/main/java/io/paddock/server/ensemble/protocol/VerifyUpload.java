package io.paddock.server.ensemble.protocol;

import io.paddock.server.storage.backup.DryRunVerdict;
import java.util.Map;
import java.util.stream.Stream;

/** Asks whether a server can restore this version of the uploaded backup. The first question starts the dry run. */
public record VerifyUpload(long version) implements OperatorQuestion<DryRunVerdict> {
    private static final String STAGE = "stage";
    private static final String REASON = "reason";

    static VerifyUpload parse(String subject) {
        return new VerifyUpload(Long.parseLong(subject));
    }

    @Override
    public Topic topic() {
        return Topic.RESTORE;
    }

    @Override
    public String subject() {
        return String.valueOf(version);
    }

    @Override
    public DryRunVerdict answerWith(Handler handler) {
        return handler.verdict(version);
    }

    @Override
    public byte[] encodeReply(DryRunVerdict reply) {
        return ReplyLines.of(Map.of(STAGE, WireNames.of(reply.stage()), REASON, reply.reason()), Stream.empty())
                .encode();
    }

    @Override
    public DryRunVerdict decodeReply(byte[] bytes) {
        ReplyLines lines = ReplyLines.decode(bytes);
        String name = lines.field(STAGE).orElse("");
        DryRunVerdict.Stage stage = WireNames.find(DryRunVerdict.Stage.values(), WireNames::of, name)
                .orElseThrow(() -> new IllegalArgumentException("unknown stage of a dry run: " + name));
        return new DryRunVerdict(stage, lines.field(REASON).orElse(""));
    }
}
