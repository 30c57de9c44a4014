package io.paddock.server.admin.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.acl.Identity;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.request.pipeline.OperatorActions.Answer;
import io.paddock.server.request.state.TreeGrants;
import io.paddock.server.storage.backup.TreeRecords;
import io.paddock.store.FrozenTree;
import io.paddock.store.Position;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class BackupReadingTest {

    private static final int ZNODES = 5;

    private static final Sender SUPER = Sender.of(List.of(), Sender.Rights.SUPER);

    private final TreeGrants grants = new TreeGrants();
    private final AtomicLong nanos = new AtomicLong();
    private final List<Tree> frozen = new ArrayList<>();
    private final BackupReading reading = new BackupReading(this::freeze, grants, "1.2", nanos::get);

    /** Has some znodes of 100 KB, so that each part holds three. */
    private static final class Tree implements FrozenTree {
        private boolean isClosed;

        @Override
        public Position position() {
            return new Position(1, 2, 0x17, 1000, 0, ZNODES, 300);
        }

        @Override
        public void read(String after, Taker taker) {
            int next = after.isEmpty() ? 0 : Integer.parseInt(after.substring(1)) + 1;
            boolean isTaking = true;
            while (isTaking && next < ZNODES) {
                ZnodeStat stat = new ZnodeStat(1, 2, 3, 4, 5, 6, 7, 8, 9, 0, 0);
                Bytes data = Bytes.of(new byte[100_000]);
                isTaking = taker.take("/" + next, new Znode(stat, Acl.OPEN, 0), data);
                next++;
            }
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    private FrozenTree freeze() {
        Tree tree = new Tree();
        frozen.add(tree);
        return tree;
    }

    private static String text(Answer answer) {
        return new String(answer.data().array(), StandardCharsets.UTF_8);
    }

    private static String idIn(String description) {
        return description.substring("id=".length(), description.indexOf('\n'));
    }

    @Test
    void aTreeIsReadInPartsEachOfWhichMayBeRepeated() {
        String description = text(read(""));
        assertThat(description).matches("id=\\d+\nzxid=23\ntime=1000\nznodes=5\nbytes=300\nrelease=1.2\n");

        String id = idIn(description);
        Bytes first = read(id + "/0").data();
        assertThat(read(id + "/0").data()).isEqualTo(first);
        Bytes second = read(id + "/1").data();
        assertThat(read(id + "/1").data()).isEqualTo(second);

        assertThat(first.length()).isBetween(300_000, 301_000);
        assertThat(second.length()).isBetween(200_000, 201_000);
        assertThat(read(id + "/2").data()).isEqualTo(Bytes.EMPTY);
        assertThat(frozen.get(0).isClosed).isTrue();
    }

    @Test
    void invalidRequestsAreRefused() {
        String id = idIn(text(read("")));

        assertThat(read("2/0").error()).isEqualTo(ErrorCode.NO_NODE);
        assertThat(read("nonsense").error()).isEqualTo(ErrorCode.NO_NODE);
        assertThat(read(id + "/1").error()).isEqualTo(ErrorCode.BAD_ARGUMENTS);
    }

    @Test
    void atMostFourTreesAreFrozenAndIdleOnesAreReleased() {
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            ids.add(idIn(text(read(""))));
        }
        assertThat(read("")).isEqualTo(new Answer(ErrorCode.THROTTLED_OP, Bytes.NULL));

        nanos.addAndGet(TimeUnit.SECONDS.toNanos(50));
        read(ids.get(2) + "/0");
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(50));
        reading.closeIdle();

        assertThat(frozen).extracting(tree -> tree.isClosed).containsExactly(true, true, false, true);
        assertThat(read("").error()).isEqualTo(ErrorCode.OK);
    }

    /** A client whose connection moves there would otherwise mix two snapshots in one file. */
    @Test
    void anotherServerDoesNotKnowTheFrozenTreesOfThisOne() {
        BackupReading other = new BackupReading(this::freeze, grants, "1.2", nanos::get);
        other.read("", SUPER);

        assertThat(other.read(idIn(text(read(""))) + "/0", SUPER).error()).isEqualTo(ErrorCode.NO_NODE);
    }

    @Test
    void otherClientsCanNeitherUseUpNorReadTheTreesOfANamedOperator() {
        String id = idIn(text(read("")));
        for (int i = 0; i < 4; i++) {
            assertThat(reading.read("", stranger("10.0.0.1")).error()).isEqualTo(ErrorCode.OK);
        }

        assertThat(reading.read("", stranger("10.0.0.1")).error()).isEqualTo(ErrorCode.THROTTLED_OP);
        assertThat(reading.read(id + "/0", stranger("10.0.0.1")).error()).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(read("").error()).isEqualTo(ErrorCode.OK);
        assertThat(read(id + "/0").error()).isEqualTo(ErrorCode.OK);
    }

    @Test
    void anUnlistedOperatorReadsOnlyItsOwnTrees() {
        String id = idIn(text(reading.read("", stranger("10.0.0.1"))));

        assertThat(reading.read(id + "/0", stranger("10.0.0.2")).error()).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(reading.read(id + "/0", stranger("10.0.0.1")).error()).isEqualTo(ErrorCode.OK);
    }

    @Test
    void onlyNamedOperatorsCanDelayAPurge() {
        read("");
        reading.read("", stranger("10.0.0.1"));

        reading.closeUnnamed();

        assertThat(frozen).extracting(tree -> tree.isClosed).containsExactly(false, true);
    }

    private Sender stranger(String address) {
        List<Identity> identities = List.of(new Identity("ip", address));
        return new Sender(identities, Sender.Rights.ACLS, Optional.of(grants.open(identities)));
    }

    private Answer read(String argument) {
        return reading.read(argument, SUPER);
    }

    @Test
    void znodesAreEncodedAsInZooKeepersFiles() {
        TreeRecords records = new TreeRecords();
        Acl acl = new Acl(List.of(new AclEntry(31, "ip", "::1")));

        records.add("/a", new Znode(new ZnodeStat(1, 2, 3, 4, 5, 6, 7, 8, 9, 1, 0), acl, 0), Bytes.of(new byte[] {42}));
        records.add("/b", new Znode(new ZnodeStat(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0), Acl.NONE, 0), Bytes.NULL);

        assertThat(HexFormat.of().formatHex(records.toBytes().array()))
                .isEqualTo(
                        "000000022f61" // path
                                + "000000012a" // data
                                + "00000000000000010000000000000002" // czxid, mzxid
                                + "00000000000000040000000000000005" // ctime, mtime
                                + "000000060000000700000008" // version, children created, aversion
                                + "00000000000000090000000000000003" // ephemeralOwner, pzxid
                                + "000000010000001f0000000269700000" + "00033a3a31" // ACL
                                + "000000022f62"
                                + "ffffffff"
                                + "0".repeat(32 + 32 + 24 + 32)
                                + "00000000");
    }
}
