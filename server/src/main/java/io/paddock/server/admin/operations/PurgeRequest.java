package io.paddock.server.admin.operations;

import io.paddock.command.ClusterMetadata;
import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.ensemble.protocol.DescribePurge;
import io.paddock.server.ensemble.protocol.ListBackups;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Begins a purge of all servers, and reports its progress. Thread-safe; waits for the log and for other servers. */
public record PurgeRequest(Supplier<ClusterMetadata> metadata, Predicate<byte[]> proposer) {

    private static final int ATTEMPTS = 50;
    private static final int PAUSE_MS = 200;

    /** Returns when the log has a purge after everything that this server had applied. */
    public ErrorCode begin(String argument) throws InterruptedException {
        ClusterMetadata before = metadata.get();
        if (!argument.equals("all")) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        // A count would repeat after a recovery from an older copy, and servers would take the purge for completed.
        long number = Math.max(before.lastPurge() + 1, System.currentTimeMillis());
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            var _ = proposer.test(ControlCodec.encode(new ControlRecord.Purge(number)));
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            if (metadata.get().lastPurge() >= number) {
                return ErrorCode.OK;
            }
        }
        return ErrorCode.OPERATION_TIMEOUT;
    }

    /** Returns the lines {@code purge=NUMBER}, {@code server=ID STATE REASON} and {@code copy=ID PATH}. */
    public String describe(
            SortedMap<Integer, Optional<DescribePurge.Reply>> servers,
            SortedMap<Integer, Optional<ListBackups.Reply>> backups) {
        long number = metadata.get().lastPurge();
        List<String> lines = new ArrayList<>(List.of("purge=" + number));
        servers.forEach((id, reply) -> {
            Optional<ListBackups.Reply> saved = backups.getOrDefault(id, Optional.empty());
            if (reply.isEmpty() || saved.isEmpty()) {
                lines.add("server=" + id + " unreachable ");
                return;
            }
            lines.add("server=" + id
                    + (reply.get().completed() >= number
                            ? " purged "
                            : " pending " + reply.get().obstacle()));
            Stream.concat(reply.get().copies().stream(), paths(saved.get()))
                    .forEach(path -> lines.add("copy=" + id + " " + path));
        });
        return String.join("\n", lines) + "\n";
    }

    private static Stream<String> paths(ListBackups.Reply backups) {
        return backups.failure().isPresent()
                ? Stream.of(backups.directory())
                : backups.saved().stream().map(backup -> backups.directory() + "/" + backup.name());
    }
}
