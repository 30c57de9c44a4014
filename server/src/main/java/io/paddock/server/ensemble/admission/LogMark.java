package io.paddock.server.ensemble.admission;

import io.paddock.raft.DurableFiles;
import io.paddock.server.ensemble.admission.ServerRecord.Condition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Ties a separate {@code dataLogDir} to the record in {@code dataDir}, because an operator can restore one without the other. */
record LogMark(Path dataDirectory, Path raftDirectory) {
    private Path file() {
        return raftDirectory.resolve("mark");
    }

    /** Unlike the incarnation, this does not change while the server waits for its log. */
    private static long markOf(ServerRecord record) {
        return record.counters().announced().values().stream().reduce(0L, Math::max);
    }

    /** Returns the record, with a loss if the log is older than it. */
    ServerRecord check(ServerRecord record) throws IOException {
        boolean isOld = RecordFile.textOf(file())
                .filter(text -> text.matches("\\d{1,18}") && Long.parseLong(text) < markOf(record))
                .isPresent();
        return isOld && record.condition() == Condition.SOUND
                ? record.with(Condition.OUTDATED, "its dataLogDir is older than its dataDir")
                : record;
    }

    /** Call before the record is written, so that a crash in between proves no loss. */
    void update(ServerRecord record) throws IOException {
        String mark = String.valueOf(markOf(record));
        if (dataDirectory.equals(raftDirectory.getParent())) {
            Files.deleteIfExists(file());
        } else if (record.condition() == Condition.SOUND
                && DurableFiles.exists(raftDirectory)
                && !RecordFile.textOf(file()).orElse("0").equals(mark)) {
            DurableFiles.replace(file(), mark.getBytes(StandardCharsets.US_ASCII));
        }
    }
}
