package io.paddock.raft.adversary;

import static io.paddock.raft.adversary.Property.ALL_SERVE;
import static io.paddock.raft.adversary.Property.LINEARIZABLE_READS;
import static io.paddock.raft.adversary.Property.NO_FENCE_WITHOUT_ROLLBACK;
import static io.paddock.raft.adversary.Property.ONE_CLUSTER_ID;
import static io.paddock.raft.adversary.Property.ONE_LEADER_PER_TERM;
import static io.paddock.raft.adversary.Property.ONE_LOG;
import static io.paddock.raft.adversary.Property.QUORUM_SERVES;
import static io.paddock.raft.adversary.Property.RECENT_READS;
import static io.paddock.raft.adversary.Property.SERVES_ACKNOWLEDGED_WRITES;
import static io.paddock.raft.adversary.Property.WARNED_BEFORE_EXPIRY;

import java.util.Set;

/** The limits in docs/internals/admission.md that a run can reach. */
enum Limit {
    OLD_COPY_WITHOUT_WITNESS("An old copy needs a witness"),
    WIPED_WITHOUT_WITNESS("Wiped servers need a witness"),
    ROLLBACK_BY_FORMER_VOTERS("A rollback knows only the voters in the answers"),
    ROLLBACK_NEEDS_FENCED_SERVER("A rollback can need a server that it fences"),
    BELIEVED_WRONG_LINES("An empty server believes its lines"),
    REMOVED_VOTER_HAS_NEWEST_LOG("A voter that is being removed does not campaign");

    private final String title;

    Limit(String title) {
        this.title = title;
    }

    /** Returns the bold words with which the page introduces this limit. */
    String title() {
        return title;
    }

    /** Returns the properties that may fail in an ensemble once it has reached this limit. */
    Set<Property> excused() {
        return switch (this) {
            // Members with the lost writes never catch up.
            case OLD_COPY_WITHOUT_WITNESS ->
                Set.of(
                        ONE_LEADER_PER_TERM,
                        ONE_LOG,
                        SERVES_ACKNOWLEDGED_WRITES,
                        WARNED_BEFORE_EXPIRY,
                        RECENT_READS,
                        LINEARIZABLE_READS,
                        NO_FENCE_WITHOUT_ROLLBACK,
                        QUORUM_SERVES,
                        ALL_SERVE);
            // The second ensemble counts its terms from the start.
            case WIPED_WITHOUT_WITNESS -> Set.of(ONE_LEADER_PER_TERM, ONE_CLUSTER_ID, RECENT_READS, QUORUM_SERVES);
            case ROLLBACK_BY_FORMER_VOTERS ->
                Set.of(ONE_LOG, SERVES_ACKNOWLEDGED_WRITES, WARNED_BEFORE_EXPIRY, QUORUM_SERVES);
            case ROLLBACK_NEEDS_FENCED_SERVER, BELIEVED_WRONG_LINES, REMOVED_VOTER_HAS_NEWEST_LOG ->
                Set.of(QUORUM_SERVES);
        };
    }
}
