package io.paddock.server.ensemble.peer;

import io.netty.channel.Channel;
import io.paddock.raft.Checkpoint;
import io.paddock.raft.SnapshotFiles;
import io.paddock.server.ensemble.protocol.PeerMessage;
import io.paddock.tree.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the newest snapshot over a connection. A few chunks are in transit, and each acknowledgement from the
 * receiver's disk releases the next one. The snapshot is not deleted meanwhile. Everything runs in order in threads
 * that may block.
 *
 * <p>The checksum follows each file, so the file is read only once.
 *
 * <p>A receiver that needs a newer snapshot disconnects after the listing. This server then creates one for the next request.
 */
final class SnapshotSender {

    static final int CHUNK_BYTES = 256 * 1024;
    static final int CHUNKS_UNDERWAY_MAX = 8;

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSender.class);

    private final SnapshotFiles snapshots;
    private final Channel channel;
    private final SerialExecutor executor;
    private final List<Content> files = new ArrayList<>();
    private final CRC32C checksum = new CRC32C();
    private Optional<SnapshotFiles.Pin> pin = Optional.empty();
    private InputStream current;
    private int nextFile;
    private int chunksUnderway;
    private boolean stopped;
    private boolean isAccepted;

    SnapshotSender(SnapshotFiles snapshots, Channel channel, Executor blocking) {
        this.snapshots = snapshots;
        this.channel = channel;
        this.executor = new SerialExecutor(blocking);
    }

    /** Sends all bytes except those that the receiver holds. */
    void start(Map<PeerMessage.SnapshotFile, Long> held) {
        executor.execute(() -> guarded(() -> open(held)));
    }

    void acknowledged() {
        executor.execute(() -> guarded(() -> {
            isAccepted = true;
            chunksUnderway--;
            pump();
        }));
    }

    /** Called when the connection has ended. */
    void stop() {
        executor.execute(() -> {
            stopped = true;
            guarded(this::release);
            if (!isAccepted) {
                snapshots.requestNewer();
            }
        });
    }

    private interface Content {
        InputStream open() throws IOException;
    }

    private interface Work {
        void run() throws IOException;
    }

    private void guarded(Work work) {
        try {
            work.run();
        } catch (IOException e) {
            LOG.warn("could not send a snapshot", e);
            Connections.close(channel);
        }
    }

    private void open(Map<PeerMessage.SnapshotFile, Long> held) throws IOException {
        if (stopped) {
            return;
        }
        pin = snapshots.pinToSend();
        if (pin.isEmpty()) {
            Connections.send(channel, new PeerMessage.SnapshotNone());
            return;
        }
        Checkpoint checkpoint = pin.get().checkpoint();
        List<PeerMessage.SnapshotFile> listing = new ArrayList<>();
        List<Path> paths;
        try (Stream<Path> tree = Files.walk(checkpoint.directory())) {
            paths = tree.filter(file -> !Files.isDirectory(file) && !file.endsWith(SnapshotFiles.MEMBERS))
                    .sorted()
                    .toList();
        }
        for (Path file : paths) {
            String name = checkpoint.directory().relativize(file).toString();
            PeerMessage.SnapshotFile listed = new PeerMessage.SnapshotFile(name, Files.size(file));
            listing.add(listed);
            files.add(
                    () -> Channels.newInputStream(Files.newByteChannel(file).position(held.getOrDefault(listed, 0L))));
        }
        snapshots.membersToSend().ifPresent(members -> {
            listing.add(new PeerMessage.SnapshotFile(SnapshotFiles.MEMBERS, members.length));
            files.add(() -> new ByteArrayInputStream(members));
        });
        Connections.send(
                channel,
                new PeerMessage.SnapshotListing(
                        checkpoint.position().term(), checkpoint.position().index(), listing));
        pump();
    }

    private void pump() throws IOException {
        while (!stopped && chunksUnderway < CHUNKS_UNDERWAY_MAX && (current != null || nextFile < files.size())) {
            if (current == null) {
                current = files.get(nextFile).open();
                nextFile++;
                checksum.reset();
            }
            byte[] chunk = current.readNBytes(CHUNK_BYTES);
            if (chunk.length > 0) {
                checksum.update(chunk);
                chunksUnderway++;
                Connections.send(channel, new PeerMessage.SnapshotChunk(Bytes.of(chunk)));
            } else {
                current.close();
                current = null;
                Connections.send(channel, new PeerMessage.SnapshotFileEnd((int) checksum.getValue()));
            }
        }
    }

    private void release() throws IOException {
        if (current != null) {
            current.close();
            current = null;
        }
        pin.ifPresent(SnapshotFiles.Pin::close);
    }
}
