package io.paddock.server.tool.setup;

import io.paddock.raft.DurableFiles;
import io.paddock.server.config.ConfigException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;

/**
 * The operator's directory, with the keys of both CAs and a directory for each server and client. The two CAs are
 * separate so that no client can connect as a server.
 */
record Setup(Path root, CertificateAuthority serverCa, CertificateAuthority clientCa) {
    /** The files with the certificates of the CAs, without their keys. */
    static final String SERVER_CA = "server-ca.pem";

    static final String CLIENT_CA = "client-ca.pem";

    private static final String SERVER_CA_KEY = "ca/server-ca-key.pem";
    private static final String CLIENT_CA_KEY = "ca/client-ca-key.pem";

    /** Creates both CAs in an empty directory. */
    static Setup create(Path root) throws IOException, GeneralSecurityException, InterruptedException {
        Keytool keytool = new Keytool(root);
        Setup setup = new Setup(
                root, CertificateAuthority.create("server", keytool), CertificateAuthority.create("client", keytool));
        NewDirectory.write(root.resolve(SERVER_CA_KEY), setup.serverCa.own().pem());
        NewDirectory.write(root.resolve(CLIENT_CA_KEY), setup.clientCa.own().pem());
        // An operator may keep the directory in a repository by mistake.
        NewDirectory.write(root.resolve(".gitignore"), "*\n");
        return setup;
    }

    static Setup open(Path root) throws IOException, GeneralSecurityException, ConfigException {
        if (!DurableFiles.exists(root.resolve(SERVER_CA_KEY))) {
            throw new ConfigException(root.resolve(SERVER_CA_KEY)
                    + " is missing: name the directory that 'paddock init' has written with --dir DIRECTORY.");
        }
        Keytool keytool = new Keytool(root);
        return new Setup(
                root,
                new CertificateAuthority(CertifiedKey.read(root.resolve(SERVER_CA_KEY)), keytool),
                new CertificateAuthority(CertifiedKey.read(root.resolve(CLIENT_CA_KEY)), keytool));
    }

    Members members() throws IOException, ConfigException {
        return Members.read(root.resolve(Members.FILE));
    }

    Path servers() {
        return root.resolve("servers");
    }

    Path server(Host host) {
        return servers().resolve(host.directoryName());
    }

    Path clients() {
        return root.resolve("clients");
    }
}
