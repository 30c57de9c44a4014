package io.paddock.simulation;

import java.util.ArrayList;
import java.util.List;

/** Simulated threads wait here for an event, such as the arrival of a message. */
public final class Gate {
    final List<SimulatedThread> waiting = new ArrayList<>(1);
}
