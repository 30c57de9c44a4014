package io.paddock.cluster.migration;

import static io.paddock.cluster.migration.Machine.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.tls.Certificates;
import io.paddock.cluster.workload.OfficialClient;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ZooKeeper 3.10: its client, its {@code server.N} lines, and a migration from it and back. */
final class ZooKeeper310Test {
    private static final String VERSION = "3.10.0";

    @TempDir
    private Path folder;

    @Test
    void secureClientPortsAndSessionsSurviveAMigrationInBothDirections() throws Exception {
        ReleasedBuild release = ZooKeeperReleases.of(VERSION);
        Certificates certificates = new Certificates(folder);
        Site.run(withTls(Site.settings(3), certificates), site -> {
            List<ServerProcess> zooKeepers =
                    site.machines().stream().map(Machine::zooKeeper).toList();
            List<Integer> ports = List.of(FreePorts.next(), FreePorts.next());
            for (ServerProcess server : zooKeepers) {
                server.install(Optional.of(release));
                extendLine(server, 1, ";" + zooKeepers.get(0).connectString() + ";127.0.0.1:" + ports.get(0));
                extendLine(server, 2, ";;127.0.0.1:" + ports.get(1));
                extendLine(server, 3, ";" + zooKeepers.get(2).connectString() + ";");
            }
            site.startZooKeepers(site.machines());
            try (Applications applications = new Applications(site)) {
                applications.add(new SpecialZnodes(site.connectString(), true));
                assertThat(srvr(certificates, ports.get(1))).contains(VERSION);
                List<String> lines = lines(site.connectString());
                List<String> replies = reconfigure(site.connectString(), lines);

                site.prepare();
                site.switchOver(site.machines());

                applications.check("switched");
                for (int port : ports) {
                    assertThat(srvr(certificates, port)).contains("-paddock-");
                }
                awaitLines(site.connectString(), lines);
                assertThat(reconfigure(site.connectString(), lines)).isEqualTo(replies);
                assertThat(zkCli(release, site.connectString(), "create -e /new x"))
                        .contains("Created /new");
                for (Machine machine : site.machines()) {
                    machine.goBack();
                }
                site.resumeZooKeepers();
                applications.check("back");
                assertThat(lines(site.connectString())).isEqualTo(lines);
            }
        });
    }

    private static EnsembleSettings withTls(EnsembleSettings settings, Certificates certificates) throws Exception {
        certificates.make("server", "CN=server");
        return settings.withConfig(
                        "ssl.keyStore.location",
                        certificates.keys("server", "pem").toString())
                .withConfig(
                        "ssl.trustStore.location",
                        certificates.trust("pem", List.of("server")).toString())
                .withConfig("serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory")
                .withConfig("reconfigEnabled", "true")
                .withConfig(
                        "DigestAuthenticationProvider.superDigest",
                        DigestAuthenticationProvider.generateDigest("super:secret"));
    }

    private static void extendLine(ServerProcess server, int id, String ports) throws IOException {
        Files.writeString(
                server.config(),
                Files.readString(server.config()).replaceFirst("(?m)^server\\." + id + "=.*", "$0" + ports));
    }

    /** Sends each line again, and one with an invalid secure port. */
    private static List<String> reconfigure(String servers, List<String> lines) throws Exception {
        return List.of(reconfigure(servers, String.join(",", lines)), reconfigure(servers, lines.get(1) + "x"));
    }

    private static String reconfigure(String servers, String joining) throws Exception {
        ZooKeeperAdmin admin = new ZooKeeperAdmin(servers, Site.SESSION_TIMEOUT_MS, event -> {});
        try {
            admin.addAuthInfo("digest", "super:secret".getBytes(UTF_8));
            return serverLines(admin.reconfigure(joining, null, null, -1, null)).toString();
        } catch (KeeperException.BadArgumentsException rejected) {
            return rejected.code().name();
        } finally {
            admin.close();
        }
    }

    private static void awaitLines(String servers, List<String> expected) throws Exception {
        Deadline deadline = Deadline.in(TIMEOUT);
        List<String> lines = lines(servers);
        while (!lines.equals(expected) && !deadline.hasPassed()) {
            Deadline.pause();
            lines = lines(servers);
        }
        assertThat(lines).isEqualTo(expected);
    }

    private static List<String> lines(String servers) throws Exception {
        try (OfficialClient client = OfficialClient.connect(servers, Site.SESSION_TIMEOUT_MS)) {
            return serverLines(client.zookeeper().getConfig(false, null));
        }
    }

    private static List<String> serverLines(byte[] config) {
        return new String(config, UTF_8)
                .lines()
                .filter(line -> line.startsWith("server."))
                .toList();
    }

    private static String srvr(Certificates certificates, int port) throws Exception {
        try (Socket socket = certificates
                .context("server", List.of("server"))
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            socket.getOutputStream().write("srvr".getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static String zkCli(ReleasedBuild release, String servers, String line) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                release.classPath() + File.pathSeparator + System.getProperty("java.class.path"),
                "org.apache.zookeeper.ZooKeeperMain",
                "-server",
                servers));
        command.addAll(List.of(line.split(" ", -1)));
        return ChildCommand.run(command, TIMEOUT).output();
    }
}
