package io.paddock.raft.ratis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The closed files of a log, held open while Ratis purges it.
 *
 * <p>Ratis deletes them in the thread that writes the log. The kernel takes some 6 ms to free 8 MB, so every write waited for a tenth of a second
 * after each snapshot. A file that is open only loses its name there, and is freed by who closes it, here.
 */
public final class PurgedFiles {
    private static final Logger LOG = LoggerFactory.getLogger(PurgedFiles.class);

    /** Ratis' names for files that no entry is added to any more, with the first and the last index. */
    private static final Pattern CLOSED = Pattern.compile("log_\\d+-(\\d+)");

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long PURGE_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    private final List<Held> files;

    private record Held(Path path, long lastIndex, FileChannel channel) {}

    private PurgedFiles(List<Held> files) {
        this.files = files;
    }

    /** Opens those that are in {@code directory} now. Holds none if that fails, because this only saves time. */
    public static PurgedFiles hold(Path directory) throws IOException {
        PurgedFiles held = new PurgedFiles(new ArrayList<>());
        try (Stream<Path> all = Files.list(directory)) {
            for (Path path : (Iterable<Path>) all::iterator) {
                Matcher name = CLOSED.matcher(path.getFileName().toString());
                if (name.matches()) {
                    held.open(path, Long.parseLong(name.group(1)));
                }
            }
            return held;
        } catch (IOException | UncheckedIOException e) {
            held.close();
            LOG.warn(
                    "cannot hold the files of the log open during its purge, so writes may pause briefly: {}"
                            + "; if too many files are open, raise ulimit -n",
                    e.toString());
            return new PurgedFiles(List.of());
        }
    }

    private void open(Path path, long lastIndex) throws IOException {
        try {
            files.add(new Held(path, lastIndex, FileChannel.open(path, StandardOpenOption.READ)));
        } catch (NoSuchFileException purgedMeanwhile) {
            // Nothing is left to be done for it.
        }
    }

    /** Waits, for some seconds at most, until those up to {@code index} are deleted, and lets go of all. */
    public void release(long index) throws IOException {
        long begin = System.nanoTime();
        while (files.stream().anyMatch(file -> file.lastIndex() <= index && !Files.notExists(file.path()))
                && System.nanoTime() - begin < PURGE_NANOS_MAX
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(LOOK_NANOS);
        }
        close();
    }

    private void close() throws IOException {
        for (Held file : files) {
            file.channel().close();
        }
    }
}
