package io.paddock.server.migration.command;

import io.paddock.server.config.ZooKeeperSettings;
import io.paddock.server.config.ZooKeeperVersion;
import io.paddock.server.migration.command.MigrationCheck.Finding;
import io.paddock.server.migration.command.MigrationCheck.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Names the features of a ZooKeeper without which Paddock starts. The parser of the configuration rejects the other
 * missing features, and warns of local sessions and metrics providers. Immutable.
 */
final class MissingFeatures {
    private static final String POSITIVE = "0*[1-9].*";

    private static final List<Feature> FEATURES = List.of(
            new Feature("oraclePath", ".+", "of two voters, neither serves alone; add a third"),
            new Feature("observerMasterPort", POSITIVE, "all observers get the log from the leader"),
            new Feature("leaderServes", "no", "the leader serves clients too"),
            new Feature("netty.server.outstandingHandshake.limit", POSITIVE, "use maxCnxns to limit TLS handshakes"),
            new Feature("multiRead.maxOps", POSITIVE, "only paddock.clientBytesMax limits such reads"),
            new Feature("multiRead.maxResponseBytes", POSITIVE, "only paddock.clientBytesMax limits such reads"));

    private static final String INVISIBLE = "this check cannot see whether you need these, which Paddock lacks:"
            + " logback.xml, jars that you have added to ZooKeeper's directory (name them in CLASSPATH), JMX beans for connections, writable JMX attributes, the admin commands"
            + " initial_configuration and system_properties, the toolkits for logs and snapshots, a reconfig that moves"
            + " a member or its client port or adds a voter that is down, a server inside an application (tests can"
            + " use paddock-testing), Windows";

    /** A setting, a regular expression for the values that turn its feature on, and what Paddock does instead. */
    private record Feature(String setting, String activeValues, String consequence) {}

    private final ZooKeeperSettings theirs;
    private final ZooKeeperVersion version;

    MissingFeatures(SettingsComparison.Source source) {
        this.version = source.version();
        this.theirs = ZooKeeperSettings.of(source.file(), source.properties(), version);
    }

    /** Returns a finding for each feature in use, and one for those that no setting shows. */
    List<Finding> inSettings() {
        List<Finding> findings = new ArrayList<>();
        for (Feature feature : FEATURES) {
            theirs.written(feature.setting())
                    .filter(value -> value.matches(feature.activeValues()))
                    .ifPresent(value -> findings.add(new Finding(
                            Level.CHANGES,
                            "Paddock lacks " + feature.setting() + "=" + value + ": " + feature.consequence())));
        }
        String newer = version.isBefore("3.10.0") ? "" : ", the metrics op_count_* and those of TTL znodes";
        findings.add(new Finding(Level.OK, INVISIBLE + newer + "; see docs/zookeeper/compatibility.md"));
        return findings;
    }

    /** Returns the finding for a JAAS file with passwords, if ZooKeeper's FIPS mode rejects them. */
    Optional<Finding> blockedPasswords() {
        if (version.isBefore("3.9.6")
                || !theirs.written("fips-mode").map(Boolean::parseBoolean).orElse(true)) {
            return Optional.empty();
        }
        return Optional.of(
                new Finding(
                        Level.PREVENTS,
                        "access control would differ: ZooKeeper " + version
                                + " rejects the passwords in the JAAS file in its"
                                + " FIPS mode, and Paddock admits those users; to accept that, add to zoo.cfg: fips-mode=false"));
    }
}
