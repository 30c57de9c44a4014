package io.paddock.cluster.past;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.DigestIds;
import io.paddock.backupfile.SavedStat;
import io.paddock.backupfile.SavedZnode;
import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerJvm;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Bytes;
import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.past.PastRecord;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** Compares the past of real servers with {@link NaivePast}. {@code -Dpaddock.past.samples=N} tries more zxids of each phase. */
final class PastModelTest {
    private static final long SEED = Long.getLong("paddock.seed", 1);
    private static final int SAMPLES = Integer.getInteger("paddock.past.samples", 2);
    private static final int TIMEOUT_MS = 120_000;
    private static final String LOGIN = "super:secret";

    private final Random random = new Random(SEED);
    private final NaivePast model = new NaivePast();
    /** The zxids of each phase. */
    private final List<List<Long>> phases = new ArrayList<>();

    @TempDir
    private Path directory;

    private LocalEnsemble ensemble;

    @Test
    void thePastEqualsTheModelAcrossAnUpgradeSnapshotsACrashARecoveryAndARestore() throws Exception {
        ensemble = LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3)
                .embedded()
                .withSteadyLeader()
                .withConfig(
                        "DigestAuthenticationProvider.superDigest", DigestIds.idOf(LOGIN, DigestIds.DEFAULT_ALGORITHM))
                .withConfig("extendedTypesEnabled", "true")
                .withConfig("paddock.snapshotLogBytes", "1M")
                .withConfig("paddock.logEntriesKept", "0")
                .withConfig("paddock.diskReserveBytes", "0"));
        try {
            run();
        } catch (Exception | AssertionError failed) {
            ensemble.keepFiles();
            throw new AssertionError("seed " + SEED + ": " + failed, failed);
        } finally {
            ensemble.close();
        }
    }

    private void run() throws Exception {
        for (ServerProcess server : ensemble.servers()) {
            server.install(Optional.of(ReleasedBuild.of(ReleasedBuild.PREVIOUS)));
            server.start();
        }
        ensemble.awaitServing();
        write();
        // The leader gets the new release when it loses its data, which saves a start and an election.
        ServerProcess wiped = leader();
        ServerProcess crashed = ensemble.server(wiped.id() % 3 + 1);
        ServerProcess third = ensemble.server(crashed.id() % 3 + 1);
        crashed.install(Optional.empty());
        ServerJvm.restart(crashed);
        third.stop();
        third.install(Optional.empty());
        start(third);
        write();
        purge();
        String backup = directory.resolve("backup").toString();
        shell(crashed).run("snapshot", "save", backup);
        long saved = model.states.lastKey();
        ServerJvm.kill9(crashed);
        write();
        start(crashed);
        wiped.stop();
        wiped.wipe();
        wiped.install(Optional.empty());
        start(wiped);
        int firstOfWiped = phases.size();
        write();
        restore(backup, saved);
        write();
        purge();
        write();

        compare(crashed, phases);
        compare(wiped, phases.subList(firstOfWiped, phases.size()));
        assertThat(shell(wiped)
                        .run(
                                status -> status == 1,
                                "get",
                                "/m",
                                "--at",
                                hex(phases.get(0).get(0))))
                .contains("reaches back only to");
        assertThat(shell(wiped).run("log", "/m")).contains("Note: the past of this server reaches back only to");
        compareOffline(crashed);
    }

    private static void start(ServerProcess server) throws IOException, InterruptedException {
        server.start();
        server.awaitServing(soon());
    }

    /** Sends all writes at once, so that entries have several. */
    private void write() throws Exception {
        List<NaivePast.Write> writes =
                Stream.generate(() -> NaivePast.Write.of(random)).limit(150).toList();
        long before = model.states.lastKey();
        try (RawClient client = RawClient.openSession(leader().address(), TIMEOUT_MS)) {
            long session = client.session().sessionId();
            client.send(IntStream.range(0, writes.size())
                    .mapToObj(i -> writes.get(i).request(i + 1))
                    .toList());
            for (int i = 0; i < writes.size(); i++) {
                Received.Reply reply = client.takeReply(i + 1, soon());
                assertThat(reply.error() == 0)
                        .as("%s: %s", writes.get(i), reply)
                        .isEqualTo(model.apply(writes.get(i), session, reply.zxid()));
            }
            model.close(
                    session,
                    client.call(new Request(1000, OpCode.CLOSE_SESSION, Bytes.EMPTY), soon())
                            .zxid());
        }
        phases.add(model.changes.tailMap(before, false).keySet().stream()
                .filter(zxid -> !model.changes.get(zxid).isEmpty())
                .toList());
    }

    /** Writes until Raft has purged its present segments everywhere. No server lags meanwhile, which would leave a gap. */
    private void purge() throws Exception {
        List<Path> segments = new ArrayList<>();
        List<RawClient> clients = new ArrayList<>();
        try {
            for (ServerProcess server : ensemble.servers()) {
                try (Stream<Path> files = Files.walk(server.dataFolder().resolve("raft"))) {
                    files.filter(file -> file.getFileName().toString().startsWith("log_"))
                            .forEach(segments::add);
                }
                clients.add(RawClient.openSession(server.address(), TIMEOUT_MS));
            }
            Deadline deadline = soon();
            for (int xid = 1; xid <= 10 || segments.stream().anyMatch(Files::exists); xid++) {
                clients.get(0).call(Requests.setData(2 * xid, "/", "b".repeat(300_000)), deadline);
                for (RawClient client : clients) {
                    client.call(Requests.setData(2 * xid + 1, "/", ""), deadline);
                }
            }
        } finally {
            for (RawClient client : clients) {
                client.close();
            }
        }
    }

    private void restore(String backup, long saved) throws Exception {
        EmbeddedShell shell = shell(leader());
        shell.run("snapshot", "restore", backup, "--yes");
        long zxid = Long.decode(new ObjectMapper()
                .readTree(shell.run("--output", "json", "log", "/m", "--since", hex(model.states.lastKey()))
                        .lines()
                        .findFirst()
                        .orElseThrow())
                .get("zxid")
                .asString());
        model.restore(saved, zxid);
        phases.add(List.of(zxid - 1, zxid));
    }

    private void compare(ServerProcess server, List<List<Long>> kept) throws Exception {
        try (OfficialClient client = OfficialClient.connect(server.connectString(), TIMEOUT_MS)) {
            client.zookeeper().addAuthInfo("digest", LOGIN.getBytes(UTF_8));
            PastClient past = new PastClient(client.zookeeper());
            for (List<Long> phase : kept) {
                List<Long> zxids = new ArrayList<>(phase);
                Collections.shuffle(zxids, random);
                for (long zxid : zxids.subList(0, Math.min(SAMPLES, zxids.size()))) {
                    Map<String, NaivePast.Node> found = past.records("tree," + hex(zxid) + "/m").stream()
                            .collect(Collectors.toMap(PastRecord::path, PastModelTest::node));
                    assertThat(found).as("%s at %s", server, hex(zxid)).isEqualTo(model.at(zxid));
                }
            }
        }
        long since = kept.get(0).stream()
                .max(Comparator.comparingInt(zxid -> model.at(zxid).size()))
                .orElseThrow();
        assertThat(shell(server)
                        .run("ls", "-R", "/m", "--at", hex(since))
                        .lines()
                        .filter(line -> line.startsWith("/")))
                .containsExactlyInAnyOrderElementsOf(model.at(since).keySet());
        assertLog(shell(server).run("log", "/m", "--since", hex(since)), since);
    }

    private static NaivePast.Node node(PastRecord record) {
        SavedZnode znode = ((PastRecord.Found) record).znode();
        SavedStat stat = znode.stat();
        return new NaivePast.Node(
                new String(znode.data(), UTF_8),
                stat.czxid(),
                stat.mzxid(),
                stat.version(),
                stat.childCreates(),
                stat.owner(),
                znode.acl().stream()
                        .map(entry -> entry.permissions() + ":" + entry.scheme() + ":" + entry.id())
                        .collect(Collectors.joining(",")),
                stat.aversion());
    }

    private void compareOffline(ServerProcess server) throws Exception {
        server.stop();
        List<String> before = files(server);

        ChildCommand.Result result =
                ChildCommand.run(server.toolCommand(List.of("io.paddock.server.tool.LogMain", "/m")));

        assertThat(result.status()).as(result.output()).isZero();
        assertLog(result.output(), 0);
        assertThat(files(server)).isEqualTo(before);
    }

    private static List<String> files(ServerProcess server) throws IOException {
        try (Stream<Path> files = Files.walk(server.dataFolder())) {
            return files.map(file -> file + " " + file.toFile().lastModified())
                    .sorted()
                    .toList();
        }
    }

    private void assertLog(String printed, long since) {
        List<String> expected = new ArrayList<>();
        model.changes
                .tailMap(since, false)
                .forEach((zxid, changes) -> changes.forEach(change -> expected.add(hex(zxid) + " " + change)));
        assertThat(printed.lines()
                        .filter(line -> line.matches("\\S+  0x.*"))
                        .map(line -> line.replaceFirst("\\S+ +(\\S+) +(\\S+) .* (/.*)", "$1 $2 $3")))
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    private ServerProcess leader() throws InterruptedException {
        return ensemble.awaitLeader(Duration.ofMinutes(2));
    }

    private static EmbeddedShell shell(ServerProcess server) {
        return new EmbeddedShell(server.connectString(), LOGIN);
    }

    private static String hex(long zxid) {
        return "0x" + Long.toHexString(zxid);
    }

    private static Deadline soon() {
        return Deadline.in(Duration.ofMinutes(2));
    }
}
