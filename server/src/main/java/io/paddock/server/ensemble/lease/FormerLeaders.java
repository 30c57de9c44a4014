package io.paddock.server.ensemble.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.server.ensemble.protocol.LeaseRequest.Silence;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Decides when the loss of a leader gives every session a new timeout.
 *
 * <p>The outage that takes a leader away may also silence clients, as when a host or a zone fails. ZooKeeper expires nothing
 * without its leader, elects another after {@code syncLimit}, and then restarts all timeouts. Paddock elects much sooner, and
 * cannot know yet whether the outage is only a hiccup, which must not restart them. So a leader watches the servers that have
 * led before it:
 *
 * <ul>
 *   <li>A session expires only if each of them has reported after the end of its timeout.
 *   <li>If one stays absent for {@code syncLimit}, or its process ends, all timeouts restart once.
 *   <li>After that, or when it has reported steadily for {@code syncLimit}, it is an ordinary follower again.
 * </ul>
 *
 * <p>Each restart takes effect a tick after its cause is known. A process has ended if its port refuses connections, or if
 * it reports that it stops or has restarted. Short outages without time to rejoin look like a long absence, so the direct
 * predecessor stays watched if it returns within three times {@code syncLimit} of its loss. If a former leader returns
 * before {@code syncLimit}, the clocks go on. But if its absence was long enough to disconnect a client that had missed no
 * ping, the clock of that client restarts once, because ZooKeeper's leader would have served it.
 *
 * <p>Only a leader gets reports, so it passes this knowledge to its successor. The successor expires nothing before that, because
 * it watches the sender. A process that ends takes its knowledge along, so each server also remembers whom it has followed:
 *
 * <ul>
 *   <li>If a former leader's process ends, the recent leaders before it count as heard until then, and are watched again.
 *   <li>A leader whose process has seen no other leader uses the memory of its followers.
 * </ul>
 *
 * <p>The first of these two rules leaves out the leaders whose end this server has seen, and those that it lost more than
 * six times {@code syncLimit} ago: a server that is gone for good must not delay the locks at each later crash.
 *
 * <p>The times travel as ages with the session id 0. Followers send their memory with their first reports in a term, with
 * 2<sup>48</sup> added to each server id. A leader of 0.7.0 skips all these ages. So the rule holds whenever the leaders
 * since the outage run a later release, and a process that has followed the lost leader takes part in the election.
 *
 * <p>All this only delays expiries, so it cannot shorten the margin of a lock.
 *
 * <p>Thread-safe. The time is an argument, in ms of a monotonic clock.
 */
public final class FormerLeaders {
    /** Stands for the last former leader whose absence has restarted the timeouts. It never reports. */
    private static final int GONE = -1;

    /**
     * A zone that flaps may not rejoin between short outages, which then look like a long one, while ZooKeeper keeps its leader.
     * So the direct predecessor stays watched if it returns within so many {@code syncLimit}s of its loss. Without this bound, a
     * server that flaps for ever would keep the locks of dead clients for ever.
     */
    private static final int DOUBT_SYNC_LIMITS = 3;

    /**
     * A leader that was lost longer ago than so many {@code syncLimit}s is not watched again. Without this bound, a server that
     * is gone for good would delay the locks after each later crash of a leader.
     */
    private static final int MEMORY_SYNC_LIMITS = 6;

    private final int self;
    private final LeaseRule rule;
    private final LongSupplier longestTickMs;

    /** When each watched server was last heard. After this server's term, it waits here for the successor. */
    @GuardedBy("this")
    private final Map<Integer, Long> watched = new TreeMap<>();

    /** The reports of each server in the last term that this server has led. */
    @GuardedBy("this")
    private final Map<Integer, Reports> reports = new HashMap<>();

    @GuardedBy("this")
    private Optional<Predecessor> followed = Optional.empty();

    /** When each leader before {@link #followed} was lost. {@link #GONE} stands for those whose process has ended. */
    @GuardedBy("this")
    private final Map<Integer, Long> remembered = new TreeMap<>();

    @GuardedBy("this")
    private boolean hasLed;

