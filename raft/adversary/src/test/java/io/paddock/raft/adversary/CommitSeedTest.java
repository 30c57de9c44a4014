package io.paddock.raft.adversary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CommitSeedTest {

    @Test
    void aSourceArchiveGetsItsSeedFromTheChangelog(@TempDir Path root) throws IOException, InterruptedException {
        Files.writeString(root.resolve("CHANGELOG.md"), "first release");
        long first = CommitSeed.of(root);
        long again = CommitSeed.of(root);

        Files.writeString(root.resolve("CHANGELOG.md"), "second release");

        assertThat(CommitSeed.of(root)).isNotEqualTo(first);
        assertThat(again).isEqualTo(first);
    }

    @Test
    void anUnusableRepositoryCountsAsAnArchive(@TempDir Path root) throws IOException, InterruptedException {
        Files.writeString(root.resolve("CHANGELOG.md"), "first release");
        long ofArchive = CommitSeed.of(root);

        Files.writeString(root.resolve(".git"), "gitdir: missing");

        assertThat(CommitSeed.of(root)).isEqualTo(ofArchive);
    }
}
