package io.paddock.cluster.faults.stall;

import io.paddock.cluster.faults.locks.Contender;
import io.paddock.cluster.faults.locks.CuratorLocks;
import io.paddock.cluster.faults.locks.HolderChange;
import io.paddock.cluster.faults.locks.Journal;
import io.paddock.cluster.faults.locks.Journal.Notice;
import io.paddock.cluster.faults.locks.KazooLocks;
import io.paddock.cluster.faults.locks.LockLibrary;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * The locks of one stall, each with a holder and a waiter at the sound servers. Each library has two holders that know only the
 * sick server, one that begins there and knows all, and one at a sound server. Owned by one thread; used once.
 */
final class LockContests implements AutoCloseable {
    private static final int SHORT_TICKS = 2;

    /** Clients with such sessions stay connected to a follower whose leader falls silent. */
    private static final int LONG_TICKS = 5;

    private static final int WAITER_TICKS = 20;
    private static final String SOUND_HOLDER = "sound-holder";

    private final Cast cast;
    private final StalledEnsemble ensemble;
    private final StallLimits limits;
    private final List<LockLibrary> libraries = new ArrayList<>();
    private final List<Contest> contests = new ArrayList<>();

    private record Contest(LockLibrary library, Contender holder, Contender waiter) {
        Journal journal() {
            return library.journal();
        }

        boolean hasAcquired(Contender contender) {
            journal().checkComplete();
            return journal().count(contender, Notice.ACQUIRED) > 0;
        }

        boolean isOpen() {
            return !journal().isConnected(holder) && !hasAcquired(waiter);
        }
    }

    LockContests(Cast cast, StalledEnsemble ensemble, StallLimits limits) {
        this.cast = cast;
        this.ensemble = ensemble;
        this.limits = limits;
    }

    /** Returns when each lock has its holder and its waiter. */
    void begin(ZooKeeper observer) throws IOException, InterruptedException {
        libraries.add(new CuratorLocks());
        if (ensemble.hasKazoo()) {
            libraries.add(KazooLocks.launch());
        }
        // The sessions of an earlier stall may still hold their locks.
        String root = "/stall-locks/" + System.nanoTime();
        libraries.forEach(library -> plan(library, root + "/" + library.name()));
        Deadline deadline = limits.nextStep();
        for (Contest contest : contests) {
            contest.library().start(contest.holder());
        }
        for (Contest contest : contests) {
            deadline.await(contest.holder() + " gets its lock", () -> contest.hasAcquired(contest.holder()));
            contest.library().start(contest.waiter());
        }
        for (Contest contest : contests) {
            deadline.await(
                    contest.waiter() + " waits for its lock",
                    () -> hasWaiter(observer, contest.waiter().path()) || contest.hasAcquired(contest.waiter()));
        }
    }

    private void plan(LockLibrary library, String root) {
        String sick = connectString(Stream.of(cast.sick()));
        String all = connectString(
                Stream.concat(Stream.of(cast.sick()), ensemble.ids().stream()).distinct());
        add(library, root, "short-holder", sick, limits.ticks(SHORT_TICKS));
        add(library, root, "long-holder", sick, limits.ticks(LONG_TICKS));
        add(library, root, "moving-holder", all, limits.ticks(SHORT_TICKS));
        if (cast.hasQuorum()) {
            add(library, root, SOUND_HOLDER, connectString(cast.sound().stream().limit(1)), lasting(LONG_TICKS));
        }
    }

    private void add(LockLibrary library, String root, String name, String connectString, Duration session) {
        String path = root + "/" + name;
        String sound = connectString(Stream.concat(cast.sound().stream(), cast.absent().stream()));
        contests.add(new Contest(
                library,
                new Contender(name, connectString, session, path),
                new Contender("waiter-for-" + name, sound, lasting(WAITER_TICKS), path)));
    }

    private Duration lasting(int ticks) {
        return Collections.max(List.of(limits.ticks(ticks), limits.lastingSession()));
    }

    private String connectString(Stream<Integer> ids) {
        return ids.map(id -> ensemble.server(id).connectString()).collect(Collectors.joining(","));
    }

    private static boolean hasWaiter(ZooKeeper observer, String path) throws InterruptedException {
        try {
            return observer.getChildren(path, false).size() > 1;
        } catch (KeeperException notYet) {
            return false;
        }
    }

    /**
     * Waits until each holder whose session is at most half this time is connected, or has lost its lock to the waiter. So a
     * slow machine does not end a stall just before the interesting moment. Gives up after the longest pause.
     */
    void awaitHolderChanges(Duration stalled) throws InterruptedException {
        Deadline deadline = Deadline.in(limits.pause());
        for (Contest contest : contests) {
            while (contest.holder().session().multipliedBy(2).compareTo(stalled) <= 0
                    && contest.isOpen()
                    && !deadline.hasPassed()) {
                Deadline.pause();
            }
        }
    }

    /** Ends the sessions, and adds a description of each broken promise to the list. */
    LockResult end(List<String> violations) throws IOException {
        long endNanos = System.nanoTime();
        long soundDisconnections = 0;
        for (Contest contest : contests) {
            if (contest.holder().name().equals(SOUND_HOLDER)) {
                soundDisconnections += contest.journal().count(contest.holder(), Notice.SUSPENDED);
                if (contest.hasAcquired(contest.waiter())
                        || contest.journal().count(contest.holder(), Notice.LOST) > 0) {
                    violations.add("sessions: " + contest.library().name() + "'s holder at sound server "
                            + cast.sound().get(0) + " lost its lock");
                }
            }
        }
        close();
        List<HolderChange> changes = new ArrayList<>();
        for (Contest contest : contests) {
            contest.journal().checkComplete();
            HolderChange.find(contest.library().name(), contest.journal(), contest.holder(), contest.waiter(), endNanos)
                    .ifPresent(changes::add);
        }
        changes.stream()
                .filter(HolderChange::isViolation)
                .forEach(change -> violations.add("locks: " + change.overlapText()));
        return new LockResult(changes, soundDisconnections);
    }

    @Override
    public void close() throws IOException {
        for (LockLibrary library : libraries) {
            library.close();
        }
    }
}
