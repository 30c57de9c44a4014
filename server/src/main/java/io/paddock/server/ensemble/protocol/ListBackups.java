package io.paddock.server.ensemble.protocol;

import io.paddock.server.storage.backup.SavedBackup;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Asks for the backups that a server has saved. */
public record ListBackups() implements OperatorQuestion<ListBackups.Reply> {
    private static final String DIRECTORY = "folder";
    private static final String FAILURE = "failure";

    /** The backups in a directory, or the reason why the server cannot read it. */
    public record Reply(String directory, Optional<String> failure, List<SavedBackup> saved) {
        public Reply {
            saved = List.copyOf(saved);
        }
    }

    @Override
    public Topic topic() {
        return Topic.BACKUPS;
    }

    @Override
    public String subject() {
        return "";
    }

    @Override
    public Reply answerWith(Handler handler) {
        return handler.backups();
    }

    @Override
    public byte[] encodeReply(Reply reply) {
        Map<String, String> fields = new HashMap<>(Map.of(DIRECTORY, reply.directory()));
        reply.failure().ifPresent(reason -> fields.put(FAILURE, reason));
        Stream<String> saved = reply.saved().stream()
                .map(backup -> backup.time().toEpochMilli() + " " + backup.bytes() + " " + backup.name());
        return ReplyLines.of(fields, saved).encode();
    }

    @Override
    public Reply decodeReply(byte[] bytes) {
        ReplyLines lines = ReplyLines.decode(bytes);
        List<SavedBackup> saved = lines.items().stream()
                .map(line -> line.split(" ", 3))
                .map(parts -> new SavedBackup(
                        parts[2], Instant.ofEpochMilli(Long.parseLong(parts[0])), Long.parseLong(parts[1])))
                .toList();
        return new Reply(lines.field(DIRECTORY).orElse(""), lines.field(FAILURE), saved);
    }
}
