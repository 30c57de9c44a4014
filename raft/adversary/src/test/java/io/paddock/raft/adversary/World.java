package io.paddock.raft.adversary;

import io.paddock.simulation.Interference;
import io.paddock.simulation.Simulation;
import io.paddock.simulation.Timeline;
import io.paddock.simulation.net.Network;

/** The simulation of a run, with its network and its log. */
record World(Simulation simulation, Network network, Timeline timeline) {

    static World of(long seed, Interference interference) {
        Simulation simulation = new Simulation(seed, interference, World::copy);
        return new World(simulation, new Network(simulation), new Timeline(simulation));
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