    /** When the last term of this server began, if its process had seen no leader before. */
    @GuardedBy("this")
    private OptionalLong uninformedSinceMs = OptionalLong.empty();

    /** The leader before the last term that this server has led. */
    @GuardedBy("this")
    private Optional<Predecessor> predecessor = Optional.empty();

    /** @param steadyMs when the reports began that have followed each other without a gap until {@code lastMs} */
    private record Reports(long firstMs, long steadyMs, long lastMs) {}

    private record Predecessor(int server, long term, long heardMs) {}

    /** @param longestTickMs the longest tick of any server */
    public FormerLeaders(int self, LeaseRule rule, LongSupplier longestTickMs) {
        this.self = self;
        this.rule = rule;
        this.longestTickMs = longestTickMs;
    }

    /** Records that this server follows another one. See {@link #startLeading} for the arguments. */
    synchronized void follows(int leader, long term, long leaseMs, long endedTerm, long nowMs) {
        if (followed.filter(former -> former.term() != term).isPresent()) {
            var _ = leave(leaseMs, endedTerm);
        }
        // An election timeout is shorter than a step, and so is the time between two calls.
        followed = Optional.of(new Predecessor(leader, term, nowMs - 2 * rule.stepMs()));
    }

    /**
     * Records that this server has become the leader.
     *
     * @param leaseMs the start of its last lease
     * @param endedTerm the last term whose leader's process is known to have ended
     */
    synchronized void startLeading(long leaseMs, long endedTerm, long nowMs) {
        reports.clear();
        predecessor = leave(leaseMs, endedTerm);
        uninformedSinceMs = hasLed || predecessor.isPresent() ? OptionalLong.empty() : OptionalLong.of(nowMs);
        hasLed = true;
        predecessor.ifPresent(former -> {
            watch(former.server(), former.heardMs());
            if (former.term() <= endedTerm) {
                ended(former.server(), nowMs);
            }
        });
    }

    /** Remembers and returns the leader that this server has followed until now. */
    @GuardedBy("this")
    private Optional<Predecessor> leave(long leaseMs, long endedTerm) {
        Optional<Predecessor> left = followed.map(
                former -> new Predecessor(former.server(), former.term(), Math.max(leaseMs, former.heardMs())));
        followed = Optional.empty();
        left.ifPresent(former -> {
            remembered.remove(former.server());
            remembered.put(former.term() <= endedTerm ? GONE : former.server(), former.heardMs());
        });
        return left;
    }

    /** Returns whom this server has followed before its present leader, which may have seen none of them. */
    synchronized List<Silence> recollection(long nowMs) {
        return remembered.entrySet().stream()
                .map(leader -> Silence.ofFollowed(leader.getKey(), nowMs - leader.getValue()))
                .toList();
    }

    /** Returns what the leader must learn from this server, until {@link #handedOver}. */
    synchronized List<Silence> handover(long nowMs) {
        return watched.entrySet().stream()
                // The successor watches this server anyway, and would take its name for the end of its process.
                .filter(server -> server.getKey() != self)
                .map(server -> Silence.ofServer(server.getKey(), nowMs - server.getValue()))
                .toList();
    }

    /** Returns the notice that this server's process is new, or about to end. */
    Silence endOfProcess() {
        return Silence.ofServer(self, 0);
    }

    /** Records that another leader has got the {@link #handover}. */
    synchronized void handedOver() {
        watched.clear();
    }

