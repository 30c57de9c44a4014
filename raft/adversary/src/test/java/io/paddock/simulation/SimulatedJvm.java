package io.paddock.simulation;

import io.paddock.simulation.SimulatedThread.State;
import io.paddock.simulation.boot.Machine;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The clocks, monitors and threads of Java, built on the turns of a {@link Simulation}. */
final class SimulatedJvm implements Machine {

    private static final long LOOK_NANOS = 20;

    private final Simulation simulation;
    private final Agenda agenda;
    private final Locks locks;
    private final Map<Long, SimulatedThread> threads;
    private final UnaryOperator<Object> copier;

    SimulatedJvm(
            Simulation simulation,
            Agenda agenda,
            Locks locks,
            Map<Long, SimulatedThread> threads,
            UnaryOperator<Object> copier) {
        this.simulation = simulation;
        this.agenda = agenda;
        this.locks = locks;
        this.threads = threads;
        this.copier = copier;
    }

    // Time

    @Override
    public long nanoTime() {
        agenda.pass(simulation.current().isQuiet || simulation.current().pins > 0 ? 0 : LOOK_NANOS);
        return simulation.current().process.nanoTime(agenda.now());
    }

    @Override
    public long currentTimeMillis() {
        return simulation.current().process.currentTimeMillis(agenda.now());
    }

    @Override
    public void sleep(long nanos) throws InterruptedException {
        simulation.sleep(nanos);
    }

    // Locks

    @Override
    public void enter(Object monitor) {
        if (simulation.current().isQuiet) {
            return;
        }
        simulation.checkAlive();
        simulation.point();
        enter(monitor, 1);
    }

    private void enter(Object monitor, int count) {
        SimulatedThread self = simulation.current();
        while (!locks.tryEnter(monitor, self, count)) {
            locks.queue(monitor, self);
            simulation.block(State.ENTERING, -1);
        }
    }

    @Override
    public void exit(Object monitor) {
        if (simulation.current().isQuiet) {
            return;
        }
        wakeIfAny(locks.exit(monitor, simulation.current(), 1));
        simulation.point();
    }

    private void wakeIfAny(SimulatedThread thread) {
        if (thread != null) {
            simulation.wake(thread);
        }
    }

    @Override
    public void wait(Object monitor, long nanos) throws InterruptedException {
        simulation.checkAlive();
        SimulatedThread self = simulation.current();
        int count = locks.count(monitor, self);
        simulation.throwIfInterrupted();
        locks.await(monitor, self);
        wakeIfAny(locks.exit(monitor, self, count));
        simulation.block(State.WAITING, nanos < 0 ? -1 : self.process.trueNanos(nanos));
        locks.stopWaiting(monitor, self);
        enter(monitor, count);
        simulation.throwIfInterrupted();
    }

    @Override
    public void notify(Object monitor, boolean isForAll) {
        SimulatedThread woken;
        do {
            woken = locks.notified(monitor);
            wakeIfAny(woken);
        } while (isForAll && woken != null);
    }

    @Override
    public void park(long nanos) {
        simulation.checkAlive();
        SimulatedThread self = simulation.current();
        if (!self.hasPermit && !self.isInterrupted) {
            simulation.block(State.PARKED, nanos < 0 ? -1 : self.process.trueNanos(nanos));
        }
        self.hasPermit = false;
    }

    @Override
    public void unpark(Thread thread) {
        SimulatedThread known = threads.get(thread.threadId());
        if (known != null) {
            known.hasPermit = true;
            if (known.state == State.PARKED) {
                simulation.wake(known);
            }
        }
    }

    // Threads

    @Override
    public void begin(Thread thread) {
        SimulatedThread known = threads.get(thread.threadId());
        // Also if it has the turn already: it may have got it only to be killed.
        if (known != null && !known.hasBegun) {
            known.hasBegun = true;
            simulation.awaitFirstTurn();
        }
    }

    @Override
    public void end() {
        if (simulation.current().thread == Thread.currentThread()) {
            simulation.leave();
        }
    }

    @Override
    public void point() {
        simulation.point();
    }

    @Override
    public void yieldTurn() {
        simulation.yieldTurn();
    }

    @Override
    public void start(Thread thread) {
        simulation.checkAlive();
        simulation.start(thread, simulation.current().process);
    }

    @Override
    public void join(Thread thread, long nanos) throws InterruptedException {
        simulation.checkAlive();
        simulation.throwIfInterrupted();
        if (threads.containsKey(thread.threadId())) {
            SimulatedThread self = simulation.current();
            locks.tryEnter(thread, self, 1);
            locks.await(thread, self);
            locks.exit(thread, self, 1);
            simulation.block(State.WAITING, nanos < 0 ? -1 : self.process.trueNanos(nanos));
            locks.stopWaiting(thread, self);
            simulation.throwIfInterrupted();
        }
    }

    @Override
    public void interrupt(Thread thread) {
        SimulatedThread known = threads.get(thread.threadId());
        if (known != null) {
            known.isInterrupted = true;
            if (known.state != State.ENTERING) {
                simulation.wake(known);
            }
        }
    }

    @Override
    public boolean isInterrupted(Thread thread, boolean isCleared) {
        SimulatedThread known = threads.get(thread.threadId());
        boolean was = known != null && known.isInterrupted;
        if (isCleared && was) {
            known.isInterrupted = false;
        }
        return was;
    }

    @Override
    public boolean isAlive(Thread thread) {
        return threads.containsKey(thread.threadId());
    }

    @Override
    public Thread.State stateOf(Thread thread) {
        SimulatedThread known = threads.get(thread.threadId());
        if (known == null) {
            return thread.getState();
        }
        return known.state == State.RUNNABLE ? Thread.State.RUNNABLE : Thread.State.TIMED_WAITING;
    }

    @Override
    public Map<Thread, StackTraceElement[]> allThreads() {
        Map<Thread, StackTraceElement[]> all = new LinkedHashMap<>();
        simulation.current().process.threads.forEach(known -> all.put(known.thread, new StackTraceElement[0]));
        return all;
    }

    @Override
    public void pin(int more) {
        simulation.current().pins += more;
    }

    @Override
    public Object own(Object shared) {
        return simulation.current().process.own.computeIfAbsent(shared, copier);
    }

    @Override
    public void exitProcess(int status) {
        simulation.halt("exit " + status);
    }
}
