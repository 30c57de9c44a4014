package io.paddock.cluster.bench.steady;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.paddock.cluster.bench.measure.BenchFailure;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A temporary self-signed key that all servers and clients present and trust. Immutable. */
final class TlsKey {
    private static final String ALIAS = "bench";
    private static final String PASSWORD = "benchmark";

    private final Path store;
    private final SslContext clients;

    private TlsKey(Path store) throws IOException, GeneralSecurityException {
        this.store = store;
        KeyStore keys = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
        X509Certificate certificate = (X509Certificate) keys.getCertificate(ALIAS);
        // ZooKeeper trusts only certificates that have an entry of their own.
        keys.setCertificateEntry("trusted", certificate);
        try (OutputStream out = Files.newOutputStream(store)) {
            keys.store(out, PASSWORD.toCharArray());
        }
        this.clients = SslContextBuilder.forClient()
                .keyManager((PrivateKey) keys.getKey(ALIAS, PASSWORD.toCharArray()), certificate)
                .trustManager(certificate)
                .endpointIdentificationAlgorithm(null)
                .build();
    }

    /** Creates the key with the JDK's {@code keytool}. Its file is deleted when this process exits. */
    static TlsKey create() throws InterruptedException {
        try {
            Path directory = Files.createTempDirectory("paddock-bench-key-");
            Path store = directory.resolve("key.jks");
            directory.toFile().deleteOnExit();
            store.toFile().deleteOnExit();
            List<String> command = new ArrayList<>();
            command.add(
                    Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
            command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1", "-alias", ALIAS));
            command.addAll(List.of("-dname", "CN=localhost", "-ext", "san=ip:127.0.0.1,dns:localhost"));
            command.addAll(List.of("-keystore", store.toString(), "-storepass", PASSWORD));
            // ZooKeeper reads its stores for every connection, so the slow key derivation of PKCS12 would burden it.
            command.addAll(List.of("-storetype", "JKS", "-keypass", PASSWORD));
            Process keytool =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            keytool.getOutputStream().close();
            String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (keytool.waitFor() != 0) {
                throw new BenchFailure("keytool failed: " + output.strip());
            }
            return new TlsKey(store);
        } catch (IOException | GeneralSecurityException e) {
            throw new BenchFailure("cannot create a TLS key: " + e, e);
        }
    }

    /** Returns the settings for zoo.cfg. The client port still accepts plain text, for four-letter commands. */
    Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>();
        settings.put("sslQuorum", "true");
        settings.put("client.portUnification", "true");
        // Without a secureClientPort, ZooKeeper 3.9.5 does not load it, and closes every TLS connection.
        settings.put("authProvider.x509", "org.apache.zookeeper.server.auth.X509AuthenticationProvider");
        settings.put("serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory");
        for (String name : List.of("ssl.keyStore", "ssl.trustStore", "ssl.quorum.keyStore", "ssl.quorum.trustStore")) {
            settings.put(name + ".location", store.toString());
            settings.put(name + ".password", PASSWORD);
        }
        return settings;
    }

    /** Returns the handlers that encrypt a connection. They know no host name, so they never resume a TLS session. */
    List<ChannelHandler> handlers() {
        SslHandler handler = clients.newHandler(ByteBufAllocator.DEFAULT);
        // The session has its own timeout, which is the same with and without TLS.
        handler.setHandshakeTimeoutMillis(0);
        return List.of(handler);
    }
}
