package io.paddock.cluster.compare;

import io.paddock.cluster.script.Quoting;
import io.paddock.cluster.script.Step;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** All intended differences from ZooKeeper, from which {@code docs/zookeeper/compatibility.md} is generated. */
public final class KnownDifferences {
    private static final String INTRODUCTION = """
            # Compatibility with ZooKeeper 3.9.7

            Clients, configuration files and monitoring written for ZooKeeper work with Paddock. This generated page lists every intended difference; any other is a defect.

            `paddock compare --seeds 100` sends the same random requests to both servers and accepts only what this list explains. A test does the same for settings.

            **Deleted data stays on disk**, and [operators](../secure/permissions.md#operators) can read it \
            through the client port for 24 hours. ZooKeeper keeps it in its logs, but serves none. \
            [Shorten that time](../recover/undo.md#retention), or [purge it](../recover/undo.md#purge-deleted-data).
            """;

    private static final String MISSING = """

            ## Missing features

            [`paddock migrate check`](migrate.md#the-check) names those that your configuration uses, and lists those whose use it cannot see. *Rejected* means that the server does not start, and names the setting.

            | feature of ZooKeeper | in Paddock |
            |---|---|
            | server ids above 254 | rejected |
            | several addresses in a `server.N` line (`multiAddress.enabled`) | rejected |
            | `oraclePath` | ignored: of two voters, neither serves alone |
            | observer masters (`observerMasterPort`) | ignored: observers get the log from the leader |
            | local sessions (`localSessionsEnabled`, `localSessionsUpgradingEnabled`) | ignored: opening a session is a write, and every session may create ephemerals. Sessions are cheap, because pings write nothing |
            | `leaderServes=no` | ignored: the leader serves clients |
            | a `reconfig` that moves a member or its client port, or adds a voter that is down | see move-member, client-port-rebind and join-silent above |
            | plug-in classes in `authProvider.N` (also `KeyAuthenticationProvider`), `ssl.authProvider`, `ssl.context.supplier.class`, `ssl.quorum.context.supplier.class`, `serverCnxnFactory` and `audit.impl.class` | rejected |
            | a class of your own in `metricsProvider.className` | ignored |
            | `netty.server.outstandingHandshake.limit` | ignored: use `maxCnxns` and `connection_throttle_*` |
            | `logback.xml` | ignored: use `log4j2.properties` |
            | the admin commands `initial_configuration` and `system_properties` | absent, because they show secrets |
            | JMX beans for connections, and attributes that can be set | absent |
            | `zkTxnLogToolkit.sh`, `zkSnapShotToolkit.sh`, `zkSnapshotComparer.sh`, `zkSnapshotRecursiveSummaryToolkit.sh` | absent, because the files belong to Raft and RocksDB: use [the shell's `log`](../recover/undo.md), or [convert a backup](../recover/backups.md#restore-on-zookeeper) for these tools |
            | Windows and the `.cmd` scripts | absent |
            | the server classes | absent; `paddock-testing` has a [`ZooKeeperServerEmbedded`](../start/clients.md#zookeepers-embedded-server) |

            ## ZooKeeper 3.10

            Tests cover the client of 3.10.0, its [`server.N` lines](../deploy/ensemble.md#client-ports), and a migration from it and back. These differences come on top of the others:

            | ZooKeeper 3.10 | Paddock |
            |---|---|
            | `reconfig` opens and closes client ports | that needs a restart |
            | `metricsProvider.httpsPort`, `metricsProvider.ssl.*` | rejected: `admin.needClientAuth` protects the metrics |
            | the metrics `op_count_*`, and counts of created and deleted TTL znodes | absent |
            | a container that never had a child is deleted after five minutes | only with `znode.container.maxNeverUsedIntervalMs=300000` |
            | a znode's version skips -1 after it has overflowed | it does not, as in 3.9 |
            """;

    /** The result of decoding a surrogate pair, encoded as three bytes for each surrogate, as UTF-8. */
    private static final String TWO_UNREADABLE = new String(
            new byte[] {(byte) 0xed, (byte) 0xa0, (byte) 0x80, (byte) 0xed, (byte) 0xb0, (byte) 0x80},
            StandardCharsets.UTF_8);

    /**
     * Recognizes the differences that scripts of {@code bin/compare} can show. The others need different settings or a
     * membership change, or are not visible in a reply.
     */
    private static final Map<String, Predicate<Difference>> COVERS = Map.of(
            "wrong-password", KnownDifferences::isWrongPassword,
            "supplementary-characters", KnownDifferences::isSupplementary,
            "config-version", EnsembleDifferences::isConfigVersion);

    private static final List<KnownDifference> ALL = read();

    private KnownDifferences() {}

    /** Returns all intended differences, in the order of the page. */
    public static List<KnownDifference> all() {
        return ALL;
    }

    private static List<KnownDifference> read() {
        try (InputStream in = KnownDifferences.class.getResourceAsStream("known-differences.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split("\\|", -1))
                    .map(parts -> new KnownDifference(
                            parts[0],
                            KnownDifference.Affected.valueOf(parts[1]),
                            parts[2],
                            parts[3],
                            parts[4],
                            COVERS.getOrDefault(parts[0], difference -> false)))
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static boolean isWrongPassword(Difference difference) {
        return difference.step() instanceof Step.Reattach reattach
                && reattach.password() != Step.Password.GOOD
                && isSeen(difference.left(), ScriptSession.OLD_CLOSED)
                && isSeen(difference.right(), ScriptSession.OLD_OPEN);
    }

    private static boolean isSeen(Optional<Observation> observation, String what) {
        return observation.filter(each -> each.what().equals(what)).isPresent();
    }

    private static boolean isSupplementary(Difference difference) {
        String right = Quoting.unquoted(difference.rightValue());
        String asSurrogates = right.codePoints()
                .mapToObj(each -> Character.isSupplementaryCodePoint(each) ? TWO_UNREADABLE : Character.toString(each))
                .collect(Collectors.joining());
        return !asSurrogates.equals(right)
                && Quoting.unquoted(difference.leftValue()).equals(asSurrogates);
    }

    /** Returns the text of {@code docs/zookeeper/compatibility.md}. */
    public static String page() {
        StringBuilder page = new StringBuilder(INTRODUCTION);
        for (KnownDifference.Affected affected : KnownDifference.Affected.values()) {
            page.append("\n## ").append(affected.heading()).append("\n\n");
            page.append("| name | ZooKeeper 3.9.7 | Paddock | reason |\n|---|---|---|---|\n");
            all().stream()
                    .filter(each -> each.affected() == affected)
                    .map(each -> "| " + String.join(" | ", each.id(), each.zookeeper(), each.paddock(), each.reason())
                            + " |\n")
                    .forEach(page::append);
        }
        return page.append(MISSING).toString();
    }
}
