package io.paddock.cluster.faults;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Waits until a fault begins, and runs it. */
final class FaultThread {
    private final Fault fault;
    private final Disturber disturber;
    private final Thread thread;
    private volatile Optional<Exception> failure = Optional.empty();

    private FaultThread(Fault fault, Disturber disturber, Consumer<String> steps) {
        this.fault = fault;
        this.disturber = disturber;
        this.thread = new Thread(() -> run(steps), "fault-" + fault.kind().title());
        thread.setDaemon(true);
    }

    /** Starts all faults, each in its own thread. */
    static List<FaultThread> start(List<Fault> faults, Servers servers) {
        return start(faults, servers, step -> {});
    }

    /** Does the same. Each thread reports to {@code steps} when its fault begins and ends. */
    static List<FaultThread> start(List<Fault> faults, Servers servers, Consumer<String> steps) {
        Disturber disturber = new Disturber(servers);
        List<FaultThread> threads = faults.stream()
                .map(fault -> new FaultThread(fault, disturber, steps))
                .toList();
        threads.forEach(each -> each.thread.start());
        return threads;
    }

    /** Waits until all faults have ended. Returns a description of each that could not begin or end. */
    static List<String> join(List<FaultThread> threads) throws InterruptedException {
        List<String> problems = new ArrayList<>();
        for (FaultThread each : threads) {
            each.thread.join();
            each.failure.ifPresent(
                    failure -> problems.add("fault " + each.fault.kind().title() + " could not end: " + failure));
        }
        return problems;
    }

    private void run(Consumer<String> steps) {
        try {
            TimeUnit.MILLISECONDS.sleep(fault.afterMs());
            steps.accept(fault.title() + ": " + fault.kind().meaning());
            disturber.run(fault);
            steps.accept(fault.title() + " ends");
        } catch (IOException | InterruptedException | RuntimeException e) {
            failure = Optional.of(e);
        }
    }
}
