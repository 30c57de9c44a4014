package io.paddock.raft.adversary;

import io.paddock.simulation.Interference;
import io.paddock.simulation.Simulation;
import io.paddock.simulation.Timeline;
import io.paddock.simulation.net.Network;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The simulation of a run, with its network, its log, and the servers of all ensembles by host. */
record World(Simulation simulation, Network network, Timeline timeline, Map<String, Server> servers) {

    private static final long NANOS_PER_MS = 1_000_000;
    private static final int LOOK_MS = 100;

    static World of(long seed, Interference interference) {
        RatisGlobals.reset();
        Simulation simulation = new Simulation(seed, interference, World::copy);
        return new World(simulation, new Network(simulation), new Timeline(simulation), new TreeMap<>());
    }

    /** Returns the server whose thread calls this. */
    Server caller() {
        return servers.values().stream()
                .filter(server -> server.process() == simulation.currentProcess())
                .findFirst()
                .orElseThrow();
    }

    /** Reads a value of the product without waiting for its monitors. */
    <T> T read(Supplier<T> reader) {
        List<T> value = new ArrayList<>();
        simulation.quietly(() -> value.add(reader.get()));
        return value.get(0);
    }

    void sleep(int ms) {
        try {
            simulation.sleep(ms * NANOS_PER_MS);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Lets time pass for the script, which restarts the servers that ask for it. */
    void supervise(int ms) {
        for (int left = ms; left > 0; left -= LOOK_MS) {
            sleep(Math.min(left, LOOK_MS));
            servers.values().stream().map(Server::ledger).distinct().forEach(Ledger::look);
            servers.values().forEach(Server::startIfDue);
        }
    }

    /** Copies the timers of Ratis, which otherwise has one set for the whole JVM. */
    private static Object copy(Object timers) {
        try {
            var constructor = timers.getClass().getDeclaredConstructor(int.class);
            constructor.setAccessible(true);
            return constructor.newInstance(1);
        } catch (ReflectiveOperationException otherRatis) {
            throw new IllegalStateException(otherRatis);
        }
    }
}
