package io.paddock.server.ensemble.admission;

import io.paddock.raft.DurableFiles;
import io.paddock.server.ensemble.admission.ServerRecord.Condition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The files in which releases before 0.4.0 keep parts of the {@link ServerRecord}. */
record EarlierFiles(Path dataDirectory, Path raftDirectory) {
    private Path seenServers() {
        return dataDirectory.resolve("seen-servers");
    }

    private Path votesAfterTerm() {
        return raftDirectory.resolve("votes-after-term");
    }

    private Path diverged() {
        return dataDirectory.resolve("diverged");
    }

    /** Returns the record with the content of these files. */
    ServerRecord addTo(ServerRecord record) throws IOException {
        ServerRecord seen = RecordFile.textOf(seenServers())
                .map(text -> withSeen(record, text))
                .orElse(record);
        ServerRecord voted = RecordFile.textOf(votesAfterTerm())
                .map(text -> withTerm(seen, text.strip()))
                .orElse(seen);
        return RecordFile.textOf(diverged())
                .map(reason -> voted.with(Condition.FENCED, reason.strip()))
                .orElse(voted);
    }

    /** A server that has forgotten its peers could vote with an old copy of one. */
    private static ServerRecord withSeen(ServerRecord record, String text) {
        RollbackCounters counters = record.counters();
        boolean isCorrupt = !text.startsWith("paddock seen servers 1\n");
        for (String line : text.lines().skip(1).toList()) {
            String[] words = line.split(" ", -1);
            if (line.matches("(server|removed) \\d{1,3} \\d{1,18}")) {
                counters = counters.withStartOf(Integer.parseInt(words[1]), Long.parseLong(words[2]));
            } else if (line.matches("mark \\d{1,3} \\d{1,18}")) {
                counters = counters.withMarkOf(Integer.parseInt(words[1]), Long.parseLong(words[2]));
            } else {
                isCorrupt |= !line.matches("member \\d{1,3}");
            }
        }
        boolean hasPeers = !counters.seen().isEmpty() || !counters.announced().isEmpty();
        return (isCorrupt && hasPeers ? outdated(record, "its file seen-servers is damaged") : record).with(counters);
    }

    /** The highest number has 19 digits, and means that the server has not caught up. */
    private static ServerRecord withTerm(ServerRecord record, String term) {
        return term.matches("\\d{1,18}")
                ? record.edited(draft -> draft.termMin = Long.parseLong(term))
                : outdated(record, "it was catching up under an earlier release");
    }

    private static ServerRecord outdated(ServerRecord record, String reason) {
        return record.loss().isPresent() ? record : record.with(Condition.OUTDATED, reason);
    }

    /** Leaves only the files that keep an earlier release from serving or voting with this record. */
    void update(ServerRecord record) throws IOException {
        Files.deleteIfExists(seenServers());
        keep(diverged(), record.loss().filter(reason -> record.condition() == Condition.FENCED));
        keep(votesAfterTerm(), record.loss().map(reason -> String.valueOf(Long.MAX_VALUE)));
    }

    private static void keep(Path file, Optional<String> content) throws IOException {
        if (content.isEmpty()) {
            if (Files.deleteIfExists(file)) {
                DurableFiles.forceDirectory(file.getParent());
            }
        } else if (DurableFiles.exists(file.getParent())
                && !RecordFile.textOf(file).equals(content)) {
            DurableFiles.replace(file, content.get().getBytes(StandardCharsets.UTF_8));
        }
    }
}
