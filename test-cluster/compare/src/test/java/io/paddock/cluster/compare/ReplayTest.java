package io.paddock.cluster.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleExtension;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.script.Operation;
import io.paddock.cluster.script.OperationKind;
import io.paddock.cluster.script.SuperUser;
import io.paddock.cluster.script.SymbolValues;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.HandshakeReply;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.wire.TreeWalk;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Records and replays traffic, and compares servers that the user names. Those have a plain configuration. */
final class ReplayTest {
    @RegisterExtension
    static final EnsembleExtension ZOOKEEPER = new EnsembleExtension(
            EnsembleSettings.of(ServerKind.ZOOKEEPER, 1).withJvmArgument("-Dzookeeper.forceSync=no"));

    @RegisterExtension
    static final EnsembleExtension PADDOCK = new EnsembleExtension(
            EnsembleSettings.of(ServerKind.PADDOCK, 1).withJvmArgument("-Dzookeeper.forceSync=no"));

    /** The server of the recorded applications. It soon deletes containers and writes snapshots. */
    @RegisterExtension
    static final EnsembleExtension ORIGIN = new EnsembleExtension(Contestant.settings(ServerKind.ZOOKEEPER, 1)
            .withJvmArgument("-Dznode.container.checkIntervalMs=200")
            .withJvmArgument("-Dzookeeper.preAllocSize=64")
            .withJvmArgument("-Dzookeeper.snapCount=300"));

    private static final String OPEN = " acl=[31:world:anyone] ";
    private static final int TIMEOUT_MS = 60_000;
    private static final int HEADER_BYTES = 16;
    private static final int STAT_BYTES = 68;

    @TempDir
    private Path directory;

    @Test
    void curatorsRecipesReplayFromARecordingAndFromZooKeepersFiles() throws Exception {
        CommandRun.recording(server(ORIGIN), CuratorApplication::run, recording());

        CommandRun.of("replay", "--report", directory, recording()).expectFaithfulReplay();
        assertThat(recording()).content().contains(" addWatch ", " createContainer ", "watch=1", "# got -101");
        replay(server(ORIGIN).dataFolder()).expectFaithfulReplay().expect(0, "snapshot.0 and");
        try (Stream<Path> files = Files.list(server(ORIGIN).dataFolder().resolve("version-2"))) {
            Path second = files.filter(file -> file.toString().matches(".*/snapshot\\.[^0].*"))
                    .min(Comparator.comparingInt((Path file) -> file.toString().length())
                            .thenComparing(Path::toString))
                    .orElseThrow();
            replay(second).expect(0, "same: 1");
        }
    }

