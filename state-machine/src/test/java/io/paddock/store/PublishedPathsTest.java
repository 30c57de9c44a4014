package io.paddock.store;

import static io.paddock.store.TestZnodes.owned;
import static io.paddock.store.TestZnodes.position;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.paddock.path.ZnodePath;
import io.paddock.tree.Bytes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The apply thread walks paths that are partly on disk and partly unwritten. */
final class PublishedPathsTest {

    private static final List<String> PARENTS = List.of("/a", "/a-b", "/a/x");

    @TempDir
    Path directory;

    @Test
    void walksFindExactlyThePublishedPaths() {
        Random random = new Random(Long.getLong("paddock.seed", 1));
        Set<String> existing = new TreeSet<>();
        StoreSettings settings = StoreSettings.DEFAULT.withCaches(1 << 16, 1);
        try (WriteBehindStore store = WriteBehindStore.open(directory, settings, cause -> fail(cause))) {
            for (int entry = 0; entry < 600; entry++) {
                String path = PARENTS.get(random.nextInt(PARENTS.size())) + "/" + random.nextInt(40);
                if (existing.add(path)) {
                    store.publish(path, owned(1, Bytes.NULL, 0, 0), Bytes.NULL);
                } else {
                    existing.remove(path);
                    store.publishRemoval(path, store.znode(path));
                }
                store.publishPosition(position(entry));
                if (random.nextInt(40) == 0) {
                    store.writeAll();
                }

                List<String> children = new ArrayList<>();
                store.forEachChild("/a", name -> children.add("/a/" + name));
                List<String> descendants = new ArrayList<>();
                store.forEachDescendant("/a", descendants::add);

                assertThat(children.stream().sorted().toList())
                        .isEqualTo(existing.stream()
                                .filter(each -> ZnodePath.isChild(each, "/a"))
                                .toList());
                assertThat(descendants.stream().sorted().toList())
                        .isEqualTo(existing.stream()
                                .filter(each -> each.startsWith("/a/"))
                                .toList());
            }
        }
    }
}
