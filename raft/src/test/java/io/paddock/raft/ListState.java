package io.paddock.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A replicated list of strings in memory. The test decides when it is written to its simulated disk, see
 * {@link #persist} and {@link #reopened}.
 */
public final class ListState implements ReplicatedState {

    private final List<String> entries = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private List<RaftMember> members = List.of();
    private LogPosition applied = LogPosition.START;
    private ListState disk;
    private String poison = "";
    private final CountDownLatch isHolding = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);
    private volatile String held = "";
    private int installs;
    private final AtomicInteger flushes = new AtomicInteger();
    private volatile boolean expectsToSubmit;
    private volatile boolean hasClients = true;
    private volatile CountDownLatch thawed = new CountDownLatch(0);
    private volatile int priority;
    private final FaultyWritePath writePath = new FaultyWritePath();

    @Override
    public FaultyWritePath writePath() {
        return writePath;
    }

    @Override
    public int leaderPriority() {
        return priority;
    }

    void setLeaderPriority(int wanted) {
        priority = wanted;
    }

    @Override
    public void logFlushed(long nanos) {
        awaitUninterruptibly(thawed);
        if (nanos > 0) {
            flushes.incrementAndGet();
        }
    }

    /** Keeps each fsync of the log from ending until {@link #thaw}. */
    void freeze() {
        thawed = new CountDownLatch(1);
    }

    void thaw() {
        thawed.countDown();
    }

    /** The number of log flushes that were reported. */
    int flushes() {
        return flushes.get();
    }

    @Override
    public synchronized LogPosition applied() {
        return applied;
    }

    @Override
    public void apply(byte[] entry, long term, long index) {
        String text = new String(entry, UTF_8);
        if (text.equals(held)) {
            isHolding.countDown();
            awaitUninterruptibly(released);
        }
        apply(text, term, index);
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        while (latch.getCount() > 0) {
            try {
                latch.await();
            } catch (InterruptedException stopping) {
                // Ignore the interrupt, like a long computation.
            }
        }
    }

    private synchronized void apply(String text, long term, long index) {
        if (text.equals(poison)) {
            throw new IllegalStateException("poisoned by " + text);
        }
        if (index <= applied.index() || term < applied.term()) {
            throw new IllegalStateException("expected an entry after " + applied + " but got " + term + "/" + index);
        }
        entries.add(text);
        applied = new LogPosition(term, index);
        notifyAll();
    }

    @Override
    public synchronized void membersChanged(List<RaftMember> changed, long term, long index) {
        members = changed;
        events.add("members");
        notifyAll();
    }

    @Override
    public synchronized LogPosition checkpoint(Path target) throws IOException {
        Files.createDirectory(target);
        Files.createDirectory(target.resolve("sub"));
        Files.writeString(target.resolve("position"), applied.term() + " " + applied.index());
        Files.write(target.resolve("sub").resolve("entries"), entries);
        Files.createFile(target.resolve("empty"));
        persist();
        return applied;
    }

    @Override
    public synchronized void install(Checkpoint checkpoint) throws IOException {
        entries.clear();
        entries.addAll(Files.readAllLines(checkpoint.directory().resolve("sub").resolve("entries")));
        applied = checkpoint.position();
        installs++;
        persist();
        notifyAll();
    }

    @Override
    public synchronized void leaderChanged(OptionalInt leader, long term) {
        events.add("leader " + (leader.isPresent() ? leader.getAsInt() : "none"));
        notifyAll();
    }

    @Override
    public synchronized void leaderReady(long term) {
        events.add("ready");
        notifyAll();
    }

    @Override
    public synchronized void leadershipLost() {
        events.add("lost");
        notifyAll();
    }

    @Override
    public synchronized void othersGoOn(String reason) {
        events.add("clients leave: " + reason);
    }

    @Override
    public boolean expectsToSubmit() {
        return expectsToSubmit;
    }

    @Override
    public boolean hasClients() {
        return hasClients;
    }

    /** Reports from now on that no clients are connected. */
    void loseClients() {
        hasClients = false;
    }

    /** Reports from now on that another entry is about to be submitted, even if none is. */
    void expectMore() {
        expectsToSubmit = true;
    }

    /** Makes {@code apply} throw for this entry. */
    synchronized void poison(String entry) {
        poison = entry;
    }

    /** Makes {@code apply} block for this entry until {@link #release}. */
    void hold(String entry) {
        held = entry;
    }

    /** Waits until {@code apply} blocks. */
    void awaitHolding() throws InterruptedException {
        isHolding.await();
    }

    void release() {
        released.countDown();
    }

    /** Saves the current state, which a restart then finds. */
    synchronized void persist() {
        disk = new ListState();
        disk.entries.addAll(entries);
        disk.applied = applied;
        disk.disk = disk;
    }

    /** Returns the state that a restart finds. */
    synchronized ListState reopened() {
        return disk == null ? new ListState() : disk;
    }

    /** The applied entries. */
    public synchronized List<String> entries() {
        return List.copyOf(entries);
    }

    synchronized List<String> events() {
        return List.copyOf(events);
    }

    synchronized List<RaftMember> members() {
        return members;
    }

    /** The number of installed checkpoints. */
    public synchronized int installs() {
        return installs;
    }
}
