package io.paddock.server.ensemble.peer;

import io.netty.channel.Channel;
import io.paddock.raft.DeviceReader;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.LogPosition;
import io.paddock.server.ensemble.protocol.PeerMessage;
import io.paddock.server.process.Progress;
import io.paddock.store.StoreCheck;
import io.paddock.store.StoreException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Receives a snapshot into a directory. Checks every name, length and checksum, and the blocks of each table while the
 * next one arrives. The result is available only after everything is on disk. Writes the files in order in threads that
 * may block.
 *
 * <p>If the connection ends, the {@link ReceivedTables} stay. After any other failure, they are deleted.
 */
final class SnapshotReceiver implements Conversation {

    /** For the thread that checks the tables. */
    private final DeviceReader device = new DeviceReader();

    private final Path target;
    private final ReceivedTables tables;
    private final Progress progress;
    private final Executor blocking;
    private final SnapshotReview review;
    private final SerialExecutor executor;
    private final CompletableFuture<Optional<LogPosition>> result = new CompletableFuture<>();
    private final CRC32C checksum = new CRC32C();
    private Optional<PeerMessage.SnapshotListing> listing = Optional.empty();
    private FileChannel current;
    private int currentFile;
    private long missingBytes;

    private Map<PeerMessage.SnapshotFile, Long> held = new HashMap<>();
    private CompletableFuture<Void> tableCheck = CompletableFuture.completedFuture(null);
    private long arrivedBytes;
    private long totalBytes;
    private volatile boolean canResume;
    private boolean hasAdvanced;

    /** Creates a receiver that no other one continues. */
    SnapshotReceiver(Path target, Executor blocking) {
        this(target, ownTables(target, 0), blocking, SnapshotReview.NONE, line -> {});
    }

    /** @param onProgress see {@link Progress} */
    SnapshotReceiver(
            Path target, ReceivedTables tables, Executor blocking, SnapshotReview review, Consumer<String> onProgress) {
        this.tables = tables;
        this.blocking = blocking;
        this.progress = new Progress("receiving a snapshot", "MB", onProgress);
        this.review = review;
        this.target = target;
        this.executor = new SerialExecutor(blocking);
    }

    /** Returns a place for tables that is deleted with the target. */
    static ReceivedTables ownTables(Path target, int sender) {
        return new ReceivedTables(target.resolve("arriving"), sender);
    }

    CompletableFuture<Optional<LogPosition>> result() {
        return result;
    }

    @Override
    public void welcomed(Channel channel, PeerMessage.Welcome welcome) {
        canResume = !tables.directory().startsWith(target);
        inOrder(channel, () -> {
            if (canResume) {
                held = tables.held();
            }
            Connections.send(
                    channel,
                    held.isEmpty() ? new PeerMessage.SnapshotRequest() : new PeerMessage.SnapshotResumption(held));
        });
    }

    @Override
    public void received(Channel channel, PeerMessage message) {
        inOrder(channel, () -> take(channel, message));
    }

    private interface Work {
        void run() throws IOException;
    }

    private void inOrder(Channel channel, Work work) {
        executor.execute(() -> {
            try {
                if (!result.isDone()) {
                    work.run();
                }
            } catch (IOException | RuntimeException failed) {
                Connections.close(channel);
                try {
                    // They may be corrupt, or fill the disk.
                    DurableFiles.deleteTree(tables.directory());
                } catch (IOException e) {
                    failed.addSuppressed(e);
                }
                fail(failed);
            }
        });
    }

    private void take(Channel channel, PeerMessage message) throws IOException {
        switch (message.kind()) {
            case SNAPSHOT_NONE -> {
                result.complete(Optional.empty());
                Connections.close(channel);
            }
            case SNAPSHOT_LISTING -> begin(channel, (PeerMessage.SnapshotListing) message);
            case SNAPSHOT_CHUNK -> {
                write(((PeerMessage.SnapshotChunk) message).bytes().array());
                Connections.send(channel, new PeerMessage.SnapshotAck());
            }
            case SNAPSHOT_FILE_END -> endFile(channel, ((PeerMessage.SnapshotFileEnd) message).checksum());
            default -> throw new IOException("expected a part of a snapshot but got " + message.kind());
        }
    }

