package io.paddock.cluster.faults;

import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.network.Network;
import io.paddock.cluster.faults.stall.StallHost;
import io.paddock.cluster.faults.stall.StalledEnsemble;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The servers of {@code bin/soak}, as stalls need them. Owned by one thread. */
final class StalledServers implements StalledEnsemble {
    private final Servers servers;
    private final SoakOptions options;
    private final boolean hasKazoo;

    StalledServers(Servers servers, SoakOptions options, boolean hasKazoo) {
        this.servers = servers;
        this.options = options;
        this.hasKazoo = hasKazoo;
    }

    @Override
    public List<ServerProcess> servers() {
        return servers.all();
    }

    @Override
    public int voters() {
        return servers.voters();
    }

    @Override
    public Network network() {
        return servers.network();
    }

    @Override
    public StallHost host(int id) {
        return servers.hosts().stallHost(id);
    }

    @Override
    public boolean hasKazoo() {
        return hasKazoo;
    }

    @Override
    public void start(int id) throws IOException {
        servers.checkVote(id);
        servers.start(id, List.of());
    }

    @Override
    public void stop(int id) throws IOException, InterruptedException {
        servers.stop(id);
    }

    @Override
    public void kill(int id) throws IOException, InterruptedException {
        servers.kill(id);
    }

    @Override
    public Map<Integer, String> newMessages() throws IOException {
        return servers.newMessages();
    }

    @Override
    public void awaitRecovery() throws InterruptedException {
        Recovery.await(servers, options, "/");
    }
}
