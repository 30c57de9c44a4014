package io.paddock.shell.command.znode;

import io.paddock.provision.tree.FetchedZnode;
import io.paddock.shell.command.znode.KnownZnodes.Gap;
import io.paddock.shell.outcome.KeeperFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.Output;
import io.paddock.shell.session.Detail;
import io.paddock.shell.session.SubtreeReader;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.ZooKeeper;

/**
 * Reads the watched znodes to find the changes that had no event. No server repeats the events of a persistent watch
 * after a lost connection. Neither does it send those of a znode that the client may not read, or one for the ACL that
 * closes it. Owned by the thread that runs commands, except for {@link #changed}.
 */
final class WatchScan {
    /** Each znode takes two requests, and a whole fleet may watch the same tree. */
    private static final int ZNODES_PER_CHECK = 50;

    private static final int NAMES_PER_CHECK = 1_000;

    private final String root;
    private final boolean isRecursive;
    private final Output output;
    private final KnownZnodes known;
    private Set<String> closed = Set.of();
    private long checksToSkip;

    WatchScan(String root, boolean isRecursive, Output output) {
        this.root = root;
        this.isRecursive = isRecursive;
        this.output = output;
        this.known = new KnownZnodes(isRecursive);
    }

    /** Records an event. The client's event thread. */
    void changed(WatchedEvent event) {
        known.changed(event);
    }

    /** Returns whether a change was missed. Fails if the session's credentials no longer open the znodes. */
    boolean findsMissedChange(ZooKeeper zooKeeper, Gap gap) throws KeeperException, InterruptedException {
        try {
            if (gap == Gap.NONE && checksToSkip > 0) {
                checksToSkip--;
                zooKeeper.exists(root, false);
                return false;
            }
            return scan(zooKeeper, gap);
        } catch (KeeperException.NoAuthException denied) {
            throw lockedOut(root);
        }
    }

    private boolean scan(ZooKeeper zooKeeper, Gap gap) throws KeeperException, InterruptedException {
        Set<String> closedNow = new TreeSet<>();
        known.beginScan();
        Detail detail = isRecursive ? Detail.ACL : Detail.STAT;
        Map<String, FetchedZnode> read = new SubtreeReader(zooKeeper, detail, any -> true, count -> {})
                .withoutPages()
                .toDepth(isRecursive ? Integer.MAX_VALUE : 0)
                .skipping(path -> !path.equals(root) && closedNow.add(path))
                .readSubtrees(List.of(root));
        KnownZnodes.Findings findings = known.endScan(read, closedNow, gap);
        if (findings.lockedOut().isPresent()) {
            throw lockedOut(findings.lockedOut().get());
        }
        warnOf(closedNow.stream().filter(path -> !closed.contains(path)).toList());
        closed = closedNow;
        long names = read.values().stream()
                .mapToLong(znode -> znode.stat().getNumChildren())
                .sum();
        checksToSkip = checksBetweenScans(read.size(), names);
        return findings.hasMissedChange();
    }

    /** Bounds the load: a tree with more znodes to read, or more names in their lists, is scanned less often. */
    static long checksBetweenScans(long znodes, long names) {
        return Math.max(znodes / ZNODES_PER_CHECK, names / NAMES_PER_CHECK);
    }

    private void warnOf(List<String> paths) {
        if (!paths.isEmpty()) {
            output.remark("Warning: the watch may not read " + paths.get(0)
                    + (paths.size() > 1 ? " and " + (paths.size() - 1) + " more" : "")
                    + ", so changes there cause no run");
        }
    }

    private static ShellFailure lockedOut(String path) {
        ShellFailure denied = KeeperFailures.of(KeeperException.create(KeeperException.Code.NOAUTH, path));
        return denied.withMessage(denied.getMessage() + System.lineSeparator()
                + "The watch would miss its changes. Start it with credentials that may read this znode.");
    }
}
