package io.paddock.raft.adversary;

import io.paddock.server.ensemble.admission.AdmissionState;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.admission.RollbackCounters;
import io.paddock.server.ensemble.admission.ServerRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Follows each loss of data until the server takes part again, and recognises the limits in docs/internals/admission.md. */
final class Losses {

    private final Ledger ledger;
    /** The counters with which each server has first started after a loss. A recovery replaces their base. */
    private final Map<Integer, RollbackCounters> found = new HashMap<>();
    /** The peers that had evidence of the loss at that start, and have lost nothing since. */
    private final Map<Integer, List<Server>> witnesses = new HashMap<>();

    private final Set<Integer> joined = new HashSet<>();

    Losses(Ledger ledger) {
        this.ledger = ledger;
    }

    /** Whether the server has joined, and has lost nothing that it has not fetched again. */
    boolean hasData(Server server) {
        return joined.contains(server.id()) && server.data().isIntact();
    }

    void lost(Server server) {
        found.remove(server.id());
        witnesses.values().forEach(peers -> peers.remove(server));
    }

    /** Called at each start, and before anything that the server has done since is judged. */
    void look(Server server, AdmissionState state) {
        if (state.phase().isSound()) {
            joined.add(server.id());
        }
        if (server.data().isIntact()) {
            return;
        }
        ServerRecord record = state.record();
        if (found.putIfAbsent(server.id(), record.counters()) == null) {
            witnesses.put(server.id(), witnessesAgainst(server, record));
        }
        boolean isNoticed =
                record.counters().announcedToAll() != found.get(server.id()).announcedToAll();
        if (!isNoticed && state.phase().takesPart()) {
            server.data().recovered();
            witnesses.get(server.id()).stream()
                    .filter(witness ->
                            !server.hasMissed(witness) && record.membership().includes(witness.id()))
                    .filter(witness -> witness.admission()
                            .filter(peer -> peer.phase().isSound())
                            .isPresent())
                    .forEach(witness ->
                            ledger.violated(server + " takes part, although " + witness + " knows of its loss"));
            if (ledger.electorates().wasEverVoter(server.id())) {
                ledger.reachesLimit("no reachable peer knows that " + server + " has lost data");
            }
        } else if (state.phase().isSound()) {
            server.data().recovered();
        }
    }

    private List<Server> witnessesAgainst(Server server, ServerRecord record) {
        List<Server> peers = new ArrayList<>(ledger.servers());
        peers.removeIf(peer -> peer.admission()
                .map(AdmissionState::record)
                .filter(other -> !ClusterId.differ(other.clusterId(), record.clusterId()))
                .filter(other ->
                        other.counters().seenOf(server.id()) > record.counters().announcedTo(peer.id()))
                .isEmpty());
        return peers;
    }
}
