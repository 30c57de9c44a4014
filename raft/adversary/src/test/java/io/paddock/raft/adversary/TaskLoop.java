package io.paddock.raft.adversary;

import io.paddock.simulation.Gate;
import io.paddock.simulation.SimulatedProcess;
import io.paddock.simulation.Simulation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/** A thread of a simulated process that runs tasks in order. */
final class TaskLoop {
    private final Simulation simulation;
    private final SimulatedProcess process;
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final Gate arrival = new Gate();

    TaskLoop(Simulation simulation, SimulatedProcess process) {
        this.simulation = simulation;
        this.process = process;
    }

    void start(String name) {
        simulation.begin(process, name, () -> {
            while (!process.isDead()) {
                if (tasks.isEmpty()) {
                    simulation.await(arrival, -1);
                } else {
                    tasks.poll().run();
                }
            }
        });
    }

    void execute(Runnable task) {
        tasks.add(task);
        simulation.open(arrival);
    }

    void later(long delayMs, Runnable task) {
        simulation.after(TimeUnit.MILLISECONDS.toNanos(delayMs), () -> execute(task));
    }
}
