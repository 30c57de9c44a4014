package io.paddock.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.paddock.acl.Acl;
import io.paddock.budget.MemoryBudget;
import io.paddock.outcome.Change;
import io.paddock.outcome.Change.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class WatchTableTest {

    private static final long SEED = Long.getLong("paddock.seed", 1);
    private static final List<WatchKind> KINDS = List.of(WatchKind.values());
    private static final int DEPTH = 10_000;
    private static final int CHANGES_OF_DEEP_PATH = 1_000;
    private static final List<Kind> CHANGES = List.of(Kind.values());

    private final MemoryBudget budget = new MemoryBudget(1 << 20);
    private final WatchTable<String> table = new WatchTable<>(budget);

    private List<String> take(Kind kind, String path) {
        List<String> notified = new ArrayList<>();
        assertThat(table.trigger(new Change(kind, path, 1, Acl.OPEN), notified::add))
                .isEqualTo(notified.size());
        return notified;
    }

    @Test
    void aOneShotWatchFiresOnceHoweverOftenItWasSet() {
        table.add("/a", WatchKind.DATA, "bob");
        table.add("/a", WatchKind.DATA, "bob");

        assertThat(take(Kind.DATA_CHANGED, "/a")).containsExactly("bob");
        assertThat(take(Kind.DATA_CHANGED, "/a")).isEmpty();
        assertThat(table.size()).isZero();
    }

    @Test
    void eachChangeTriggersTheMatchingWatches() {
        table.add("/a", WatchKind.DATA, "data");
        table.add("/a", WatchKind.CHILDREN, "children");

        assertThat(take(Kind.CHILDREN_CHANGED, "/a")).containsExactly("children");
        assertThat(take(Kind.CREATED, "/a")).containsExactly("data");
    }

    @Test
    void aDeletionReachesWatchersOfDataAndOfChildrenOnceEach() {
        table.add("/a", WatchKind.DATA, "both");
        table.add("/a", WatchKind.CHILDREN, "both");
        table.add("/a", WatchKind.CHILDREN, "children");

        assertThat(take(Kind.DELETED, "/a")).containsExactlyInAnyOrder("both", "children");
        assertThat(table.size()).isZero();
    }

    @Test
    void aPersistentWatchStaysAndFiresForChildren() {
        table.add("/a", WatchKind.PERSISTENT, "bob");

        for (Kind kind : Kind.values()) {
            assertThat(take(kind, "/a")).containsExactly("bob");
        }
        assertThat(take(Kind.DATA_CHANGED, "/a/b")).isEmpty();
    }

    @Test
    void aRecursiveWatchFiresForDescendantsButSendsNoChildEvents() {
        table.add("/a", WatchKind.PERSISTENT_RECURSIVE, "bob");

        assertThat(take(Kind.CREATED, "/a/b/c")).containsExactly("bob");
        assertThat(take(Kind.DELETED, "/a")).containsExactly("bob");
        assertThat(take(Kind.CHILDREN_CHANGED, "/a")).isEmpty();
        assertThat(take(Kind.DATA_CHANGED, "/ab")).isEmpty();
    }

    @Test
    void aRecursiveWatchOnTheRootFiresForEveryZnode() {
        table.add("/", WatchKind.PERSISTENT_RECURSIVE, "bob");

        assertThat(take(Kind.DATA_CHANGED, "/")).containsExactly("bob");
        assertThat(take(Kind.DATA_CHANGED, "/x/y")).containsExactly("bob");
    }

    @Test
    void watchModesOnOnePathCoexistAndFireOnce() {
        table.add("/a", WatchKind.DATA, "bob");
        table.add("/a", WatchKind.PERSISTENT, "bob");
        table.add("/", WatchKind.PERSISTENT_RECURSIVE, "bob");

        assertThat(take(Kind.DATA_CHANGED, "/a")).containsExactly("bob");
        assertThat(table.contains("/a", WatchKind.DATA, "bob")).isFalse();
        assertThat(table.contains("/a", WatchKind.PERSISTENT, "bob")).isTrue();
    }

    @Test
    void removingOneModeLeavesTheOthers() {
        table.add("/a", WatchKind.DATA, "bob");
        table.add("/a", WatchKind.CHILDREN, "bob");

        assertThat(table.remove("/a", WatchKind.PERSISTENT, "bob")).isFalse();
        assertThat(table.remove("/a", WatchKind.DATA, "bob")).isTrue();
        assertThat(table.containsAny("/a", "bob")).isTrue();
        assertThat(table.remove("/a", WatchKind.CHILDREN, "bob")).isTrue();
        assertThat(table.containsAny("/a", "bob")).isFalse();
    }

    @Test
    void theListsLeaveOutWatchesOfChildrenAsZooKeeperDoes() {
        table.add("/a", WatchKind.DATA, "bob");
        table.add("/a", WatchKind.PERSISTENT, "eve");
        table.add("/b", WatchKind.CHILDREN, "bob");

        assertThat(table.summary()).isEqualTo(new WatchTable.Summary(2, 1, 2));
        assertThat(table.listing())
                .containsExactlyInAnyOrder(
                        new WatchedPaths<>("bob", List.of(), List.of("/a")),
                        new WatchedPaths<>("eve", List.of(), List.of("/a")));
        assertThat(table.size()).isEqualTo(4);
    }

    @Test
    void aListOfWatchesIgnoresLaterChanges() {
        table.add("/a", WatchKind.DATA, "bob");
        table.add("/b", WatchKind.PERSISTENT, "bob");
        table.add("/c", WatchKind.CHILDREN, "bob");

        List<WatchedPaths<String>> listing = table.listing();
        table.removeAll("bob");
        table.add("/d", WatchKind.DATA, "bob");

        assertThat(listing).singleElement().satisfies(paths -> {
            assertThat(paths.own().stream().flatMap(texts -> StreamSupport.stream(texts.spliterator(), false)))
                    .containsExactlyInAnyOrder("/a", "/b");
            assertThat(paths.shared()).isEmpty();
        });
    }

    /** Others watch the same paths, and changes happen, before the last watch of a client that is gone is removed. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 30, 61, 91, 120, 200})
    void otherThreadsUseTheTableWhileTheWatchesOfAClientAreRemoved(int removed) {
        for (int i = 0; i < 30; i++) {
            table.add("/own" + i, WatchKind.DATA, "bob");
            table.add("/below" + i, WatchKind.PERSISTENT_RECURSIVE, "bob");
            table.add("/shared" + i, WatchKind.DATA, "eve");
            table.add("/shared" + i, WatchKind.DATA, "bob");
        }

        WatchTable<String>.Removal removal = table.removal("bob");
        assertThat(removal.proceed(removed)).isEqualTo(removed < 100);
        for (int i = 0; i < 30; i++) {
            assertThat(take(Kind.DATA_CHANGED, "/own" + i)).isEmpty();
            assertThat(take(Kind.DATA_CHANGED, "/below" + i + "/a")).isEmpty();
            assertThat(take(Kind.DATA_CHANGED, "/shared" + i)).contains("eve");
            assertThat(table.add("/own" + i, WatchKind.DATA, "eve")).isTrue();
        }
        while (removal.proceed(7)) {
            assertThat(table.pathCount("eve")).isEqualTo(30);
        }

        assertThat(table.summary()).isEqualTo(new WatchTable.Summary(1, 30, 30));
        assertThat(take(Kind.DATA_CHANGED, "/own0")).containsExactly("eve");
        table.removeAll("eve");
        assertThat(budget.bytes()).isZero();
    }

    @Test
    void tenThousandWatchesOnOnePathAllFireAndAreRemoved() {
        for (int i = 0; i < 10_000; i++) {
            table.add("/a", WatchKind.DATA, "w" + i);
        }

        assertThat(take(Kind.DATA_CHANGED, "/a")).hasSize(10_000).doesNotHaveDuplicates();
        assertThat(table.summary()).isEqualTo(new WatchTable.Summary(0, 0, 0));
    }

    static LongStream seeds() {
        return LongStream.range(SEED, SEED + 8);
    }

    /** Against sets of triples, which is what the table means. */
    @ParameterizedTest
    @MethodSource("seeds")
    void theTableMatchesAModelOfSets(long seed) {
        Random random = new Random(seed);
        Map<String, Map<String, EnumSet<WatchKind>>> model = new HashMap<>();
        String[] paths = {"/", "/a", "/a/b", "/a/b/c", "/x"};
        int watchers = seed % 2 == 0 ? 4 : 30;
        for (int i = 0; i < 20_000; i++) {
            String path = paths[random.nextInt(paths.length)];
            String watcher = "w" + random.nextInt(watchers);
            WatchKind kind = KINDS.get(random.nextInt(4));
            Map<String, EnumSet<WatchKind>> at = model.computeIfAbsent(path, p -> new HashMap<>());
            EnumSet<WatchKind> kinds = at.computeIfAbsent(watcher, w -> EnumSet.noneOf(WatchKind.class));
            switch (random.nextInt(12)) {
                case 0 -> assertThat(table.remove(path, kind, watcher)).isEqualTo(kinds.remove(kind));
                case 1 -> {
                    for (WatchKind each : KINDS) {
                        assertThat(table.remove(path, each, watcher)).isEqualTo(kinds.remove(each));
                    }
                }
                case 2 -> {
                    if (random.nextInt(5) == 0) {
                        table.removeAll(watcher);
                        model.values().forEach(all -> all.remove(watcher));
                    }
                }
                case 3, 4 -> {
                    Kind change = CHANGES.get(random.nextInt(4));
                    List<String> taken = take(change, path);
                    assertThat(taken).as("seed %d", seed).doesNotHaveDuplicates();
                    assertThat(new TreeSet<>(taken)).as("seed %d", seed).isEqualTo(takeFrom(model, change, path));
                }
                default -> assertThat(table.add(path, kind, watcher)).isEqualTo(kinds.add(kind));
            }
            assertThat(table.size()).as("seed %d", seed).isEqualTo(sizeOf(model));
        }
    }

    private static Set<String> takeFrom(Map<String, Map<String, EnumSet<WatchKind>>> model, Kind change, String path) {
        Set<String> taken = new TreeSet<>();
        Set<WatchKind> wanted = EnumSet.noneOf(WatchKind.class);
        if (change != Kind.CHILDREN_CHANGED) {
            wanted.addAll(List.of(WatchKind.DATA, WatchKind.PERSISTENT, WatchKind.PERSISTENT_RECURSIVE));
        }
        if (change == Kind.CHILDREN_CHANGED || change == Kind.DELETED) {
            wanted.addAll(List.of(WatchKind.CHILDREN, WatchKind.PERSISTENT));
        }
        model.getOrDefault(path, Map.of()).forEach((watcher, kinds) -> {
            if (kinds.stream().anyMatch(wanted::contains)) {
                taken.add(watcher);
                kinds.removeIf(kind -> wanted.contains(kind) && (kind == WatchKind.DATA || kind == WatchKind.CHILDREN));
            }
        });
        if (change != Kind.CHILDREN_CHANGED) {
            model.forEach((other, watchers) -> watchers.forEach((watcher, kinds) -> {
                if (kinds.contains(WatchKind.PERSISTENT_RECURSIVE)
                        && (path + "/").startsWith(other.equals("/") ? "/" : other + "/")) {
                    taken.add(watcher);
                }
            }));
        }
        return taken;
    }

    private static int sizeOf(Map<String, Map<String, EnumSet<WatchKind>>> model) {
        List<EnumSet<WatchKind>> all = new ArrayList<>();
        model.values().forEach(watchers -> all.addAll(watchers.values()));
        int size = 0;
        for (EnumSet<WatchKind> kinds : all) {
            boolean isPersistent = kinds.contains(WatchKind.PERSISTENT);
            size += isPersistent || kinds.contains(WatchKind.DATA) || kinds.contains(WatchKind.PERSISTENT_RECURSIVE)
                    ? 1
                    : 0;
            size += isPersistent || kinds.contains(WatchKind.CHILDREN) ? 1 : 0;
        }
        return size;
    }

    /** With work in the square of the depth this takes minutes. */
    @Test
    void aRecursiveWatchAboveADeepPathCostsLittle() {
        String path = "/a".repeat(DEPTH);
        table.add("/a", WatchKind.PERSISTENT_RECURSIVE, "bob");

        assertTimeoutPreemptively(Duration.ofSeconds(30), () -> {
            for (int i = 0; i < CHANGES_OF_DEEP_PATH; i++) {
                assertThat(take(Kind.DATA_CHANGED, path)).containsExactly("bob");
            }
        });
    }

    /** A server with 256 MB of heap has room for a million of them. */
    @Test
    void manyWatchesOfOneClientTakeLittleMemory() {
        int count = 10_000;
        for (int i = 0; i < count; i++) {
            table.add("/app/service/instance/" + i, WatchKind.DATA, "bob");
        }

        assertThat(table.pathCount("bob")).isEqualTo(count);
        assertThat(table.summary()).isEqualTo(new WatchTable.Summary(1, count, count));
        assertThat(budget.bytes()).isLessThan(count * 69L);
    }

    @Test
    void aRecursiveWatchCountsMoreThanAnotherUntilItIsGone() {
        table.add("/a", WatchKind.PERSISTENT, "bob");
        long persistent = budget.bytes();
        table.removeAll("bob");

        table.add("/a", WatchKind.PERSISTENT_RECURSIVE, "bob");

        assertThat(budget.bytes()).isGreaterThan(persistent);
        table.removeAll("bob");
        assertThat(budget.bytes()).isZero();
    }

    @Test
    void aWatchCountsAgainstTheBudgetUntilItIsGone() {
        table.add("/a", WatchKind.DATA, "bob");
        table.add("/a", WatchKind.CHILDREN, "bob");
        table.add("/b", WatchKind.DATA, "bob");
        table.add("/b", WatchKind.DATA, "eve");
        table.add("/c", WatchKind.PERSISTENT, "eve");
        assertThat(budget.bytes()).isGreaterThan(4 * WatchTable.bytesOf("/a"));

        take(Kind.DELETED, "/b");
        table.remove("/c", WatchKind.PERSISTENT, "eve");
        table.removeAll("bob");

        assertThat(budget.bytes()).isZero();
    }
}
