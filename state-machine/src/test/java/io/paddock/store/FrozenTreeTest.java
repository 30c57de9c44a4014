package io.paddock.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import io.paddock.path.ZnodePath;
import io.paddock.store.StoreModel.Node;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the tree of one moment while it changes. */
final class FrozenTreeTest {

    private static final long SEED = Long.getLong("paddock.seed", 1);
    private static final int PART = 7;

    @TempDir
    Path directory;

    @Test
    void aFrozenTreeIgnoresLaterEntries() {
        try (WriteBehindStore store = open()) {
            StoreDriver driver = new StoreDriver(SEED, store, 300);
            driver.begin();
            for (int round = 0; round < 10; round++) {
                entries(driver, 200);
                StoreModel then = driver.model.copy();
                try (FrozenTree tree = store.freeze()) {
                    assertThat(tree.position()).isEqualTo(then.position);
                    Map<String, Node> read = new LinkedHashMap<>();
                    String after = "";
                    int before = -1;
                    while (read.size() > before) {
                        before = read.size();
                        after = readPart(tree, after, read);
                        entries(driver, 5);
                    }
                    assertThat(read).as("round %d", round).isEqualTo(then.nodes);
                }
            }
        }
    }

    /** Reads a few znodes and returns the path of the last one. */
    private static String readPart(FrozenTree tree, String after, Map<String, Node> read) {
        String[] last = {after};
        int[] left = {PART};
        tree.read(after, (path, znode, data) -> {
            if (!ZnodePath.isRoot(path)) {
                assertThat(read).containsKey(ZnodePath.parentOf(path));
            }
            assertThat(read.put(path, new Node(znode, data))).isNull();
            last[0] = path;
            return --left[0] > 0;
        });
        return last[0];
    }

    @Test
    void aClosedTreeCannotBeRead() {
        try (WriteBehindStore store = open()) {
            new StoreDriver(SEED, store, 10).begin();
            FrozenTree tree = store.freeze();
            tree.close();
            tree.close();

            assertThatThrownBy(() -> tree.read("", (path, znode, data) -> true)).isInstanceOf(StoreException.class);
        }
    }

    @Test
    void closingTheStoreClosesItsFrozenTrees() {
        FrozenTree tree;
        try (WriteBehindStore store = open()) {
            new StoreDriver(SEED, store, 10).begin();
            tree = store.freeze();
        }

        assertThatThrownBy(() -> tree.read("", (path, znode, data) -> true)).isInstanceOf(StoreException.class);
        tree.close();
    }

    private static void entries(StoreDriver driver, int count) {
        for (int i = 0; i < count; i++) {
            driver.entry();
        }
    }

    private WriteBehindStore open() {
        StoreSettings settings = StoreSettings.DEFAULT.withGenerations(1 << 12, 1, 1 << 16);
        return WriteBehindStore.open(directory.resolve("db"), settings, cause -> fail("the store failed", cause));
    }
}