    private void begin(Channel channel, PeerMessage.SnapshotListing announced) throws IOException {
        if (listing.isPresent()) {
            throw new IOException("received a second file listing for the snapshot");
        }
        held.keySet().retainAll(Set.copyOf(announced.files()));
        tables.keepOnly(held.keySet());
        arrivedBytes = held.values().stream().mapToLong(Long::longValue).sum();
        totalBytes = announced.files().stream()
                .mapToLong(PeerMessage.SnapshotFile::length)
                .sum();
        review.check(new LogPosition(announced.term(), announced.index()), totalBytes - arrivedBytes);
        progress.reach(arrivedBytes / Progress.MB, totalBytes / Progress.MB);
        listing = Optional.of(announced);
        Files.createDirectory(target);
        openNext(channel);
    }

    private void openNext(Channel channel) throws IOException {
        List<PeerMessage.SnapshotFile> files = listing.orElseThrow().files();
        if (currentFile == files.size()) {
            assemble(files);
            progress.close();
            result.complete(Optional.of(
                    new LogPosition(listing.get().term(), listing.get().index())));
            Connections.close(channel);
            return;
        }
        PeerMessage.SnapshotFile file = files.get(currentFile);
        Path path = target.resolve(file.name()).normalize();
        if (!path.startsWith(target) || path.equals(target)) {
            throw new IOException("a snapshot must not contain a file named " + file.name());
        }
        Path place = ReceivedTables.isTable(file) ? tables.pathOf(file) : path;
        Files.createDirectories(place.getParent());
        current = FileChannel.open(
                place,
                StandardOpenOption.WRITE,
                held.containsKey(file) ? StandardOpenOption.APPEND : StandardOpenOption.CREATE_NEW);
        missingBytes = file.length() - held.getOrDefault(file, 0L);
        checksum.reset();
    }

    private void assemble(List<PeerMessage.SnapshotFile> files) throws IOException {
        awaitChecks();
        for (PeerMessage.SnapshotFile file : files) {
            if (ReceivedTables.isTable(file)) {
                DurableFiles.move(tables.pathOf(file), target.resolve(file.name()));
            }
        }
        Files.deleteIfExists(tables.directory());
        DurableFiles.forceTree(target);
    }

    private void write(byte[] bytes) throws IOException {
        if (current == null || bytes.length > missingBytes) {
            throw new IOException("more bytes than announced in file " + currentFile + " of " + listing);
        }
        missingBytes -= bytes.length;
        arrivedBytes += bytes.length;
        hasAdvanced |= ReceivedTables.isTable(listing.orElseThrow().files().get(currentFile));
        progress.reach(arrivedBytes / Progress.MB, totalBytes / Progress.MB);
        checksum.update(bytes);
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        while (buffer.hasRemaining()) {
            current.write(buffer);
        }
    }

    private void endFile(Channel channel, int expected) throws IOException {
        if (current == null || missingBytes > 0) {
            throw new IOException(missingBytes + " bytes are missing in file " + currentFile + " of " + listing);
        }
        if (expected != (int) checksum.getValue()) {
            throw new IOException("expected the checksum " + Integer.toHexString(expected) + " but got "
                    + Integer.toHexString((int) checksum.getValue()) + " in file " + currentFile + " of " + listing);
        }
        current.close();
        current = null;
        PeerMessage.SnapshotFile file = listing.orElseThrow().files().get(currentFile);
        if (ReceivedTables.isTable(file)) {
            // Tables of an earlier attempt must not delay new bytes: the connection may break again soon.
            if (tableCheck.isDone()) {
                awaitChecks();
            }
            tableCheck = tableCheck.thenRunAsync(() -> check(tables.pathOf(file)), blocking);
        }
        currentFile++;
        openNext(channel);
    }

    private void check(Path table) {
        if (result.isDone()) {
            return;
        }
        try {
            DurableFiles.force(table);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        StoreCheck.ofTable(table, device::damageIn).ifPresent(damage -> {
            throw new StoreException("the snapshot is damaged: " + damage);
        });
    }

    private void awaitChecks() throws IOException {
        try {
            tableCheck.get();
        } catch (ExecutionException failed) {
            throw new IOException(failed.getCause().getMessage(), failed.getCause());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("this server is stopping");
        }
    }

    /** Chunks that arrived before are still written first, and may complete the snapshot. */
    @Override
    public void ended(Throwable cause) {
        executor.execute(() -> fail(
                canResume && hasAdvanced ? new InterruptedTransferException(arrivedBytes, totalBytes, cause) : cause));
    }

    private void fail(Throwable cause) {
        if (result.isDone()) {
            return;
        }
        try {
            if (current != null) {
                current.close();
            }
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
        progress.close();
        result.completeExceptionally(cause);
    }
}