    @Test
    void aRecordingIsPrivateAndHasNoSecretsButTheSamePermissions() throws Exception {
        String hash = SuperUser.digest("ann:hunter2");
        AtomicLong session = new AtomicLong();

        CommandRun.recording(
                server(ORIGIN),
                proxy -> {
                    try (RawClient client = RawClient.openSession(proxy, TIMEOUT_MS)) {
                        session.set(client.session().sessionId());
                        assertThat(ask(
                                        client,
                                        "multi { create path=/secret data=hunter2 acl=[31:digest:" + hash
                                                + "] flags=0 }",
                                        "auth type=0 scheme=digest auth=hunter2",
                                        "getData path=/secret watch=0",
                                        "auth type=0 scheme=digest auth=ann:hunter2",
                                        "setACL path=/secret acl=[31:auth:ann:hunter2] version=0",
                                        "sasl token=hunter2"))
                                .startsWith(0, 0, -102, 0, 0);
                    }
                },
                "--tree",
                "none",
                recording());

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(recording())))
                .isEqualTo("rw-------");
        assertThat(recording())
                .content()
                .contains("$/secret")
                .doesNotContain("hunter2", hash.substring(4), Long.toHexString(session.get()));
        replay(recording()).expectFaithfulReplay();
    }

    @Test
    void aRecordingContinuesFromExistingZnodes() throws Exception {
        ask(
                server(ORIGIN).address(),
                "create path=/old data=" + OPEN + "flags=0",
                "create path=/old/%24%20%c3%a4 data=kept" + OPEN + "flags=0",
                "create path=/old/second data=" + OPEN + "flags=0",
                "setData path=/old data=x version=0");

        CommandRun.recording(
                server(ORIGIN),
                proxy -> assertThat(ask(
                                proxy,
                                "setData path=/old data=y version=0",
                                "setData path=/old data=y version=1",
                                "create path=/old/n data=" + OPEN + "flags=2",
                                "delete path=/old/n0000000002 version=0",
                                "getData path=/old/%24%20%c3%a4 watch=1"))
                        .containsExactly(-103, 0, 0, 0, 0),
                "--tree",
                "/old",
                "--keep-data",
                recording());

        assertThat(recording()).content().contains("data=kept");
        replay(recording()).expectFaithfulReplay();
    }

    @Test
    void aReconnectAnExpiryAndTheEndOfAContainerAreReplayed() throws Exception {
        CommandRun.recording(
                server(ORIGIN),
                proxy -> {
                    HandshakeReply session;
                    try (RawClient client = RawClient.openSession(proxy, TIMEOUT_MS)) {
                        ask(
                                client,
                                "createContainer path=/box data=" + OPEN + "flags=4",
                                "create path=/box/a data=" + OPEN + "flags=1");
                        session = client.session();
                    }
                    Deadline deadline = Deadline.in(Duration.ofMinutes(1));
                    try (RawClient watcher = RawClient.openSession(proxy, TIMEOUT_MS)) {
                        ask(watcher, "exists path=/box watch=1");
                        try (RawClient again = RawClient.connect(proxy)) {
                            again.handshake(Handshake.forSession(session, 2_000, 0), deadline);
                            assertThat(again.take(deadline)).isInstanceOf(Received.End.class);
                        }
                        assertThat(watcher.take(deadline)).isInstanceOf(Received.Event.class);
                        assertThat(ask(watcher, "exists path=/box watch=0")).containsExactly(-101);
                    }
                },
                "--tree",
                "none",
                recording());

        assertThat(recording())
                .content()
                .containsSubsequence(" drop", " reattach ", " expire", "server delete path=$/box ");
        replay(recording()).expectFaithfulReplay().expect(0, "skipped 1 times: a container");
    }

    @Test
    void aReplayThatIsUnlikeTheOriginalProvesNothing() throws Exception {
        CommandRun.recording(
                server(ORIGIN), proxy -> ask(proxy, "exists path=/zookeeper watch=0"), "--tree", "none", recording());

        replay(recording()).expect(3, "exists $/zookeeper, with -101 instead of 0");
    }

    @Test
    void aWrongReplyInALongLogIsShrunkToAScriptThatRepeatsIt() throws Exception {
        Path script = directory.resolve("difference.script");
        try (TamperingProxy proxy = TamperingProxy.before(server(PADDOCK).address(), frame -> {
            boolean hasSetFifteenBytes = frame.length == HEADER_BYTES + STAT_BYTES
                    && ByteBuffer.wrap(frame).getInt(HEADER_BYTES + 52) == 15;
            return List.of(
                    hasSetFifteenBytes
                            ? ByteBuffer.wrap(frame)
                                    .putInt(HEADER_BYTES + 32, 99)
                                    .array()
                            : frame);
        })) {
            replay(WrittenLog.into(directory, 20), proxy.address())
                    .expect(1, "setData path=$/15 ", "differ in: version");

            assertThat(Files.readAllLines(script)).hasSize(3);
            assertThat(script).content().contains("confidential");
            assertThat(directory.resolve("report.html")).content().doesNotContain("confidential");
            replay(script, proxy.address()).expect(1, "differ in: version");
        }
    }

    @Test
    void wrongDataThatNoRequestReadsIsFoundInTheFinalTree() throws Exception {
        Files.writeString(
                recording(),
                "ann open timeout=60000 readOnly=no server=0\nann create path=$/a data=right" + OPEN + "flags=0");
        try (TamperingProxy proxy = TamperingProxy.before(
                server(PADDOCK).address(),
                frame -> List.of(new String(frame, StandardCharsets.ISO_8859_1)
                        .replace("right", "wrong")
                        .getBytes(StandardCharsets.ISO_8859_1)))) {

            replay(recording(), proxy.address()).expect(1, "The final trees differ", "final-tree getData path=$/a");
        }
    }

    @Test
    void randomScriptsWriteOnlyBelowTheirOwnZnodeOnNamedServers() throws Exception {
        try (RawClient watcher = RawClient.openSession(server(ZOOKEEPER).address(), TIMEOUT_MS)) {
            Deadline deadline = Deadline.in(Duration.ofMinutes(5));
            watcher.call(Requests.watchTree(1, "/"), deadline);
            FutureTask<CommandRun> run = new FutureTask<>(() -> CommandRun.of(
                    "--seeds",
                    3,
                    "--left",
                    server(ZOOKEEPER).connectString(),
                    "--right",
                    server(PADDOCK).connectString()));

            new Thread(run, "compare").start();
            // Failed writes of another client advance the zxids of one side.
            while (!run.isDone()) {
                watcher.call(Requests.delete(2, "/missing"), deadline);
                Deadline.pause();
            }

            run.get().expect(0, "alike", "lacks extendedTypesEnabled", "outside the comparison's znode");
            assertThat(watcher.events())
                    .isNotEmpty()
                    .allMatch(event -> event.path().startsWith("/paddock-compare-"));
            assertNothingRemains();
        }
    }

    @Test
    void namedServersGetNoFaultsAndNoMalformedRequests() throws Exception {
        Files.writeString(recording(), """
                ann open timeout=60000 readOnly=no server=0
                all failover of=leader
                ann createTTL path=$/a data= acl=[31:world:anyone] flags=0 ttl=-1 | cut bytes=1 { sync path=$ }
                ann multi { create path=/outside data= acl=[31:world:anyone] flags=0 } | delete path=$/.. version=-1
                ann multi { create path=$/a data= acl=~ flags=0 }
                ann create path=$/a data= acl=[0:world:anyone] flags=0 | setACL path=$ acl=[0:world:anyone] version=-1
                """);

        replay(recording())
                .expect(
                        0,
                        "1 times: failover",
                        "2 times: a request that is malformed",
                        "2 times: a request with a path",
                        "1 times: a request with an ACL");
    }

    @Test
    void aNamedServerWithAProtectedRootIsLeftAlone() throws Exception {
        Files.writeString(recording(), "ann drop");
        ask(server(PADDOCK).address(), "setACL path=/ acl=[17:world:anyone] version=-1");
        try {
            replay(recording()).expect(3, "must let a client without credentials create");
        } finally {
            ask(server(PADDOCK).address(), "setACL path=/" + OPEN + "version=-1");
        }
    }

    @Test
    void withoutExtendedTypesEachModeAndOpcodeGetsZooKeepersError() throws Exception {
        List<String> requests = new ArrayList<>();
        for (int flags = -1; flags <= 7; flags++) {
            for (String path : List.of("/none/a", "a")) {
                String arguments = " path=" + path + " data=" + OPEN + "flags=" + flags;
                requests.addAll(List.of(
                        "create" + arguments, "createContainer" + arguments, "createTTL" + arguments + " ttl=1000"));
            }
        }

        assertThat(requests)
                .allSatisfy(request -> assertThat(ask(server(PADDOCK).address(), request))
                        .isEqualTo(ask(server(ZOOKEEPER).address(), request)));
    }

    @Test
    void aTtlZnodeWithANullPathFailsAsDocumented() throws Exception {
        String request = "createTTL path=~ data=" + OPEN + "flags=5 ttl=1000";

        assertThat(ask(server(ZOOKEEPER).address(), request)).containsExactly(-6);
        assertThat(ask(server(PADDOCK).address(), request)).containsExactly(-5);
    }

    @Test
    void theManualListsEachRequestAndItsScriptRuns() throws Exception {
        String page = Files.readString(Path.of("README.md"));
        Files.writeString(recording(), page.split("```", -1)[1]);

        assertThat(OperationKind.values()).allSatisfy(kind -> assertThat(page).contains("`" + kind.word() + "`"));
        replay(recording()).expectFaithfulReplay();
    }

    private Path recording() {
        return directory.resolve("recording");
    }

    private CommandRun replay(Path source) throws Exception {
        return replay(source, server(PADDOCK).address());
    }

    private CommandRun replay(Path source, InetSocketAddress right) throws Exception {
        CommandRun run = CommandRun.of(
                "replay",
                "--report",
                directory,
                "--left",
                server(ZOOKEEPER).connectString(),
                "--right",
                CommandRun.text(right),
                source);
        assertNothingRemains();
        return run;
    }

    private static void assertNothingRemains() throws Exception {
        for (EnsembleExtension side : List.of(ZOOKEEPER, PADDOCK)) {
            try (RawClient client = RawClient.openSession(server(side).address(), TIMEOUT_MS)) {
                List<String> paths = new ArrayList<>();
                TreeWalk.parentsFirst(client, "/", paths::addAll);
                assertThat(paths).containsExactly("/", "/zookeeper", "/zookeeper/config", "/zookeeper/quota");
            }
        }
    }

    private static List<Integer> ask(InetSocketAddress server, String... requests) throws Exception {
        try (RawClient client = RawClient.openSession(server, TIMEOUT_MS)) {
            return ask(client, requests);
        }
    }

    /** Returns the error code of each request. */
    private static List<Integer> ask(RawClient client, String... requests) throws Exception {
        List<Integer> errors = new ArrayList<>();
        for (String line : requests) {
            Request request = Operation.parse(line).request(errors.size() + 1, new SymbolValues("/", 0));
            errors.add(client.callAll(List.of(request)).get(0).error());
        }
        return errors;
    }

    private static ServerProcess server(EnsembleExtension extension) {
        return extension.ensemble().server(1);
    }
}
