package io.paddock.server.migration.command;

import io.paddock.server.config.EffectiveSettings;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.SettingDefinition;
import io.paddock.server.config.SettingDifference;
import io.paddock.server.config.SettingTable;
import io.paddock.server.config.SettingType;
import io.paddock.server.config.TlsSettings;
import io.paddock.server.config.ZooKeeperSettings;
import io.paddock.server.config.ZooKeeperVersion;
import io.paddock.server.migration.command.MigrationCheck.Finding;
import io.paddock.server.migration.command.MigrationCheck.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/** Compares what a ZooKeeper does with what Paddock will do. Reads no files. Not thread-safe. */
final class SettingsComparison {
    private static final String JAAS = "java.security.auth.login.config";
    private static final String PREFIX = "zookeeper.";
    /** The beginnings of Java's own properties that decide who is authenticated. */
    private static final List<String> JAVA_SECURITY = List.of(
            JAAS,
            "java.security.krb5.",
            "java.security.properties",
            "javax.net.ssl.trustStore",
            "javax.security.auth.",
            "sun.security.jgss.native",
            "jdk.tls.server.",
            "com.sun.net.ssl.checkRevocation",
            "com.sun.security.enableCRLDP");

    /**
     * The configuration of a ZooKeeper.
     *
     * @param file the contents of its file
     * @param isSameFile whether a path of ZooKeeper and one of Paddock name the same directory, or equal files
     */
    record Source(
            String file,
            Map<String, String> properties,
            ZooKeeperVersion version,
            BiPredicate<String, String> isSameFile) {}

    private final ServerConfig config;
    private final EffectiveSettings ours;
    private final Source source;
    private final ZooKeeperSettings theirs;
    private final List<Finding> findings = new ArrayList<>();

    SettingsComparison(ServerConfig config, Source source) {
        this.config = config;
        this.ours = config.effective();
        this.source = source;
        this.theirs = ZooKeeperSettings.of(source.file(), source.properties(), source.version());
    }

    List<Finding> run() {
        ours.differencesFrom(theirs).forEach(this::report);
        ours.harmlessSpellings(theirs)
                .forEach(setting -> add(Level.OK, "only Paddock reads " + setting + ", but the value is the same"));
        new TreeMap<>(source.properties()).forEach(this::compareOption);
        if (!config.auth().jaasFile().isEmpty() && !source.properties().containsKey(JAAS)) {
            add(
                    Level.CHANGES,
                    "ZooKeeper runs without -D" + JAAS + ", so only Paddock admits the users in "
                            + config.auth().jaasFile());
        }
        compareRelease(source.version());
        comparePeerCertificates();
        return List.copyOf(findings);
    }

    private void add(Level level, String text) {
        findings.add(new Finding(level, text));
    }

    private void report(SettingDifference difference) {
        SettingDefinition definition = difference.definition();
        if (definition.type().kind() == SettingType.Kind.PATH
                && source.isSameFile()
                        .test(pathOf(difference), difference.ours().text())) {
            return;
        }
        String text = difference + "; " + difference.remedy();
        if (isUnused(difference.name())) {
            add(Level.OK, difference + ", but no port uses it");
        } else if (difference.weakensAccess()) {
            add(Level.PREVENTS, "access control would differ: " + text);
        } else {
            add(difference.isLostOption() || definition.locatesData() ? Level.PREVENTS : Level.CHANGES, text);
        }
        if (difference.name().equals("jute.maxbuffer")
                && config.limits().frameBytesMax()
                        > Long.parseLong(difference.theirs().text())) {
            add(
                    Level.CHANGES,
                    "after a rollback, ZooKeeper may need -Djute.maxbuffer="
                            + config.limits().frameBytesMax());
        }
    }

    private String pathOf(SettingDifference difference) {
        boolean isInDataDir =
                difference.name().equals("dataLogDir") && difference.theirs().isDefault();
        return isInDataDir
                ? theirs.written("dataDir").orElse("")
                : difference.theirs().text();
    }

