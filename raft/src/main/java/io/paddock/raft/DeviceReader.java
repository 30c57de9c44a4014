package io.paddock.raft;

import com.sun.nio.file.ExtendedOpenOption;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads files, and has the one rule for failed reads: a file is corrupt if it opens and fails twice at the same offset,
 * while the device reads another file of its directory in between. Its streams then throw a {@link
 * DamagedLogException}. Any other failure proves nothing about the file.
 *
 * <p>Owned by one thread, which has one stream open at a time.
 */
public final class DeviceReader {

    /*
     * Java reveals no error number, and a bad sector has several. The other file distinguishes a bad sector from what would
     * hit all files, perhaps on all servers: a lack of memory or descriptors, a volume that is gone, and a file system
     * that rejects direct reads.
     */

    private static final Logger LOG = LoggerFactory.getLogger(DeviceReader.class);

    /** A multiple of the block size of most file systems. */
    private static final int BUFFER_BYTES = 1 << 16;

    private static final int BUFFER_BYTES_MAX = 1 << 20;
    private static final int PAGE_BYTES = 1 << 12;

    /** Each read of a dead device may wait for a timeout. */
    private static final int WITNESSES_MAX = 8;

    private Optional<ByteBuffer> aligned = Optional.empty();

    /** From then on, a failed direct read is never repeated in the page cache. */
    private boolean hasReadDirectly;

    /** Opens a file for reads through the page cache. */
    public static InputStream openCached(Path file) throws IOException {
        return new DeviceReader().new Input(file, false);
    }

    /** Reads a whole file through the page cache. */
    public static byte[] readCached(Path file) throws IOException {
        try (InputStream in = openCached(file)) {
            return in.readAllBytes();
        }
    }

    /** Reads a small file whose caller recognizes corrupt contents. An unreadable one consists of zeros. */
    public static byte[] readOrZeros(Path file) throws IOException {
        try {
            return readCached(file);
        } catch (DamagedLogException unreadable) {
            LOG.warn("{}, so it counts as corrupt; check the disk", unreadable.getMessage());
            return new byte[Math.toIntExact(Files.size(file))];
        }
    }

    /** Tries direct reads in a directory now, so that a device that fails before the first check is not mistaken later. */
    public void probe(Path directory) {
        try {
            LOG.debug("direct reads work in {}: {}", directory, readsAnotherFile(directory.resolve("."), true));
        } catch (IOException unknown) {
            LOG.debug("cannot list {}", directory, unknown);
        }
    }

    /** Opens a file for reads from its device, unless its file system allows only the page cache. */
    public InputStream open(Path file) throws IOException {
        try {
            return new Input(file, true);
        } catch (DamagedLogException | NoSuchFileException | ClosedChannelException notAboutDirectReads) {
            throw notAboutDirectReads;
        } catch (IOException rejected) {
            if (hasReadDirectly) {
                throw rejected;
            }
            return new Input(file, false);
        }
    }

    /**
     * Reads a whole file as {@link #open} does, and returns what is unreadable.
     *
     * @throws IOException if the answer is unknown
     */
    public Optional<String> damageIn(Path file) throws IOException {
        try (InputStream in = open(file)) {
            in.transferTo(OutputStream.nullOutputStream());
            return Optional.empty();
        } catch (DamagedLogException unreadable) {
            return Optional.of(String.valueOf(unreadable.getMessage()));
        }
    }

    private static FileChannel channel(Path file, boolean isDirect) throws IOException {
        try {
            return isDirect
                    ? FileChannel.open(file, StandardOpenOption.READ, ExtendedOpenOption.DIRECT)
                    : FileChannel.open(file);
        } catch (UnsupportedOperationException rejected) {
            throw new IOException("cannot open " + file + " for direct reads", rejected);
        }
    }

    private ByteBuffer alignedFor(Path file) {
        if (aligned.isEmpty()) {
            int bytes = bufferBytes(file);
            aligned = Optional.of(ByteBuffer.allocateDirect(2 * bytes - 1).alignedSlice(bytes));
        }
        return aligned.get().clear();
    }

    /** Java rejects direct reads that are smaller than a block, which is large in ZFS and NFS. */
    private static int bufferBytes(Path file) {
        try {
            long block = Math.min(Files.getFileStore(file).getBlockSize(), BUFFER_BYTES_MAX);
            return Math.max(BUFFER_BYTES, Integer.highestOneBit((int) block));
        } catch (IOException | UnsupportedOperationException unknown) {
            return BUFFER_BYTES;
        }
    }

