package io.paddock.cluster.keeper;

import static io.paddock.cluster.keeper.KeeperClient.STAT_BYTES;
import static io.paddock.cluster.keeper.KeeperClient.TIMEOUT_MS;
import static io.paddock.cluster.keeper.KeeperClient.awaitLog;
import static io.paddock.cluster.keeper.KeeperClient.partErrors;
import static io.paddock.cluster.keeper.KeeperClient.partHeader;
import static io.paddock.cluster.keeper.KeeperClient.soon;
import static io.paddock.cluster.wire.KeeperRequests.ALL;
import static io.paddock.cluster.wire.KeeperRequests.ANY;
import static io.paddock.cluster.wire.KeeperRequests.EPHEMERAL;
import static io.paddock.cluster.wire.KeeperRequests.PERSISTENT;
import static io.paddock.cluster.wire.KeeperRequests.anyStat;
import static io.paddock.cluster.wire.KeeperRequests.checkNotExists;
import static io.paddock.cluster.wire.KeeperRequests.checkStat;
import static io.paddock.cluster.wire.KeeperRequests.createIfNotExists;
import static io.paddock.cluster.wire.KeeperRequests.filteredList;
import static io.paddock.cluster.wire.KeeperRequests.listRecursive;
import static io.paddock.cluster.wire.KeeperRequests.listWithStatAndData;
import static io.paddock.cluster.wire.KeeperRequests.multi;
import static io.paddock.cluster.wire.KeeperRequests.multiRead;
import static io.paddock.cluster.wire.KeeperRequests.removeRecursive;
import static io.paddock.cluster.wire.KeeperRequests.tryRemove;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.checker.ReplicaChecker;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.wire.Bytes;
import io.paddock.cluster.wire.KeeperRequests;
import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.wire.WireReader;
import io.paddock.cluster.wire.WireWriter;
import io.paddock.cluster.wire.Xid;
import io.paddock.cluster.workload.OfficialClient;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The requests of each announced flag, in an ensemble in which only server 1 has the extensions. */
final class KeeperProtocolTest {

    private static final int MARSHALLING_ERROR = -5;
    private static final int UNIMPLEMENTED = -6;
    private static final int BAD_ARGUMENTS = -8;
    private static final int NO_NODE = -101;
    private static final int NOT_EMPTY = -111;
    private static final int NO_AUTH = -102;
    private static final int BAD_VERSION = -103;
    private static final int NODE_EXISTS = -110;
    private static final int SYSTEM_ERROR = -1;

    private static final int READ = 1;
    private static final int CREATE = 4;

    private static LocalEnsemble ensemble;
    private static ServerProcess with;
    private static ServerProcess without;

    private KeeperClient client;

