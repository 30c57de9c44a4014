package io.paddock.raft.adversary;

import io.paddock.raft.LogContent;
import io.paddock.server.ensemble.admission.AdmissionState;
import io.paddock.server.ensemble.admission.ClusterId;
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
    /** The record with which each server has first started after a loss. A recovery replaces the base of its counters. */
    private final Map<Integer, ServerRecord> found = new HashMap<>();
    /** The peers that had evidence of the loss at that start, and have lost nothing since. */
    private final Map<Integer, List<Server>> witnesses = new HashMap<>();

    private final Set<Integer> joined = new HashSet<>();
    private final Set<Integer> participants = new HashSet<>();
    private final Set<Integer> promisers = new HashSet<>();
    private int revealed;

    Losses(Ledger ledger) {
        this.ledger = ledger;
    }

    /** Whether the server has joined, and has lost nothing that it has not fetched again. */
    boolean hasData(Server server) {
        return joined.contains(server.id()) && server.data().isIntact();
    }

    /** Whether a quorum may have counted a vote or an acknowledgement of this server before one of its losses. */
    boolean mayHavePromised(Server server) {
        return promisers.contains(server.id());
    }

    int revealed() {
        return revealed;
    }

    void lost(Server server) {
        if (participants.contains(server.id()) && ledger.electorates().wasEverVoter(server.id())) {
            promisers.add(server.id());
        }
        found.remove(server.id());
        witnesses.values().forEach(peers -> peers.remove(server));
    }

    /** Called at each start, and before anything that the server has done since is judged. */
    void look(Server server, AdmissionState state) {
        if (state.phase().isSound()) {
            joined.add(server.id());
        }
        if (!server.data().isIntact()) {
            follow(server, state);
        }
        if (state.phase().takesPart()) {
            participants.add(server.id());
        }
    }

    private void follow(Server server, AdmissionState state) {
        ServerRecord record = state.record();
        if (found.putIfAbsent(server.id(), record) == null) {
            witnesses.put(server.id(), witnessesAgainst(server, record));
        }
        ServerRecord first = found.get(server.id());
        if (record.counters().announcedToAll() != first.counters().announcedToAll()) {
            revealed += server.data().isUnnoticedCopy() && first.condition() == ServerRecord.Condition.SOUND ? 1 : 0;
            server.data().noticed();
            if (state.phase().isSound()) {
                server.data().recovered();
            }
        } else if (state.phase().takesPart()) {
            boolean isCopy = server.data().isUnnoticedCopy();
            server.data().recovered();
            checkWitnesses(server, record);
            if (isCopy || first.condition() == ServerRecord.Condition.NEW) {
                reachLimit(server, first);
            } else if (first.log() != LogContent.NONE) {
                ledger.violated(Property.LOSS_IS_NOTICED, server + " takes part, although its record shows its loss");
            }
        }
    }

    private void checkWitnesses(Server server, ServerRecord record) {
        witnesses.get(server.id()).stream()
                .filter(witness ->
                        !server.hasMissed(witness) && record.membership().includes(witness.id()))
                .filter(witness -> witness.admission()
                        .filter(peer -> peer.phase().isSound())
                        .isPresent())
                .forEach(witness -> ledger.violated(
                        Property.LOSS_IS_NOTICED, server + " takes part, although " + witness + " knows of its loss"));
    }

    /** A copy from before the first entry can bootstrap again, like an empty disk. */
    private void reachLimit(Server server, ServerRecord first) {
        if (!mayHavePromised(server)) {
            return;
        }
        String how = "no reachable peer knows that " + server + " has lost data";
        if (first.condition() != ServerRecord.Condition.NEW) {
            ledger.reaches(Limit.OLD_COPY_WITHOUT_WITNESS, how);
        }
        if (first.clusterId() == ClusterId.NONE) {
            ledger.reaches(Limit.WIPED_WITHOUT_WITNESS, how);
        }
    }

    private List<Server> witnessesAgainst(Server server, ServerRecord record) {
        List<Server> peers = new ArrayList<>(ledger.servers());
        peers.removeIf(peer -> peer.admission()
                .filter(other -> Witnesses.accuses(peer, other.record(), server, record))
                .isEmpty());
        return peers;
    }
}
