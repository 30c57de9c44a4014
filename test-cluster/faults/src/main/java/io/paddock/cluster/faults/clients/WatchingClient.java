package io.paddock.cluster.faults.clients;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.cluster.faults.check.Event;
import io.paddock.cluster.faults.check.Seen;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.data.Stat;

/**
 * Follows all registers: with a one-shot watch on each, which it sets again after every event, and with one persistent
 * recursive watch. Guarded by its own lock.
 */
public final class WatchingClient implements AutoCloseable {
    private final OfficialClient oneShot;
    private final OfficialClient persistent;

    @GuardedBy("this")
    private final Map<String, Integer> versions = new HashMap<>();

    /** The registers with a one-shot watch that has not fired since the read of {@link #versions}. */
    @GuardedBy("this")
    private final Set<String> watched = new HashSet<>();

    @GuardedBy("this")
    private boolean checksReconnects;

    @GuardedBy("this")
    private final List<Event> events = new ArrayList<>();

    @GuardedBy("this")
    private final List<String> problems = new ArrayList<>();

    @GuardedBy("this")
    private int connection;

    @GuardedBy("this")
    private boolean hasExpired;

    /** The connection on which the persistent watch must get the events of all later changes. */
    @GuardedBy("this")
    private int settledConnection = -1;

    @GuardedBy("this")
    private boolean isClosed;

    private WatchingClient(OfficialClient oneShot, OfficialClient persistent) {
        this.oneShot = oneShot;
        this.persistent = persistent;
    }

    /** Connects and sets the watches. */
    public static WatchingClient start(String connectString, int timeoutMs)
            throws IOException, InterruptedException, KeeperException {
        WatchingClient client = new WatchingClient(
                OfficialClient.connect(connectString, timeoutMs), OfficialClient.connect(connectString, timeoutMs));
        try {
            client.persistent.zookeeper().addWatch(Registers.ROOT, client::receive, AddWatchMode.PERSISTENT_RECURSIVE);
        } catch (KeeperException failed) {
            client.close();
            throw failed;
        }
        Registers.all().forEach(path -> client.follow(path, false));
        return client;
    }

    /**
     * From now on, compares the registers with the events after each reconnect. Otherwise the next change of a register
     * hides an event that was lost.
     */
    public synchronized void checkReconnects() {
        checksReconnects = true;
    }

    /** Reads a register and sets a one-shot watch on it. */
    private void follow(String path, boolean isAfterEvent) {
        oneShot.zookeeper()
                .getData(
                        path,
                        event -> notified(path, event),
                        (rc, asked, _, data, stat) -> read(path, isAfterEvent, Code.get(rc), stat),
                        null);
    }

    private synchronized void notified(String path, WatchedEvent event) {
        if (event.getType() != EventType.None) {
            watched.remove(path);
            follow(path, true);
        } else if (checksReconnects && event.getState() == KeeperState.SyncConnected) {
            oneShot.zookeeper().exists(path, false, (rc, asked, _, stat) -> compare(path, Code.get(rc), stat), null);
        }
    }

    /** An event precedes each reply that shows its change, and the client delivers both in that order. */
    private synchronized void compare(String path, Code code, Stat stat) {
        Integer known = versions.get(path);
        if (!isClosed && code == Code.OK && watched.contains(path) && known != null && known < stat.getVersion()) {
            problems.add("after a reconnect, a one-shot watch got no event for " + path + ": it was set at version "
                    + known + ", and the client read version " + stat.getVersion());
        }
    }

    private synchronized void read(String path, boolean isAfterEvent, Code code, Stat stat) {
        if (isClosed) {
            return;
        }
        switch (code) {
            case CONNECTIONLOSS -> follow(path, isAfterEvent);
            case OK -> {
                watched.add(path);
                Integer before = versions.put(path, stat.getVersion());
                if (isAfterEvent && before != null && before >= stat.getVersion()) {
                    problems.add("a watch fired without a change: " + path + " had version " + before + " and then "
                            + stat.getVersion());
                }
            }
            case SESSIONEXPIRED -> hasExpired = true;
            default -> problems.add("a client that watches got an unexpected error: " + code);
        }
    }

    private synchronized void receive(WatchedEvent event) {
        if (event.getType() == EventType.NodeDataChanged) {
            events.add(new Event(connection, event.getPath(), event.getZxid()));
        } else if (event.getState() == KeeperState.Disconnected) {
            connection++;
        }
    }

    /** Waits until the persistent watch is set on a server. Events of changes after this call must arrive. */
    public void settle(Deadline deadline) throws InterruptedException {
        deadline.await("a client with a persistent watch reads", () -> {
            int before = connection();
            try {
                persistent.zookeeper().exists(Registers.ROOT, false);
            } catch (KeeperException lost) {
                return false;
            }
            synchronized (this) {
                settledConnection = before;
                return connection == before;
            }
        });
    }

    private synchronized int connection() {
        return connection;
    }

    /** Returns a description of each register whose newest state the one-shot watches have not reported. */
    public synchronized List<String> missing(List<Seen> newest) {
        List<String> missing = new ArrayList<>();
        for (Seen seen : newest) {
            Integer version = versions.get(seen.path());
            if (version == null || version < seen.version()) {
                missing.add("a one-shot watch got no event for " + seen + ": the client knows version " + version);
            }
        }
        return missing;
    }

    /**
     * Returns a description of each state that the persistent watch has not reported, if its client has kept the
     * connection since {@link #settle}. ZooKeeper does not repeat such events after a reconnect.
     */
    public synchronized List<String> missingPersistent(List<Seen> newest) {
        if (connection != settledConnection) {
            return List.of();
        }
        Set<String> reported =
                events.stream().map(event -> event.path() + " " + event.zxid()).collect(Collectors.toSet());
        return newest.stream()
                .filter(seen -> !reported.contains(seen.path() + " " + seen.zxid()))
                .map(seen -> "a persistent watch got no event for " + seen)
                .toList();
    }

    /** Returns all events of the persistent watch. */
    public synchronized List<Event> events() {
        return List.copyOf(events);
    }

    /** Describes the loss of the session, which is no fault of the watches. */
    public synchronized List<String> sessionProblems() {
        return hasExpired ? List.of("the session of a client that watches expired") : List.of();
    }

    /** Returns a description of each wrong event and unexpected error. */
    public synchronized List<String> problems() {
        return List.copyOf(problems);
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        oneShot.close();
        persistent.close();
    }
}