    @BeforeAll
    static void start() throws Exception {
        ensemble = LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 2)
                .embedded()
                .withSteadyLeader()
                .withConfig("maxSessionTimeout", Integer.toString(TIMEOUT_MS))
                .withConfig("extendedTypesEnabled", "true")
                .withConfig("enforceQuota", "true")
                .withConfig("audit.enable", "true")
                .withConfig("jute.maxbuffer", "4000000"));
        with = ensemble.server(1);
        without = ensemble.server(2);
        Files.writeString(
                with.config(),
                "\npaddock.keeperExtensions=true\npaddock.httpApi=true\nadmin.serverAddress=127.0.0.1\nadmin.serverPort="
                        + FreePorts.next() + "\n",
                StandardOpenOption.APPEND);
        with.start();
        without.start();
        ensemble.awaitServing();
        RawClient.openSession(with.address(), TIMEOUT_MS).close();
        RawClient.openSession(without.address(), TIMEOUT_MS).close();
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    @BeforeEach
    void connect() throws IOException {
        client = KeeperClient.connect(with);
    }

    /** The server without the extensions applies the new writes in the same way. */
    @AfterEach
    void compareTheServers() throws Exception {
        client.close();
        ReplicaChecker.awaitEqual(List.of(with.words(), without.words()), soon());
    }

    @Test
    void onlyTheServerWithTheSettingAnnouncesAndServesTheExtensions() throws Exception {
        assertThat(client.bodyOf(KeeperRequests.discovery())
                        .buffer()
                        .orElseThrow()
                        .toArray())
                .containsExactly(0xFF, 0xFC);
        assertThat(client.bodyOf(Requests.getData(1, "/keeper/api_version")).text())
                .contains("2");

        try (KeeperClient plain = KeeperClient.connect(without)) {
            assertThat(plain.errorOf(KeeperRequests.discovery())).isEqualTo(NO_NODE);
            assertThat(plain.errorOf(filteredList("/", ALL))).isEqualTo(UNIMPLEMENTED);
        }
        assertThatThrownBy(() -> KeeperClient.connectWithLongXids(without)).isInstanceOf(EOFException.class);
        awaitLog(without, "it asks for 64-bit xids, and paddock.keeperExtensions is off");
    }

    @Test
    void existingZnodesBelowKeeperRemainOrdinaryForOtherClients() throws Exception {
        try (KeeperClient earlier = KeeperClient.connect(without)) {
            earlier.create("/keeper", "/keeper/feature_flags", "/keeper/availability_zone", "/keeper/own");
        }
        client.bodyOf(Requests.sync(1, "/"));

        assertThat(client.bodyOf(KeeperRequests.discovery())
                        .buffer()
                        .orElseThrow()
                        .length())
                .isEqualTo(2);
        assertThat(client.errorOf(Requests.getData(1, "/keeper/availability_zone")))
                .isEqualTo(NO_NODE);
        assertThat(client.bodyOf(Requests.getData(1, "/keeper/own")).text()).contains("/keeper/own");
        assertThat(client.errorOf(removeRecursive("/keeper", ANY))).isEqualTo(BAD_ARGUMENTS);
        assertThat(partErrors(client.bodyOf(multi(List.of(Requests.setData(1, "/keeper/own", ""))))))
                .containsExactly(BAD_ARGUMENTS);
        try (OfficialClient other = OfficialClient.connect(with.connectString(), TIMEOUT_MS)) {
            ZooKeeper zookeeper = other.zookeeper();
            assertThat(zookeeper.getData("/keeper/feature_flags", false, null))
                    .asString()
                    .isEqualTo("/keeper/feature_flags");
            assertThat(zookeeper.multi(List.of(Op.getData("/missing"), Op.getChildren("/keeper"))))
                    .extracting(OpResult::getType)
                    .containsExactly(-1, OpCode.GET_CHILDREN);
            zookeeper.delete("/keeper/feature_flags", ANY);
        }
    }

    @Test
    void longXidsAreUsedInRepliesPingsAuthenticationAndEvents() throws Exception {
        try (KeeperClient wide = KeeperClient.connectWithLongXids(with)) {
            wide.bodyOf(new Request(
                    Xid.AUTH,
                    OpCode.AUTH,
                    new WireWriter().int32(0).text("digest").text("a:b").toBytes()));
            wide.create("/wide");
            wide.bodyOf(Requests.watchData(1, "/wide"));
            client.bodyOf(Requests.watchData(1, "/wide"));

            client.bodyOf(Requests.setData(1, "/wide", "v".repeat(3_000_000)));

            assertThat(wide.bodyOf(Request.ping()).remaining()).isZero();
            assertThat(wide.bodyOf(Requests.getData(1, "/wide")).text().orElseThrow())
                    .hasSize(3_000_000);
            assertThat(wide.events()).containsExactly("3 /wide").isEqualTo(client.events());
            wide.bodyOf(Requests.closeSession(1));
        }
    }

    @Test
    void compressionWithLongXidsAndTracingAreRefusedWithARemedy() throws Exception {
        assertThatThrownBy(() -> KeeperClient.connect(with, 11, (byte) 1)).isInstanceOf(EOFException.class);
        assertThatThrownBy(() -> KeeperClient.connect(with, 12, (byte) 1, (byte) 0))
                .isInstanceOf(EOFException.class);

        awaitLog(with, "Turn off use_compression and pass_opentelemetry_tracing_context");
    }

    @Test
    void aListingFiltersChildrenAndReturnsTheirStatsAndData() throws Exception {
        client.create("/list", "/list/p");
        client.bodyOf(Requests.create(1, "/list/e", "of e", 1));

        WireReader persistent = client.bodyOf(filteredList("/list", PERSISTENT));
        WireReader ephemeral = client.bodyOf(listWithStatAndData("/list", EPHEMERAL));

        assertThat(client.bodyOf(filteredList("/list", ALL)).texts()).containsExactlyInAnyOrder("p", "e");
        assertThat(persistent.texts()).containsExactly("p");
        assertThat(persistent.raw(persistent.remaining())).isEqualTo(client.stat("/list"));
        assertThat(ephemeral.texts()).containsExactly("e");
        assertThat(ephemeral.raw(STAT_BYTES)).isEqualTo(client.stat("/list"));
        assertThat(ephemeral.count()).isOne();
        assertThat(ephemeral.raw(STAT_BYTES)).isEqualTo(client.stat("/list/e"));
        assertThat(ephemeral.texts()).containsExactly("of e");
        assertThat(client.errorOf(filteredList("/missing", ALL))).isEqualTo(NO_NODE);
        assertThat(client.errorOf(filteredList("/list", 3))).isEqualTo(MARSHALLING_ERROR);
    }

    @Test
    void aRecursiveListingIsBreadthFirstAndEndsAtItsLimit() throws Exception {
        client.create("/tree", "/tree/a", "/tree/a/x", "/tree/a/x/y", "/tree/b");

        List<String> all = client.bodyOf(listRecursive("/tree", ANY)).texts();

        assertThat(all).hasSize(4).contains("/tree/a", "/tree/b").endsWith("/tree/a/x", "/tree/a/x/y");
        assertThat(client.bodyOf(listRecursive("/tree", 3)).texts()).isEqualTo(all.subList(0, 3));
        assertThat(client.bodyOf(listRecursive("/tree", 0)).texts()).isEmpty();
        assertThat(client.errorOf(listRecursive("/missing", ANY))).isEqualTo(NO_NODE);
    }

    @Test
    void aProtectedChildBelowAnOpenParentIsNeitherShownNorDeleted() throws Exception {
        client.create("/mixed", "/mixed/open", "/mixed/secret", "/mixed/secret/below");
        permit("/mixed/secret", CREATE);

        assertThat(client.bodyOf(filteredList("/mixed", ALL)).texts()).hasSize(2);
        assertThat(client.errorOf(filteredList("/mixed", PERSISTENT))).isEqualTo(NO_AUTH);
        assertThat(client.errorOf(listWithStatAndData("/mixed", EPHEMERAL))).isEqualTo(NO_AUTH);
        assertThat(client.bodyOf(listRecursive("/mixed", ANY)).texts()).containsExactly("/mixed/open");
        assertThat(client.errorOf(checkNotExists("/mixed/secret", 7))).isEqualTo(NO_AUTH);
        assertThat(client.errorOf(removeRecursive("/mixed", ANY))).isEqualTo(NO_AUTH);
        permit("/mixed/open", READ);
        assertThat(client.errorOf(removeRecursive("/mixed/open", ANY))).isEqualTo(NO_AUTH);
    }

    private void permit(String path, int permissions) throws IOException {
        WireWriter acl = new WireWriter()
                .text(path)
                .int32(1)
                .int32(permissions)
                .text("world")
                .text("anyone");
        client.bodyOf(new Request(1, OpCode.SET_ACL, acl.int32(ANY).toBytes()));
    }

    @Test
    void thePartsOfAMultiReadFailSinglyAndSetWatches() throws Exception {
        client.create("/reads", "/reads/a");

        WireReader reply = client.bodyOf(multiRead(List.of(
                watching(OpCode.EXISTS, "/reads/b"),
                watching(OpCode.GET_DATA, "/reads/c"),
                watching(OpCode.GET_DATA, "/reads/a"),
                new Request(
                        1,
                        OpCode.FILTERED_LIST,
                        new WireWriter().text("/reads").bool(true).bool(false).toBytes()),
                listRecursive("/reads", ANY))));

        assertThat(List.of(partHeader(reply), partHeader(reply), partHeader(reply)))
                .containsExactly("3 -101", "4 -101", "4 0");
        assertThat(reply.text()).contains("/reads/a");
        assertThat(reply.raw(STAT_BYTES)).isEqualTo(client.stat("/reads/a"));
        assertThat(partHeader(reply)).isEqualTo("500 0");
        assertThat(reply.texts()).containsExactly("a");
        assertThat(reply.raw(STAT_BYTES)).isEqualTo(client.stat("/reads"));
        assertThat(partHeader(reply)).isEqualTo("507 0");
        assertThat(reply.texts()).containsExactly("/reads/a");
        client.create("/reads/b", "/reads/c");
        client.bodyOf(Requests.setData(1, "/reads/a", ""));
        assertThat(client.events()).containsExactly("1 /reads/b", "4 /reads", "3 /reads/a");
    }

    private static Request watching(int opCode, String path) {
        return new Request(1, opCode, new WireWriter().text(path).bool(true).toBytes());
    }

    @Test
    void checksCompareExistenceVersionAndStat() throws Exception {
        client.create("/checks");
        Bytes before = client.stat("/checks");
        client.create("/checks/child");

        assertThat(client.errorOf(checkNotExists("/checks", ANY))).isEqualTo(NODE_EXISTS);
        assertThat(client.errorOf(checkNotExists("/checks", 0))).isEqualTo(NODE_EXISTS);
        assertThat(client.errorOf(checkNotExists("/checks", 1))).isZero();
        assertThat(client.errorOf(checkNotExists("/missing/too", ANY))).isZero();
        assertThat(client.errorOf(checkStat("/checks", client.stat("/checks")))).isZero();
        assertThat(client.errorOf(checkStat("/checks", anyStat()))).isZero();
        assertThat(client.errorOf(checkStat("/checks", before))).isEqualTo(BAD_VERSION);
        assertThat(client.errorOf(checkStat("/missing", anyStat()))).isEqualTo(NO_NODE);
    }

    @Test
    void conditionalWritesSucceedWithoutAChange() throws Exception {
        client.create("/same", "/same/child");
        Bytes before = client.stat("/same");

        assertThat(client.bodyOf(createIfNotExists("/same", "other", 0)).text()).contains("/same");
        for (Request request : List.of(
                tryRemove("/same", ANY),
                tryRemove("/same/child", 1),
                tryRemove("/missing/too", ANY),
                removeRecursive("/missing/too", 1))) {
            assertThat(client.bodyOf(request).remaining()).isZero();
        }

        assertThat(client.errorOf(createIfNotExists("/missing/too", "", 0))).isEqualTo(NO_NODE);
        assertThat(client.errorOf(createIfNotExists("/same/s", "", 2))).isEqualTo(BAD_ARGUMENTS);
        assertThat(client.errorOf(removeRecursive("/same", 1))).isEqualTo(NOT_EMPTY);
        assertThat(client.errorOf(removeRecursive("/", ANY))).isEqualTo(BAD_ARGUMENTS);
        assertThat(client.stat("/same")).isEqualTo(before);
    }

    @Test
    void aMultiOfNewWritesReachesWatchesTheChangeFeedAndTheAuditLog() throws Exception {
        client.create("/all", "/all/t", "/all/t/x");
        long before = client.call(Requests.watchTree(1, "/all")).zxid();

        WireReader reply = client.bodyOf(multi(List.of(
                createIfNotExists("/all/t", "ignored", 0),
                createIfNotExists("/all/t/y", "", 0),
                tryRemove("/all/none", ANY),
                removeRecursive("/all/t", 3),
                checkNotExists("/all/t", ANY),
                createIfNotExists("/all/t", "", 1),
                tryRemove("/all/t", 0))));
        client.create("/all/last");

        assertThat(partHeader(reply)).isEqualTo("502 0");
        assertThat(reply.text()).contains("/all/t");
        assertThat(client.events())
                .containsExactly(
                        "1 /all/t/y", "2 /all/t/y", "2 /all/t/x", "2 /all/t", "1 /all/t", "2 /all/t", "1 /all/last");
        soon().await("the last change", () -> changesOfAll(before).contains("created /all/last"));
        assertThat(changesOfAll(before))
                .containsExactly(
                        "created /all/t/y",
                        "deleted /all/t/y",
                        "deleted /all/t/x",
                        "deleted /all/t",
                        "created /all/t",
                        "deleted /all/t",
                        "created /all/last");
        assertThat(audited("/all/", "/all/last"))
                .endsWith(
                        "create /all/t/x",
                        "create /all/t/y",
                        "delete /all/t",
                        "create /all/t",
                        "delete /all/t",
                        "create /all/last");
    }

    private List<String> changesOfAll(long zxid) {
        try {
            String text = client.bodyOf(
                            Requests.getData(1, "/zookeeper/paddock/changes/0x" + Long.toHexString(zxid) + "/all"))
                    .text()
                    .orElseThrow();
            return text.lines().skip(1).map(line -> line.split(" ", 2)[1]).toList();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Returns the operation and the znode of the lines in the audit log with a prefix, once that has the last path. */
    private static List<String> audited(String prefix, String last) throws InterruptedException {
        return awaitLog(with, "znode=" + last + "\t")
                .lines()
                .filter(line -> line.contains("\tznode=" + prefix))
                .map(line -> line.replaceFirst(".*operation=(\\w+)\tznode=(\\S+).*", "$1 $2")
                        + (line.endsWith("success") ? "" : " failed"))
                .toList();
    }

    @Test
    void singleWritesCountForQuotasAndAreAudited() throws Exception {
        client.create("/q", "/zookeeper/quota/q");
        client.create(List.of("/zookeeper/quota/q/zookeeper_limits"), "count=-1,bytes=-1=;countHardLimit=3");
        client.create("/zookeeper/quota/q/zookeeper_stats");

        List<Integer> errors = new ArrayList<>();
        for (Request request : List.of(
                createIfNotExists("/q/a", "", 0),
                createIfNotExists("/q/a/b", "", 0),
                createIfNotExists("/q/a", "", 0),
                createIfNotExists("/q/c", "", 0),
                removeRecursive("/q/a", ANY),
                createIfNotExists("/q/d", "", 0),
                createIfNotExists("/q/e", "", 0),
                tryRemove("/q/d", ANY),
                createIfNotExists("/q/f", "", 0))) {
            errors.add(client.errorOf(request));
        }

        assertThat(errors).containsExactly(0, 0, 0, SYSTEM_ERROR, 0, 0, 0, 0, 0);
        assertThat(audited("/q/", "/q/f"))
                .containsExactly(
                        "create /q/a",
                        "create /q/a/b",
                        "create /q/c failed",
                        "delete /q/a",
                        "create /q/d",
                        "create /q/e",
                        "delete /q/d",
                        "create /q/f");
    }

    @Test
    void theNewWritesCannotReachReservedPaths() throws Exception {
        client.create("/guarded");
        permit("/guarded", READ);

        for (Request request : List.of(
                createIfNotExists("/zookeeper/paddock", "", 0),
                createIfNotExists("/zookeeper/restore", "", 0),
                removeRecursive("/zookeeper/restore", ANY),
                removeRecursive("/zookeeper/paddock", ANY),
                tryRemove("/zookeeper/restore/0000000000", ANY),
                tryRemove("/zookeeper/paddock/tree", ANY))) {
            assertThat(client.errorOf(request)).isEqualTo(NO_AUTH);
            assertThat(partErrors(client.bodyOf(multi(List.of(tryRemove("/missing", ANY), request)))))
                    .containsExactly(0, NO_AUTH);
        }
    }

    @Test
    void theFlagsForRequestsOfZooKeeperKeepTheirPromises() throws Exception {
        Bytes persistentWatch = new WireWriter().text("/zk").int32(4).toBytes();
        client.bodyOf(new Request(
                1, OpCode.ADD_WATCH, new WireWriter().text("/zk").int32(0).toBytes()));
        WireWriter ttl = new WireWriter()
                .raw(Requests.create(1, "/zk/ttl", "", 5).body())
                .int64(TIMEOUT_MS);

        for (Request create : List.of(
                new Request(1, OpCode.CREATE_2, Requests.create(1, "/zk", "", 0).body()),
                new Request(
                        1,
                        OpCode.CREATE_CONTAINER,
                        Requests.create(1, "/zk/container", "", 4).body()),
                new Request(1, OpCode.CREATE_TTL, ttl.toBytes()))) {
            WireReader reply = client.bodyOf(create);
            Bytes stat = client.stat(reply.text().orElseThrow());
            assertThat(reply.raw(reply.remaining())).isEqualTo(stat);
        }

        assertThat(client.events()).containsExactly("1 /zk", "4 /zk", "4 /zk");
        assertThat(client.bodyOf(filteredList("/zk", PERSISTENT)).texts()).hasSize(2);
        assertThat(client.errorOf(new Request(1, OpCode.CHECK_WATCHES, persistentWatch)))
                .isZero();
        assertThat(client.errorOf(new Request(1, OpCode.REMOVE_WATCHES, persistentWatch)))
                .isZero();
    }

    @Test
    void theLogNamesTheLimitsForThePartsAndTheLengthOfAMulti() throws Exception {
        assertThat(client.errorOf(multiRead(Collections.nCopies(100_001, Requests.exists(1, "/")))))
                .isEqualTo(MARSHALLING_ERROR);
        assertThatThrownBy(() ->
                        client.call(multi(Collections.nCopies(5, Requests.setData(1, "/", "v".repeat(900_000))))))
                .isInstanceOf(IOException.class);

        awaitLog(with, "its multi has more than the 100000 parts");
        awaitLog(with, "and jute.maxbuffer allows 4000000");
    }
}
