package io.paddock.server.ensemble.reconfig;

import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.EnsembleText;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.peer.PeerChannel;
import io.paddock.server.ensemble.peer.PeerChannel.Greeting;
import io.paddock.server.ensemble.protocol.ChangeAnswer;
import io.paddock.server.ensemble.protocol.ChangeRequest;
import io.paddock.server.ensemble.protocol.MembershipStatus;
import io.paddock.server.ensemble.protocol.Presence;
import io.paddock.server.process.SingleFlight;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * If clients may not change the ensemble, the servers' configuration files determine the members, as in ZooKeeper
 * 3.9.5. The leader changes Raft's members once the other servers {@link ListAgreement agree} with its list. So nothing
 * happens while the files are changed one after the other.
 *
 * <p>The timer calls {@link #run} on the leader, and the executor does the work.
 */
public final class ListedMembers {

    private static final Logger LOG = LoggerFactory.getLogger(ListedMembers.class);
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final int self;
    private final MemberAddresses addresses;
    private final boolean mayChange;
    private final ConfigNode config;
    private final EnsembleMirror mirror;
    private final PeerChannel peers;
    private final ExecutorService worker;
    private final SingleFlight changing = new SingleFlight();
    private long lookedNanos = System.nanoTime() - PAUSE_NANOS;
    /** The last warning, which is logged only once. Only for the executor. */
    private String lastWarning = "";

    /**
     * @param self this server's id
     *
     * @param addresses has the servers in its configuration file, which count unless clients may change the ensemble
     */
    public ListedMembers(
            int self,
            MemberAddresses addresses,
            ConfigNode config,
            EnsembleMirror mirror,
            PeerChannel peers,
            ExecutorService worker) {
        this.mirror = mirror;
        this.self = self;
        this.addresses = addresses;
        this.mayChange = addresses.listed().areBinding();
        this.config = config;
        this.peers = peers;
        this.worker = worker;
    }

    /** Returns whether the members match the list or need not, and otherwise tries to change them from time to time. */
    public boolean run(RaftNode raft, ReconfigCoordinator changes) {
        Optional<List<RaftMember>> members = raft.settledMembers();
        List<EnsembleMember> listed = addresses.listed().listed();
        if (!mayChange
                || members.map(RaftMember::roster).equals(Optional.of(RaftMember.roster(RaftMembers.raft(listed))))) {
            return true;
        }
        if (members.isPresent() && System.nanoTime() - lookedNanos >= PAUSE_NANOS) {
            lookedNanos = System.nanoTime();
            changing.runIn(worker, () -> bring(addresses.current(members.get()), listed, changes));
        }
        return false;
    }

    private void bring(List<RaftMember> members, List<EnsembleMember> listed, ReconfigCoordinator changes) {
        String roster = RaftMember.roster(RaftMembers.raft(listed));
        EnsembleText stored = config.read().ensemble();
        if (!RaftMembers.areSame(RaftMembers.raft(stored.members()), members)) {
            // The znode will be written soon, and the next change has to start from it.
            return;
        }
        Optional<String> hindrance = hindrance(members, RaftMembers.raft(listed));
        if (hindrance.isPresent()) {
            warn("the configuration lists servers " + roster + ", but the members are " + RaftMember.roster(members)
                    + ": " + hindrance.get());
            return;
        }
        ChangeAnswer answer = changes.change(new ChangeRequest(true, stored.version(), wanted(stored, listed)));
        if (answer == ChangeAnswer.DONE) {
            mirror.writeSoon();
        }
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
    private Optional<String> hindrance(List<RaftMember> members, List<RaftMember> listed) {
        Map<Integer, RaftMember> asked = new TreeMap<>(RaftMembers.byId(members));
        asked.putAll(RaftMembers.byId(listed));
        asked.remove(self);
        Map<Integer, String> rosters = new TreeMap<>(Map.of(self, RaftMember.roster(listed)));
        for (Map.Entry<Integer, Greeting> answer :
                Greetings.of(asked.values(), peers).entrySet()) {
            Greeting greeting = answer.getValue();
            if (members.size() == 1 && greeting.standing() != MembershipStatus.UNDECIDED && !hasOwnHistory(greeting)) {
                return Optional.of("server " + answer.getKey()
                        + " has the data of another ensemble; stop it, remove its data, and start it again");
            }
            // Kubernetes does not update the files of a pod that is stopping.
            if (greeting.status().intent() == Presence.Intent.STAYING) {
                rosters.put(answer.getKey(), greeting.roster());
            }
        }
        return new ListAgreement(members, listed, rosters).hindrance();
    }

    /** True of a server that was removed from this ensemble and has kept its data. */
    private boolean hasOwnHistory(Greeting greeting) {
        return greeting.status()
                .report()
                .filter(report -> ClusterId.isNamed(report.clusterId()) && report.clusterId() == peers.clusterId())
                .isPresent();
    }

    /** Returns the members as clients know them, with the new votes. */
    private static List<EnsembleMember> wanted(EnsembleText stored, List<EnsembleMember> listed) {
        Map<Integer, EnsembleMember> known =
                stored.members().stream().collect(Collectors.toMap(EnsembleMember::id, Function.identity()));
        return listed.stream()
                .map(line -> known.containsKey(line.id()) ? known.get(line.id()).withVoteOf(line) : line)
                .toList();
    }
}
