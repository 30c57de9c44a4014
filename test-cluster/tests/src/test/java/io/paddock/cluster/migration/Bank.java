package io.paddock.cluster.migration;

import static io.paddock.cluster.migration.Machine.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * The load: clients that move money between accounts. Each transfer is a multi that also creates a sequential znode as
 * its receipt. It uses only requests that ZooKeeper 3.4 knows.
 */
final class Bank implements Application {
    private static final int WRITERS = 3;
    private static final int ACCOUNTS = 8;
    private static final int OPENING_BALANCE = 1000;
    private static final int TRANSFERS_PER_BURST = 4;
    /**
     * The rest after a burst that no step waits for. Without it, the load starves the starting JVMs, and the tree and its
     * snapshots grow with the time that they take.
     */
    private static final long REST_MS = 2_000;

    private static final int SEQUENCE_DIGITS = 10;
    private static final String RECEIPTS = "/receipts";

    private final ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
    private final List<Writer> writers = new ArrayList<>();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicLong attempts = new AtomicLong();
    private final Semaphore demand = new Semaphore(0);
    /** Transfers share this lock, and an audit excludes them. */
    private final ReadWriteLock audit = new ReentrantReadWriteLock(true);

    private final long seed;

    private record Writer(OfficialClient client, AtomicLong transfers, Future<?> work) {}

    Bank(String connectString, long seed) throws Exception {
        this.seed = seed;
        try (OfficialClient client = OfficialClient.connect(connectString, Site.SESSION_TIMEOUT_MS)) {
            client.zookeeper().create(RECEIPTS, null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            for (int i = 0; i < ACCOUNTS; i++) {
                client.zookeeper().create(account(i), bytes(OPENING_BALANCE), OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
        }
        for (int i = 0; i < WRITERS; i++) {
            OfficialClient client = OfficialClient.connect(connectString, Site.SESSION_TIMEOUT_MS);
            AtomicLong transfers = new AtomicLong();
            Random random = new Random(seed + i);
            writers.add(new Writer(client, transfers, threads.submit(() -> write(client, transfers, random))));
        }
    }

    private Void write(OfficialClient client, AtomicLong transfers, Random random) throws Exception {
        while (!threads.isShutdown()) {
            for (int i = 0; i < TRANSFERS_PER_BURST; i++) {
                if (transfer(client.zookeeper(), random)) {
                    transfers.incrementAndGet();
                }
            }
            if (demand.tryAcquire(random.nextLong(2 * REST_MS), TimeUnit.MILLISECONDS)) {
                Deadline.pause();
            }
        }
        return null;
    }

    /** Returns whether the transfer was acknowledged. */
    private boolean transfer(ZooKeeper client, Random random) throws KeeperException, InterruptedException {
        int first = random.nextInt(ACCOUNTS);
        String from = account(first);
        String to = account((first + 1 + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS);
        int amount = 1 + random.nextInt(100);
        String receipt = RECEIPTS + "/" + attempts.incrementAndGet() + "-";
        audit.readLock().lockInterruptibly();
        try {
            List<OpResult> results = client.multi(List.of(
                    Op.create(receipt, new byte[0], OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL),
                    add(client, from, -amount),
                    add(client, to, amount)));
            acknowledged.add(((OpResult.CreateResult) results.get(0)).getPath().substring(RECEIPTS.length() + 1));
            return true;
        } catch (KeeperException.ConnectionLossException | KeeperException.BadVersionException unacknowledged) {
            return false;
        } finally {
            audit.readLock().unlock();
        }
    }

    private static Op add(ZooKeeper client, String account, int amount) throws KeeperException, InterruptedException {
        Stat stat = new Stat();
        int balance = number(client.getData(account, false, stat));
        return Op.setData(account, bytes(balance + amount), stat.getVersion());
    }

    /** Makes transfers through one server, which works even if all writers are connected to a paused one. */
    void transferAt(ServerProcess server, int count) throws Exception {
        Random random = new Random(seed);
        int done = 0;
        Deadline deadline = Deadline.in(TIMEOUT);
        try (OfficialClient client = OfficialClient.connect(server.connectString(), Site.SESSION_TIMEOUT_MS)) {
            while (done < count) {
                assertThat(deadline.hasPassed())
                        .as("the deadline for transfers at %s has passed", server)
                        .isFalse();
                done += transfer(client.zookeeper(), random) ? 1 : 0;
            }
        }
    }

    /** Lets the writers make their next bursts without a rest, so that writes are in flight during the next step. */
    void hurry() {
        demand.drainPermits();
        demand.release(3 * WRITERS);
    }

    /** Waits until each writer has made further transfers in its first session. */
    void awaitTransfers() throws InterruptedException, ExecutionException {
        List<Long> before =
                writers.stream().map(writer -> writer.transfers().get()).toList();
        for (Writer writer : writers) {
            long goal = before.get(writers.indexOf(writer)) + TRANSFERS_PER_BURST;
            Deadline.in(TIMEOUT).await("further transfers of " + writer.client().zookeeper(), () -> {
                hurry();
                return writer.transfers().get() >= goal || writer.work().isDone();
            });
            if (writer.work().isDone()) {
                writer.work().get();
            }
        }
    }

    @Override
    public void check(String stage, List<ZooKeeper> servers) throws Exception {
        awaitTransfers();
        audit.writeLock().lockInterruptibly();
        try {
            for (ZooKeeper server : servers) {
                // A write instead of a sync, which ZooKeeper's leader may answer before pending writes.
                Application.whenConnected(() -> server.setData(RECEIPTS, null, -1));
                audit(stage + " at " + server, server);
            }
        } finally {
            audit.writeLock().unlock();
        }
    }

    private void audit(String place, ZooKeeper server) throws Exception {
        List<String> receipts = Application.whenConnected(() -> server.getChildren(RECEIPTS, false));
        int sum = 0;
        int changes = 0;
        for (int i = 0; i < ACCOUNTS; i++) {
            Stat stat = new Stat();
            String account = account(i);
            sum += number(Application.whenConnected(() -> server.getData(account, false, stat)));
            changes += stat.getVersion();
        }
        Set<String> missing = new HashSet<>(acknowledged);
        receipts.forEach(missing::remove);
        assertThat(missing).as("missing acknowledged writes, %s", place).isEmpty();
        assertThat(sum).as("the sum, %s", place).isEqualTo(ACCOUNTS * OPENING_BALANCE);
        assertThat(changes).as("changes of accounts, %s", place).isEqualTo(2 * receipts.size());
        assertThat(receipts.stream().map(Bank::sequenceNumber).sorted().toList())
                .as("sequence numbers, %s", place)
                .isEqualTo(IntStream.range(0, receipts.size()).boxed().toList());
    }

    private static int sequenceNumber(String receipt) {
        return Integer.parseInt(receipt.substring(receipt.length() - SEQUENCE_DIGITS));
    }

    private static String account(int number) {
        return "/account-" + number;
    }

    private static byte[] bytes(int number) {
        return Integer.toString(number).getBytes(UTF_8);
    }

    private static int number(byte[] bytes) {
        return Integer.parseInt(new String(bytes, UTF_8));
    }

    @Override
    public void close() {
        threads.shutdownNow();
        writers.forEach(writer -> writer.client().close());
    }
}
