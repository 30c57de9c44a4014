package io.paddock.cluster.faults;

import io.paddock.cluster.faults.network.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Creates a key with which the servers encrypt their connections to each other. */
final class PeerKeys {
    private static final String PASSWORD = "changeit";

    private PeerKeys() {}

    /** Creates one key for all servers with the JDK's {@code keytool}, and returns the lines for zoo.cfg. */
    static List<String> create(Path folder, List<Endpoint> servers) throws IOException, InterruptedException {
        Path store = folder.resolve("peers.p12");
        String hosts = servers.stream()
                .map(server -> "dns:" + server.host() + ",dns:" + Endpoint.otherHostOf(server.id()))
                .collect(Collectors.joining(","));
        Path log = folder.resolve("keytool.log");
        int status = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-alias",
                        "peers",
                        "-dname",
                        "CN=peers",
                        "-keyalg",
                        "EC",
                        "-groupname",
                        "secp256r1",
                        "-storetype",
                        "PKCS12",
                        "-keystore",
                        store.toString(),
                        "-storepass",
                        PASSWORD,
                        "-ext",
                        "san=" + hosts)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        if (status != 0) {
            throw new IOException("keytool exited with status " + status + ", see " + log);
        }
        return List.of(
                "sslQuorum=true",
                // Connections arrive from the relays, whose addresses the certificate does not name.
                "ssl.quorum.clientHostnameVerification=false",
                "ssl.quorum.keyStore.location=" + store,
                "ssl.quorum.keyStore.password=" + PASSWORD,
                "ssl.quorum.trustStore.location=" + store,
                "ssl.quorum.trustStore.password=" + PASSWORD);
    }
}
