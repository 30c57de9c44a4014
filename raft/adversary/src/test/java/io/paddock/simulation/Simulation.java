package io.paddock.simulation;

import io.paddock.simulation.SimulatedThread.State;
import io.paddock.simulation.boot.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/**
 * Simulates processes in this JVM. One thread runs at a time, and the clock jumps to the next event when all threads
 * wait. A seed decides which thread runs next, and everything else that is random.
 *
 * <p>A thread that blocks chooses the next one. A thread that is not simulated calls {@link #run}; only the running
 * simulated thread calls the other methods.
 */
public final class Simulation {

    private static final long SWITCH_NANOS = 2_000;
    private static final long SWITCHES_MAX = 50_000_000;
    /** A killed thread that does not end is abandoned after this many steps. */
    private static final int STEPS_MAX = 1_000_000;

    /** Static, because woven code has no reference to its simulation. */
    private static Simulation inUse;

    private final Random random;
    private final Interference interference;
    private final UnaryOperator<Object> copier;
    private final Agenda agenda = new Agenda();
    private final Locks locks;
    private final List<SimulatedThread> runnable = new ArrayList<>();
    /** By the id of the thread, because all threads have the same hash code here. */
    private final Map<Long, SimulatedThread> threads = new ConcurrentHashMap<>();

    private final List<SimulatedProcess> processes = new ArrayList<>();
    private SimulatedThread current;
    private SimulatedThread killer;
    private Thread caller;
    private int pointsLeft = 1;
    private long switches;
    private Throwable failure;
    private SimulatedThread script;
    private boolean isEnding;
    private BiConsumer<String, Throwable> onUncaught = (thread, thrown) -> {};

    /** Creates a simulation. {@code copier} copies an object that all processes would share otherwise. */
    @SuppressWarnings("StaticAssignmentInConstructor")
    public Simulation(long seed, Interference interference, UnaryOperator<Object> copier) {
        inUse = this;
        this.random = new Random(seed);
        this.interference = interference;
        this.copier = copier;
        this.locks = new Locks(random);
    }

    /** The simulation of the current run. */
    public static Simulation inUse() {
        return inUse;
    }

