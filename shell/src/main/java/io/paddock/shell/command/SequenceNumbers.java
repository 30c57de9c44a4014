package io.paddock.shell.command;

import io.paddock.shell.tree.FetchedZnode;
import io.paddock.shell.tree.ZnodePaths;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * Continues the numbering of sequential znodes below a copy. Otherwise it would start again: a queue would lose its
 * order, and a new holder of a lock would have a smaller number than earlier ones. Only for the thread that runs
 * commands.
 */
final class SequenceNumbers {
    /** Each number needs two operations. A transaction with this many is far below the size limit of servers. */
    private static final int NUMBERS_MAX = 500;

    /** The name of the znodes that use up numbers. */
    static final String PASSING = ".number";

    private static final Pattern NUMBER = Pattern.compile("(?<!\\d)\\d{10}$");

    /** A server needs a few seconds for this many. A larger number is probably a time and not a sequence number. */
    private static final long PASSED_MAX = 100_000;

    private final Invocation call;

    SequenceNumbers(Invocation call) {
        this.call = call;
    }

    /** Raises the numbering below these copies, by path, to that of the source. It is never lowered. */
    void copy(Collection<FetchedZnode> source, Place from, Place to, Map<String, FetchedZnode> copies)
            throws KeeperException, InterruptedException {
        for (FetchedZnode original : source) {
            String path = ZnodePaths.under(to.path(), ZnodePaths.relative(from.path(), original.path()));
            FetchedZnode copy = copies.get(path);
            if (copy != null && !copy.isEphemeral()) {
                use(to.zooKeeper(), path, next(original.stat()) - next(copy.stat()));
            }
        }
    }

    /**
     * If the names of new znodes end with a number, raises the numbering below their parents, so that the next
     * sequential child comes after them.
     */
    void passNew(ZooKeeper zooKeeper, Collection<String> created) throws KeeperException, InterruptedException {
        Map<String, Long> wanted = new TreeMap<>();
        for (String path : created) {
            Matcher number = NUMBER.matcher(path);
            if (number.find()) {
                wanted.merge(ZnodePaths.parent(path), Long.parseLong(number.group()) + 1, Math::max);
            }
        }
        for (Map.Entry<String, Long> parent : wanted.entrySet()) {
            Stat stat = zooKeeper.exists(parent.getKey(), false);
            long missing = stat == null ? 0 : parent.getValue() - next(stat);
            if (missing > PASSED_MAX) {
                call.output()
                        .remark("Sequential znodes below " + parent.getKey() + " do not continue after "
                                + (parent.getValue() - 1) + ": that would take " + missing + " writes");
            } else {
                use(zooKeeper, parent.getKey(), missing);
            }
        }
    }

    /**
     * Returns the number of the next sequential child, which is the number of children ever created. ZooKeeper 3.9.5
     * shows creations and deletions together in cversion.
     */
    private static long next(Stat stat) {
        return ((long) stat.getCversion() + stat.getNumChildren()) / 2;
    }

    /** Each child that is created and deleted uses up a number. */
    private void use(ZooKeeper zooKeeper, String parent, long numbers) throws KeeperException, InterruptedException {
        String child = ZnodePaths.child(parent, PASSING);
        try {
            for (long left = numbers; left > 0; left -= NUMBERS_MAX) {
                List<Op> passing = new ArrayList<>();
                for (long i = Math.min(left, NUMBERS_MAX); i > 0; i--) {
                    passing.add(Op.create(child, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
                    passing.add(Op.delete(child, -1));
                }
                call.output()
                        .progress("Advancing sequence numbers below " + parent + ": " + (numbers - left) + " of "
                                + numbers);
                zooKeeper.multi(passing);
            }
        } finally {
            call.output().endProgress();
        }
    }
}