    private boolean readsAnotherFile(Path failed, boolean isDirect) throws IOException {
        for (Path witness : witnesses(failed)) {
            try {
                if (reads(witness, isDirect)) {
                    return true;
                }
            } catch (IOException alsoFailed) {
                LOG.debug("cannot read {} either", witness, alsoFailed);
            }
        }
        return false;
    }

    /** Closing a lock file would release the lock of this process. Small files are the least likely to share a sector. */
    private static List<Path> witnesses(Path failed) throws IOException {
        try (Stream<Path> files = Files.list(failed.resolveSibling("."))) {
            return files.filter(file -> !file.getFileName().equals(failed.getFileName()))
                    .filter(file -> !file.getFileName()
                            .toString()
                            .toLowerCase(Locale.ROOT)
                            .endsWith("lock"))
                    .filter(Files::isRegularFile)
                    .map(file -> Map.entry(file, file.toFile().length()))
                    .filter(file -> file.getValue() > 0)
                    .sorted(Comparator.comparingLong(Map.Entry::getValue))
                    .limit(WITNESSES_MAX)
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }

    /** The page cache would answer for a device that is gone, so it counts only where nothing else opens. */
    private boolean reads(Path witness, boolean mustBeDirect) throws IOException {
        FileChannel direct;
        try {
            direct = channel(witness, true);
        } catch (IOException rejected) {
            if (mustBeDirect) {
                throw rejected;
            }
            try (FileChannel cached = channel(witness, false)) {
                return cached.read(ByteBuffer.allocate(1)) > 0;
            }
        }
        try (direct) {
            boolean hasRead = direct.read(alignedFor(witness)) > 0;
            hasReadDirectly |= hasRead;
            return hasRead;
        }
    }

    private final class Input extends InputStream {

        private final Path file;
        private final boolean isDirect;
        private final long size;
        private final ByteBuffer buffer;
        private FileChannel channel;

        /** The offset in the file at which the buffer ends. */
        private long offset;

        Input(Path file, boolean isDirect) throws IOException {
            this.file = file;
            this.isDirect = isDirect;
            this.size = Files.size(file);
            this.buffer = isDirect ? alignedFor(file) : ByteBuffer.allocate((int) Math.min(BUFFER_BYTES, size + 1));
            this.channel = channel(file, isDirect);
            try {
                fill();
            } catch (IOException failed) {
                channel.close();
                throw failed;
            }
        }

        private void fill() throws IOException {
            try {
                channel.read(buffer.clear());
            } catch (ClosedChannelException interrupted) {
                throw interrupted;
            } catch (IOException failed) {
                fillAgain(failed);
            }
            offset += buffer.flip().remaining();
            hasReadDirectly |= isDirect && buffer.hasRemaining();
        }

        private void fillAgain(IOException first) throws IOException {
            channel.close();
            boolean deviceWorks = Files.isRegularFile(file) && readsAnotherFile(file.toRealPath(), isDirect);
            channel = channel(file, isDirect);
            try {
                channel.position(offset).read(buffer.clear());
            } catch (ClosedChannelException interrupted) {
                throw interrupted;
            } catch (IOException again) {
                again.addSuppressed(first);
                if (!deviceWorks) {
                    throw new IOException("cannot read " + file + ": " + again.getMessage(), again);
                }
                IOException corruption = new DamagedLogException("the device cannot read " + file);
                corruption.initCause(again);
                throw corruption;
            }
        }

        /** A direct read cannot begin within a block. One that ends early may have stopped at a bad sector. */
        private boolean hasMore() throws IOException {
            if (!buffer.hasRemaining() && buffer.limit() > 0) {
                boolean isFull = buffer.limit() == buffer.capacity();
                if (!isDirect || isFull || (offset < size && offset % PAGE_BYTES == 0)) {
                    fill();
                }
            }
            return buffer.hasRemaining();
        }

        @Override
        public int read() throws IOException {
            return hasMore() ? Byte.toUnsignedInt(buffer.get()) : -1;
        }

        @Override
        public int read(byte[] target, int from, int length) throws IOException {
            if (length > 0 && !hasMore()) {
                return -1;
            }
            int count = Math.min(length, buffer.remaining());
            buffer.get(target, from, count);
            return count;
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
