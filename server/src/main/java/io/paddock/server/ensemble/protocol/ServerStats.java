package io.paddock.server.ensemble.protocol;

import io.paddock.server.metrics.Flood;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The statistics of one server, from which its metrics, its health and its entry in the HTTP API derive. Any part may be
 * missing, because the server is starting or runs another release. Only {@link ServerStatsCodec} uses their names.
 *
 * @param role its mode as in {@code srvr}, or {@link #NO_ROLE}
 * @param version its release, for people
 * @param clientAddress the address on which it accepts clients
 * @param refusals the reasons for which it has recently refused clients
 * @param floods the clients that it has recently held back
 * @param lags how many log entries each other server lacks, by id; only a leader knows that
 * @param raft what Raft knows about the leader and the progress of the servers
 * @param unknown the statistics of a later release, which the HTTP API passes on
 */
public record ServerStats(
        Optional<String> role,
        Optional<String> version,
        Optional<String> clientAddress,
        Optional<List<String>> refusals,
        List<Flood> floods,
        Map<Stat, Long> numbers,
        Map<Integer, Long> lags,
        RaftReport raft,
        Map<String, String> unknown) {
    /** The role of a server that serves no clients. */
    public static final String NO_ROLE = "none";

    /** The statistics of a server that reports none. */
    public static final ServerStats NONE = of(Map.of(), Map.of());

    public ServerStats {
        refusals = refusals.map(List::copyOf);
        floods = List.copyOf(floods);
        numbers = Map.copyOf(numbers);
        lags = Map.copyOf(lags);
        unknown = Map.copyOf(unknown);
    }

    /** Returns statistics that consist of numbers. */
    public static ServerStats of(Map<Stat, Long> numbers, Map<Integer, Long> lags) {
        return new ServerStats(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                numbers,
                lags,
                RaftReport.NONE,
                Map.of());
    }

    /** Returns a number, if the server reports it. */
    public OptionalLong get(Stat stat) {
        Long value = numbers.get(stat);
        return value == null ? OptionalLong.empty() : OptionalLong.of(value);
    }

    /** Returns how many log entries another server lacks, if this one leads it. Never negative. */
    public OptionalLong lagOf(int server) {
        Long lag = lags.get(server);
        return lag == null ? OptionalLong.empty() : OptionalLong.of(Math.max(0, lag));
    }

    /** Returns a copy with this number. */
    public ServerStats with(Stat stat, long value) {
        Map<Stat, Long> changed = new HashMap<>(numbers);
        changed.put(stat, value);
        return new ServerStats(role, version, clientAddress, refusals, floods, changed, lags, raft, unknown);
    }

    /** Returns a copy with this role. */
    public ServerStats withRole(String current) {
        return new ServerStats(
                Optional.of(current), version, clientAddress, refusals, floods, numbers, lags, raft, unknown);
    }

    /** Returns a copy with this report. */
    public ServerStats with(RaftReport current) {
        return new ServerStats(role, version, clientAddress, refusals, floods, numbers, lags, current, unknown);
    }
}
