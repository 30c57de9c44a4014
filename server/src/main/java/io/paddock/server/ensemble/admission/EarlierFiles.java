package io.paddock.server.ensemble.admission;

import io.paddock.raft.DurableFiles;
import io.paddock.server.ensemble.admission.ServerRecord.Condition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The files that only earlier releases write. Releases before 0.4.0 keep parts of the {@link ServerRecord} in three files
 * of their own, and 0.1.0 prepares a log segment in advance. Each start converts and deletes them. Until then, {@link
 * RecordFile#read} adds their content, so that tools understand a server that has not started since.
 */
public final class EarlierFiles {
    private final Path dataDirectory;
    private final Path raftDirectory;

    EarlierFiles(RecordFile file) {
        dataDirectory = file.dataDirectory();
        raftDirectory = file.raftDirectory();
    }

    /**
     * Moves the content of the earlier files into the record, and then deletes them. A complete record makes them
     * meaningless, so a crash between the two steps does no harm.
     *
     * @param logDirectory the directory with the segments of the log
     */
    public static void convert(RecordFile file, Path logDirectory) throws IOException {
        EarlierFiles earlier = new EarlierFiles(file);
        List<Path> parts = new ArrayList<>();
        for (Path part : List.of(earlier.seenServers(), earlier.votesAfterTerm(), earlier.diverged())) {
            if (DurableFiles.exists(part)) {
                parts.add(part);
            }
        }
        if (!parts.isEmpty()) {
            file.write(file.read());
        }
        for (Path part : parts) {
            Files.delete(part);
            DurableFiles.forceDirectory(part.getParent());
        }
        Files.deleteIfExists(logDirectory.resolve("next_segment"));
        Files.deleteIfExists(logDirectory.resolve("next_segment.unfinished"));
    }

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
}
