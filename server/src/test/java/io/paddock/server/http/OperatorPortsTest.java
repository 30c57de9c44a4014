package io.paddock.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.server.admin.monitor.EnvironmentListing;
import io.paddock.server.admin.monitor.ObservedServer;
import io.paddock.server.admin.monitor.ProcessFourLetterCommands;
import io.paddock.server.config.ConfigFixture;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.process.EventLoops;
import io.paddock.server.process.LogRecorder;
import io.paddock.server.process.OptionalWork;
import io.paddock.server.security.tls.KeyFiles;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import javax.management.MBeanServer;
import javax.management.MBeanServerDelegate;
import javax.management.NotificationListener;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperatorPortsTest {

    @Test
    void aFailureOfJmxDoesNotFailTheStart() throws Exception {
        ObjectName bean = new ObjectName("org.apache.ZooKeeperService:name0=StandaloneServer_port42181");
        ServerConfig config = new ConfigFixture()
                .property("com.sun.management.jmxremote.port", "9010")
                .parseMore("")
                .config();
        MBeanServer registry = ManagementFactory.getPlatformMBeanServer();
        NotificationListener brokenAgent = (notification, _) -> {
            throw new NoClassDefFoundError("expected by a test");
        };
        registry.addNotificationListener(MBeanServerDelegate.DELEGATE_NAME, brokenAgent, null, null);

        try (LogRecorder log = LogRecorder.of(OptionalWork.class)) {
            isRegisteredWhileServing(config, bean);

            assertThat(log.texts()).singleElement().asString().contains("cannot register the management beans");
        } finally {
            registry.removeNotificationListener(MBeanServerDelegate.DELEGATE_NAME, brokenAgent);
            registry.unregisterMBean(bean);
        }
    }

    @Test
    void managementBeansExistOnlyIfJavasSettingsRequestThem() throws Exception {
        ObjectName bean = new ObjectName("org.apache.ZooKeeperService:name0=StandaloneServer_port42181");
        ServerConfig without = new ConfigFixture().parseMore("").config();
        ServerConfig with = new ConfigFixture()
                .property("com.sun.management.jmxremote.port", "9010")
                .parseMore("")
                .config();

        assertThat(isRegisteredWhileServing(without, bean)).isFalse();
        assertThat(isRegisteredWhileServing(with, bean)).isTrue();
        assertThat(ManagementFactory.getPlatformMBeanServer().isRegistered(bean))
                .isFalse();
    }

    private static boolean isRegisteredWhileServing(ServerConfig config, ObjectName bean) throws Exception {
        ProcessFourLetterCommands words = new ProcessFourLetterCommands(config, Map::of);
        try (EventLoops loops = EventLoops.start(1);
                OperatorPorts ports = new OperatorPorts(config, words, loops, Runnable::run)) {
            ports.serve(new ObservedServer(ObservedServer.STANDALONE), new ServerStatistics());
            return ManagementFactory.getPlatformMBeanServer().isRegistered(bean);
        }
    }

    /** Clients whose reads need the disk do not wait for them. */
    @Test
    void pagesAreMadeInAThreadOfTheirOwn() throws Exception {
        int port = FreePorts.next();
        ServerConfig config = new ConfigFixture()
                .parseMore("admin.serverAddress=127.0.0.1\nadmin.serverPort=" + port)
                .config();
        ProcessFourLetterCommands words = new ProcessFourLetterCommands(
                config, () -> Map.of("made.by", Thread.currentThread().getName()));

        try (EventLoops loops = EventLoops.start(1);
                OperatorPorts ports = new OperatorPorts(config, words, loops, Runnable::run)) {
            ports.open(new KeyFiles());
            URI page = URI.create("http://127.0.0.1:" + port + "/commands/environment");
            for (int i = 0; i < 3; i++) {
                try (InputStream answer = page.toURL().openStream()) {
                    assertThat(new String(answer.readAllBytes(), StandardCharsets.UTF_8))
                            .contains("\"made.by\" : \"operators-1\"");
                }
            }
        }
    }

    @Test
    void everyPageRefusesAForeignHostAndAcceptsTheNamesOfTheConfiguration() throws Exception {
        int port = FreePorts.next();
        ServerConfig config = new ConfigFixture()
                .parseMore("clientPortAddress=clients.example\npaddock.httpHosts=listed.example\npaddock.httpApi=true\n"
                        + "admin.serverAddress=127.0.0.1\nadmin.serverPort=" + port)
                .config();

        try (EventLoops loops = EventLoops.start(1);
                OperatorPorts ports = new OperatorPorts(
                        config, new ProcessFourLetterCommands(config, Map::of), loops, Runnable::run)) {
            ports.open(new KeyFiles());
            for (String path : List.of("/", "/commands/environment", "/v1/openapi.json")) {
                assertThat(asBrowser(port, path, "other.example")).contains(" 403 ", "paddock.httpHosts");
                for (String host : List.of("clients.example", "listed.example", EnvironmentListing.hostName())) {
                    assertThat(asBrowser(port, path, host)).startsWith("HTTP/1.1 200 ");
                }
            }
        }
    }

    @Test
    void onlyAConsoleWithAFreePortHasAnAddressAndABusyPortStopsNothing() throws Exception {
        int port = FreePorts.next();
        ServerConfig config = new ConfigFixture()
                .parseMore("paddock.httpApi=true\nadmin.serverAddress=127.0.0.1\nadmin.serverPort=" + port)
                .config();
        ProcessFourLetterCommands words = new ProcessFourLetterCommands(config, Map::of);

        try (EventLoops loops = EventLoops.start(1);
                OperatorPorts first = new OperatorPorts(config, words, loops, Runnable::run);
                OperatorPorts second = new OperatorPorts(config, words, loops, Runnable::run)) {
            assertThat(first.open(new KeyFiles())).contains("http://127.0.0.1:" + port + "/");
            assertThat(second.open(new KeyFiles())).isEmpty();
        }
    }

    @Test
    void aPortThatWasInUseOpensOnceItIsFree() throws Exception {
        int port = FreePorts.next();
        ServerConfig config = new ConfigFixture()
                .parseMore("admin.serverAddress=127.0.0.1\nadmin.serverPort=" + port)
                .config();
        ProcessFourLetterCommands words = new ProcessFourLetterCommands(config, Map::of);

        try (EventLoops loops = EventLoops.start(1);
                OperatorPorts ports = new OperatorPorts(config, words, loops, Runnable::run)) {
            try (ServerSocket zooKeeper = new ServerSocket()) {
                zooKeeper.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                ports.open(new KeyFiles());
                ports.retry();
            }
            ports.retry();

            assertThat(asBrowser(port, "/live", "localhost")).startsWith("HTTP/1.1 200 ");
        }
    }

    @ParameterizedTest
    @CsvSource({"true, srvr, 403", "true, 'dump,wchc,wchp', 200", "false, srvr, 200"})
    void pagesWithPathsFollowTheWhitelistOnThePortOfTheApi(boolean hasApi, String whitelist, int status)
            throws Exception {
        int port = FreePorts.next();
        ServerConfig config = new ConfigFixture()
                .parseMore("paddock.httpApi=" + hasApi + "\n4lw.commands.whitelist=" + whitelist
                        + "\nadmin.serverAddress=127.0.0.1\nadmin.serverPort=" + port)
                .config();

        try (EventLoops loops = EventLoops.start(1);
                OperatorPorts ports = new OperatorPorts(
                        config, new ProcessFourLetterCommands(config, Map::of), loops, Runnable::run)) {
            ports.open(new KeyFiles());
            for (String name : List.of("dump", "watches", "wchc", "watches_by_path", "wchp")) {
                assertThat(asBrowser(port, "/commands/" + name, "localhost")).startsWith("HTTP/1.1 " + status);
            }
            assertThat(asBrowser(port, "/commands/watch_summary", "localhost")).startsWith("HTTP/1.1 200");
        }
    }

    private static String asBrowser(int port, String path, String host) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            String request = "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nOrigin: http://" + host
                    + "\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
