package io.paddock.server.ensemble;

import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.command.EnsembleFormat;
import io.paddock.machine.CoordinationMachine;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.peer.PeerChannel;
import io.paddock.server.ensemble.peer.PeerStatuses;
import io.paddock.server.ensemble.protocol.Release;
import io.paddock.server.ensemble.replica.FormatAgreement;
import io.paddock.server.request.write.EntryClock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entry that a new leader puts into the log before it takes writes. It has the cluster ID, if the state lacks one. It
 * also raises the format: to the newest one for a new ensemble, and otherwise to the oldest one that this release writes.
 * So no request of a client is applied in an older format, and the rest of the server need not ask for it.
 *
 * <p>The entry does not pass the batcher, so it is never sent again in a later term. If it is lost, so is the leadership,
 * and the next leader decides anew.
 *
 * @param clock the time of the log
 */
record FirstEntry(RaftNode raft, PeerChannel peers, EntryClock clock) {

    private static final Logger LOG = LoggerFactory.getLogger(FirstEntry.class);

    /**
     * Submits the entry if there is anything to do. The role thread, after all earlier entries are applied.
     *
     * @param state the state of this server
     * @param further other batches that must come before any write
     */
    void submit(int self, CoordinationMachine state, List<byte[]> further) {
        List<byte[]> batches = new ArrayList<>(further);
        int wanted = FormatAgreement.isNew(state) && othersKnowFormat(self)
                ? EnsembleFormat.CURRENT
                : EnsembleFormat.OLDEST_WRITTEN;
        if (state.format() < wanted && state.position().zxid() > 0) {
            LOG.info("raising the format of the ensemble from {} to {}", state.format(), wanted);
        }
        for (int format = state.format() + 1; format <= wanted; format++) {
            batches.add(ControlCodec.encode(new ControlRecord.RequestFormat(format)));
            batches.add(ControlCodec.encode(new ControlRecord.SetFormat(format)));
        }
        long clusterId = peers.clusterId();
        if (!ClusterId.isNamed(clusterId)) {
            batches.add(ControlCodec.encode(new ControlRecord.SetClusterId(
                    ClusterId.after(clusterId, ThreadLocalRandom.current().nextLong()))));
        } else if (clusterId > state.metadata().clusterId()) {
            batches.add(ControlCodec.encode(new ControlRecord.SetClusterId(clusterId)));
        }
        if (!batches.isEmpty()) {
            raft.submit(clock.stamp(batches), outcome -> LOG.debug("the first entry of this leader: {}", outcome));
        }
    }

    /** A new ensemble does not wait for a member that is down. If that one has an earlier release, it must exit later. */
    private boolean othersKnowFormat(int self) {
        List<Integer> others = raft.members().stream()
                .map(RaftMember::id)
                .filter(id -> id != self)
                .toList();
        return PeerStatuses.of(others, peers::status).join().values().stream()
                .allMatch(status ->
                        status.release().filter(Release::knowsCurrentFormat).isPresent());
    }
}
