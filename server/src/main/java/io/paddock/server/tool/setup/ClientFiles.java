package io.paddock.server.tool.setup;

import io.paddock.raft.DurableFiles;
import io.paddock.server.config.ConfigException;
import io.paddock.textfile.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.UUID;
import java.util.stream.Collectors;

/** The files in the directory of one client: its key in the form that each kind of program reads. */
record ClientFiles(Setup setup, String name, Path directory) {
    static final String OPERATOR = "operator";
    static final String PROMETHEUS = "prometheus";

    private static final String KEY = "client.pem";
    private static final int METRICS_PORT = 7000;

    private static final String JAVA_PROPERTIES = """
            # For ZooKeeper's Java client. The file names are relative to the program's working directory.
            zookeeper.client.secure=true
            zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
            zookeeper.ssl.keyStore.location=client.pem
            zookeeper.ssl.trustStore.location=server-ca.pem
            """;

    /** Writes all files, and returns the new key. */
    CertifiedKey create(Members members, int days)
            throws IOException, GeneralSecurityException, InterruptedException, ConfigException {
        CertifiedKey key = setup.clientCa().issueForClient("CN=" + name, days);
        store(key);
        write(Setup.SERVER_CA, setup.serverCa().own().certificatePem());
        write("client.properties", JAVA_PROPERTIES);
        write(name + ".profile", profile(name, members.addresses(Members.CLIENT_PORT)));
        if (name.equals(PROMETHEUS)) {
            String targets = members.hosts().values().stream()
                    .map(host -> '"' + host.withPort(METRICS_PORT) + '"')
                    .collect(Collectors.joining(", "));
            write("prometheus.yml", scrapeConfig(targets));
        }
        return key;
    }

    /** Replaces the key in all its forms, and returns it. */
    CertifiedKey renew(int days) throws IOException, GeneralSecurityException, InterruptedException, ConfigException {
        CertifiedKey key =
                setup.clientCa().renew(CertifiedKey.read(directory.resolve(KEY)).certificate(), days);
        store(key);
        return key;
    }

    private void store(CertifiedKey key) throws IOException, GeneralSecurityException {
        // Browsers import no key without a password. A renewal keeps it, because programs have it in their settings.
        Path passwordFile = directory.resolve("client.p12.password");
        if (!DurableFiles.exists(passwordFile)) {
            NewDirectory.write(passwordFile, UUID.randomUUID() + "\n");
        }
        String password = TextFile.readLeniently(passwordFile).strip();
        NewDirectory.write(directory.resolve("client.p12"), key.keyStore("PKCS12", name, password));
        write("client.key", key.keyPem());
        write("client.crt", key.certificatePem());
        write(KEY, key.pem());
    }

    private void write(String file, String text) throws IOException {
        NewDirectory.write(directory.resolve(file), text);
    }

    private static String profile(String section, String servers) {
        return """
                [%s]
                servers = %s
                certificate = client.pem
                ca = server-ca.pem
                """.formatted(section, servers);
    }

    private static String scrapeConfig(String targets) {
        return """
                scrape_configs:
                  - job_name: paddock
                    scheme: https
                    tls_config: {ca_file: server-ca.pem, cert_file: client.crt, key_file: client.key}
                    static_configs:
                      - targets: [%s]
                """.formatted(targets);
    }
}
