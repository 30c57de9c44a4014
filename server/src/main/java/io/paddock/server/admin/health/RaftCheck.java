package io.paddock.server.admin.health;

import io.paddock.raft.Quorum;
import io.paddock.raft.ReplacedLeader;
import io.paddock.raft.Stall;
import io.paddock.server.admin.health.Problem.Severity;
import io.paddock.server.ensemble.protocol.RaftReport;
import io.paddock.server.ensemble.protocol.RaftReport.Follower;
import io.paddock.server.ensemble.protocol.Stat;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/** Finds the leader, and the servers that are half alive, in what Raft knows on the servers that answer. Immutable. */
final class RaftCheck {
    private static final long STUCK_MS_MIN = 3_000;
    private static final String PEER_PORT_REMEDY =
            "Check the network, the firewall and the certificates for the second port of the `server.N` line.";
    private static final String RAFT_PORT_REMEDY =
            "Check the network, the firewall and the certificates for the first port of the `server.N` line, also with large packets.";

    private final List<ServerView> servers;
    private final Observer observer;

    /** The answering server that leads, and hears a quorum. */
    private final Optional<ServerView> leader;

    /**
     * The server that checks.
     *
     * @param id its id
     * @param heardMs the election timeout, within which a running server answers its leader
     * @param unansweredMs for how long each server had not answered it when it asked again
     */
    record Observer(int id, long heardMs, Map<Integer, Long> unansweredMs) {}

    RaftCheck(List<ServerView> servers, Quorum quorum, Observer observer) {
        this.servers = servers;
        this.observer = observer;
        this.leader = servers.stream()
                .filter(server -> reportOf(server).leader().equals(OptionalInt.of(server.id())))
                .filter(server -> quorum.isMetBy(heardBy(server, observer.heardMs())))
                .findFirst();
    }

    private static RaftReport reportOf(ServerView server) {
        return server.stats().raft();
    }

    private static Set<Integer> heardBy(ServerView leader, long heardMs) {
        Set<Integer> heard = new HashSet<>(Set.of(leader.id()));
        reportOf(leader).followers().forEach((id, follower) -> {
            if (follower.silentMs() < heardMs) {
                heard.add(id);
            }
        });
        return heard;
    }

    /** Returns whether a server leads. One that does not answer counts by its heartbeats, which end without a quorum. */
    boolean hasLeader() {
        return leader.isPresent() || servers.stream().anyMatch(server -> !server.answers() && sendsHeartbeats(server));
    }

    private boolean sendsHeartbeats(ServerView sender) {
        return servers.stream().anyMatch(server -> reportOf(server).leader().equals(OptionalInt.of(sender.id())));
    }

    /** Returns whether a server that does not answer was heard on the Raft port after it had first failed to. */
    boolean runsUnreached(ServerView server) {
        long unansweredMs = observer.unansweredMs().getOrDefault(server.id(), 0L);
        boolean answersLeader = asFollower(server)
                .filter(follower -> follower.silentMs() < Math.min(observer.heardMs(), unansweredMs))
                .isPresent();
        return !server.answers() && (answersLeader || (sendsHeartbeats(server) && unansweredMs > observer.heardMs()));
    }

    private Optional<Follower> asFollower(ServerView server) {
        return leader.map(found -> reportOf(found).followers().get(server.id()));
    }

    /** Returns what is wrong with a server that runs. Its own account is the most precise one. */
    Optional<Problem> problemOf(ServerView server) {
        if (runsUnreached(server)) {
            return Optional.of(warning(
                    "link",
                    server,
                    "takes part in Raft, but its peer port does not answer server " + observer.id() + ".",
                    PEER_PORT_REMEDY));
        }
        if (!server.answers() || server.isStarting() || server.hasLostData()) {
            return Optional.empty();
        }
        return reportOf(server)
                .stall()
                .map(stall -> stalled(server, stall))
                .or(() -> asFollower(server).flatMap(follower -> seenByLeader(server, follower)));
    }

