package io.paddock.server.ensemble.reconfig;

import io.paddock.command.Command;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.EnsembleText;
import io.paddock.server.request.write.ServerRequester;
import io.paddock.server.request.write.WriteBatcher;
import io.paddock.session.Owner;
import io.paddock.tree.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates {@code /zookeeper/config} to match Raft's members. The leader writes it in a new ensemble, if the server that
 * requested a change did not finish it, and after a client has written something else. Called by the timer on the
 * leader.
 */
public final class EnsembleMirror {

    private static final Logger LOG = LoggerFactory.getLogger(EnsembleMirror.class);
    /** The server that requested a change normally writes it. The leader waits this long before it does so. */
    private static final long WAIT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final ConfigNode config;
    private final MemberAddresses addresses;
    private final AbsentObservers absent;
    private final WriteBatcher batcher;
    private final Owner self;
    private Optional<List<RaftMember>> differing = Optional.empty();
    private long differingNanos;
    private long term;
    private final AtomicBoolean isExpected = new AtomicBoolean();

    /**
     * @param addresses the current addresses of the members
     *
     * @param self this server, as the requester of its own writes
     */
    public EnsembleMirror(
            ConfigNode config, MemberAddresses addresses, AbsentObservers absent, WriteBatcher batcher, Owner self) {
        this.absent = absent;
        this.addresses = addresses;
        this.config = config;
        this.batcher = batcher;
        this.self = self;
    }

    /** Notes that the leader has changed the members by itself, so that no other server writes the znode. Any thread. */
    void writeSoon() {
        isExpected.set(true);
    }

    /** Checks the znode, and writes it if necessary. Returns whether it was right and had no absent observer. */
    public boolean run(RaftNode raft, ReconfigCoordinator changes) {
        if (raft.term() != term) {
            // Another server may have been the leader in between.
            term = raft.term();
            differing = Optional.empty();
        }
        Optional<List<RaftMember>> settled = raft.settledMembers();
        if (settled.isEmpty() || changes.isBusy()) {
            return false;
        }
        EnsembleText stored = config.read().ensemble();
        List<RaftMember> members = addresses.current(settled.get());
        List<EnsembleMember> wanted = new ArrayList<>();
        members.forEach(member -> wanted.add(addresses.line(member, stored.lineOf(member.id()))));
        wanted.addAll(absent.in(stored, members));
        wanted.sort(Comparator.comparingInt(EnsembleMember::id));
        if (wanted.equals(stored.members())) {
            differing = Optional.empty();
            isExpected.set(false);
        } else if (differsForLong(members, stored.members().isEmpty())) {
            String lines = new EnsembleText(wanted, 0).lines();
            LOG.info("writing the members to /zookeeper/config: {}", lines.replace('\n', ' '));
            batcher.add(ServerRequester.write(
                    self,
                    new Command.SetEnsemble(Bytes.of(lines.getBytes(StandardCharsets.UTF_8))),
                    outcome -> LOG.debug("result of writing the members to /zookeeper/config: {}", outcome.error())));
        }
        return differing.isEmpty() && wanted.size() == members.size();
    }

    /** The configuration of a new ensemble is written at once, but only once. */
    private boolean differsForLong(List<RaftMember> members, boolean isNew) {
        long now = System.nanoTime();
        boolean hasChanged = !differing.equals(Optional.of(members));
        boolean isDue = isExpected.getAndSet(false) || (hasChanged ? isNew : now - differingNanos > WAIT_TIMEOUT_NANOS);
        if (hasChanged || isDue) {
            differing = Optional.of(members);
            differingNanos = now;
        }
        return isDue;
    }
}
