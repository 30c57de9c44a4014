package io.paddock.server.ensemble.reconfig;

import io.paddock.raft.MembersOutcome;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import io.paddock.server.config.EnsembleText;
import io.paddock.server.ensemble.address.ServerAddress;
import io.paddock.server.process.SingleFlight;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the addresses at which the members answer to the log, as a membership change that keeps all votes.
 *
 * <p>The timer calls {@link #run} on the leader, and the executor does the work.
 */
public final class MemberMoves {
    private static final Logger LOG = LoggerFactory.getLogger(MemberMoves.class);

    private final MemberAddresses addresses;
    private final ConfigNode config;
    private final EnsembleMirror mirror;
    private final ExecutorService worker;
    private final SingleFlight moving = new SingleFlight();

    public MemberMoves(MemberAddresses addresses, ConfigNode config, EnsembleMirror mirror, ExecutorService worker) {
        this.addresses = addresses;
        this.config = config;
        this.mirror = mirror;
        this.worker = worker;
    }

    /** Returns whether the log has the addresses or cannot have them, and otherwise begins to write them. */
    public boolean run(RaftNode raft, ReconfigCoordinator changes) {
        if (!addresses.areInLog().getAsBoolean()) {
            return true;
        }
        Optional<List<RaftMember>> settled = raft.settledMembers();
        if (settled.isEmpty() || changes.isBusy()) {
            return false;
        }
        EnsembleText stored = config.read().ensemble();
        List<RaftMember> logged = settled.get();
        List<RaftMember> wanted = logged.stream()
                .map(member -> addresses.forLog(member, stored.lineOf(member.id())))
                .toList();
        if (!wanted.equals(logged)) {
            moving.runIn(worker, () -> move(logged, wanted, changes));
        }
        return wanted.equals(logged);
    }

    private void move(List<RaftMember> logged, List<RaftMember> wanted, ReconfigCoordinator changes) {
        try {
            MembersOutcome outcome = changes.move(logged, wanted);
            if (outcome != MembersOutcome.CHANGED) {
                LOG.debug("the new addresses are not in the log yet: {}", outcome);
                return;
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return;
        }
        for (int i = 0; i < logged.size(); i++) {
            ServerAddress before = ServerAddress.of(logged.get(i));
            ServerAddress after = ServerAddress.of(wanted.get(i));
            if (!after.equals(before)) {
                LOG.info("server {} has moved from {} to {}", logged.get(i).id(), before, after);
                mirror.writeSoon();
            }
        }
    }
}