    /** If only ZooKeeper uses TLS, the setting that turns it on differs too. */
    private boolean isUnused(String name) {
        return name.startsWith("ssl.") && !config.isInUse(name);
    }

    /** Reports an option of ZooKeeper that Paddock lacks, and that is none of Paddock's settings. */
    private void compareOption(String name, String value) {
        String own = ours.systemProperties().getOrDefault(name, "");
        if (own.equals(value) || (isJavaSecurity(name) && source.isSameFile().test(value, own))) {
            return;
        }
        String option = "-D" + name + "=" + (name.toLowerCase(Locale.ROOT).contains("password") ? "VALUE" : value);
        if (isJavaSecurity(name)) {
            add(
                    Level.PREVENTS,
                    "access control would differ: only ZooKeeper runs with " + option
                            + "; add it to SERVER_JVMFLAGS in java.env, next to zoo.cfg");
        } else if (isOwnClass(name, value)) {
            add(
                    Level.PREVENTS,
                    "ZooKeeper runs with " + option
                            + ", and Paddock cannot use such a class; restart ZooKeeper without it first");
        } else if (name.equals("com.sun.management.jmxremote.port")) {
            add(
                    Level.CHANGES,
                    "ZooKeeper's JMX port closes; to keep it, start Paddock's service with JMXPORT=" + value);
        } else if (name.startsWith(PREFIX)) {
            SettingTable.find(name.substring(PREFIX.length()))
                    .filter(SettingDefinition::isIgnored)
                    .ifPresent(
                            row -> add(Level.OK, "Paddock needs no -D" + name + ", because " + row.ignoredBecause()));
        }
    }

    static boolean isJavaSecurity(String name) {
        return JAVA_SECURITY.stream().anyMatch(name::startsWith);
    }

    private boolean isOwnClass(String name, String value) {
        boolean protects = name.equals(PREFIX + "serverCnxnFactory")
                || (name.equals(PREFIX + "audit.impl.class") && config.admin().audits());
        return protects && !value.contains("org.apache.zookeeper.");
    }

    private void compareRelease(ZooKeeperVersion version) {
        if (version.isBefore("3.4.6") || !version.isBefore("3.11.0")) {
            add(Level.CHANGES, "this check knows the behaviour of ZooKeeper 3.4.6 to 3.10, not that of " + version);
        }
        if (config.auth().skipsAcl()) {
            return;
        }
        if (version.isBefore("3.9.6")) {
            add(
                    Level.CHANGES,
                    "watch events that a client has missed while it was disconnected need the permission READ, as from ZooKeeper 3.9.6");
        }
        String remedy =
                ", unlike in ZooKeeper " + version + "; no setting keeps that, so grant it to the clients that need it";
        if (version.isBefore(version.isBefore("3.9.0") ? "3.8.4" : "3.9.2")) {
            add(Level.CHANGES, "exists needs the permission READ" + remedy);
        }
        if (version.isBefore(version.isBefore("3.5.0") ? "3.4.14" : "3.5.5")) {
            add(Level.CHANGES, "getACL needs the permission READ or ADMIN" + remedy);
        }
    }

    /** ZooKeeper makes this check by default, except before 3.9.6 in its FIPS mode, which is the default from 3.9.0. */
    private void comparePeerCertificates() {
        String name = "ssl.quorum.clientHostnameVerification";
        boolean skipsCheck = source.version().isBefore("3.9.6")
                && theirs.written("fips-mode")
                        .map(Boolean::parseBoolean)
                        .orElse(!source.version().isBefore("3.9.0"));
        TlsSettings tls = config.peerTls().tls();
        if (config.ensemble().isStandalone() || tls.clientAuth() == TlsSettings.ClientAuth.NONE) {
            return;
        }
        if (skipsCheck && tls.verifiesClientHost()) {
            add(
                    Level.CHANGES,
                    "ZooKeeper ignores " + name + " in its FIPS mode, and Paddock does not: the certificate of each"
                            + " server must name the host from which it connects. Behind NAT or a proxy, set it to false");
        }
    }
}
