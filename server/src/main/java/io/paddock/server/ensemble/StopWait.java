package io.paddock.server.ensemble;

import io.paddock.quorum.Voters;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import io.paddock.server.config.EnsembleSettings;
import io.paddock.server.ensemble.peer.PeerChannel;
import io.paddock.server.ensemble.peer.PeerStatuses;
import io.paddock.server.ensemble.protocol.Presence.Intent;
import io.paddock.server.ensemble.replica.Leadership;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays a stop until the other servers have a quorum without this one. A StatefulSet knows nothing of quorums: it deletes
 * all surplus pods at once, and a healthy pod while another is down. So the server waits until a majority has caught up
 * under another leader, and no membership change is in progress.
 *
 * <p>A stop and a membership change are both announced before servers are counted, so if two happen at once, one sees the
 * other. A killed server does not wait. A stopping server gives up after its timeout; with {@code
 * paddock.stopKeepsQuorum}, it does so only if all voters that serve are stopping. It does not remove itself from the
 * membership, because it cannot distinguish a restart from a removal.
 *
 * <p>The thread that stops the server calls {@link #await}. Any thread may call {@link #intent}.
 */
final class StopWait {
    /*
     * Several servers may be asked to stop at once. Each first shows that it is LEAVING, and then counts the servers
     * that are not. Of two servers, at least one therefore sees the other. It goes back to WAITING for a random time.
     */

    private static final Logger LOG = LoggerFactory.getLogger(StopWait.class);
    private static final long PAUSE_MS_MIN = 100;
    private static final long PAUSE_MS_MAX = 600;
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final int self;
    private final int waitSeconds;
    private final boolean keepsQuorum;
    private final RaftNode raft;
    private final Leadership leadership;
    private final PeerChannel peers;
    private volatile Intent intent = Intent.STAYING;

    StopWait(int self, EnsembleSettings settings, RaftNode raft, Leadership leadership, PeerChannel peers) {
        this.self = self;
        this.waitSeconds = settings.stopWaitSeconds();
        this.keepsQuorum = settings.stopKeepsQuorum();
        this.raft = raft;
        this.leadership = leadership;
        this.peers = peers;
    }

    /** Returns how far this server is on its way to a stop. */
    Intent intent() {
        return intent;
    }

    /** Returns when this server may stop, or has waited for as long as it may. Runs {@code whileNeeded} in each round. */
    void await(Runnable whileNeeded) throws InterruptedException {
        long beginNanos = System.nanoTime();
        long countsFromNanos = beginNanos;
        String logged = "";
        intent = Intent.WAITING;
        raft.dropPriority();
        Optional<String> obstacle = waitSeconds == 0 ? Optional.empty() : tryToLeave();
        while (obstacle.isPresent()) {
            whileNeeded.run();
            if (keepsQuorum && ask(peers.others()).hasStayingVoter(RaftMember.votes(raft.members()))) {
                countsFromNanos = System.nanoTime();
            }
            long waitedNanos = System.nanoTime() - beginNanos;
            if (System.nanoTime() - countsFromNanos >= TimeUnit.SECONDS.toNanos(waitSeconds)) {
                LOG.warn(
                        "this server stops although the ensemble may lose its quorum, because it has waited for {} s: {}"
                                + ". Unless you are stopping the whole ensemble, start the missing servers",
                        waitSeconds,
                        obstacle.get());
                break;
            }
            if (waitedNanos >= QUIET_NANOS && !obstacle.get().equals(logged)) {
                logged = obstacle.get();
                String time = keepsQuorum ? "while other voters stay," : "for up to " + waitSeconds + " s";
                LOG.info("this server delays its stop {} to keep the quorum: {}", time, logged);
            }
            TimeUnit.MILLISECONDS.sleep(ThreadLocalRandom.current().nextLong(PAUSE_MS_MIN, PAUSE_MS_MAX));
            obstacle = tryToLeave();
        }
        intent = Intent.LEAVING;
    }

    /** Returns why this server must stay. */
    private Optional<String> tryToLeave() {
        Voters voters = RaftMember.votes(raft.members());
        if (!raft.isRunning() || voters.ids().equals(Set.of(self))) {
            return Optional.empty();
        }
        StopCheck check = ask(peers.others());
        if (leadership.role() == Leadership.ServingRole.LEADING) {
            return Optional.of(giveUpLeadership(check, voters));
        }
        if (leadership.role() == Leadership.ServingRole.ALONE && isUseless(check, voters)) {
            return Optional.empty();
        }
        return check.obstacle().or(() -> {
            intent = Intent.LEAVING;
            // A silent server would prolong the time in which the others count this one as gone.
            Optional<String> obstacle = ask(check.others().keySet()).obstacle();
            intent = obstacle.isPresent() ? Intent.WAITING : Intent.LEAVING;
            return obstacle;
        });
    }

    /** A server that is being removed may still count for the change, as long as its newest members are not committed. */
    private boolean isUseless(StopCheck check, Voters voters) {
        return check.lacksQuorumAnyway(voters)
                || (!voters.ids().contains(self) && raft.settledMembers().isPresent());
    }

    /** A leader that stays can apply the next list of servers, which one that is stopping may never get. */
    private String giveUpLeadership(StopCheck check, Voters voters) {
        Optional<String> shortage = check.shortage(voters, raft.term());
        Optional<Integer> heir = check.heir(voters, raft.term())
                .filter(server ->
                        shortage.isEmpty() || check.others().get(server).intent() == Intent.STAYING);
        if (heir.isPresent()
                && raft.transferLeadership(heir.get()).toCompletableFuture().join()) {
            LOG.info("transferred the leadership to server {}", heir.get());
        }
        return shortage.orElse("it is transferring the leadership");
    }

    private StopCheck ask(Set<Integer> servers) {
        return new StopCheck(self, PeerStatuses.of(servers, peers::status).join());
    }
}
