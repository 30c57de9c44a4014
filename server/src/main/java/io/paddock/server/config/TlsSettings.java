package io.paddock.server.config;

import java.util.List;

/**
 * The encryption of one kind of connection: {@code ssl.*} for clients, {@code ssl.quorum.*} between servers.
 *
 * @param keyStore this server's key and certificates
 * @param trustStore the trusted certificates; if there is no file, those that the JVM trusts
 * @param protocols the allowed versions
 * @param ciphers the allowed cipher suites; empty for the JVM's defaults
 * @param clientAuth whether the connecting side must have a certificate
 * @param verifiesHostnames whether the connecting side checks the host name in the certificate
 * @param clientHost which host the certificate of the connecting side must name
 * @param followsFiles whether changed files are read again
 * @param revocation how to check whether a certificate was revoked
 * @param acceptedLike if not empty, the connecting side needs a certificate that one of these settings accepts
 */
public record TlsSettings(
        KeyStoreSettings keyStore,
        KeyStoreSettings trustStore,
        List<String> protocols,
        List<String> ciphers,
        ClientAuth clientAuth,
        boolean verifiesHostnames,
        ClientHost clientHost,
        boolean followsFiles,
        Revocation revocation,
        List<TlsSettings> acceptedLike) {

    /** Whether the connecting side must have a certificate. */
    public enum ClientAuth {
        /** It must have one. */
        NEED,
        /** It may have one. */
        WANT,
        /** It is not asked for one. */
        NONE
    }

    /** Which host the certificate of the connecting side must name, if it presents one. */
    public enum ClientHost {
        /** No check. */
        ANY,
        /** The address from which it connects. */
        ADDRESS,
        /** That address, or the name that a reverse DNS lookup returns for it. */
        ADDRESS_OR_NAME
    }

    /** How to check whether a certificate was revoked. If the check is not possible, the certificate is refused. */
    public enum Revocation {
        /** No check. */
        UNASKED,
        /** By the revocation lists that the certificate names. */
        LISTS,
        /** By the OCSP responder that the certificate names, otherwise by the lists. */
        RESPONDER
    }

    /** No encryption. */
    public static final TlsSettings NONE = new TlsSettings(
            KeyStoreSettings.NONE,
            KeyStoreSettings.NONE,
            List.of(),
            List.of(),
            ClientAuth.NONE,
            false,
            ClientHost.ANY,
            false,
            Revocation.UNASKED,
            List.of());

    private static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");
    private static final String CLIENTS = "ssl.";
    private static final String PEERS = "ssl.quorum.";
    private static final String TRUSTS_CLIENTS = "paddock.httpTrustsClients";
    /** Ignoring these settings silently would reduce the security that the operator expects. */
    private static final List<String> NOT_SUPPORTED = List.of("context.supplier.class");

    /** Copies the lists. */
    public TlsSettings {
        protocols = List.copyOf(protocols);
        ciphers = List.copyOf(ciphers);
        acceptedLike = List.copyOf(acceptedLike);
    }

    /** Returns whether there is no encryption. */
    public boolean isNone() {
        return keyStore.isNone();
    }

    /** Returns whether the connecting side must have a certificate. */
    public boolean needsCertificate() {
        return clientAuth == ClientAuth.NEED;
    }

    /** Returns whether the accepting side asks for a certificate, and checks the host in it. */
    public boolean verifiesClientHost() {
        return clientHost != ClientHost.ANY && clientAuth != ClientAuth.NONE;
    }

    /** Returns a copy with other keys and certificates. */
    public TlsSettings withStores(KeyStoreSettings keys, KeyStoreSettings trusted, List<TlsSettings> like) {
        return new TlsSettings(
                keys,
                trusted,
                protocols,
                ciphers,
                clientAuth,
                verifiesHostnames,
                clientHost,
                followsFiles,
                revocation,
                like);
    }

    /**
     * Returns the settings for clients.
     *
     * @param wanted the setting that enables encryption, for messages; the keys are read even if it is not set
     */
    static TlsSettings ofClients(SettingSource source, ConfigEnvironment.TextFiles files, String wanted)
            throws ConfigException {
        // Checks the value even if no HTTP port asks for certificates.
        source.value(TRUSTS_CLIENTS);
        var provider = source.find(CLIENTS + "authProvider");
        if (provider.isPresent() && !source.text(CLIENTS + "authProvider").equals("x509")) {
            throw SettingSource.wrong(provider.get(), "expected x509, the only supported one,");
        }
        return wanted.isEmpty()
                ? unused(source, files, CLIENTS, "client.certReload")
                : from(source, files, CLIENTS, "client.certReload")
                        .orMissing(source, wanted, CLIENTS + "keyStore.location");
    }

    /** Returns the settings for connections between servers. */
    static TlsSettings ofPeers(SettingSource source, ConfigEnvironment.TextFiles files) throws ConfigException {
        // Without the stores, ZooKeeper and earlier releases start with portUnification and serve plain text.
        boolean hasStores = !source.text(PEERS + "keyStore.location").isEmpty()
                && !source.text(PEERS + "trustStore.location").isEmpty();
        boolean acceptsTls = source.flag("sslQuorum") || (source.flag(PeerTlsSettings.UNIFICATION) && hasStores);
        if (!acceptsTls) {
            return unused(source, files, PEERS, "sslQuorumReloadCertFiles");
        }
        TlsSettings settings = from(source, files, PEERS, "sslQuorumReloadCertFiles");
        settings.orMissing(source, "sslQuorum", PEERS + "keyStore.location");
        if (settings.trustStore().isNone()) {
            throw missing(source, "sslQuorum", PEERS + "trustStore.location");
        }
        return settings;
    }

    /**
     * Returns the settings for the HTTP server for operators, with the keys of {@link #ofPeers}, as in ZooKeeper 3.9.5.
     *
     * @param wanted the setting that enables encryption, for messages
     * @param needsClientAuth whether operators need a certificate
     */
    static TlsSettings ofOperators(
            SettingSource source, ConfigEnvironment.TextFiles files, String wanted, boolean needsClientAuth)
            throws ConfigException {
        TlsSettings peers = from(source, files, PEERS, "sslQuorumReloadCertFiles")
                .orMissing(source, wanted, PEERS + "keyStore.location");
        if (needsClientAuth && peers.trustStore.isNone()) {
            throw missing(source, AdminServerSettings.CLIENT_AUTH, PEERS + "trustStore.location");
        }
        TlsSettings own = new TlsSettings(
                peers.keyStore,
                peers.trustStore,
                peers.protocols,
                peers.ciphers,
                needsClientAuth ? ClientAuth.NEED : ClientAuth.NONE,
                peers.verifiesHostnames,
                ClientHost.ANY,
                peers.followsFiles,
                peers.revocation,
                List.of());
        return needsClientAuth && trustsClients(source) ? own.alsoAccepting(httpClients(source, files)) : own;
    }

    /**
     * Without the HTTP API, the admin port shows the paths of all clients to each holder of a certificate, as
     * ZooKeeper's does. So there the operator must ask for the clients' CA.
     */
    private static boolean trustsClients(SettingSource source) throws ConfigException {
        boolean hasStores = !source.text(CLIENTS + "keyStore.location").isEmpty()
                && !source.text(CLIENTS + "trustStore.location").isEmpty()
                && !source.text(CLIENTS + "clientAuth").equalsIgnoreCase("none");
        return source.flag(TRUSTS_CLIENTS, hasStores && source.flag("paddock.httpApi"));
    }

    /** Without a trust store, every public CA would count. */
    private static TlsSettings httpClients(SettingSource source, ConfigEnvironment.TextFiles files)
            throws ConfigException {
        TlsSettings clients = from(source, files, CLIENTS, "client.certReload");
        if (clients.trustStore.isNone()) {
            throw missing(source, TRUSTS_CLIENTS, CLIENTS + "trustStore.location");
        }
        return clients;
    }

    /** Each certificate is checked by the rules of its own CA. The port itself needs the means for the stricter ones. */
    private TlsSettings alsoAccepting(TlsSettings clients) {
        return new TlsSettings(
                keyStore,
                trustStore,
                protocols,
                ciphers,
                clientAuth,
                verifiesHostnames,
                clients.clientHost,
                followsFiles || clients.followsFiles,
                revocation == Revocation.UNASKED ? clients.revocation : revocation,
                List.of(this, clients));
    }

    /** Without TLS, a mistake in its settings endangers nothing. */
    private static TlsSettings unused(
            SettingSource source, ConfigEnvironment.TextFiles files, String prefix, String follow) {
        try {
            from(source, files, prefix, follow);
        } catch (ConfigException invalid) {
            source.add(Notice.warning(invalid.getMessage() + "; no connection uses this setting"));
        }
        return NONE;
    }

    private TlsSettings orMissing(SettingSource source, String wanted, String key) throws ConfigException {
        if (isNone()) {
            throw missing(source, wanted, key);
        }
        return this;
    }

    private static ConfigException missing(SettingSource source, String wanted, String key) {
        return SettingSource.wrong(source.find(wanted).orElseThrow(), "expected " + key + " to be set as well");
    }

    /** @param follow the setting for reading changed files again */
    private static TlsSettings from(
            SettingSource source, ConfigEnvironment.TextFiles files, String prefix, String follow)
            throws ConfigException {
        for (String key : NOT_SUPPORTED) {
            var setting = source.find(prefix + key);
            if (setting.isPresent() && !source.text(prefix + key, "false").equalsIgnoreCase("false")) {
                throw SettingSource.wrong(setting.get(), "is not supported: expected this setting to be absent");
            }
        }
        String protocol = source.text(prefix + "protocol");
        List<String> protocols = SettingValues.words(source.text(prefix + "enabledProtocols", protocol));
        return new TlsSettings(
                KeyStoreSettings.from(source, files, prefix + "keyStore."),
                KeyStoreSettings.from(source, files, prefix + "trustStore."),
                protocols.isEmpty() || protocols.equals(List.of("TLS")) ? PROTOCOLS : protocols,
                SettingValues.words(source.text(prefix + "ciphersuites")),
                ClientAuth.valueOf(source.value(prefix + "clientAuth")),
                source.flag(prefix + "hostnameVerification"),
                clientHost(source, prefix),
                source.flag(follow),
                revocation(source, prefix),
                List.of());
    }

    /** As in ZooKeeper 3.9.5, {@code hostnameVerification=false} turns the check off for both sides. */
    private static ClientHost clientHost(SettingSource source, String prefix) throws ConfigException {
        boolean allowsLookup = source.flag(prefix + "allowReverseDnsLookup");
        if (source.flag(prefix + "clientHostnameVerification") && source.flag(prefix + "hostnameVerification")) {
            return allowsLookup ? ClientHost.ADDRESS_OR_NAME : ClientHost.ADDRESS;
        }
        return ClientHost.ANY;
    }

    private static Revocation revocation(SettingSource source, String prefix) throws ConfigException {
        boolean asksLists = source.flag(prefix + "crl");
        boolean asksResponder = source.flag(prefix + "ocsp");
        if (asksResponder) {
            return Revocation.RESPONDER;
        }
        return asksLists ? Revocation.LISTS : Revocation.UNASKED;
    }
}
