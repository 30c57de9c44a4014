package io.paddock.ratis.util;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.CopyOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Flushes the new name of a file before Raft relies on it. Ratis flushes the file only: after a loss of power a server could have forgotten its
 * vote, and a closed segment of its log could be missing.
 */
public final class DurableNames {
    private DurableNames() {}

    static void move(Path from, Path to, CopyOption... options) throws IOException {
        FileUtils.move$ratis(from, to, options);
        force(to);
    }

    /** Flushes the name of a new or renamed file. */
    public static void force(Path file) throws IOException {
        try (FileChannel directory = FileChannel.open(file.toAbsolutePath().getParent(), StandardOpenOption.READ)) {
            directory.force(true);
        }
    }
}
