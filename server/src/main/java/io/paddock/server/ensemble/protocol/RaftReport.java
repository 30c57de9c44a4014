package io.paddock.server.ensemble.protocol;

import io.paddock.raft.ReplacedLeader;
import io.paddock.raft.Stall;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What Raft knows on one server at the moment of its answer, as a part of {@link ServerStats}.
 *
 * @param leader the server itself if it leads, or the leader that it has heard within the election timeout
 * @param stall why it has sent its clients away
 * @param replaced a leader that it has recently helped to replace
 * @param followers by id; only a leader knows them
 */
public record RaftReport(
        OptionalInt leader,
        Optional<Stall> stall,
        Optional<ReplacedLeader> replaced,
        Map<Integer, Follower> followers) {

    /** The report of a server that knows nothing. */
    public static final RaftReport NONE =
            new RaftReport(OptionalInt.empty(), Optional.empty(), Optional.empty(), Map.of());

    /**
     * A follower or observer, as its leader sees it.
     *
     * @param silentMs the time since its last reply on the Raft port
     * @param stuckMs for how long at least it has lacked entries without acknowledging one
     */
    public record Follower(long silentMs, long stuckMs) {}

    public RaftReport {
        followers = Map.copyOf(followers);
    }
}
