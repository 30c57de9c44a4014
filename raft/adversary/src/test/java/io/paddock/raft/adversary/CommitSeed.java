package io.paddock.raft.adversary;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32;

/** Derives a seed from the commit, so that each commit explores other runs and each check of one commit the same. */
final class CommitSeed {

    private CommitSeed() {}

    /** Returns the seed of the sources in this directory. Without git, it follows from the changelog. */
    static long of(Path root) throws IOException, InterruptedException {
        Optional<byte[]> commit = Files.exists(root.resolve(".git")) ? head(root) : Optional.empty();
        CRC32 checksum = new CRC32();
        checksum.update(commit.isPresent() ? commit.get() : Files.readAllBytes(root.resolve("CHANGELOG.md")));
        return checksum.getValue();
    }

    private static Optional<byte[]> head(Path root) throws InterruptedException {
        try {
            Process git = new ProcessBuilder("git", "-C", root.toString(), "rev-parse", "HEAD")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (InputStream output = git.getInputStream()) {
                byte[] commit = output.readAllBytes();
                return git.waitFor() == 0 ? Optional.of(commit) : Optional.empty();
            }
        } catch (IOException notInstalled) {
            return Optional.empty();
        }
    }
}
