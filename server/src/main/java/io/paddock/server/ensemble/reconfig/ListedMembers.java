package io.paddock.server.ensemble.reconfig;

import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.EnsembleText;
import io.paddock.server.ensemble.peer.PeerAddress;
import io.paddock.server.ensemble.peer.PeerChannel;
import io.paddock.server.ensemble.peer.PeerChannel.Greeting;
import io.paddock.server.ensemble.peer.Standing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * If clients may not change the ensemble, the servers' configuration files determine the members, as in ZooKeeper
 * 3.9.5. The leader changes Raft's members once all servers in its file are running with the same list. So nothing
 * happens while the files are changed one after the other.
 *
 * <p>The timer calls {@link #run} on the leader, and the executor does the work.
 */
public final class ListedMembers {

    private static final Logger LOG = LoggerFactory.getLogger(ListedMembers.class);
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final int self;
    private final List<EnsembleMember> listed;
    private final ListedServers servers;
    private final String roster;
    private final boolean mayChange;
    private final ConfigNode config;
    private final PeerChannel peers;
    private final ExecutorService worker;
    private final AtomicBoolean isBusy = new AtomicBoolean();
    private long lookedNanos = System.nanoTime() - PAUSE_NANOS;
    /** The last warning, which is logged only once. Only for the executor. */
    private String lastWarning = "";

    /**
     * @param self this server's id
     *
     * @param servers the servers in its configuration file, which count unless clients may change the ensemble
     */
    public ListedMembers(
            int self, ListedServers servers, ConfigNode config, PeerChannel peers, ExecutorService worker) {
        this.self = self;
        this.listed = servers.listed();
        this.servers = servers;
        this.roster = RaftMember.roster(RaftMembers.raft(listed));
        this.mayChange = servers.areBinding();
        this.config = config;
        this.peers = peers;
        this.worker = worker;
    }

    /** Checks from time to time whether the members match the list. */
    public void run(RaftNode raft, MembersLeader changes) {
        Optional<List<RaftMember>> members = raft.settledMembers();
        long now = System.nanoTime();
        if (!mayChange
                || members.isEmpty()
                || RaftMember.roster(members.get()).equals(roster)
                || now - lookedNanos < PAUSE_NANOS
                || !isBusy.compareAndSet(false, true)) {
            return;
        }
        lookedNanos = now;
        worker.execute(() -> {
            try {
                bring(servers.current(members.get()), changes);
            } finally {
                isBusy.set(false);
            }
        });
    }

    private void bring(List<RaftMember> members, MembersLeader changes) {
        EnsembleText stored = config.read().ensemble();
        if (!RaftMembers.areSame(RaftMembers.raft(stored.members()), members)) {
            // The znode will be written soon, and the next change has to start from it.
            return;
        }
        Optional<String> hindrance = hindrance(members);
        if (hindrance.isPresent()) {
            warn("the configuration lists servers " + roster + ", but the members are " + RaftMember.roster(members)
                    + ": " + hindrance.get());
            return;
        }
        ChangeAnswer answer = changes.change(new ChangeRequest(true, stored.version(), wanted(stored)));
        LOG.info("result of changing the members to servers {}, as the configuration lists them: {}", roster, answer);
        lastWarning = "";
    }

    private void warn(String text) {
        if (!text.equals(lastWarning)) {
            lastWarning = text;
            LOG.warn("{}", text);
        }
    }

    /** Returns the reason why the members cannot be changed now. */
    private Optional<String> hindrance(List<RaftMember> members) {
        Map<Integer, RaftMember> asked = new TreeMap<>(RaftMembers.byId(members));
        asked.putAll(RaftMembers.byId(RaftMembers.raft(listed)));
        asked.remove(self);
        Map<Integer, CompletionStage<Optional<Greeting>>> visits = new TreeMap<>();
        asked.forEach((id, member) ->
                visits.put(id, peers.greet(id, new PeerAddress(member.host(), member.peerPort()))));
        boolean isAlone = members.size() == 1;
        for (Map.Entry<Integer, CompletionStage<Optional<Greeting>>> visit : visits.entrySet()) {
            int id = visit.getKey();
            boolean isListed = listed.stream().anyMatch(member -> member.id() == id);
            Optional<Greeting> greeting = visit.getValue().toCompletableFuture().join();
            if (greeting.isEmpty() && isListed) {
                return Optional.of("server " + id + " does not answer");
            }
            if (greeting.isPresent() && !greeting.get().roster().equals(roster)) {
                return Optional.of("the configuration of server " + id + " lists "
                        + greeting.get().roster());
            }
            if (greeting.isPresent() && isAlone && greeting.get().standing() != Standing.UNDECIDED) {
                return Optional.of("server " + id
                        + " has the data of another ensemble; stop it, remove its data, and start it again");
            }
        }
        return Optional.empty();
    }

    /** Returns the members as clients know them, with the new votes. */
    private List<EnsembleMember> wanted(EnsembleText stored) {
        Map<Integer, EnsembleMember> known =
                stored.members().stream().collect(Collectors.toMap(EnsembleMember::id, Function.identity()));
        return listed.stream()
                .map(line -> known.containsKey(line.id()) ? known.get(line.id()).withRole(line.role()) : line)
                .toList();
    }
}
