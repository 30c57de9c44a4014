package io.paddock.server.storage.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.server.storage.changes.ChangeFeed.Subscription;
import io.paddock.server.storage.changes.TreeChange.Kind;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class LaterAclsTest {

    private static final long SEED = Long.getLong("paddock.seed", 1);
    private static final long BYTES_MAX = 1 << 20;
    private static final List<Identity> ANN = List.of(new Identity("sasl", "ann"));
    private static final List<Acl> ACLS = List.of(Acl.OPEN, Acl.OPEN, only("ann"), only("bob"));

    @TempDir
    Path folder;

    private final List<TreeChange> history = new ArrayList<>();

    private static Acl only(String user) {
        return new Acl(List.of(new AclEntry(Permission.ALL, "sasl", user)));
    }

    private void add(Kind kind, String path, Acl acl) {
        history.add(new TreeChange(kind, Cursor.after(history.size() + 1), path, acl, 0, 0, 0, Bytes.NULL));
    }

    private ChangeLog record(long aclBytesMax) throws IOException {
        ChangeLog log = ChangeLog.open(folder, BYTES_MAX, aclBytesMax);
        BlockWriter writer = new BlockWriter(log);
        writer.add(new Mark(0, 0, Cursor.after(0)), new Mark(1, 1, Cursor.after(history.size())), history);
        writer.write();
        return log;
    }

    private static List<Cursor> seenByAnn(ChangeLog log, Cursor begin) throws IOException {
        return ChangePage.read(log, new Subscription("/", ANN, begin)).orElseThrow().changes().stream()
                .map(TreeChange::at)
                .toList();
    }

    static LongStream seeds() {
        return LongStream.range(SEED, SEED + 5);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aReaderSeesOnlyChangesThatTheLastAclPermitsAlsoAfterARestart(long seed) throws IOException {
        addRandomChanges(new Random(seed));
        List<Cursor> seen;

        try (ChangeLog log = record(BYTES_MAX)) {
            seen = seenByAnn(log, Cursor.after(0));
        }

        assertThat(seen).isSubsetOf(permitted(false)).containsAll(permitted(true));
        try (ChangeLog log = ChangeLog.open(folder, BYTES_MAX, BYTES_MAX)) {
            assertThat(seenByAnn(log, Cursor.after(0))).isEqualTo(seen);
        }
    }

    private void addRandomChanges(Random random) {
        Map<String, Acl> tree = new HashMap<>();
        for (int i = 0; i < 500; i++) {
            String path = "/" + random.nextInt(40);
            Kind kind = tree.containsKey(path)
                    ? List.of(Kind.CHANGED, Kind.DELETED, Kind.ACL_CHANGED).get(random.nextInt(3))
                    : Kind.CREATED;
            if (kind == Kind.CREATED || kind == Kind.ACL_CHANGED) {
                tree.put(path, ACLS.get(random.nextInt(ACLS.size())));
            }
            add(kind, path, kind == Kind.DELETED ? tree.remove(path) : tree.get(path));
        }
    }

    /**
     * The naive model: looks ahead from each change to the end of its znode.
     *
     * @param withSuccessors whether the last ACLs of later znodes with the same path must permit it too
     */
    private List<Cursor> permitted(boolean withSuccessors) {
        List<Cursor> permitted = new ArrayList<>();
        for (int i = 0; i < history.size(); i++) {
            TreeChange change = history.get(i);
            List<TreeChange> later = history.subList(i, history.size()).stream()
                    .filter(other -> other.path().equals(change.path()))
                    .toList();
            List<TreeChange> ends = new ArrayList<>(
                    later.stream().filter(other -> other.kind() == Kind.DELETED).toList());
            ends.add(later.get(later.size() - 1));
            if (isForAnn(change)
                    && (withSuccessors ? ends : ends.subList(0, 1)).stream().allMatch(LaterAclsTest::isForAnn)) {
                permitted.add(change.at());
            }
        }
        return permitted;
    }

    private static boolean isForAnn(TreeChange change) {
        return !change.readers().equals(only("bob"));
    }

    @Test
    void changesBeforeAnAclThatDoesNotFitIntoMemoryAreGone() throws IOException {
        add(Kind.CREATED, "/secret", Acl.OPEN);
        add(Kind.ACL_CHANGED, "/secret", only("bob"));
        for (int i = 0; i < 100; i++) {
            add(Kind.ACL_CHANGED, "/other-" + i, only("ann"));
        }

        try (ChangeLog log = record(10_000)) {
            assertThatThrownBy(() -> new LogScan(log, Cursor.after(0))).isInstanceOf(LostChangesException.class);
            assertThat(seenByAnn(log, log.begin())).hasSizeBetween(20, 40);
        }
    }
}
