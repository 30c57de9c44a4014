package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.outcome.ExitStatus;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A continuous mirror reads only what has changed, and still misses nothing. */
@OnAServer
class ContinuousMirrorTest {
    private static final int ZNODES = 400;
    private static final long SEED = 50;

    private String address = "";
    private String chroot = "";
    private ZooKeeper client;
    private ShellUnderTest shell;

    @BeforeEach
    void takeAnEmptyTree(ServerUnderTest.Server server) throws Exception {
        String servers = server.addressOfEmptyTree();
        address = server.address();
        chroot = servers.substring(address.length());
        client = server.client(servers);
        shell = new ShellUnderTest(Map.of("PADDOCK_SERVERS", servers));
        create("/from", CreateMode.PERSISTENT);
        create("/from/a", CreateMode.PERSISTENT);
    }

    @AfterEach
    void closeClient() throws Exception {
        client.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oneChangeCostsAFewReadsOfTheSource(boolean hasPersistentWatches) throws Exception {
        List<Op> many = new ArrayList<>();
        for (int i = 0; i < ZNODES; i++) {
            many.add(Op.create("/from/a/" + i, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        }
        client.multi(many);
        try (OldServer source = source(hasPersistentWatches);
                ShellUnderTest.Running mirror = start(source.address(), "--prune", "--numbers")) {
            long readsOfFirstCopy = source.reads();
            client.setData("/from/a/7", bytes("changed"), -1);
            shell.await("0 to create, 1 to change, 0 to delete");
            create("/from/a/new", CreateMode.PERSISTENT);
            shell.await("! Applied 1 change\n1 to create, 0 to change, 0 to delete");
            stop(mirror);

            assertThat(client.getData("/to/a/7", false, null)).isEqualTo(bytes("changed"));
            assertThat(source.reads() - readsOfFirstCopy).isBetween(1L, 60L);
            assertThat(source.reads()).isLessThanOrEqualTo(3 * ZNODES + 60);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theCopyEqualsTheSourceAfterRandomChanges(boolean hasPersistentWatches) throws Exception {
        Random random = new Random(SEED);
        try (OldServer source = source(hasPersistentWatches);
                ShellUnderTest.Running mirror = start(source.address(), "--prune", "--numbers")) {
            for (int round = 0; round < 4; round++) {
                for (int i = 0; i < 40; i++) {
                    change(random);
                }
                awaitNoDifference();
            }
            create("/from/a/lock", CreateMode.EPHEMERAL);
            client.setData("/from/a", bytes("last"), -1);
            awaitNoDifference();
            // The mirror copies the numbers before it takes the next change.
            client.setData("/from", bytes("last"), -1);
            awaitNoDifference();
            stop(mirror);
        }

        assertThat(client.exists("/to/a/lock", false)).isNull();
        assertThat(create("/to/a/n-", CreateMode.PERSISTENT_SEQUENTIAL).substring("/to".length()))
                .isEqualTo(
                        create("/from/a/n-", CreateMode.PERSISTENT_SEQUENTIAL).substring("/from".length()));
    }

    @Test
    void aChangedAclIsCopiedAlthoughItFiresNoWatch() throws Exception {
        try (ShellUnderTest.Running mirror = start(address)) {
            client.setACL("/from/a", ZooDefs.Ids.READ_ACL_UNSAFE, -1);
            shell.await("! Applied 1 change\n");
            stop(mirror);
        }

        assertThat(client.getACL("/to/a", null)).isEqualTo(ZooDefs.Ids.READ_ACL_UNSAFE);
    }

    @Test
    void theMirrorUndoesWritesOfOthersInTheTargetButKeepsTheirEphemerals() throws Exception {
        try (ShellUnderTest.Running mirror = start(address, "--prune")) {
            client.multi(List.of(
                    Op.delete("/to/a", -1),
                    Op.create("/to/stray", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                    Op.create("/to/lock", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL)));
            awaitNoDifference();
            stop(mirror);
        }

        assertThat(client.getChildren("/to", false)).containsExactlyInAnyOrder(".provisioned", "a", "lock");
    }

    @Test
    void theTotalsCountAllZnodesThatRemainWithoutPrune() throws Exception {
        try (ShellUnderTest.Running mirror = start(address)) {
            client.delete("/from/a", -1);
            create("/from/b", CreateMode.PERSISTENT);
            shell.await("1 to create, 0 to change, 0 to delete; 1 not in the source");
            client.setData("/from/b", bytes("2"), -1);
            shell.await("0 to create, 1 to change, 0 to delete; 1 not in the source");
            stop(mirror);
        }

        assertThat(client.exists("/to/a", false)).isNotNull();
    }

    @Test
    void aMirrorWhoseRecordIsDeletedDoesNotTakeOverItsTarget() throws Exception {
        create("/to", CreateMode.PERSISTENT);
        create("/to/kafka", CreateMode.PERSISTENT);
        // The first copy has two changes, so the wait below ends only after the next one.
        create("/from/a/x", CreateMode.PERSISTENT);
        try (ShellUnderTest.Running mirror = start(address)) {
            client.delete("/to/.provisioned", -1);
            create("/from/b", CreateMode.PERSISTENT);
            shell.await("! Applied 1 change\n");
            stop(mirror);
        }

        assertThat(shell.run("mirror", address + chroot + "/from", "/to", "--prune", "--yes", "--no-backup"))
                .isEqualTo(ExitStatus.REFUSED);
        assertThat(client.exists("/to/kafka", false)).isNotNull();
    }

    @Test
    void aMirrorWhoseRecordIsDeletedDoesNotTakeOverAChrootWithOneChild() throws Exception {
        client.delete("/from/a", -1);
        create("/to", CreateMode.PERSISTENT);
        create("/to/kafka", CreateMode.PERSISTENT);
        shell = new ShellUnderTest(Map.of("PADDOCK_SERVERS", address + chroot + "/to"));
        String once = "mirror " + address + chroot + "/from / --whole-tree --yes --no-backup";
        try (ShellUnderTest.Running mirror = shell.start("-c", once + " --continuous")) {
            shell.await("! Mirroring ");
            client.delete("/to/.provisioned", -1);
            create("/from/b", CreateMode.PERSISTENT);
            shell.await("! Applied 1 change\n");
            stop(mirror);
        }

        assertThat(shell.run("-c", once + " --prune")).isEqualTo(ExitStatus.REFUSED);
        assertThat(client.exists("/to/kafka", false)).isNotNull();
    }

    @Test
    void aMirrorWarnsAtItsStartThatItCannotPruneWhatWasThereBefore() throws Exception {
        create("/to", CreateMode.PERSISTENT);
        create("/to/a", CreateMode.PERSISTENT);
        create("/to/foreign", CreateMode.PERSISTENT);

        try (ShellUnderTest.Running mirror = start(address, "--prune", "--protect", "/to/foreign")) {
            stop(mirror);
        }

        assertThat(shell.transcript().text())
                .contains(
                        "Warning: the mirror owns only what it creates below /to", "' owns what it creates below /to");
    }

    private OldServer source(boolean hasPersistentWatches) throws Exception {
        return new OldServer(address, hasPersistentWatches ? Set.of(OpCode.addWatch, OpCode.checkWatches) : Set.of());
    }

    private ShellUnderTest.Running start(String source, String... options) throws Exception {
        List<String> words = new ArrayList<>(
                List.of("mirror", source + chroot + "/from", "/to", "--continuous", "--yes", "--no-backup"));
        words.addAll(List.of(options));
        ShellUnderTest.Running mirror = shell.start(words.toArray(String[]::new));
        shell.await("! Mirroring ");
        return mirror;
    }

    private static void stop(ShellUnderTest.Running mirror) {
        mirror.interrupt();
        assertThat(mirror.join()).isEqualTo(ExitStatus.INTERRUPTED);
    }

    /** Creates a znode with its parents, or changes or deletes it. Few names make the changes collide. */
    private void change(Random random) throws Exception {
        String path = "/from/a";
        for (int depth = 1 + random.nextInt(3); depth > 0; depth--) {
            path += "/" + random.nextInt(3);
            if (client.exists(path, false) == null) {
                create(path, CreateMode.PERSISTENT);
            }
        }
        if (random.nextInt(3) == 0) {
            ZKUtil.deleteRecursive(client, path);
        } else {
            client.setData(path, bytes("v" + random.nextInt()), -1);
        }
    }

    private void awaitNoDifference() {
        ShellUnderTest other = new ShellUnderTest(Map.of("PADDOCK_SERVERS", address + chroot));
        ShellUnderTest.await(
                () -> other.run("diff", "/from", "/to").equals(ExitStatus.DONE),
                "no difference with the seed " + SEED + ": ",
                shell.transcript());
    }

    private String create(String path, CreateMode mode) throws Exception {
        return client.create(path, bytes("1"), ZooDefs.Ids.OPEN_ACL_UNSAFE, mode);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
