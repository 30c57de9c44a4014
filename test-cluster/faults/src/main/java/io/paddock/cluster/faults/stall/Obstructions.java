package io.paddock.cluster.faults.stall;

import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.kernel.PacketFilter.Packets;
import io.paddock.cluster.faults.network.Endpoint;
import io.paddock.cluster.faults.network.Network;
import io.paddock.cluster.faults.network.Way;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;

/** Finds the means for each kind of stall. */
final class Obstructions {
    private Obstructions() {}

    /** Returns an obstruction that has not begun. */
    static Obstruction of(Stall stall, Cast cast, StalledEnsemble ensemble, SplittableRandom random)
            throws IOException {
        int sick = cast.sick();
        StallHost host = ensemble.host(sick);
        ServerProcess server = ensemble.server(sick);
        Network network = ensemble.network();
        List<Way> both = Network.between(List.of(sick), ensemble.ids());
        List<Way> in = both.stream().filter(way -> way.to() == sick).toList();
        List<Way> out = both.stream().filter(way -> way.from() == sick).toList();
        return switch (stall.kind()) {
            case THREAD, POOL -> SuspendedThreads.draw(host.debugAddress(), stall, random);
            case PROCESS -> Obstruction.of(server::pause, server::resume);
            case VOLUME -> Obstruction.of(host.volume()::freeze, host.volume()::thaw);
            case PERF_DATA -> Obstruction.of(host.perfData()::freeze, host.perfData()::thaw);
            case OUTPUT -> host.output();
            case NAME_SERVER, SILENT_NAME_SERVER ->
                new NameOutage(ensemble.ids().stream().map(network::hostsFile).toList(), stall.kind());
            case RAFT_PORT -> blockPort(network, sick, Endpoint.Port.FIRST);
            case PEER_PORT -> blockPort(network, sick, Endpoint.Port.SECOND);
            case INBOUND ->
                Obstruction.of(
                        () -> {
                            network.drop(in, Packets.OPENING);
                            network.reset(sick);
                        },
                        () -> network.pass(in, Packets.OPENING));
            case NEW_CONNECTIONS -> drop(network, in, Packets.OPENING);
            case REFUSED -> Obstruction.of(() -> network.refuse(both), () -> network.accept(both));
            case CUT_OFF -> block(network, both);
            case SENDING -> block(network, out);
            case RECEIVING -> block(network, in);
            case LARGE_PACKETS -> drop(network, both, Packets.LARGE);
            case PAIR ->
                block(
                        network,
                        Network.between(List.of(sick), List.of(cast.otherEnd().orElseThrow())));
        };
    }

    private static Obstruction blockPort(Network network, int id, Endpoint.Port port) {
        return Obstruction.of(() -> network.blockPort(id, port), () -> network.unblockPort(id, port));
    }

    private static Obstruction drop(Network network, List<Way> ways, Packets packets) {
        return Obstruction.of(() -> network.drop(ways, packets), () -> network.pass(ways, packets));
    }

    private static Obstruction block(Network network, List<Way> ways) {
        return Obstruction.of(() -> network.block(ways), () -> network.unblock(ways));
    }
}
