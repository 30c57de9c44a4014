package io.paddock.store;

import static io.paddock.store.TestZnodes.owned;
import static io.paddock.store.TestZnodes.position;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ephemerals of a session that ended are gone from the disk, and nobody else's. */
final class EndedSessionTest {

    /** The numbers before and after it differ in more than the last byte. */
    private static final long ENDED = 0x0100000000000fffL;

    @TempDir
    Path directory;

    /** From some number on they are deleted in another way, and long paths are written in another way. */
    @ParameterizedTest
    @CsvSource({"1, 0", "3000, 0", "3000, 300", "1, 1000000"})
    void theEndOfASessionKeepsTheEphemeralsOfOtherSessions(int each, int paddingChars) {
        String start = "/" + "n".repeat(paddingChars);
        Map<String, Long> expected = new TreeMap<>();
        try (WriteBehindStore store = open()) {
            for (long session = ENDED - 1; session <= ENDED + 1; session++) {
                for (int i = 0; i < each; i++) {
                    String path = start + session + '-' + i;
                    store.publish(path, owned(1, Bytes.NULL, 0, session), Bytes.NULL);
                    expected.put(path, session);
                }
            }
            store.publishPosition(position(0));
            store.writeAll();

            for (int i = 0; i < each; i++) {
                String path = start + ENDED + '-' + i;
                store.publishRemoval(path, store.znode(path));
                expected.remove(path);
            }
            store.publishSessionEnd(ENDED);
            // Another session's next, before anything is written.
            Znode next = owned(2, Bytes.NULL, 0, ENDED + 1);
            store.publish(start + ENDED + "-0", next, Bytes.NULL);
            expected.put(start + ENDED + "-0", ENDED + 1);
            store.publishPosition(position(1));
        }

        Map<String, Long> restored = new TreeMap<>();
        try (WriteBehindStore store = open()) {
            store.restoreEphemerals((session, path) -> restored.put(path, session));
        }
        assertThat(restored).isEqualTo(expected);
    }

    private WriteBehindStore open() {
        return WriteBehindStore.open(directory, StoreSettings.DEFAULT, cause -> fail(cause));
    }
}
