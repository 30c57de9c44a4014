package io.paddock.server.admin.disk;

import io.paddock.raft.Quorum;
import io.paddock.server.ensemble.peer.PeerStatuses;
import io.paddock.server.ensemble.protocol.PeerReport;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.Stat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/**
 * Takes the free disk space of the other voters from their last statuses. It asks by itself only as their space runs
 * out. Owned by one thread.
 */
final class VoterDisks {
    /** Usually the periodic exchange of statuses comes before both ages. */
    private static final Duration IDLE_AGE = Duration.ofMinutes(1);

    private static final Duration WRITING_AGE = Duration.ofSeconds(10);

    private static final Duration FULL_AGE = Duration.ofSeconds(1);

    /** A starting server, or one of an earlier release, reports nothing. It counts as having this much room. */
    private static final long UNREPORTED_BYTES = 64L << 20;

    /** A written byte takes space in the log, the store, the change feed and a compaction. Ask again halfway. */
    private static final int SPARE_PARTS = 8;

    private final int self;
    private final PeerStatuses statuses;
    private final BooleanSupplier hasLeader;
    private final Map<Integer, Voter> voters = new HashMap<>();
    private long lastLogBytes;

    VoterDisks(int self, PeerStatuses statuses, BooleanSupplier hasLeader) {
        this.self = self;
        this.statuses = statuses;
        this.hasLeader = hasLeader;
    }

    /**
     * Returns the voters whose disks are nearly full if the others that answer are no quorum, and otherwise none.
     *
     * @param logBytes grows with the log
     */
    List<Integer> blocking(Quorum quorum, long ownSpareBytes, long logBytes) {
        voters.keySet().retainAll(quorum.voters());
        boolean isAnyFull = ownSpareBytes < 0 || voters.values().stream().anyMatch(voter -> voter.spareBytes < 0);
        Duration usualAge = logBytes == lastLogBytes ? IDLE_AGE : WRITING_AGE;
        lastLogBytes = logBytes;
        boolean isLed = hasLeader.getAsBoolean();
        List<Integer> full = new ArrayList<>();
        List<Integer> withRoom = new ArrayList<>();
        for (int id : quorum.voters()) {
            if (id == self) {
                (ownSpareBytes < 0 ? full : withRoom).add(id);
                continue;
            }
            Voter voter = voters.computeIfAbsent(id, unknown -> new Voter(isLed));
            // Without a leader, this server takes no writes, and its TLS handshakes would delay the election. It keeps
            // the last answers: an election says nothing about the disks.
            if (isLed) {
                CompletionStage<?> _ = statuses.recent(id, voter.ageMax(isAnyFull ? FULL_AGE : usualAge, logBytes))
                        .whenComplete((status, failure) -> voter.take(status));
            }
            if (voter.spareBytes < 0) {
                full.add(id);
            } else if (voter.answers) {
                withRoom.add(id);
            }
        }
        return quorum.isMetBy(withRoom) ? List.of() : full;
    }

    /** Returns the last report of the fullest other voter, or 0 if one has never answered. */
    long leastSpareBytes() {
        return voters.values().stream()
                .mapToLong(voter -> voter.spareBytes)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** The thread that completes a request writes the volatile fields. */
    private static final class Voter {
        private volatile long spareBytes;
        private volatile boolean answers;
        private long askedLogBytes;

        Voter(boolean answers) {
            this.answers = answers;
        }

        Duration ageMax(Duration age, long logBytes) {
            if (answers && spareBytes >= 0 && logBytes - askedLogBytes > spareBytes / SPARE_PARTS) {
                askedLogBytes = logBytes;
                return Duration.ZERO;
            }
            return answers ? age : FULL_AGE;
        }

        /** The room of a server that cannot acknowledge writes is of no help. */
        void take(PeerStatus status) {
            boolean takesPart = status != null
                    && status.report().filter(PeerReport::isIntact).isPresent();
            if (takesPart) {
                spareBytes = status.stats().get(Stat.DISK_SPARE_BYTES).orElse(UNREPORTED_BYTES);
            }
            answers = takesPart;
        }
    }
}
