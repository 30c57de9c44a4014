package io.paddock.shell.program;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Stops a program with its children when its deadline passes or the pipe from the shell closes. Runs in a process of its
 * own, in which one thread reads the orders and another one acts.
 *
 * <p>Deadlines are values of {@link System#nanoTime}, which reads the same clock in all processes of a machine. With
 * durations, a pause between computing and sending one would extend it.
 */
public final class Watchdog {
    /** The report that the watchdog reads its orders. */
    static final String READY = "ready";

    /** The report that the program still ran at its deadline. */
    static final String EXPIRED = "expired";

    /** The report that the program had ended, but processes that it started had not. */
    static final String ORPHANS = "orphans";

    private static final long FOLLOW_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long ORPHAN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ProcessFamily family;
    private final long graceNanos;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile Optional<Order> order = Optional.empty();
    private volatile Optional<ProcessHandle> program = Optional.empty();

    /**
     * Creates the watchdog of one program.
     *
     * @param marker the environment variable that marks its processes
     * @param graceMs the time between SIGTERM and SIGKILL
     */
    public Watchdog(String marker, long graceMs) {
        this.family = new ProcessFamily(marker);
        this.graceNanos = TimeUnit.MILLISECONDS.toNanos(graceMs);
    }

    /** Returns when the pipe is closed and the processes have ended or are released. */
    public void run(InputStream orders, PrintStream reports) throws InterruptedException {
        if (!family.find().isEmpty()) {
            // A killed watchdog has taken the deadline with it, and a paused shell sends no new one.
            order = Optional.of(new Order(Order.NOT_STARTED, System.nanoTime() + FOLLOW_NANOS, false));
        }
        Thread reader = new Thread(() -> read(new DataInputStream(orders)), "orders");
        reader.setDaemon(true);
        reader.start();
        reports.println(READY);
        while (leftNanos() > 0 && !closed.await(Math.min(leftNanos(), FOLLOW_NANOS), TimeUnit.NANOSECONDS)) {
            program.ifPresent(family::add);
            family.followDescendants();
        }
        if (closed.getCount() > 0) {
            if (program.map(ProcessFamily::isRunning).orElse(true)) {
                reports.println(EXPIRED);
            }
            // A shell that was paused just before the start of the program may start it after all.
            do {
                stop(reports);
            } while (!closed.await(FOLLOW_NANOS, TimeUnit.NANOSECONDS));
        }
        if (order.filter(Order::isRelease).isEmpty()) {
            stop(reports);
        }
    }

    private void read(DataInputStream orders) {
        try {
            while (true) {
                Order next = Order.read(orders);
                if (program.isEmpty() && next.pid() != Order.NOT_STARTED) {
                    program = ProcessHandle.of(next.pid());
                }
                order = Optional.of(next);
            }
        } catch (IOException endOfPipe) {
            closed.countDown();
        }
    }

    private long leftNanos() {
        return order.map(last -> last.stopAtNanos() - System.nanoTime()).orElse(FOLLOW_NANOS);
    }

    private void stop(PrintStream reports) throws InterruptedException {
        program.ifPresent(family::add);
        if (order.isPresent() && program.filter(ProcessFamily::isRunning).isEmpty()) {
            // Helpers of a script, such as a tee for its log, end by themselves just after it. Two searches also find a
            // daemon that forked and exited during the first one.
            if (family.awaitEnd(System.nanoTime() + Math.min(leftNanos(), ORPHAN_NANOS))
                    && family.find().isEmpty()) {
                return;
            }
            reports.println(ORPHANS);
        }
        family.stop(System.nanoTime() + Math.min(0, leftNanos()) + graceNanos);
    }

    /**
     * The whole state, so that a restarted watchdog needs only the next order.
     *
     * @param pid the program's process, or {@link #NOT_STARTED}
     * @param stopAtNanos the time for SIGTERM
     * @param isRelease whether the remaining processes may outlive the pipe
     */
    record Order(long pid, long stopAtNanos, boolean isRelease) {
        static final long NOT_STARTED = 0;

        static Order read(DataInputStream in) throws IOException {
            return new Order(in.readLong(), in.readLong(), in.readBoolean());
        }

        void write(OutputStream out) throws IOException {
            out.write(ByteBuffer.allocate(2 * Long.BYTES + 1)
                    .putLong(pid)
                    .putLong(stopAtNanos)
                    .put((byte) (isRelease ? 1 : 0))
                    .array());
            out.flush();
        }
    }
}
