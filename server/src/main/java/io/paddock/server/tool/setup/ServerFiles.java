package io.paddock.server.tool.setup;

import io.paddock.server.config.ConfigException;
import io.paddock.textfile.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The files in the directory of one server. */
record ServerFiles(Setup setup, Path directory) {
    private static final String CONFIG = "zoo.cfg";
    private static final String RULES = "access.rules";
    private static final String KEY = "server.pem";
    private static final String LOCAL_KEY = "local.pem";
    private static final Pattern ID_LINE = Pattern.compile("(?m)^paddock\\.serverId=.*$");

    /** For the shell and the console on the server's machine, and through a tunnel. */
    private static final List<Host> LOOPBACK = List.of(new Host("localhost", false), new Host("127.0.0.1", true));

    private static final String USUAL_RULES = """
            # The shell's 'tenant add' grants subtrees. The identities in paddock.operators need no rule.
            mode enforce
            """;

    private static final String LOCAL_PROFILE = """
            # With this profile, 'paddock shell --operator' reaches the server on this machine.
            # No rule names its certificate: the privileges come from the file operator-secret in dataDir.
            [local]
            servers = localhost:2281
            certificate = local.pem
            ca = server-ca.pem
            """;

    /** The texts that all servers share, apart from the id. */
    record Template(String config, String rules) {
        /** Takes the directories on the servers' machines. */
        static Template of(String configDir, String dataDir, String backupDir) {
            return new Template(usualConfig(configDir, dataDir, backupDir), USUAL_RULES);
        }
    }

    /** Returns the files of this server as a model for a further one, with the operator's edits. */
    Template template() throws IOException, ConfigException {
        String config = TextFile.readLeniently(directory.resolve(CONFIG));
        if (!ID_LINE.matcher(config).find()) {
            throw new ConfigException(
                    directory.resolve(CONFIG) + " has no line paddock.serverId=N: add it, with that server's id.");
        }
        return new Template(config, TextFile.readLeniently(directory.resolve(RULES)));
    }

    /**
     * Writes all files.
     *
     * @param hosts the names under which others reach this server
     */
    void create(int id, List<Host> hosts, Template template, int days)
            throws IOException, GeneralSecurityException, InterruptedException, ConfigException {
        List<Host> names = new ArrayList<>(hosts);
        names.addAll(LOOPBACK);
        // The name of a client has no spaces, so no client can get these subjects.
        write(
                KEY,
                setup.serverCa().issueForServer("CN=server " + id, names, days).pem());
        write(
                LOCAL_KEY,
                setup.clientCa()
                        .issueForClient("CN=shell on server " + id, days)
                        .pem());
        write(Setup.SERVER_CA, setup.serverCa().own().certificatePem());
        write(Setup.CLIENT_CA, setup.clientCa().own().certificatePem());
        write(CONFIG, ID_LINE.matcher(template.config()).replaceAll("paddock.serverId=" + id));
        write(RULES, template.rules());
        write("local.profile", LOCAL_PROFILE);
    }

    /** Returns the names in its certificate. */
    List<Host> names() throws IOException, GeneralSecurityException {
        return Host.namedBy(certified(KEY).certificate());
    }

    boolean exist() {
        return Files.isDirectory(directory);
    }

    void list(Members members) throws IOException {
        write(Members.FILE, members.text());
    }

    /** Replaces both keys, and returns that of the server. */
    CertifiedKey renew(int days) throws IOException, GeneralSecurityException, InterruptedException, ConfigException {
        CertifiedKey own = setup.serverCa().renew(certified(KEY).certificate(), days);
        CertifiedKey local = setup.clientCa().renew(certified(LOCAL_KEY).certificate(), days);
        write(KEY, own.pem());
        write(LOCAL_KEY, local.pem());
        return own;
    }

    private CertifiedKey certified(String name) throws IOException, GeneralSecurityException {
        return CertifiedKey.read(directory.resolve(name));
    }

    private void write(String name, String text) throws IOException {
        NewDirectory.write(directory.resolve(name), text);
    }

    private static String usualConfig(String configDir, String dataDir, String backupDir) {
        return """
                # This directory belongs at %1$s. docs/secure/setup.md explains its files.
                paddock.serverId=0
                dataDir=%2$s
                dynamicConfigFile=%1$s/servers.cfg
                standaloneEnabled=false
                quorumListenOnAllIPs=true
                paddock.newEnsembleNeedsAll=true
                tickTime=2000
                initLimit=10
                syncLimit=5

                # Clients need a certificate of the clients' CA.
                secureClientPort=2281
                ssl.keyStore.location=%1$s/server.pem
                ssl.trustStore.location=%1$s/client-ca.pem
                client.certReload=true

                # Servers need a certificate of the servers' CA for their own host.
                sslQuorum=true
                ssl.quorum.keyStore.location=%1$s/server.pem
                ssl.quorum.trustStore.location=%1$s/server-ca.pem
                sslQuorumReloadCertFiles=true

                # The console and the HTTP API on port 8080, and the metrics on port 7000, need a certificate too.
                paddock.httpApi=true
                paddock.metrics=true
                admin.forceHttps=true
                admin.needClientAuth=true

                paddock.operators=x509:CN=operator
                paddock.accessRules=%1$s/access.rules
                enforceQuota=true
                audit.enable=true

                paddock.backupDir=%3$s
                paddock.backupIntervalHours=24
                paddock.backupsKept=7
                """.formatted(configDir, dataDir, backupDir);
    }
}
