package io.paddock.server.ensemble.protocol;

import io.paddock.server.storage.backup.TrialVerdict;
import java.util.Map;
import java.util.stream.Stream;

/** Asks whether a server can restore this version of the uploaded backup. The first question starts the dry run. */
public record VerifyUpload(long version) implements OperatorQuestion<TrialVerdict> {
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
    public TrialVerdict answerWith(Handler handler) {
        return handler.verdict(version);
    }

    @Override
    public byte[] encodeReply(TrialVerdict reply) {
        return ReplyLines.of(Map.of(STAGE, WireNames.of(reply.stage()), REASON, reply.reason()), Stream.empty())
                .encode();
    }

    @Override
    public TrialVerdict decodeReply(byte[] bytes) {
        ReplyLines lines = ReplyLines.decode(bytes);
        String name = lines.field(STAGE).orElse("");
        TrialVerdict.Stage stage = WireNames.find(TrialVerdict.Stage.values(), WireNames::of, name)
                .orElseThrow(() -> new IllegalArgumentException("unknown stage of a dry run: " + name));
        return new TrialVerdict(stage, lines.field(REASON).orElse(""));
    }
}
