package io.paddock.cluster.faults.stall;

import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.network.Network;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The servers on which stalls happen. Voters have the lowest ids. */
public interface StalledEnsemble {
    /** Returns all servers, ordered by id. */
    List<ServerProcess> servers();

    /** Returns the number of voters. */
    int voters();

    /** Returns the connections between the servers. */
    Network network();

    /** Returns the host of a server. */
    StallHost host(int id);

    /** Returns whether this machine can run kazoo. */
    boolean hasKazoo();

    /** Starts a server that is down. */
    void start(int id) throws IOException;

    /** Stops a server as an operator does. */
    void stop(int id) throws IOException, InterruptedException;

    /** Kills a server. */
    void kill(int id) throws IOException, InterruptedException;

    /** Returns what each server has logged since the previous call. */
    Map<Integer, String> newMessages() throws IOException;

    /**
     * Waits until each server has accepted a write.
     *
     * @throws io.paddock.cluster.time.DeadlinePassedException if that takes too long
     */
    void awaitRecovery() throws InterruptedException;

    /** Returns the server with this id. */
    default ServerProcess server(int id) {
        return servers().get(id - 1);
    }

    /** Returns the ids of all servers. */
    default List<Integer> ids() {
        return servers().stream().map(ServerProcess::id).toList();
    }
}
