package io.paddock.raft.adversary;

import io.paddock.raft.LogMembership;
import io.paddock.raft.Quorum;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.admission.ServerRecord;
import io.paddock.server.ensemble.admission.ServerRecord.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps a run within the limits of the admission, without making a loss smaller. If an empty disk or an old copy could
 * find a quorum that knows nothing of the loss, its record becomes corrupt too. Then its own disk is the witness.
 * A server without a cluster ID would believe a wrong line, so it gets the right one.
 */
record Witnesses(Ledger ledger) {

    /** Called after each disaster, which may also have destroyed the evidence of an earlier one. */
    void provide() {
        spoilRecords();
        for (Server server : ledger.servers()) {
            if (!server.data().owesClusterId()) {
                server.correctLines();
            }
        }
    }

    private void spoilRecords() {
        for (Server server : ledger.servers()) {
            if (needsWitness(server) && canAvoidWitnesses(server)) {
                boolean wasUp = server.isUp();
                server.lose("the content of its record, for lack of a witness", ServerFiles::spoilRecord);
                if (wasUp) {
                    server.start();
                }
                // That record may have been the evidence against another server.
                spoilRecords();
                return;
            }
        }
    }

    private boolean needsWitness(Server server) {
        if (server.data().isIntact() || !ledger.mayHavePromised(server)) {
            return false;
        }
        Condition condition = server.storedRecord().condition();
        return condition == Condition.NEW
                ? !server.data().hasEntries()
                : condition == Condition.SOUND && server.data().isUnnoticedCopy();
    }

    /** Whether the servers without evidence are a quorum by the lines of this one, or by a membership that they know. */
    private boolean canAvoidWitnesses(Server server) {
        ServerRecord own = server.storedRecord();
        Set<Integer> unaware = new TreeSet<>();
        List<LogMembership> known = new ArrayList<>();
        for (Server peer : ledger.servers()) {
            ServerRecord ofPeer = peer.storedRecord();
            if (peer == server || !accuses(peer, ofPeer, server, own)) {
                unaware.add(peer.id());
                known.add(ofPeer.membership());
            }
        }
        long listed = server.lines().stream()
                .filter(line -> unaware.contains(line.id()))
                .count();
        boolean mayBootstrap = own.clusterId() == ClusterId.NONE
                && (2 * listed > server.lines().size()
                        || Quorum.ofMembers(server.lines()).isMetBy(unaware));
        return mayBootstrap
                || known.stream()
                        .anyMatch(membership ->
                                !membership.isEmpty() && membership.quorum().isMetBy(unaware));
    }

    /** Whether the record of the peer proves that the server has had a later one than {@code own}. */
    static boolean accuses(Server peer, ServerRecord ofPeer, Server server, ServerRecord own) {
        return ofPeer.condition() != Condition.FENCED
                && !ClusterId.differ(ofPeer.clusterId(), own.clusterId())
                && ofPeer.counters().seenOf(server.id()) > own.counters().announcedTo(peer.id());
    }
}
