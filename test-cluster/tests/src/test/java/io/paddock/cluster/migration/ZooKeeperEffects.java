package io.paddock.cluster.migration;

import static io.paddock.cluster.migration.ZooKeeperClasses.field;
import static io.paddock.cluster.migration.ZooKeeperClasses.follow;
import static io.paddock.cluster.migration.ZooKeeperClasses.invoke;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.InvocationTargetException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;

/**
 * Derives the settings that ZooKeeper keeps in no field from what its classes do. It changes the system properties, which
 * {@link ZooKeeperClasses} restores.
 */
record ZooKeeperEffects(ZooKeeperClasses classes) {

    Object of(String name) throws IOException, ReflectiveOperationException {
        return switch (name) {
            case "SASLAuthenticationProvider.superPassword" -> superPassword();
            case "X509AuthenticationProvider.superUser" -> privileged(name, id -> matches("X509", id, "other"));
            case "letAnySaslUserDoX" -> privileged(name, id -> matches("SASL", "other", id));
            case "superUser", "superUser.1" ->
                privileged(name, id -> invoke(classes.type("server.ZooKeeperServer"), "isSaslSuperUser", id));
            case "admin.restore.enabled" ->
                isAvailable(invoke(classes.create("server.admin.Commands$RestoreCommand"), "runPost", null, null));
            case "admin.snapshot.enabled" ->
                isAvailable(invoke(classes.create("server.admin.Commands$SnapshotCommand"), "runGet", null, Map.of()));
            case "client.portUnification" -> inNetty("shouldUsePortUnification");
            case "nio.sessionlessCnxnTimeout" -> sessionlessTimeout();
            case "sasl.serverconfig" -> jaasSection();
            default -> withKeyStore(name);
        };
    }

    private String superPassword() throws ReflectiveOperationException {
        Object handler = classes.type("server.auth.SaslServerCallbackHandler")
                .getConstructor(Map.class)
                .newInstance(Map.of("super", ""));
        PasswordCallback password = new PasswordCallback("password", false);
        invoke(handler, "handleNameCallback", new NameCallback("name", "super"));
        invoke(handler, "handlePasswordCallback", password);
        return new String(password.getPassword());
    }

    /** Returns the reading of the written value to which ZooKeeper gives the privilege. */
    private static String privileged(String name, Privilege privilege) throws ReflectiveOperationException {
        List<String> readings = Stream.of(name, "zookeeper." + name, "zookeeper.zookeeper." + name)
                .map(property -> System.getProperty(property, ""))
                .flatMap(text -> Stream.of(text.replaceAll("\"|#.*", "").trim(), text.trim(), text))
                .toList();
        for (String id : readings) {
            if (privilege.isGivenTo(id).equals(true)) {
                return id;
            }
        }
        return "";
    }

    private Object matches(String provider, String id, String idInAcl) throws ReflectiveOperationException {
        return invoke(classes.create("server.auth." + provider + "AuthenticationProvider"), "matches", id, idInAcl);
    }

    private static boolean isAvailable(Object response) throws ReflectiveOperationException {
        return !invoke(response, "getStatusCode").equals(HttpURLConnection.HTTP_UNAVAILABLE);
    }

    private Object inNetty(String... steps) throws ReflectiveOperationException {
        Object factory = classes.create("server.NettyServerCnxnFactory");
        try {
            return follow(factory, List.of(steps));
        } finally {
            invoke(factory, "shutdown");
        }
    }

    private Object sessionlessTimeout() throws ReflectiveOperationException {
        Object factory = classes.create("server.NIOServerCnxnFactory");
        // This ends the configuration after the timeout, and before the port.
        System.setProperty("zookeeper.nio.numSelectorThreads", "0");
        try {
            invoke(factory, "configure", null, 0, 0, false);
        } catch (InvocationTargetException ended) {
            if (!ended.getCause().toString().contains("numSelectorThreads")) {
                throw ended;
            }
        }
        return field(factory, "sessionlessCnxnTimeout");
    }

    private String jaasSection() throws ReflectiveOperationException {
        StringBuilder requested = new StringBuilder();
        Configuration original = Configuration.getConfiguration();
        Configuration.setConfiguration(new Configuration() {
            @Override
            public AppConfigurationEntry[] getAppConfigurationEntry(String section) {
                requested.append(section);
                return null;
            }
        });
        try {
            invoke(classes.create("server.NIOServerCnxnFactory"), "configureSaslLogin");
            return requested.toString();
        } finally {
            Configuration.setConfiguration(original);
        }
    }

    private Object withKeyStore(String name) throws IOException, ReflectiveOperationException {
        Path file = Files.createTempFile("empty", ".jks");
        try {
            writeEmptyStore(file);
            for (String store : List.of("keyStore", "quorum.keyStore", "quorum.trustStore")) {
                System.setProperty("zookeeper.ssl." + store + ".location", file.toString());
            }
            return switch (name) {
                case "client.certReload" ->
                    !inNetty("x509Util", "keyStoreFileWatcher").equals("");
                case "admin.forceHttps" -> adminProtocol().toString().startsWith("SslConnectionFactory");
                case "admin.portUnification" -> adminProtocol().toString().startsWith("UnifiedConnectionFactory");
                case "admin.needClientAuth" -> {
                    System.setProperty("zookeeper.admin.forceHttps", "true");
                    yield follow(adminProtocol(), List.of("getSslContextFactory()", "getNeedClientAuth()"));
                }
                default ->
                    throw new IllegalArgumentException("expected a setting with a known effect but found " + name);
            };
        } finally {
            Files.delete(file);
        }
    }

    private static void writeEmptyStore(Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.store(out, new char[0]);
        } catch (GeneralSecurityException unsupported) {
            throw new IOException(unsupported);
        }
    }

    private Object adminProtocol() throws ReflectiveOperationException {
        Object connectors =
                follow(classes.create("server.admin.JettyAdminServer"), List.of("server", "getConnectors()"));
        return invoke(((Object[]) connectors)[0], "getDefaultConnectionFactory");
    }

    @FunctionalInterface
    private interface Privilege {
        Object isGivenTo(String id) throws ReflectiveOperationException;
    }
}
