package io.paddock.cluster.faults.clients;

import io.paddock.cluster.time.DeadlinePassedException;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * Acquires a lock that several clients share, and writes a znode that only its holder may write. Its session is so short
 * that faults end it. Then another client gets the lock, and a write that the first one has already sent must be refused.
 *
 * <p>The lock is ZooKeeper's recipe with sequential ephemerals. After any error, the client ends its session, which
 * releases the lock. Works in its own thread.
 */
final class LockingClient implements AutoCloseable {
    private static final int TIMEOUT_MS = 4_000;
    private static final int WRITES = 10;
    /** Fills the log, so that the servers often make snapshots. */
    private static final String PADDING = " ".repeat(8_000);

    private static final String ROOT = "/locks";
    private static final String LOCK = ROOT + "/lock-";
    private static final String PROTECTED = "/protected";

    private final int id;
    private final String connectString;
    private final Pace pace;
    private final Thread thread;
    private final AtomicInteger writes = new AtomicInteger();
    private final List<String> problems = new CopyOnWriteArrayList<>();
    private volatile boolean isStopped;

    private LockingClient(int id, String connectString, Pace pace) {
        this.id = id;
        this.pace = pace;
        this.connectString = connectString;
        this.thread = new Thread(this::run, "locking-client-" + id);
        thread.setDaemon(true);
    }

    /** Creates the znodes that all locking clients share. */
    static void create(ZooKeeper zookeeper) throws KeeperException, InterruptedException {
        zookeeper.create(ROOT, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        zookeeper.create(PROTECTED, Registers.bytes("0"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    static LockingClient start(int id, String connectString, Pace pace) {
        LockingClient started = new LockingClient(id, connectString, pace);
        started.thread.start();
        return started;
    }

    private void run() {
        while (!isStopped) {
            try (OfficialClient client = OfficialClient.connect(connectString, TIMEOUT_MS)) {
                while (!isStopped) {
                    useLock(client.zookeeper());
                }
            } catch (KeeperException | DeadlinePassedException lost) {
                pace.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            } catch (IOException | RuntimeException e) {
                problems.add("client " + id + " ended: " + e);
                return;
            }
        }
    }

    private void useLock(ZooKeeper zookeeper) throws KeeperException, InterruptedException {
        Stat lock = new Stat();
        String own = zookeeper.create(
                LOCK, Registers.bytes("" + id), Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL, lock);
        while (!isFirst(own, zookeeper.getChildren(ROOT, false))) {
            if (isStopped) {
                return;
            }
            pace.await();
        }
        Stat stat = new Stat();
        long before = Long.parseLong(
                Registers.text(zookeeper.getData(PROTECTED, false, stat)).strip());
        for (int i = 0; i < WRITES; i++) {
            pace.await();
            Stat expected = stat;
            try {
                stat = zookeeper.setData(PROTECTED, Registers.bytes(lock.getCzxid() + PADDING), expected.getVersion());
                writes.incrementAndGet();
            } catch (KeeperException.BadVersionException changed) {
                report("another client wrote after", own, lock, expected);
            }
        }
        if (before >= lock.getCzxid()) {
            report("the client of a later lock had already written at", own, lock, stat);
        }
        zookeeper.delete(own, -1);
    }

    private static boolean isFirst(String own, List<String> names) {
        String name = own.substring(ROOT.length() + 1);
        return names.stream().allMatch(other -> other.compareTo(name) >= 0);
    }

    private void report(String problem, String own, Stat lock, Stat written) {
        problems.add(String.format(
                Locale.ROOT,
                "client %d has the lock %s of transaction 0x%x, but %s transaction 0x%x",
                id,
                own,
                lock.getCzxid(),
                problem,
                written.getMzxid()));
        isStopped = true;
    }

    /** Stops and waits until the session has ended. */
    void stop() throws InterruptedException {
        isStopped = true;
        thread.join();
    }

    /** Returns how many writes under the lock were acknowledged. */
    int writes() {
        return writes.get();
    }

    /** Returns a description of each moment in which two clients had the lock. */
    List<String> problems() {
        return List.copyOf(problems);
    }

    @Override
    public void close() {
        isStopped = true;
    }
}
