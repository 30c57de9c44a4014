package io.paddock.server.request.subtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.budget.MemoryBudget;
import io.paddock.command.Batch;
import io.paddock.command.Command;
import io.paddock.command.Entry;
import io.paddock.command.Request;
import io.paddock.machine.CoordinationMachine;
import io.paddock.machine.Decision;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.subtree.Selection.Detail;
import io.paddock.server.security.rules.ClientAccess;
import io.paddock.session.Owner;
import io.paddock.store.StateStore;
import io.paddock.store.StoreSettings;
import io.paddock.store.WriteBehindStore;
import io.paddock.tree.Bytes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The order, the moment and the bounds of readings, on a real store with a manual clock. */
final class SubtreesTest {

    private static final long SEED = Long.getLong("paddock.seed", 1);
    private static final long SESSION = 0x0100000000000001L;
    private static final List<Identity> SUPER = List.of(new Identity("super", ""));
    private static final List<Identity> ANN = List.of(new Identity("ip", "10.0.0.1"));
    private static final List<AclEntry> CLOSED = List.of(new AclEntry(Permission.ALL, "ip", "10.9.9.9"));

    /** Some sort before the slash, so their descendants lie between those of a sibling. */
    private static final List<String> NAMES = List.of("a", "a-", "a b", "a.", "a0", "ab", "b", "é", "!");

    @TempDir
    private Path directory;

    private final List<StateStore> stores = new ArrayList<>();
    private PublishedState state;
    private Subtrees subtrees;
    private long nowNanos;
    private long index;

    @BeforeEach
    void start() {
        StateStore store = newStore();
        state = new PublishedState(store, CoordinationMachine.open(store), new MemoryBudget(1 << 20));
        subtrees = new Subtrees(state, _ -> ClientAccess.UNRESTRICTED, () -> nowNanos);
        write(new Command.CreateSession(Bytes.of(new byte[16]), 10_000));
    }

    @AfterEach
    void stop() {
        stores.forEach(StateStore::close);
    }

    private StateStore newStore() {
        stores.add(WriteBehindStore.open(directory.resolve("store-" + stores.size()), StoreSettings.DEFAULT, cause -> {
            throw new AssertionError(cause);
        }));
        return stores.getLast();
    }

    private void write(Command command) {
        Batch batch = new Batch(1, 1, index + 1, false, List.of(new Request(SESSION, new Owner(1, 1), SUPER, command)));
        Decision decision = state.machine().decide(new Entry(1000, List.of(batch)), 1, index++);
        for (Decision.Step step : decision.batches().getFirst().steps()) {
            assertThat(step.outcome().error()).isEqualTo(ErrorCode.OK);
            state.machine().publish(step);
        }
        state.machine().finish(decision);
    }

    private void create(String path, Bytes data, List<AclEntry> acl) {
        write(new Command.Create(Command.CreateForm.CREATE, path, data, acl, 0, 0));
    }

    private void createSome() {
        for (String path : List.of("/t", "/t/a", "/t/b", "/t/c")) {
            create(path, Bytes.EMPTY, Acl.OPEN.entries());
        }
    }

    private static List<Member> rest(SubtreeReading reading, int bytesMax) throws ReadingException {
        List<Member> members = new ArrayList<>();
        while (reading.hasNext()) {
            List<Member> page = reading.next(bytesMax);
            if (page.size() > 1) {
                assertThat(page.stream().mapToLong(Member::bytes).sum()).isLessThanOrEqualTo(bytesMax);
            }
            members.addAll(page);
        }
        return members;
    }

    private static void assertLost(SubtreeReading reading, String reason) {
        assertThatExceptionOfType(ReadingException.class)
                .isThrownBy(() -> reading.next(1))
                .withMessageContaining(reason)
                .extracting(ReadingException::error)
                .isEqualTo(ErrorCode.OPERATION_TIMEOUT);
    }

    @Test
    void aReadingHasWhatListingsWouldFindDownToItsDepth() throws Exception {
        Random random = new Random(SEED);
        TreeMap<String, Bytes> tree = new TreeMap<>();
        Set<String> closed = new HashSet<>();
        List<String> paths = new ArrayList<>(List.of("/"));
        while (tree.size() < 400) {
            String path =
                    ZnodePath.child(paths.get(random.nextInt(paths.size())), NAMES.get(random.nextInt(NAMES.size())));
            byte[] data = new byte[random.nextInt(10) == 0 ? 20_000 : random.nextInt(4)];
            random.nextBytes(data);
            if (tree.putIfAbsent(path, Bytes.of(data)) == null) {
                paths.add(path);
                boolean isClosed = random.nextInt(8) == 0 && closed.add(path);
                create(path, tree.get(path), isClosed ? CLOSED : Acl.OPEN.entries());
            }
        }

        for (int round = 0; round < 300; round++) {
            String root = paths.get(random.nextInt(20));
            int depthMax = random.nextBoolean() ? random.nextInt(5) : Selection.ANY_DEPTH;
            List<Member> members =
                    rest(subtrees.open(Selection.toDepth(root, depthMax, Detail.DATA), ANN), 1 << random.nextInt(17));

            List<String> expected = new ArrayList<>();
            list(root, depthMax, paths, closed, expected);
            List<String> found = new ArrayList<>();
            for (Member member : members) {
                String path = member.path();
                if (!ZnodePath.isWithin(path, ZnodePath.ZOOKEEPER)) {
                    assertThat(path.equals(root) || found.contains(ZnodePath.parentOf(path)))
                            .isTrue();
                    found.add(path);
                }
                if (tree.containsKey(path)) {
                    assertThat(member.data())
                            .isEqualTo(closed.contains(path) ? Optional.empty() : Optional.of(tree.get(path)));
                }
            }
            assertThat(found)
                    .as("seed %d: %s to %d", SEED, root, depthMax)
                    .containsExactlyInAnyOrderElementsOf(expected);
        }
        assertThat(subtrees.count()).isZero();
    }