    /** Runs {@code script} in a separate process. Kills all processes when it ends. Throws what it throws. */
    public void run(Runnable script) {
        SimulatedProcess world = process("world", 1);
        caller = Thread.currentThread();
        Thread first = new Thread(
                () -> {
                    try {
                        script.run();
                    } catch (Throwable thrown) {
                        abort(thrown);
                    }
                    isEnding = true;
                    processes.forEach(this::kill);
                },
                "script");
        SimulatedThread begun = register(first, world);
        Turn.use(new SimulatedJvm(this, agenda, locks, threads, copier));
        Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> {
            if (!current.isKilled) {
                onUncaught.accept(current.toString(), thrown);
            }
        });
        current = begun;
        this.script = begun;
        first.start();
        Turn.pass(first);
        Turn.await();
        Turn.pass(null);
        Turn.use(null);
        if (failure != null) {
            throw new IllegalStateException(failure);
        }
    }

    /** Calls {@code listener} with the name of each thread that ends with an exception. */
    public void onUncaught(BiConsumer<String, Throwable> listener) {
        onUncaught = listener;
    }

    /** Creates a process without threads. {@code rate} is the speed of its clocks. */
    public SimulatedProcess process(String name, double rate) {
        SimulatedProcess process = new SimulatedProcess(name, rate);
        processes.add(process);
        return process;
    }

    /** Starts a thread in a process. */
    public void begin(SimulatedProcess process, String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        start(thread, process);
    }

    void start(Thread thread, SimulatedProcess process) {
        SimulatedThread begun = register(thread, process);
        thread.start();
        runnable.add(begun);
    }

    private SimulatedThread register(Thread thread, SimulatedProcess process) {
        ThreadSeeds.set(thread, random.nextLong());
        SimulatedThread known = new SimulatedThread(thread, process);
        threads.put(thread.threadId(), known);
        process.threads.add(known);
        return known;
    }

    /** The source of all random decisions. */
    public Random random() {
        return random;
    }

    /** The time since the run began, in ns. */
    public long now() {
        return agenda.now();
    }

    /** Runs {@code action} later, outside all simulated threads. It must not block. */
    public void after(long nanos, Runnable action) {
        agenda.add(nanos, () -> {
            // It borrows a thread that is blocking, and which would never wake if it gave its turn away here.
            SimulatedThread lender = current;
            lender.pins++;
            try {
                action.run();
            } catch (RuntimeException | Error fault) {
                abort(fault);
            } finally {
                lender.pins--;
            }
        });
    }

    SimulatedThread current() {
        return current;
    }

    /** The process of the calling thread. */
    public SimulatedProcess currentProcess() {
        return current.process;
    }

    /** Pauses all threads of a process. Its clocks continue. */
    public void pause(SimulatedProcess process) {
        process.isPaused = true;
        process.stops++;
    }

    /** Ends a pause. */
    public void resume(SimulatedProcess process) {
        if (process.isDead || process.isHalted()) {
            return;
        }
        process.isPaused = false;
        runnable.addAll(process.held);
        process.held.clear();
    }

    /** Kills all threads of a process except the caller. */
    public void kill(SimulatedProcess process) {
        if (process.isDead) {
            return;
        }
        process.isDead = true;
        process.stops++;
        runnable.removeIf(thread -> thread.process == process);
        process.held.clear();
        locks.forget(process);
        for (SimulatedThread thread : List.copyOf(process.threads)) {
            if (thread != current) {
                unwind(thread);
            }
        }
        locks.free(process).forEach(this::wake);
        Buffers.free(process);
    }

    private void unwind(SimulatedThread thread) {
        if (thread.state == State.ENDED) {
            return;
        }
        thread.isKilled = true;
        killer = current;
        current = thread;
        Turn.pass(thread.thread);
        Turn.await();
        current = killer;
        killer = null;
    }

    /** How often the simulation has switched to another thread. */
    public long switches() {
        return switches;
    }

    /** Runs a task that only reads, such as a {@code toString} of the product. It takes no time and no locks. */
    public void quietly(Runnable task) {
        SimulatedThread self = current;
        boolean wasQuiet = self.isQuiet;
        self.isQuiet = true;
        try {
            task.run();
        } finally {
            self.isQuiet = wasQuiet;
        }
    }

    /** Waits until the gate opens, or returns false after {@code nanos}. An interrupt does not end it. */
    public boolean await(Gate gate, long nanos) {
        checkAlive();
        SimulatedThread self = current;
        gate.waiting.add(self);
        block(State.ENTERING, nanos);
        return !gate.waiting.remove(self);
    }

    /** Wakes all threads that wait at the gate. */
    public void open(Gate gate) {
        List<SimulatedThread> waiting = List.copyOf(gate.waiting);
        gate.waiting.clear();
        waiting.forEach(this::wake);
    }

    /** Makes the script fail with {@code reason}. */
    public void abort(Throwable reason) {
        if (failure == null) {
            failure = reason;
        }
    }

    // Turns

    /** Blocks the caller for {@code nanos}, or without a limit if they are negative. */
    void block(State how, long nanos) {
        SimulatedThread self = current;
        self.state = how;
        self.blocks++;
        if (nanos >= 0) {
            long block = self.blocks;
            agenda.add(nanos, () -> {
                if (self.blocks == block) {
                    wake(self);
                }
            });
        }
        passOn(self);
    }

    void wake(SimulatedThread thread) {
        if (thread.state != State.RUNNABLE && thread.state != State.ENDED && !thread.process.isDead) {
            thread.state = State.RUNNABLE;
            thread.blocks++;
            runnable.add(thread);
        }
    }

    private void passOn(SimulatedThread self) {
        SimulatedThread next = next();
        if (next != self) {
            current = next;
            Turn.pass(next.thread);
            Turn.await();
        }
        remind(self);
    }

    private SimulatedThread next() {
        if (++switches > SWITCHES_MAX) {
            abort(new IllegalStateException("threads were switched " + SWITCHES_MAX + " times"));
        }
        if (failure != null && !isEnding) {
            runnable.remove(script);
            script.state = State.RUNNABLE;
            return script;
        }
        agenda.pass(SWITCH_NANOS);
        agenda.catchUp();
        while (true) {
            while (runnable.isEmpty()) {
                agenda.skip();
            }
            int place = runnable.size() == 1 ? 0 : random.nextInt(runnable.size());
            SimulatedThread next = runnable.get(place);
            SimulatedThread last = runnable.remove(runnable.size() - 1);
            if (last != next) {
                runnable.set(place, last);
            }
            if (!next.process.isPaused) {
                return next;
            }
            next.process.held.add(next);
        }
    }

    /** Throws {@link Killed} if the process of the thread was killed. */
    private void remind(SimulatedThread self) {
        if (self == script && failure != null && !isEnding) {
            isEnding = true;
            throw new IllegalStateException(failure);
        }
        if (self.isKilled) {
            throw new Killed();
        }
    }

    /** Whether the caller was killed. Abandons the caller if it does not end. */
    private boolean isUnwinding(int steps) {
        if (!current.isKilled) {
            return false;
        }
        current.stepsWhenKilled += steps;
        if (current.stepsWhenKilled > STEPS_MAX) {
            leave();
            while (true) {
                Turn.await();
            }
        }
        return true;
    }

    /** Throws {@link Killed} if the process of the caller was killed. */
    public void checkAlive() {
        if (isUnwinding(STEPS_MAX / 1_000)) {
            throw new Killed();
        }
    }

    /** Blocks a new thread until it is chosen. */
    void awaitFirstTurn() {
        Turn.await();
        remind(current);
    }

    /** Removes the calling thread, which has ended or is abandoned, and passes its turn on. */
    void leave() {
        SimulatedThread self = current;
        self.state = State.ENDED;
        threads.remove(self.thread.threadId());
        self.process.threads.remove(self);
        if (self.isKilled) {
            Turn.pass(killer.thread);
            return;
        }
        while (true) {
            SimulatedThread joining = locks.notified(self.thread);
            if (joining == null) {
                break;
            }
            wake(joining);
        }
        if (self.process == processes.get(0)) {
            Turn.pass(caller);
            return;
        }
        current = next();
        Turn.pass(current.thread);
    }

    /** Another thread may get the turn here. */
    public void point() {
        if (current.isQuiet || isUnwinding(1) || current.pins > 0 || --pointsLeft > 0) {
            return;
        }
        pointsLeft = 1 + random.nextInt(2 * interference.pointsPerSwitch());
        if (random.nextDouble() < interference.pauseChance()) {
            block(State.ENTERING, (long) (interference.pauseNanosMax() * Math.pow(random.nextDouble(), 6)));
        } else {
            yieldTurn();
        }
    }

    void yieldTurn() {
        checkAlive();
        runnable.add(current);
        passOn(current);
    }

    /** Like {@link Thread#sleep}, by the clock of the caller's process. */
    public void sleep(long nanos) throws InterruptedException {
        checkAlive();
        throwIfInterrupted();
        long end = agenda.now() + current.process.trueNanos(nanos);
        do {
            block(State.WAITING, Math.max(0, end - agenda.now()));
            throwIfInterrupted();
        } while (agenda.now() < end);
    }

    /** Whether the caller was interrupted. */
    public boolean isInterrupted() {
        SimulatedThread known = threads.get(Thread.currentThread().threadId());
        return known != null && known.isInterrupted;
    }

    void throwIfInterrupted() throws InterruptedException {
        if (current.isInterrupted) {
            current.isInterrupted = false;
            throw new InterruptedException();
        }
    }

    /** Stops the caller's process like {@link System#exit}. The script closes its files and connections. */
    public void halt(String reason) {
        checkAlive();
        SimulatedProcess process = current.process;
        process.halt(reason);
        process.isPaused = true;
        process.stops++;
        block(State.ENTERING, -1);
    }
}
