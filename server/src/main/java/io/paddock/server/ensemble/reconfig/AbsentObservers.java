package io.paddock.server.ensemble.reconfig;

import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.EnsembleText;
import io.paddock.server.config.Role;
import io.paddock.server.ensemble.peer.PeerChannel;
import io.paddock.server.ensemble.protocol.ChangeRequest;
import io.paddock.server.process.SingleFlight;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Observers that a reconfig has added before they run. Raft adds only servers that answer, so until then such an
 * observer is only a line in {@code /zookeeper/config}. No quorum depends on it.
 *
 * <p>The timer calls {@link #run} on the leader, and the executor does the work. Other methods are thread-safe.
 */
public final class AbsentObservers {
    private static final Logger LOG = LoggerFactory.getLogger(AbsentObservers.class);

    /** An observer that was just removed from Raft also has a line, until the server that asked has written the znode. */
    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ListedServers listed;
    private final ConfigNode config;
    private final PeerChannel peers;
    private final ExecutorService worker;
    private final SingleFlight adding = new SingleFlight();
    private CompletableFuture<Void> greeting = CompletableFuture.allOf();
    private Optional<Sighting> last = Optional.empty();
    private long dueNanos;

    /** The absent observers that this server has found as the leader of a term. */
    private record Sighting(long term, long version, List<EnsembleMember> observers) {}

    public AbsentObservers(ListedServers listed, ConfigNode config, PeerChannel peers, ExecutorService worker) {
        this.listed = listed;
        this.config = config;
        this.peers = peers;
        this.worker = worker;
    }

    /** Returns whether this ensemble accepts observers that do not run. */
    boolean areAllowed() {
        return !listed.areBinding();
    }

    /** Returns their lines. A znode that differs from Raft's members in other ways has none that can be trusted. */
    List<EnsembleMember> in(EnsembleText stored, List<RaftMember> members) {
        Map<Integer, RaftMember> known = RaftMembers.byId(members);
        List<EnsembleMember> absent = stored.members().stream()
                .filter(line -> line.role() == Role.OBSERVER && !known.containsKey(line.id()))
                .toList();
        List<EnsembleMember> rest =
                stored.members().stream().filter(line -> !absent.contains(line)).toList();
        boolean isRestRight = RaftMember.roster(RaftMembers.raft(rest)).equals(RaftMember.roster(members));
        return areAllowed() && isRestRight ? absent : List.of();
    }

    /** Adds those to Raft that have begun to answer. */
    public void run(RaftNode raft, ReconfigCoordinator changes) {
        Optional<List<RaftMember>> members = raft.settledMembers();
        if (!areAllowed() || members.isEmpty() || changes.isBusy()) {
            return;
        }
        EnsembleText stored = config.read().ensemble();
        Sighting now = new Sighting(raft.term(), stored.version(), in(stored, members.get()));
        if (!last.equals(Optional.of(now))) {
            last = Optional.of(now);
            dueNanos = System.nanoTime() + SETTLE_NANOS;
            now.observers()
                    .forEach(
                            line -> LOG.info("observer {} joins when it answers at {}", line.id(), line.peerAddress()));
        }
        if (now.observers().isEmpty() || System.nanoTime() - dueNanos < 0 || !greeting.isDone()) {
            return;
        }
        dueNanos = System.nanoTime() + PAUSE_NANOS;
        // The executor also runs the requests of operators, which must not wait for a host that is silent.
        greeting = Greetings.later(RaftMembers.raft(now.observers()), peers)
                .thenAccept(answers -> {
                    if (!answers.isEmpty()) {
                        adding.runIn(
                                worker,
                                () -> changes.change(new ChangeRequest(true, stored.version(), stored.members())));
                    }
                })
                .toCompletableFuture();
    }
}