    private static Problem stalled(ServerView server, Stall stall) {
        String effect = "has sent its clients away, because ";
        String leader = stall.leader().isPresent()
                ? "the leader, server " + stall.leader().getAsInt()
                : "the leader";
        return switch (stall.cause()) {
            case DISK ->
                warning(
                        "stalled",
                        server,
                        effect + "the disk of its Raft log has stalled.",
                        "Check the volume of `dataLogDir`, or of `dataDir` if that is not set.");
            case APPLY ->
                warning(
                        "stalled",
                        server,
                        effect + "it does not apply the committed entries.",
                        "Check the volume of `dataDir`. If that works, take a thread dump and restart the server.");
            case OWN_THREADS ->
                warning(
                        "stalled",
                        server,
                        effect + "its threads do not forward writes or report sessions.",
                        "Check its CPU and memory. If this lasts, take a thread dump and restart the server.");
            case NO_ENTRIES ->
                warning(
                        "link",
                        server,
                        effect + "its Raft port gets no entries from " + leader + ".",
                        "If its log shows that it fetches a snapshot, wait for that. " + RAFT_PORT_REMEDY);
            case LEADER_LINK ->
                warning(
                        "link",
                        server,
                        effect + "it does not reach the peer port of " + leader + ".",
                        PEER_PORT_REMEDY);
        };
    }

    private Optional<Problem> seenByLeader(ServerView server, Follower follower) {
        long limitMs = Math.max(STUCK_MS_MIN, 2 * observer.heardMs());
        // The leader's times include those when the server was down.
        long uptimeMs = server.stats().get(Stat.UPTIME_MS).orElse(0);
        if (Math.min(follower.silentMs(), uptimeMs) > limitMs) {
            String text = "runs, but its Raft port does not answer the leader, server "
                    + leader.orElseThrow().id() + ".";
            return Optional.of(warning("link", server, text, RAFT_PORT_REMEDY));
        }
        long stuckMs = Math.min(follower.stuckMs(), uptimeMs);
        if (stuckMs > limitMs) {
            return Optional.of(
                    warning(
                            "behind",
                            server,
                            "answers the leader, but its log has not advanced for " + time(stuckMs) + ".",
                            "Unless it is fetching a snapshot, check its disk, and whether large packets reach its Raft port."));
        }
        return Optional.empty();
    }

    private static Problem warning(String kind, ServerView server, String text, String remedy) {
        return new Problem(
                Severity.WARNING, kind, OptionalInt.of(server.id()), "Server " + server.id() + " " + text, remedy);
    }

    /** Returns the newest replacement of each leader. The fault may be over, so it is only a notice. */
    List<Problem> replacedLeaders() {
        Map<Integer, Problem> newest = new TreeMap<>();
        servers.stream()
                .flatMap(server -> reportOf(server).replaced().stream())
                .sorted(Comparator.comparingLong(ReplacedLeader::agoMs))
                .forEach(old -> newest.putIfAbsent(old.server(), replaced(old)));
        return List.copyOf(newest.values());
    }

    private static Problem replaced(ReplacedLeader old) {
        String reason = switch (old.failure()) {
            case UNREACHABLE -> "one of its ports did not answer";
            case NO_COMMITS -> "it committed no writes";
        };
        String remedy = switch (old.failure()) {
            case UNREACHABLE -> "Check the network and the firewall for both ports of its `server.N` line.";
            case NO_COMMITS -> "Check its disks, and read its log.";
        };
        return new Problem(
                Severity.NOTICE,
                "leader-replaced",
                OptionalInt.of(old.server()),
                "The others replaced server " + old.server() + " as their leader " + time(old.agoMs())
                        + " ago, because " + reason + ".",
                remedy);
    }

    private static String time(long ms) {
        return Amounts.time(Duration.ofMillis(ms));
    }
}
