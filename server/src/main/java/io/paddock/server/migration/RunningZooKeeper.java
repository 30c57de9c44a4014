package io.paddock.server.migration;

import io.paddock.server.config.EnsembleSettings;
import io.paddock.server.config.HostPort;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds out whether the ZooKeeper with this configuration runs on this machine. */
public record RunningZooKeeper(ServerConfig config, ZooKeeperFolders folders) {

    /** Returns the evidence that it runs, such as a port in use. */
    public Optional<String> evidence() throws IOException {
        for (InetSocketAddress port : ports()) {
            try (ServerSocket socket = new ServerSocket()) {
                socket.setReuseAddress(true);
                socket.bind(port);
            } catch (BindException taken) {
                return Optional.of("port " + port.getPort() + ": " + taken.getMessage());
            }
        }
        return ProcessReader.logWriter(folders).map(writer -> "process " + writer.pid() + " has its log open");
    }

    private List<InetSocketAddress> ports() throws IOException {
        List<InetSocketAddress> ports = new ArrayList<>();
        for (HostPort port :
                List.of(config.clientPort().listen(), config.clientPort().secureListen())) {
            if (!port.isNone()) {
                ports.add(port.resolve());
            }
        }
        EnsembleSettings ensemble = config.ensemble();
        if (!ensemble.isStandalone()) {
            HostPort election = ensemble.self().orElseThrow().peerAddress();
            ports.add(ensemble.quorumListenOnAllIps() ? new InetSocketAddress(election.port()) : election.resolve());
        }
        return ports;
    }
}
