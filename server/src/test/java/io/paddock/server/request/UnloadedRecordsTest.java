package io.paddock.server.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.store.ColdKey;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A multiRead collects its missing records in an event loop. With quadratic cost, these tests would take minutes. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class UnloadedRecordsTest {

    @Test
    void shortNamesWithNeighbouringHashesAreCollectedQuickly() {
        List<String> characters = List.of("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz".split(""));

        assertCollected(paths(characters, 3));
    }

    @Test
    void namesWithTheSameHashAreCollectedQuickly() {
        assertCollected(paths(List.of("Aa", "BB"), 17));
    }

    private static void assertCollected(List<String> paths) {
        Set<ColdKey> keys = paths.stream()
                .map(path -> new ColdKey(ColdKey.Part.ZNODE, path))
                .collect(Collectors.toSet());

        UnloadedRecords twice = UnloadedRecords.of(keys).and(UnloadedRecords.of(keys));

        assertThat(twice.keys().size()).isEqualTo(paths.size());
    }

    /** Returns all paths whose name consists of {@code length} of these pieces. */
    private static List<String> paths(List<String> pieces, int length) {
        return length == 0
                ? List.of("/")
                : paths(pieces, length - 1).stream()
                        .flatMap(begin -> pieces.stream().map(piece -> begin + piece))
                        .toList();
    }
}
