package io.paddock.cluster.faults.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.ensemble.FreePorts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NetworkTest {
    private static final int SILENCE_MS = 200;
    private static final int WAIT_TIMEOUT_MS = 60_000;

    @TempDir
    private Path folder;

    @Test
    void aBlockedWayHoldsDataBackAndTheOtherDirectionStaysOpen() throws Exception {
        int port = FreePorts.next();
        List<Way> way = List.of(new Way(1, 2));
        try (Network network = network(port);
                ServerSocket server = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            network.join(2);
            try (Socket near = new Socket(addressOf2From1(), port);
                    Socket far = server.accept()) {
                near.setSoTimeout(WAIT_TIMEOUT_MS);
                far.setSoTimeout(SILENCE_MS);

                network.block(way);
                near.getOutputStream().write(7);
                far.getOutputStream().write(8);

                assertThat(near.getInputStream().read()).isEqualTo(8);
                assertThatThrownBy(() -> far.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
                network.unblock(way);
                far.setSoTimeout(WAIT_TIMEOUT_MS);
                assertThat(far.getInputStream().read()).isEqualTo(7);
            }
        }
    }

    @Test
    void aBlockedPortHoldsDataBackAndTheOtherPortStaysOpen() throws Exception {
        List<Integer> ports = List.of(FreePorts.next(), FreePorts.next());
        try (Network network = network(ports.get(0), ports.get(1));
                ServerSocket first = new ServerSocket(ports.get(0), 1, InetAddress.getLoopbackAddress());
                ServerSocket second = new ServerSocket(ports.get(1), 1, InetAddress.getLoopbackAddress())) {
            network.join(2);
            try (Socket toFirst = new Socket(addressOf2From1(), ports.get(0));
                    Socket toSecond = new Socket(addressOf2From1(), ports.get(1));
                    Socket open = first.accept();
                    Socket blocked = second.accept()) {
                open.setSoTimeout(WAIT_TIMEOUT_MS);

                network.blockPort(2, Endpoint.Port.SECOND);
                toSecond.getOutputStream().write(7);
                toFirst.getOutputStream().write(8);

                assertThat(open.getInputStream().read()).isEqualTo(8);
                assertOpenAndIdle(blocked);
                network.unblockPort(2, Endpoint.Port.SECOND);
                blocked.setSoTimeout(WAIT_TIMEOUT_MS);
                assertThat(blocked.getInputStream().read()).isEqualTo(7);
            }
        }
    }

    @Test
    void aServerThatLeftRefusesConnectionsAndResetEndsTheCurrentOnes() throws Exception {
        int port = FreePorts.next();
        try (Network network = network(port);
                ServerSocket server = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            network.join(2);
            try (Socket near = new Socket(addressOf2From1(), port);
                    Socket far = server.accept()) {
                far.setSoTimeout(WAIT_TIMEOUT_MS);

                network.leave(2);
                network.reset(2);

                assertThat(far.getInputStream().read()).isEqualTo(-1);
                assertThat(near.isConnected()).isTrue();
                assertThatThrownBy(() -> new Socket(addressOf2From1(), port).close())
                        .isInstanceOf(ConnectException.class);
            }
        }
    }

    @Test
    void refusalsAndBlockedPortsAffectOnlyTheirWay() throws Exception {
        List<Integer> ports = List.of(FreePorts.next(), FreePorts.next());
        List<Way> way = List.of(new Way(1, 2));
        List<Way> other = List.of(new Way(3, 2));
        try (Network network = new Network(
                        List.of(
                                new Endpoint(1, InetAddress.getLoopbackAddress(), List.of(), FreePorts.next()),
                                new Endpoint(2, InetAddress.getLoopbackAddress(), ports, FreePorts.next()),
                                new Endpoint(3, InetAddress.getLoopbackAddress(), List.of(), FreePorts.next())),
                        folder);
                ServerSocket server = new ServerSocket(ports.get(1), 1, InetAddress.getLoopbackAddress())) {
            network.join(2);
            try (Socket near = new Socket(addressOf2From1(), ports.get(1));
                    Socket far = server.accept()) {
                network.blockPortOn(way, Endpoint.Port.SECOND);
                near.getOutputStream().write(7);
                assertOpenAndIdle(far);
                far.setSoTimeout(WAIT_TIMEOUT_MS);

                network.refuse(other);
                network.blockPortOn(other, Endpoint.Port.SECOND);
                network.blockPortOn(way, Endpoint.Port.FIRST);
                network.unblockPortOn(way, Endpoint.Port.SECOND);
                assertThat(far.getInputStream().read()).isEqualTo(7);

                network.refuse(way);
                assertThat(far.getInputStream().read()).isEqualTo(-1);
                assertThatThrownBy(() -> new Socket(addressOf2From1(), ports.get(1)).close())
                        .isInstanceOf(ConnectException.class);
                network.accept(way);
                new Socket(addressOf2From1(), ports.get(1)).close();
            }
        }
    }

    @Test
    void clientsLoseTheirConnectionsWhileThoseOfServersStayOpen() throws Exception {
        int port = FreePorts.next();
        int clientPort = FreePorts.next();
        try (Network network = new Network(
                        List.of(
                                new Endpoint(1, InetAddress.getLoopbackAddress(), List.of(), FreePorts.next()),
                                new Endpoint(2, InetAddress.getLoopbackAddress(), List.of(port), clientPort)),
                        folder);
                ServerSocket server = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
                ServerSocket clients = new ServerSocket(clientPort, 1, InetAddress.getLoopbackAddress())) {
            network.join(2);
            String address = network.clientConnectString().split(",", -1)[1];
            try (Socket peer = new Socket(addressOf2From1(), port);
                    Socket ofPeer = server.accept();
                    Socket client = new Socket(address.substring(0, address.indexOf(':')), clientPort);
                    Socket ofClient = clients.accept()) {
                ofClient.setSoTimeout(WAIT_TIMEOUT_MS);
                ofPeer.setSoTimeout(WAIT_TIMEOUT_MS);

                network.resetClients(2);
                peer.getOutputStream().write(7);

                assertThat(ofClient.getInputStream().read()).isEqualTo(-1);
                assertThat(client.isConnected()).isTrue();
                assertThat(ofPeer.getInputStream().read()).isEqualTo(7);
            }
        }
    }

    @Test
    void aConnectionWaitsForAPortThatOpensLateAndTimesOutAtOneEndOnly() throws Exception {
        int port = FreePorts.next();
        try (Network network = network(port)) {
            network.retryRefusedFor(Duration.ofMillis(WAIT_TIMEOUT_MS));
            network.join(2);
            try (Socket near = new Socket(addressOf2From1(), port)) {
                assertOpenAndIdle(near);
                try (ServerSocket server = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
                        Socket far = server.accept()) {
                    near.getOutputStream().write(7);
                    assertThat(far.getInputStream().read()).isEqualTo(7);

                    network.block(Network.between(List.of(1), List.of(2)));
                    network.timeOut(new Way(1, 2));

                    near.setSoTimeout(WAIT_TIMEOUT_MS);
                    assertThat(near.getInputStream().read()).isEqualTo(-1);
                    assertOpenAndIdle(far);
                    network.unblock(Network.between(List.of(1), List.of(2)));
                }
            }
        }
    }

    private static void assertOpenAndIdle(Socket socket) throws IOException {
        socket.setSoTimeout(SILENCE_MS);
        assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
    }

    private Network network(Integer... ports) throws IOException {
        return new Network(
                List.of(
                        new Endpoint(1, InetAddress.getLoopbackAddress(), List.of(), FreePorts.next()),
                        new Endpoint(2, InetAddress.getLoopbackAddress(), List.of(ports), FreePorts.next())),
                folder);
    }

    /** Reads the address from the hosts file of server 1, as its JVM does. */
    private InetAddress addressOf2From1() throws IOException {
        String line = Files.readAllLines(folder.resolve("hosts-1")).stream()
                .filter(each -> each.endsWith(" zk2"))
                .findFirst()
                .orElseThrow();
        return InetAddress.getByName(line.substring(0, line.indexOf(' ')));
    }
}
