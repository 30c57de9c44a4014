package io.paddock.shell.command.znode;

import io.paddock.shell.session.ServerExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * Finds the changes of a subtree that a watch has missed while there was no connection, if the server records changes.
 * Used by one thread.
 */
final class MissedChanges {
    private static final long PAUSE_MS = 100;
    private static final String POSITION = "position=";

    /** A change of a znode. */
    record Change(String kind, String path, long zxid) {
        private static Change parse(String line) {
            String[] parts = line.split(" ", 3);
            return new Change(parts[1], parts[2], Long.decode(parts[0]));
        }
    }

    private final String path;
    /** Everything up to this zxid is known. */
    private long known;
    /** Events up to this zxid repeat changes that were found here. */
    private long found;
    /** The transaction of the last event, and the number of its events so far. */
    private long lastZxid;

    private int eventsOfLast;

    private MissedChanges(String path, long known) {
        this.path = path;
        this.known = known;
    }

    /** Begins when the watch has been set. Returns nothing if the server does not record changes. */
    static Optional<MissedChanges> begin(ZooKeeper zooKeeper, String path)
            throws KeeperException, InterruptedException {
        OptionalLong zxid = ServerExtension.recordedZxid(zooKeeper);
        return zxid.isPresent() ? Optional.of(new MissedChanges(path, zxid.getAsLong())) : Optional.empty();
    }

    /** Records an event of the watch. Returns whether it is new. */
    boolean isNew(long zxid) {
        eventsOfLast = zxid == lastZxid ? eventsOfLast + 1 : 1;
        lastZxid = zxid;
        return zxid > found;
    }

    /** Returns the changes since the last event, or nothing if the server does not have all of them any more. */
    Optional<List<Change>> find(ZooKeeper zooKeeper) throws KeeperException, InterruptedException {
        OptionalLong now = ServerExtension.recordedZxid(zooKeeper);
        List<Change> changes = new ArrayList<>();
        // The connection may have ended between two events of a transaction.
        String place = "0x" + Long.toHexString(Math.max(known, lastZxid - 1));
        boolean isComplete = false;
        while (now.isPresent() && !isComplete) {
            List<String> lines = ServerExtension.changesAfter(zooKeeper, place, path);
            if (!lines.get(0).startsWith(POSITION)) {
                now = OptionalLong.empty();
                continue;
            }
            place = lines.get(0).substring(POSITION.length());
            lines.stream().skip(1).map(Change::parse).forEach(changes::add);
            // A place with a point is within a transaction.
            isComplete = place.indexOf('.') < 0 && Long.decode(place) >= now.getAsLong();
            if (!isComplete && lines.size() == 1) {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            }
        }
        if (now.isEmpty()) {
            known = ServerExtension.recordedZxid(zooKeeper).orElse(known);
            return Optional.empty();
        }
        // Watches have no events for ACLs.
        changes.removeIf(change -> change.kind().equals("aclChanged"));
        long seen = lastZxid > known ? eventsOfLast : 0;
        long repeated = changes.stream()
                .filter(change -> change.zxid() == lastZxid)
                .limit(seen)
                .count();
        known = Long.decode(place);
        found = known;
        return Optional.of(changes.subList((int) repeated, changes.size()));
    }
}
