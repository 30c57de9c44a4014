package io.paddock.ratis.server.raftlog.segmented;

import io.paddock.ratis.util.DurableNames;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log's next segment, made in a thread of its own while the one before is written: a header, and room for entries. Ratis has no such class.
 *
 * <p>A flush is quick where the file has room already, but making it takes the disk as long as the entries themselves, and no write went on
 * meanwhile (docs/decisions/0011).
 */
final class SpareSegment {
    private static final Logger LOG = LoggerFactory.getLogger(SpareSegment.class);
    private static final String NAME = "next_segment";
    private static final String UNFINISHED = "next_segment.unfinished";

    /** The number of bytes that are flushed at a time: a flush of the log may have to wait for one of these. */
    private static final long PART_BYTES = 1 << 18;

    private final Path directory;
    private final long bytes;
    private final Thread maker;

    private SpareSegment(Path directory, long bytes) {
        this.directory = directory;
        this.bytes = bytes;
        this.maker = new Thread(this::run, "next-log-segment");
        maker.setDaemon(true);
    }

    /** Begins to make one of so many bytes for the log in a directory. There must be none in the making. */
    static SpareSegment begin(File directory, long bytes) {
        SpareSegment spare = new SpareSegment(directory.toPath(), bytes);
        spare.maker.start();
        return spare;
    }

    /**
     * Gives the segment that was made, if there is one, the name of {@code segment}, where there is no file yet. It is there after a power loss too.
     *
     * @return whether there was one
     */
    static boolean take(File segment) throws IOException {
        Path target = segment.toPath();
        try {
            Files.move(target.resolveSibling(NAME), target, StandardCopyOption.ATOMIC_MOVE);
        } catch (NoSuchFileException none) {
            return false;
        }
        DurableNames.force(target);
        return true;
    }

    /** Waits until it is made, or has failed. */
    void await() {
        boolean isInterrupted = false;
        while (maker.isAlive()) {
            try {
                maker.join();
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        Path unfinished = directory.resolve(UNFINISHED);
        try {
            make(unfinished);
            Files.move(unfinished, directory.resolve(NAME), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            // The log makes its own room then, and fails itself if it cannot.
            LOG.info("the next segment of the log was not made in advance", e);
            discard(unfinished);
        }
    }

    private void make(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.WRITE, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING)) {
            ByteBuffer header = SegmentedRaftLogFormat.getHeaderBytebuffer();
            while (header.hasRemaining()) {
                channel.write(header);
            }
            for (long end = channel.position(); end < bytes; ) {
                long part = Math.min(PART_BYTES, bytes - end);
                Zeros.write(channel, end, part);
                channel.force(false);
                end += part;
            }
        }
    }

    private static void discard(Path unfinished) {
        try {
            Files.deleteIfExists(unfinished);
        } catch (IOException e) {
            LOG.warn("{} is in the way of the log's next segment", unfinished, e);
        }
    }
}