    /**
     * Records a report to this leader.
     *
     * @return since when the server was absent, if it is a former leader that returns before {@code syncLimit}
     */
    synchronized OptionalLong reported(int server, List<Silence> silences, long nowMs) {
        Reports before = reports.get(server);
        boolean isSteady = before != null && nowMs - before.lastMs() <= stepMs();
        Reports known = before == null ? new Reports(nowMs, nowMs, nowMs) : before;
        Reports after = new Reports(known.firstMs(), isSteady ? known.steadyMs() : nowMs, nowMs);
        reports.put(server, after);
        // A sender that gets no answer repeats what it knows.
        if (before == null && uninformedSinceMs.isPresent()) {
            recall(silences, uninformedSinceMs.getAsLong(), nowMs);
        }
        for (Silence silence : silences) {
            if (silence.isOfServer() && silence.owner() == server) {
                ended(server, nowMs);
            } else if (silence.isOfServer() && silence.followed().isEmpty() && before == null) {
                takeOver((int) silence.owner(), nowMs - silence.ageMs());
            }
        }
        Long heardMs = watched.remove(server);
        if (heardMs == null) {
            return OptionalLong.empty();
        }
        if (nowMs - heardMs >= rule.syncLimitMs()) {
            watch(GONE, heardMs);
            if (mayStillLeadZooKeeper(server, nowMs)) {
                watch(server, nowMs);
            }
            return OptionalLong.empty();
        }
        if (nowMs - after.steadyMs() < rule.syncLimitMs()) {
            watch(server, nowMs);
        }
        return isSteady ? OptionalLong.empty() : OptionalLong.of(heardMs);
    }

    /** Does what the sender would have done as the leader. If it has followed this server, that was an earlier process. */
    @GuardedBy("this")
    private void recall(List<Silence> silences, long startMs, long nowMs) {
        Map<Integer, Long> told = new TreeMap<>();
        for (Silence silence : silences) {
            silence.followed()
                    .ifPresent(
                            leader -> told.merge(leader == self ? GONE : leader, nowMs - silence.ageMs(), Math::max));
        }
        told.forEach((leader, lostMs) -> remembered.merge(leader, lostMs, Math::max));
        told.entrySet().stream().max(Map.Entry.comparingByValue()).ifPresent(last -> {
            if (last.getKey() == GONE) {
                replaceEnded(last.getValue(), startMs);
            } else {
                takeOver(last.getKey(), last.getValue());
            }
        });
    }

    @GuardedBy("this")
    private boolean mayStillLeadZooKeeper(int server, long nowMs) {
        return predecessor
                .filter(former -> former.server() == server)
                .filter(former -> nowMs - former.heardMs() < DOUBT_SYNC_LIMITS * rule.syncLimitMs())
                .isPresent();
    }

    @GuardedBy("this")
    private void takeOver(int server, long heardMs) {
        Reports own = reports.get(server);
        if (own == null) {
            watch(server, heardMs);
        } else if (own.firstMs() - heardMs >= rule.syncLimitMs()) {
            watch(GONE, heardMs);
        } else {
            watch(server, own.lastMs());
        }
    }

    @GuardedBy("this")
    private void ended(int server, long atMs) {
        remembered.remove(server);
        Long heardMs = watched.remove(server);
        if (heardMs != null) {
            replaceEnded(heardMs, atMs);
        }
    }

    /**
     * ZooKeeper does not wait for a leader whose process has ended, and may have replaced it long before. But it may still have
     * an earlier one, which that process was watching.
     */
    @GuardedBy("this")
    private void replaceEnded(long heardMs, long atMs) {
        watch(GONE, Math.min(heardMs, atMs - rule.syncLimitMs()));
        for (Map.Entry<Integer, Long> leader : remembered.entrySet()) {
            long lostMs = leader.getValue();
            if (leader.getKey() != GONE && atMs - lostMs < MEMORY_SYNC_LIMITS * rule.syncLimitMs()) {
                takeOver(leader.getKey(), Math.max(heardMs, lostMs));
            }
        }
    }

    @GuardedBy("this")
    private void watch(int server, long heardMs) {
        watched.merge(server, heardMs, Math::max);
    }

    /**
     * Returns the earliest start of a timeout that would otherwise end at {@code endMs}. It is in the future while a former
     * leader may still return, and is withdrawn if it does.
     */
    synchronized long restartMs(long endMs) {
        long restartMs = Long.MIN_VALUE;
        for (Map.Entry<Integer, Long> server : watched.entrySet()) {
            if (server.getValue() < endMs) {
                // The step covers the time between the last report and the outage, and ZooKeeper's election.
                restartMs = Math.max(restartMs, server.getValue() + rule.syncLimitMs() + stepMs());
            }
        }
        return restartMs;
    }

    private long stepMs() {
        return rule.withTick(longestTickMs.getAsLong()).stepMs();
    }
}
