package io.paddock.cluster.faults.clients;

import io.paddock.cluster.faults.check.RegisterOperation;
import io.paddock.cluster.faults.check.RegisterOperation.Kind;
import io.paddock.cluster.faults.check.Seen;
import io.paddock.cluster.history.Fate;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * Reads and writes random registers, one request after the other, until it is stopped. It never repeats a write whose
 * outcome it does not know. Works in its own thread; read the results after {@link #stop}.
 */
public final class RegisterClient implements AutoCloseable {
    private static final long BETWEEN_QUIET_WRITES_NANOS = 2_000_000_000;

    private final int id;
    private final String run;
    private final Random random;
    private final OfficialClient client;
    private final Thread thread;
    private final List<RegisterOperation> operations = Collections.synchronizedList(new ArrayList<>());
    private final List<String> problems = new CopyOnWriteArrayList<>();
    private volatile boolean isStopped;
    private boolean isReader;
    private int writes;
    private int quietWrites;
    private long startedNanos;

    /** Owns the session. The seed must be different in each round, because it is a part of the written values. */
    RegisterClient(int id, long seed, OfficialClient client, Pace pace) {
        this.id = id;
        this.run = Long.toString(seed);
        this.random = new Random(seed * 31 + id);
        this.client = client;
        this.thread = new Thread(() -> run(pace), "register-client-" + id);
        thread.setDaemon(true);
    }

    /** Starts to send random requests. */
    public void start() {
        thread.start();
    }

    /** Starts to send only reads, which a server answers even while it cannot reach a leader. */
    void startReading() {
        isReader = true;
        thread.start();
    }

    /** Writes every register once more, in one transaction. For a client that was not started. */
    public void writeAll(Deadline deadline) throws InterruptedException {
        deadline.await("a write of all registers", () -> {
            String value = Registers.value(0, run + "-" + id + "-" + writes++);
            List<Seen> wanted = Registers.all().stream()
                    .map(path -> Seen.wanted(path, value))
                    .toList();
            setAll(wanted, Collections.nCopies(wanted.size(), -1));
            return operations.get(operations.size() - 1).fate() != Fate.UNKNOWN;
        });
    }

    /** Reads every register after a sync, in one request. For a client that was not started. */
    public List<Seen> readAll(Deadline deadline) throws InterruptedException {
        deadline.await(
                "a read of all registers", () -> read(Registers.all(), true).isPresent());
        return operations.get(operations.size() - 1).seen();
    }

    private void run(Pace pace) {
        startedNanos = System.nanoTime();
        try {
            while (!isStopped) {
                step();
                pace.await();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void step() throws InterruptedException {
        if (isReader) {
            read(Registers.PLAIN, false);
            return;
        }
        if (quietWrites < Registers.QUIET
                && System.nanoTime() - startedNanos >= quietWrites * BETWEEN_QUIET_WRITES_NANOS) {
            set(Registers.quiet(id, quietWrites++), -1);
        }
        String path = Registers.PLAIN.get(random.nextInt(Registers.PLAIN.size()));
        switch (random.nextInt(8)) {
            case 0, 1 -> set(path, -1);
            case 2 ->
                read(List.of(path), false)
                        .ifPresent(seen -> set(path, seen.get(0).version()));
            case 3 -> read(List.of(path), false);
            case 4, 5 -> read(List.of(path), true);
            case 6 -> read(Registers.ACCOUNTS, random.nextBoolean());
            default -> transfer();
        }
    }

    private void set(String path, int expectedVersion) {
        String value = Registers.value(0, run + "-" + id + "-" + writes++);
        write(List.of(Seen.wanted(path, value)), expectedVersion, zookeeper -> {
            Stat stat = zookeeper.setData(path, Registers.bytes(value), expectedVersion);
            return List.of(Registers.seen(path, value, stat));
        });
    }

    /** Moves an amount between two accounts if nobody changes them meanwhile. */
    private void transfer() throws InterruptedException {
        int from = random.nextInt(Registers.ACCOUNTS.size());
        int to = (from + 1 + random.nextInt(Registers.ACCOUNTS.size() - 1)) % Registers.ACCOUNTS.size();
        int moved = random.nextInt(10);
        read(List.of(Registers.ACCOUNTS.get(from), Registers.ACCOUNTS.get(to)), false)
                .ifPresent(seen -> transfer(seen.get(0), seen.get(1), moved));
    }

    private void transfer(Seen from, Seen to, int moved) {
        String writer = run + "-" + id + "-" + writes++;
        Seen less = Seen.wanted(from.path(), Registers.value(from.amount() - moved, writer));
        Seen more = Seen.wanted(to.path(), Registers.value(to.amount() + moved, writer));
        setAll(List.of(less, more), List.of(from.version(), to.version()));
    }

    /** Writes registers in one transaction, if each still has the expected version. */
    private void setAll(List<Seen> wanted, List<Integer> versions) {
        write(wanted, -1, zookeeper -> {
            List<Op> writes = new ArrayList<>();
            for (Seen seen : wanted) {
                writes.add(Op.setData(seen.path(), Registers.bytes(seen.value()), versions.get(writes.size())));
            }
            List<OpResult> results = zookeeper.multi(writes);
            List<Seen> seen = new ArrayList<>();
            for (Seen each : wanted) {
                seen.add(Registers.seen(each.path(), each.value(), stat(results.get(seen.size()))));
            }
            return seen;
        });
    }

    private static Stat stat(OpResult result) {
        return ((OpResult.SetDataResult) result).getStat();
    }

    private void write(List<Seen> wanted, int expectedVersion, Request request) {
        long called = System.nanoTime();
        Fate fate = Fate.ACKNOWLEDGED;
        List<Seen> seen = wanted;
        try {
            seen = request.send(client.zookeeper());
        } catch (KeeperException.BadVersionException refused) {
            fate = Fate.REFUSED;
        } catch (KeeperException e) {
            fate = Fate.UNKNOWN;
            checkLoss(e);
        } catch (InterruptedException e) {
            fate = Fate.UNKNOWN;
            Thread.currentThread().interrupt();
        }
        long answered = fate == Fate.UNKNOWN ? Long.MAX_VALUE : System.nanoTime();
        operations.add(new RegisterOperation(id, Kind.WRITE, expectedVersion, called, answered, fate, seen));
    }

    private Optional<List<Seen>> read(List<String> paths, boolean isSynced) throws InterruptedException {
        long called = System.nanoTime();
        try {
            if (isSynced) {
                client.zookeeper().sync(Registers.ROOT);
            }
            List<Seen> seen = Registers.read(client.zookeeper(), paths);
            operations.add(new RegisterOperation(
                    id,
                    isSynced ? Kind.SYNCED_READ : Kind.READ,
                    -1,
                    called,
                    System.nanoTime(),
                    Fate.ACKNOWLEDGED,
                    seen));
            return Optional.of(seen);
        } catch (KeeperException e) {
            checkLoss(e);
            return Optional.empty();
        }
    }

    /** A fault may interrupt a request, but must not end the session or cause any other error. */
    private void checkLoss(KeeperException e) {
        if (isReader && e instanceof KeeperException.SessionExpiredException) {
            // A reader knows only one server, which may be away for any time.
            isStopped = true;
        } else if (!(e instanceof KeeperException.ConnectionLossException)) {
            problems.add("client " + id + " got an unexpected error: " + e);
            isStopped = true;
        }
    }

    /** Stops the requests and waits for the last reply. The session stays open. */
    public void stop() throws InterruptedException {
        isStopped = true;
        thread.join();
    }

    /** Returns all requests, in the order in which they were sent. */
    public List<RegisterOperation> operations() {
        return List.copyOf(operations);
    }

    /** Returns a description of each error that no fault explains. */
    public List<String> problems() {
        return List.copyOf(problems);
    }

    @Override
    public void close() {
        isStopped = true;
        client.close();
    }

    /** A request that returns the new state of the registers. */
    @FunctionalInterface
    private interface Request {
        List<Seen> send(ZooKeeper zookeeper) throws KeeperException, InterruptedException;
    }
}
