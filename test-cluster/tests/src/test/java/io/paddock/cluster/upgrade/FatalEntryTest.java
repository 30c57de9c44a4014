package io.paddock.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.checker.ReplicaChecker;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.fault.Runbook;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Follows {@code docs/recover/servers.md#an-entry-stops-every-server}, with a log of 0.1.0 that has a create whose ACL expands to 180 MB. */
final class FatalEntryTest {

    private static final Pattern REPORT = Pattern.compile(
            "has failed \\d+ times at entry \\d+, which holds: 1 create of session 0x(\\w+).*(paddock.skipEntries=\\S+)");

    @Test
    void skippingAFatalEntryKeepsAllEarlierWrites() throws Exception {
        StoredData data = new StoredData("0.1.0-fatal-entry");
        EnsembleSettings settings =
                StoredData.SETTINGS.withJvmArgument("-Xmx128m").withJvmArgument("-XX:+ExitOnOutOfMemoryError");
        try (LocalEnsemble ensemble = data.prepare(settings)) {
            try {
                long session = Long.parseLong(data.lines("session").get(0));

                MatchResult report = restartUntilReported(ensemble);
                assertThat(report.group(1)).isEqualTo(Long.toHexString(session));
                for (ServerProcess server : ensemble.servers()) {
                    server.kill9();
                    Files.writeString(server.config(), report.group(2) + "\n", StandardOpenOption.APPEND);
                }
                startAll(ensemble);
                ensemble.awaitServing();

                assertRecovered(ensemble, data.lines("tree"));
                try (Runbook runbook = new Runbook("an-entry-stops-every-server")) {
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

    private static void assertRecovered(LocalEnsemble ensemble, List<String> tree) throws Exception {
        for (ServerProcess server : ensemble.servers()) {
            try (OfficialClient client = StoredData.connect(server.connectString())) {
                assertThat(StoredData.treeOf(client.zookeeper())).containsExactlyElementsOf(tree);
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