    private static void list(String path, int depthMax, List<String> paths, Set<String> closed, List<String> found) {
        found.add(path);
        for (String child : paths) {
            if (depthMax > 0 && !closed.contains(path) && ZnodePath.isChild(child, path)) {
                list(child, depthMax - 1, paths, closed, found);
            }
        }
    }

    @Test
    void aListingContinuesAfterANameThatNeedNotExist() throws Exception {
        createSome();
        create("/t/b/deeper", Bytes.EMPTY, Acl.OPEN.entries());

        assertThat(rest(subtrees.open(Selection.children("/t", "a"), ANN), 1))
                .extracting(Member::path)
                .containsExactly("/t", "/t/b", "/t/c");
        assertThat(rest(subtrees.open(Selection.children("/t", "bb"), ANN), 1000))
                .extracting(Member::path)
                .containsExactly("/t", "/t/c");
        assertThat(rest(subtrees.open(Selection.children("/", "t"), ANN), 1000))
                .extracting(Member::path)
                .containsExactly("/", "/zookeeper");
    }

    @Test
    void aReadingIgnoresLaterWrites() throws Exception {
        createSome();
        SubtreeReading reading = subtrees.open(Selection.all("/t"), ANN);
        long zxid = state.machine().position().zxid();
        reading.next(1);

        write(new Command.Delete("/t/b", -1));
        create("/t/d", Bytes.EMPTY, Acl.OPEN.entries());

        assertThat(rest(reading, 1)).extracting(Member::path).containsExactly("/t/a", "/t/b", "/t/c");
        assertThat(reading.zxid()).isEqualTo(zxid);
    }

    @Test
    void aMissingRootLeavesNoFrozenTree() {
        assertThatExceptionOfType(ReadingException.class)
                .isThrownBy(() -> subtrees.open(Selection.all("/missing"), ANN))
                .extracting(ReadingException::error)
                .isEqualTo(ErrorCode.NO_NODE);

        assertThat(state.store().rewrite()).isTrue();
    }

    @Test
    void anAbandonedReadingEndsAndSoDoesASlowOne() throws Exception {
        createSome();
        SubtreeReading abandoned = subtrees.open(Selection.all("/t"), ANN);
        SubtreeReading slow = subtrees.open(Selection.all("/t"), ANN);

        nowNanos = Subtrees.IDLE_MAX.toNanos() + 1;
        slow.next(1);
        subtrees.endOverdue();
        assertLost(abandoned, "too slowly");

        nowNanos = Subtrees.AGE_MAX.toNanos() + 1;
        slow.next(1);
        subtrees.endOverdue();
        assertLost(slow, "too slowly");
        assertThat(subtrees.count()).isZero();
    }

    @Test
    void aReadingDoesNotDelayTheRemovalOfDeletedData() throws Exception {
        createSome();
        SubtreeReading reading = subtrees.open(Selection.all("/t"), ANN);

        assertThat(state.store().rewrite()).isTrue();

        assertLost(reading, "deleted data");
    }

    @Test
    void aClientWithManyReadingsLosesOnlyItsOwn() throws Exception {
        createSome();
        SubtreeReading elsewhere = subtrees.open(Selection.all("/t"), List.of(new Identity("ip", "10.0.0.2")));
        SubtreeReading neighbour = subtrees.open(Selection.all("/t"), ANN, 1);
        SubtreeReading first = subtrees.open(Selection.all("/t"), ANN, 2);

        for (int i = 0; i < 2 * Subtrees.READINGS_MAX; i++) {
            subtrees.open(Selection.all("/t"), ANN, 2);
        }
        assertThat(rest(neighbour, 1)).hasSize(4);
        for (int session = 3; session < 2 * Subtrees.READINGS_MAX; session++) {
            subtrees.open(Selection.all("/t"), ANN, session);
        }

        assertThat(subtrees.count()).isEqualTo(Subtrees.READINGS_MAX);
        assertLost(first, "too many readings");
        assertThat(rest(elsewhere, 1)).hasSize(4);
    }

    @Test
    void readingsOfVeryLongPathsCountForMore() throws Exception {
        String path = "/" + "x".repeat(500_000);
        create(path, Bytes.EMPTY, Acl.OPEN.entries());

        for (int i = 0; i < 20; i++) {
            subtrees.open(Selection.all(path), ANN);
        }

        assertThat(subtrees.count()).isBetween(1, 10);
    }

    @Test
    void aReadingEndsWhenTheServerReplacesItsState() throws Exception {
        createSome();
        SubtreeReading reading = subtrees.open(Selection.all("/t"), ANN);
        reading.next(1);

        StateStore next = newStore();
        state.lock().lockExclusive();
        try {
            state.replace(next, CoordinationMachine.open(next));
        } finally {
            state.lock().unlockExclusive();
        }
        stores.removeFirst().close();

        assertLost(reading, "replaced its state");
        assertThat(subtrees.count()).isZero();
    }
}
