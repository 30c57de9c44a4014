package io.paddock.shell.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.util.Random;
import java.util.stream.Collectors;
import org.apache.zookeeper.common.PathUtils;
import org.junit.jupiter.api.Test;

class WorkingPathTest {
    private static final long SEED = Long.getLong("paddock.seed", 1);

    private final WorkingPath here = new WorkingPath();

    @Test
    void anAbsolutePathStaysUnchanged() {
        here.moveTo("/a");

        assertThat(here.resolve("/b/c")).isEqualTo("/b/c");
    }

    @Test
    void aRelativePathStartsAtTheWorkingPath() {
        here.moveTo("/a/b");

        assertThat(here.resolve("c")).isEqualTo("/a/b/c");
        assertThat(here.resolve(".")).isEqualTo("/a/b");
        assertThat(here.resolve("../c/./d")).isEqualTo("/a/c/d");
    }

    @Test
    void theParentOfTheRootIsTheRoot() {
        assertThat(here.resolve("../../a")).isEqualTo("/a");
        assertThat(here.resolve("..")).isEqualTo("/");
    }

    @Test
    void trailingAndDoubledSlashesAreDropped() {
        assertThat(here.resolve("/a/")).isEqualTo("/a");
        assertThat(here.resolve("/a//b")).isEqualTo("/a/b");
        assertThat(here.resolve("/")).isEqualTo("/");
    }

    @Test
    void everyInputOfPlainLettersResolvesToAValidPath() {
        Random random = new Random(SEED);
        for (int i = 0; i < 1_000; i++) {
            String start = text(random);
            String typed = text(random);

            assertAll("seed " + SEED + ": " + start + ", " + typed, () -> {
                WorkingPath path = new WorkingPath();
                path.moveTo(path.resolve(start));
                PathUtils.validatePath(path.resolve(typed));
            });
        }
    }

    private static String text(Random random) {
        return random.ints(random.nextInt(21), 0, 4)
                .mapToObj(at -> "/.ab".substring(at, at + 1))
                .collect(Collectors.joining());
    }
}
