package io.paddock.cluster.beyond;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.acl.DigestIds;
import io.paddock.backupfile.SavedAclEntry;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.server.request.subtree.Subtrees;
import io.paddock.shell.EmbeddedShell;
import io.paddock.subtree.SubtreePage;
import io.paddock.subtree.SubtreeRecord;
import io.paddock.subtree.SubtreeRecords;
import io.paddock.subtree.SubtreeRequest;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Subtrees at their reserved path and in the shell, compared with single requests, on a server with access rules. */
final class SubtreeReadingTest {
    private static final long SEED = Long.getLong("paddock.seed", 1);
    private static final int TIMEOUT_MS = 120_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String RESERVED = "/zookeeper/paddock/";
    private static final int USERS = 5;

    /** Some sort before the slash, so their descendants lie between those of a sibling. */
    private static final List<String> NAMES = List.of("a", "a-", "a.b", "ab", "b", "é", "!");

    private static final List<String> PERMISSIONS = List.of("r", "r", "cdrwa", "a", "w");

    /** Fills a page of the shell on its own. */
    private static final byte[] LONG = "x".repeat(400_000).getBytes(UTF_8);

    private static final List<String> DRAWN = new ArrayList<>(List.of("/drawn"));

    @TempDir
    static Path directory;

    private static LocalEnsemble ensemble;
    private static OfficialClient owner;

    @BeforeAll
    static void start() throws Exception {
        Random random = new Random(SEED);
        while (DRAWN.size() < 80) {
            String path = any(DRAWN, random) + "/" + any(NAMES, random);
            if (!DRAWN.contains(path)) {
                DRAWN.add(path);
            }
        }
        StringBuilder rules = new StringBuilder("digest:" + idOf("user0") + " / cdrwa\n");
        for (int rule = 0; rule < 4 * USERS; rule++) {
            rules.append("digest:" + idOf("user" + (1 + rule % (USERS - 1))) + " " + any(DRAWN.subList(1, 30), random)
                    + " " + any(PERMISSIONS, random) + "\n");
        }
        ensemble = LocalEnsemble.start(EnsembleSettings.of(ServerKind.PADDOCK, 1)
                .embedded()
                .withConfig("extendedTypesEnabled", "true")
                .withConfig("maxSessionTimeout", String.valueOf(TIMEOUT_MS))
                .withConfig(
                        "paddock.accessRules",
                        Files.writeString(directory.resolve("rules"), rules).toString())
                .withConfig("DigestAuthenticationProvider.superDigest", idOf("super")));
        owner = logIn("super");
        for (String path : DRAWN) {
            createDrawn(path, random);
        }
    }

    private static void createDrawn(String path, Random random) throws Exception {
        byte[] data = new byte[any(List.of(0, 0, 3, 5_000), random)];
        random.nextBytes(data);
        List<ACL> acl = new ArrayList<>();
        acl.add(new ACL(
                path.equals("/drawn") || random.nextInt(5) > 0 ? Perms.ALL : random.nextInt(32), Ids.ANYONE_ID_UNSAFE));
        acl.add(new ACL(random.nextInt(32), new Id("digest", idOf("user" + random.nextInt(USERS)))));
        boolean isLeaf = DRAWN.stream().noneMatch(other -> other.startsWith(path + "/"));
        CreateMode mode = any(
                List.of(
                        CreateMode.PERSISTENT,
                        CreateMode.CONTAINER,
                        CreateMode.PERSISTENT_WITH_TTL,
                        isLeaf ? CreateMode.EPHEMERAL : CreateMode.PERSISTENT),
                random);
        owner.zookeeper()
                .create(path, random.nextInt(5) == 0 ? null : data, acl, mode, null, mode.isTTL() ? 86_400_000 : -1);
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(owner).ifPresent(OfficialClient::close);
        Optional.ofNullable(ensemble).ifPresent(LocalEnsemble::close);
    }

    private static <T> T any(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }

    private static String idOf(String user) {
        return DigestIds.idOf(user + ":password", DigestIds.DEFAULT_ALGORITHM);
    }

    private static OfficialClient logIn(String user) throws Exception {
        OfficialClient client = OfficialClient.connect(ensemble.connectString(), TIMEOUT_MS);
        client.zookeeper().addAuthInfo("digest", (user + ":password").getBytes(UTF_8));
        return client;
    }

    private static EmbeddedShell shell(String servers) {
        return new EmbeddedShell(servers, "super:password");
    }

