package io.paddock.simulation.net;

import io.paddock.simulation.SimulatedProcess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A machine in the network. It outlives its processes. */
public final class Host {

    final String address;
    final Map<Integer, SimulatedServerSocket> listeners = new HashMap<>();
    final List<SimulatedSocket> sockets = new ArrayList<>();
    SimulatedProcess process;
    boolean isOn = true;

    Host(String address) {
        this.address = address;
    }

    /** Starts the only process of this host. */
    public void run(SimulatedProcess begun) {
        process = begun;
        isOn = true;
    }

    @Override
    public String toString() {
        return address;
    }
}
