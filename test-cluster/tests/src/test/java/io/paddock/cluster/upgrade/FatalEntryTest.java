package io.paddock.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.checker.ReplicaChecker;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.fault.Runbook;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.wire.WireWriter;
import io.paddock.cluster.wire.Xid;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Follows {@code docs/operate/runbooks/fatal-entry.md}, with a log that the first release wrote. */
final class FatalEntryTest {

    private static final int TIMEOUT_MS = 40_000;
    private static final int AUTH_ENTRIES = 6_000;
    private static final Pattern REPORT = Pattern.compile(
            "has failed \\d+ times at entry \\d+, which holds: 1 create of session 0x(\\w+).*(paddock.skipEntries=\\S+)");

    @Test
    void skippingAFatalEntryKeepsAllEarlierWrites() throws Exception {
        Optional<ReleasedBuild> first = Optional.of(ReleasedBuild.of(ReleasedBuild.FIRST));
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.PADDOCK, 3)
                .withJvmArgument("-Xmx128m")
                .withJvmArgument("-XX:+ExitOnOutOfMemoryError");
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(settings)) {
            try {
                ensemble.servers().forEach(server -> server.install(first));
                startAll(ensemble);
                ensemble.awaitServing();
                long session = writeFatalEntry(ensemble);

                ensemble.servers().forEach(server -> server.install(Optional.empty()));
                MatchResult report = restartUntilReported(ensemble);
                assertThat(report.group(1)).isEqualTo(Long.toHexString(session));
                for (ServerProcess server : ensemble.servers()) {
                    server.kill9();
                    Files.writeString(server.config(), report.group(2) + "\n", StandardOpenOption.APPEND);
                }
                startAll(ensemble);
                ensemble.awaitServing();

                assertRecovered(ensemble);
                try (Runbook runbook = new Runbook("fatal-entry.md")) {
                    assertThat(runbook.next(ensemble.server(1)).lines())
                            .filteredOn(line -> line.matches("\\S+ +[\\d.]+ +[\\d.]+"))
                            .hasSize(3);
                }
            } catch (Exception | AssertionError failed) {
                ensemble.keepFiles();
                throw failed;
            }
        }
    }

    private static void startAll(LocalEnsemble ensemble) throws IOException {
        for (ServerProcess server : ensemble.servers()) {
            if (!server.isAlive()) {
                server.start();
            }
        }
    }

    /** Sends the create whose ACL expands to 180 MB. Returns its session. */
    private static long writeFatalEntry(LocalEnsemble ensemble) throws Exception {
        try (RawClient client = RawClient.openSession(
                ensemble.awaitLeader(Duration.ofMinutes(2)).address(), TIMEOUT_MS)) {
            assertThat(client.call(Requests.create(1, "/before", "kept", 0), soon())
                            .error())
                    .isZero();
            WireWriter login = new WireWriter().int32(0).text("digest").text("u".repeat(30_000) + ":secret");
            assertThat(client.call(new Request(Xid.AUTH, OpCode.AUTH, login.toBytes()), soon())
                            .error())
                    .isZero();
            client.send(fatalCreate(2));
            soon().await("a server dies", () -> !ensemble.servers().stream().allMatch(ServerProcess::isAlive));
            for (ServerProcess server : ensemble.servers()) {
                server.kill9();
            }
            return client.session().sessionId();
        }
    }

    private static Request fatalCreate(int xid) {
        WireWriter body = new WireWriter().text("/fatal").text("").int32(AUTH_ENTRIES);
        for (int i = 0; i < AUTH_ENTRIES; i++) {
            body.int32(31).text("auth").text(Integer.toString(i));
        }
        return new Request(xid, OpCode.CREATE, body.int32(0).toBytes());
    }

    /** Starts each server again when it has died, as a supervisor does. */
    private static MatchResult restartUntilReported(LocalEnsemble ensemble) throws Exception {
        Deadline deadline = soon();
        while (!deadline.hasPassed()) {
            startAll(ensemble);
            for (ServerProcess server : ensemble.servers()) {
                Matcher report = REPORT.matcher(Files.readString(server.log(), StandardCharsets.ISO_8859_1));
                if (report.find()) {
                    return report.toMatchResult();
                }
            }
            Deadline.pause();
        }
        throw new AssertionError("no server in " + ensemble.folder() + " reports the entry");
    }

    private static void assertRecovered(LocalEnsemble ensemble) throws Exception {
        for (ServerProcess server : ensemble.servers()) {
            try (RawClient client = RawClient.openSession(server.address(), TIMEOUT_MS)) {
                assertThat(client.call(Requests.create(1, "/before/" + server.id(), "", 0), soon())
                                .error())
                        .isZero();
                assertThat(client.call(Requests.exists(2, "/fatal"), soon()).error())
                        .isEqualTo(-101);
            }
            assertThat(server.log()).content().contains("skipping entry");
        }
        ReplicaChecker.awaitEqual(
                ensemble.servers().stream().map(ServerProcess::words).toList(), soon());
    }

    private static Deadline soon() {
        return Deadline.in(Duration.ofMinutes(4));
    }
}