    private static void create(String path, byte[] data) throws Exception {
        owner.zookeeper().create(path, data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    /** Creates a subtree for which the shell needs three pages. */
    private static void createLong(String root) throws Exception {
        create(root, new byte[0]);
        for (String name : List.of("/a", "/b", "/c")) {
            create(root + name, LONG);
        }
        create(root + "/z", "old".getBytes(UTF_8));
    }

    private static SubtreePage ask(ZooKeeper client, SubtreeRequest request) throws Exception {
        return SubtreePage.decode(client.getData(RESERVED + "subtree/" + request.text(), false, null));
    }

    private static SubtreeRequest.Begin everything(String root, int pageBytes) {
        return new SubtreeRequest.Begin(root, SubtreeRequest.ANY_DEPTH, true, true, pageBytes);
    }

    private static List<SubtreeRecord> read(ZooKeeper client, SubtreeRequest.Begin begin, Callable<String> unwanted)
            throws Exception {
        List<SubtreeRecord> records = new ArrayList<>();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        SubtreePage page = ask(client, begin);
        for (int number = 1; ; number++) {
            assertThat(page.encode()).hasSizeLessThanOrEqualTo(begin.pageBytes());
            bytes.write(page.encode(), SubtreePage.HEADER_BYTES, page.records().remaining());
            if (page.state() != SubtreePage.State.CUT) {
                records.addAll(SubtreeRecords.decode(ByteBuffer.wrap(bytes.toByteArray())));
                bytes.reset();
            }
            if (page.state() == SubtreePage.State.LAST) {
                return records;
            }
            page = ask(client, new SubtreeRequest.Next(page.id(), number, unwanted.call()));
        }
    }

    /** What a client can learn about a znode; a part is empty if it is denied. */
    private record Seen(boolean isListed, String stat, String kind, String data, String acl) {}

    private static Map<String, Seen> seenInPages(
            ZooKeeper client, SubtreeRequest.Begin begin, Callable<String> unwanted) throws Exception {
        Map<String, Seen> seen = new TreeMap<>();
        for (SubtreeRecord record :
                permitted(() -> read(client, begin, unwanted)).orElse(List.of())) {
            SubtreeRecord.Stat stat = record.stat();
            String kind = stat == null ? "" : kindOf(stat.owner());
            Seen one = new Seen(
                    record.isListed(),
                    stat == null
                            ? ""
                            : new Stat(
                                            stat.czxid(),
                                            stat.mzxid(),
                                            stat.ctimeMs(),
                                            stat.mtimeMs(),
                                            stat.version(),
                                            stat.cversion(),
                                            stat.aversion(),
                                            kind.equals("ephemeral") ? stat.owner() : 0,
                                            stat.dataLength(),
                                            stat.numChildren(),
                                            stat.pzxid())
                                    .toString(),
                    kind.equals("ephemeral") || kind.equals("persistent") ? "" : kind,
                    record.hasData() ? Arrays.toString(record.data()) : "",
                    record.acl() == null ? "" : record.acl().toString());
            assertThat(seen.put(record.path(), one)).isNull();
        }
        return seen;
    }

    private static String kindOf(long owner) {
        if (owner == 0 || owner == Long.MIN_VALUE) {
            return owner == 0 ? "persistent" : "container";
        }
        return owner >>> 56 == 0xff ? "ttl " + (owner & 0xff_ffff_ffffL) : "ephemeral";
    }

    private static void addSeenSingly(ZooKeeper client, String path, int depthMax, Map<String, Seen> seen)
            throws Exception {
        Optional<List<String>> names = permitted(() -> client.getChildren(path, false));
        Stat ofAcl = new Stat();
        Optional<List<ACL>> acl = permitted(() -> client.getACL(path, ofAcl));
        Optional<Stat> stat = permitted(() -> client.exists(path, false)).or(() -> acl.map(_ -> ofAcl));
        seen.put(
                path,
                new Seen(
                        names.isPresent(),
                        stat.map(Stat::toString).orElse(""),
                        permitted(() -> new String(client.getData(RESERVED + "kinds" + path, false, null), UTF_8)
                                        .strip())
                                .filter(kind -> !kind.equals("ephemeral") && !kind.equals("persistent"))
                                .orElse(""),
                        permitted(() -> Arrays.toString(client.getData(path, false, null)))
                                .orElse(""),
                        acl.map(entries -> entries.stream()
                                        .map(entry -> new SavedAclEntry(
                                                entry.getPerms(),
                                                entry.getId().getScheme(),
                                                entry.getId().getId()))
                                        .toList()
                                        .toString())
                                .orElse("")));
        for (String name : depthMax > 0 ? names.orElse(List.of()) : List.<String>of()) {
            addSeenSingly(client, path + "/" + name, depthMax - 1, seen);
        }
    }

    private static <T> Optional<T> permitted(Callable<T> request) throws Exception {
        try {
            return Optional.of(request.call());
        } catch (KeeperException.NoAuthException denied) {
            return Optional.empty();
        }
    }

    @Test
    void pagesShowWhatSingleRequestsShow() throws Exception {
        Random random = new Random(SEED);
        for (int user = 0; user < USERS; user++) {
            try (OfficialClient client = logIn("user" + user)) {
                for (int round = 0; round < 8; round++) {
                    String root = round < 2 ? "/drawn" : any(DRAWN.subList(0, 20), random);
                    int depthMax = round % 2 == 0 ? SubtreeRequest.ANY_DEPTH : random.nextInt(4);
                    SubtreeRequest.Begin begin =
                            new SubtreeRequest.Begin(root, depthMax, true, true, 1024 << random.nextInt(6));
                    Map<String, Seen> expected = new TreeMap<>();
                    addSeenSingly(client.zookeeper(), root, depthMax, expected);

                    Map<String, Seen> found = seenInPages(client.zookeeper(), begin, () -> "");

                    if (found.isEmpty()) {
                        assertThat(expected.get(root).isListed())
                                .as("seed %d: user%d, %s", SEED, user, begin)
                                .isFalse();
                    } else {
                        assertThat(found)
                                .as("seed %d: user%d, %s", SEED, user, begin)
                                .isEqualTo(expected);
                        // Skipping a znode whose ACL denies the client must not uncover its children.
                        assertThat(expected)
                                .containsAllEntriesOf(seenInPages(
                                        client.zookeeper(), begin, () -> any(DRAWN.subList(1, 30), random)));
                    }
                }
            }
        }
    }

    @Test
    void theShellListsTheSameWithPagesAsWithSingleRequests() {
        for (int user = 0; user < USERS; user++) {
            EmbeddedShell shell = new EmbeddedShell(ensemble.connectString() + "/drawn", "user" + user + ":password");

            // Only single requests can leave watches.
            assertThat(shell.run(_ -> true, "ls", "-R", "/"))
                    .as("seed %d: user%d", SEED, user)
                    .isEqualTo(shell.run(_ -> true, "ls", "-R", "-w", "/"));
        }
    }

    @Test
    void readsAtReservedPathsWriteNoLogEntry() throws Exception {
        ZooKeeper client = owner.zookeeper();
        long before = lastIndex();

        int rounds = 30;
        for (int round = 0; round < rounds; round++) {
            read(client, everything("/drawn", 50_000), () -> "");
            for (String request :
                    List.of("kinds/drawn", "children/1000=/drawn", "rights", "limits", "servers", "tenants")) {
                client.getData(RESERVED + request, false, null);
            }
            String frozen = new String(client.getData(RESERVED + "snapshot", false, null), UTF_8)
                    .lines()
                    .findFirst()
                    .orElseThrow();
            client.getData(RESERVED + "snapshot/" + frozen.substring("id=".length()) + "/end", false, null);
        }

        // The server may write a few entries of its own, whereas each kind of read would write one in each round.
        assertThat(lastIndex() - before).isLessThan(rounds);
    }

    private static long lastIndex() throws Exception {
        return Long.parseLong(ensemble.server(1).words().monitor().get("zk_raft_log_last_index"));
    }

    @Test
    void aReadingFollowsTheEarlierWritesOfItsSessionAndPrecedesTheLaterOnes() throws Exception {
        create("/ordered", new byte[0]);
        List<Request> burst = new ArrayList<>();
        for (int round = 0; round < 20; round++) {
            burst.add(Requests.setData(2 * round + 1, "/ordered", "value-" + round + "-"));
            burst.add(Requests.getData(2 * round + 2, RESERVED + "subtree/sd,1,2000/ordered"));
        }
        try (RawClient client = RawClient.openSession(ensemble.server(1).address(), TIMEOUT_MS)) {
            client.call(Requests.authenticate("super:password"), Deadline.in(TIMEOUT));

            client.send(burst);

            for (int xid = 1; xid <= burst.size(); xid++) {
                Received.Reply reply = (Received.Reply) client.take(Deadline.in(TIMEOUT));
                assertThat(reply.xid()).isEqualTo(xid);
                if (xid % 2 == 0) {
                    assertThat(new String(reply.body().toArray(), UTF_8)).contains("value-" + (xid / 2 - 1) + "-");
                }
            }
        }
    }

    @Test
    void aClientCanNeitherContinueAnotherOnesReadingNorDisplaceIt() throws Exception {
        SubtreePage first = ask(owner.zookeeper(), everything("/drawn", 1024));
        try (OfficialClient greedy = logIn("super")) {
            SubtreePage abandoned = ask(greedy.zookeeper(), everything("/drawn", 1024));
            for (int i = 0; i < Subtrees.READINGS_MAX; i++) {
                ask(greedy.zookeeper(), everything("/drawn", 1024));
            }

            for (SubtreePage page : List.of(first, abandoned)) {
                assertThatThrownBy(() -> ask(greedy.zookeeper(), new SubtreeRequest.Next(page.id(), 1, "")))
                        .isInstanceOf(KeeperException.OperationTimeoutException.class);
            }
        }
        assertThat(ask(owner.zookeeper(), new SubtreeRequest.Next(first.id(), 1, ""))
                        .zxid())
                .isEqualTo(first.zxid());
        assertThatThrownBy(() -> ask(owner.zookeeper(), new SubtreeRequest.Next(first.id(), 3, "")))
                .isInstanceOf(KeeperException.OperationTimeoutException.class);
    }

    @Test
    void aMissingRootIsAnEmptyPageAndAnInvalidRequestIsAnError() throws Exception {
        assertThat(read(owner.zookeeper(), everything("/missing", 1024), () -> ""))
                .isEmpty();
        for (String request : List.of("subtree", "subtree/x,1,1024/drawn", "subtree/s,-1,1024/drawn", "subtree/s,1")) {
            assertThatThrownBy(() -> owner.zookeeper().getData(RESERVED + request, false, null))
                    .isInstanceOf(KeeperException.BadArgumentsException.class);
        }
    }

    @Test
    void theShellCopiesAValueThatFillsAWholeRequest() throws Exception {
        byte[] value = new byte[1_040_000];
        new Random(SEED).nextBytes(value);
        create("/full", new byte[0]);
        create("/full/value", value);

        shell(ensemble.connectString()).run("cp", "-r", "/full", "/copy");

        assertThat(owner.zookeeper().getData("/copy/value", false, null)).isEqualTo(value);
    }

    @Test
    void theServerDoesNotSendTheRestOfAProtectedSubtree() throws Exception {
        create("/guarded", null);
        createLong("/guarded/theirs");
        Path source = Files.writeString(directory.resolve("guarded.yaml"), "mine: 1\n");
        ServerProcess server = ensemble.server(1);
        try (HoldingRelay relay = new HoldingRelay(server.address())) {
            shell(relay.connectString())
                    .run(
                            status -> status == 2,
                            "plan",
                            source.toString(),
                            "--root",
                            "/guarded",
                            "--protect",
                            "/guarded/theirs");

            assertThat(relay.hasDelivered("/guarded/theirs/a")).isTrue();
            assertThat(relay.hasDelivered("/guarded/theirs/c")).isFalse();
        }
    }

    /** Exports a subtree into a file, and acts while the request for the second page is held back. */
    private static String exportAround(String root, Path file, int status, Interference meanwhile) throws Exception {
        try (HoldingRelay relay = new HoldingRelay(ensemble.server(1).address())) {
            HoldingRelay.Hold first = relay.hold("/subtree/");
            HoldingRelay.Hold second = relay.hold("/subtree/");
            first.released().complete(null);
            CompletableFuture<String> output = CompletableFuture.supplyAsync(
                    () -> shell(relay.connectString()).run(actual -> actual == status, "export", root, file.toString()),
                    task -> Thread.ofPlatform().daemon().start(task));
            second.reached().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            try {
                meanwhile.with(relay);
            } finally {
                second.released().complete(null);
            }
            return output.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
    }

    private interface Interference {
        void with(HoldingRelay relay) throws Exception;
    }

    @Test
    void anExportShowsOneMomentOfABusySubtree() throws Exception {
        createLong("/busy");
        Path file = directory.resolve("busy.yaml");

        exportAround(
                "/busy",
                file,
                0,
                _ -> owner.zookeeper()
                        .multi(List.of(Op.setData("/busy/z", "new".getBytes(UTF_8), -1), Op.delete("/busy/c", -1))));

        assertThat(Files.readString(file).replace("x", "")).contains("z: \"old\"", "\nc:");
    }

    @Test
    void anExportThatLosesItsConnectionWritesNothing() throws Exception {
        createLong("/cut");
        Path file = directory.resolve("cut.yaml");

        exportAround("/cut", file, 3, HoldingRelay::cut);

        assertThat(file).doesNotExist();
    }

    @Test
    void anExportBeginsAgainIfTheServerEndsItsReading() throws Exception {
        createLong("/ended");
        Path file = directory.resolve("ended.yaml");

        exportAround("/ended", file, 0, _ -> {
            owner.zookeeper().setData("/ended/z", "new".getBytes(UTF_8), -1);
            shell(ensemble.connectString()).run("purge", "--yes");
        });

        assertThat(Files.readString(file).replace("x", "")).contains("z: \"new\"");
    }
}
