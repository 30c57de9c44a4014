package io.paddock.shell.command.znode;

import io.paddock.clients.LockQueue;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.OtherSession;
import io.paddock.shell.session.Parents;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * A contender in the queue below a path, whose first member holds the lock or is the leader.
 *
 * <p>ZooKeeper's recipe: an ephemeral sequential znode, and a watch on its predecessor. The name has the format of
 * Curator's mutex and leader selector ({@code _c_<uuid>-lock-<number>}), so that programs with Curator can join the
 * same queue. Its unique part helps to find the znode if the connection was lost before the reply arrived. Not
 * thread-safe.
 */
final class Contender {
    private static final long LOOK_MS = 1_000;
    private static final int ATTEMPTS_MAX = 10;

    private final OtherSession session;
    private final String queue;
    private final String prefix = "_c_" + UUID.randomUUID() + "-lock-";
    private final byte[] label;

    /** @param label the data of its znode, for people who look at it */
    Contender(OtherSession session, String queue, byte[] label) {
        this.session = session;
        this.queue = queue;
        this.label = label.clone();
    }

    /** Joins the queue, and returns the path of its znode. */
    String enter() throws KeeperException, InterruptedException {
        retrying(zooKeeper -> {
            Parents.create(zooKeeper, ZnodePaths.child(queue, "any"), ZooDefs.Ids.OPEN_ACL_UNSAFE);
            return queue;
        });
        try {
            return create(session.zooKeeper());
        } catch (KeeperException.ConnectionLossException answerLost) {
            return retrying(zooKeeper -> {
                zooKeeper.sync(queue);
                Optional<String> created = mine(names());
                return created.isPresent() ? ZnodePaths.child(queue, created.get()) : create(zooKeeper);
            });
        }
    }

    /**
     * Waits until it is the first in the queue, and returns whether it is. Fails when its znode is gone.
     *
     * @param timeoutMs the maximum wait
     * @param waiting receives the number of contenders before it
     */
    boolean awaitFirst(long timeoutMs, IntConsumer waiting) throws KeeperException, InterruptedException {
        long startNanos = System.nanoTime();
        Semaphore changed = new Semaphore(0);
        Watcher watcher = event -> changed.release();
        while (true) {
            List<String> names = names();
            int place = names.indexOf(mine(names).orElseThrow(this::gone));
            if (place == 0) {
                return true;
            }
            long leftMs = timeoutMs - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            if (leftMs <= 0) {
                return false;
            }
            waiting.accept(place);
            String before = ZnodePaths.child(queue, names.get(place - 1));
            if (retrying(zooKeeper -> zooKeeper.exists(before, watcher)) != null
                    && changed.tryAcquire(Math.min(leftMs, LOOK_MS), TimeUnit.MILLISECONDS)) {
                changed.drainPermits();
            }
        }
    }

    /** Returns the fencing token of its znode: the czxid, which increases with each holder. */
    long fence(String path) throws KeeperException, InterruptedException {
        Stat stat = retrying(zooKeeper -> zooKeeper.exists(path, false));
        return Optional.ofNullable(stat).orElseThrow(this::gone).getCzxid();
    }

    private String create(ZooKeeper zooKeeper) throws KeeperException, InterruptedException {
        return zooKeeper.create(
                ZnodePaths.child(queue, prefix), label, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
    }

    private Optional<String> mine(List<String> names) {
        return names.stream().filter(name -> name.startsWith(prefix)).findFirst();
    }

    private List<String> names() throws KeeperException, InterruptedException {
        try {
            return retrying(zooKeeper -> zooKeeper.getChildren(queue, false)).stream()
                    .filter(LockQueue::isSequential)
                    .sorted(LockQueue::compareNumbers)
                    .toList();
        } catch (KeeperException.NoNodeException queueDeleted) {
            throw gone();
        }
    }

    /** Keeps the place in the queue through an election. Each attempt waits for a connection, or fails. */
    private <T> T retrying(Request<T> request) throws KeeperException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return request.send(session.zooKeeper());
            } catch (KeeperException.ConnectionLossException lost) {
                if (attempt == ATTEMPTS_MAX) {
                    throw lost;
                }
            }
        }
    }

    private ShellFailure gone() {
        return ShellFailure.noConnection("The znode of this shell was deleted while waiting at " + queue);
    }

    private interface Request<T> {
        T send(ZooKeeper zooKeeper) throws KeeperException, InterruptedException;
    }
}
