package io.paddock.shell.command.znode;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.Stat;

/**
 * The last change of each watched znode, as events and scans have shown it. A scan that finds another one has found a
 * missed change. Guarded by its own lock; the client's event thread adds to it.
 */
final class KnownZnodes {
    /** The worst loss since the last scan. */
    enum Gap {
        NONE,
        CONNECTION,
        /** Another ensemble may be behind the address now, with the same zxids. */
        SESSION
    }

    /**
     * The result of a scan.
     *
     * @param lockedOut a znode that the session's credentials have opened before, and open no longer
     */
    record Findings(boolean hasMissedChange, Optional<String> lockedOut) {}

    /** Events have no time, and before ZooKeeper 3.9 no zxid either. */
    private static final long UNKNOWN = WatchedEvent.NO_ZXID;

    private record Version(long zxid, long timeMs, boolean needsCredentials) {
        boolean isStill(Version read, Gap gap) {
            if (timeMs != UNKNOWN) {
                return zxid == read.zxid && timeMs == read.timeMs;
            }
            return zxid == UNKNOWN ? gap == Gap.NONE : zxid == read.zxid && gap != Gap.SESSION;
        }
    }

    private final boolean isRecursive;

    @GuardedBy("this")
    private final Map<String, Version> versions = new HashMap<>();

    /** The znodes with events since the running scan began. It may have read them earlier, so the next one decides. */
    @GuardedBy("this")
    private Optional<Set<String>> overtaken = Optional.empty();

    KnownZnodes(boolean isRecursive) {
        this.isRecursive = isRecursive;
    }

    synchronized void changed(WatchedEvent event) {
        String path = event.getPath();
        overtaken.ifPresent(paths -> paths.add(path));
        Version before = versions.remove(path);
        if (event.getType() != EventType.NodeDeleted) {
            versions.put(path, new Version(event.getZxid(), UNKNOWN, before != null && before.needsCredentials));
        }
    }

    synchronized void beginScan() {
        overtaken = Optional.of(new HashSet<>());
    }

    /**
     * Compares and records what a scan has read. Events precede the replies that show their changes.
     *
     * @param closed the roots of the subtrees that it was not allowed to read, whose znodes keep their last versions
     */
    synchronized Findings endScan(Map<String, FetchedZnode> read, Set<String> closed, Gap gap) {
        Set<String> paths = new TreeSet<>(versions.keySet());
        paths.addAll(read.keySet());
        paths.removeAll(overtaken.orElseThrow());
        overtaken = Optional.empty();
        boolean hasMissedChange = false;
        Optional<String> lockedOut = Optional.empty();
        for (String path : paths) {
            Version before = versions.get(path);
            FetchedZnode znode = read.get(path);
            if (znode != null) {
                Version now = versionOf(znode);
                hasMissedChange |= before == null || !before.isStill(now, gap);
                versions.put(path, now);
            } else if (ZnodePaths.innermost(closed, path).isEmpty()) {
                hasMissedChange = true;
                versions.remove(path);
            } else if (lockedOut.isEmpty() && closed.contains(path) && before != null && before.needsCredentials) {
                lockedOut = Optional.of(path);
            }
        }
        return new Findings(hasMissedChange, lockedOut);
    }

    /** A recursive watch has no events for lists of children. */
    private Version versionOf(FetchedZnode znode) {
        Stat stat = znode.stat();
        boolean isPublic = znode.acl().stream()
                .anyMatch(entry -> entry.getId().equals(ZooDefs.Ids.ANYONE_ID_UNSAFE)
                        && (entry.getPerms() & ZooDefs.Perms.READ) != 0);
        long zxid = isRecursive ? stat.getMzxid() : Math.max(stat.getMzxid(), stat.getPzxid());
        return new Version(zxid, stat.getMtime(), !isPublic);
    }
}
