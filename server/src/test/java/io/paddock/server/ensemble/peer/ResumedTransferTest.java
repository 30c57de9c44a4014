package io.paddock.server.ensemble.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.embedded.EmbeddedChannel;
import io.paddock.acl.Acl;
import io.paddock.machine.StateBuilder;
import io.paddock.raft.LogPosition;
import io.paddock.raft.SnapshotFiles;
import io.paddock.raft.SnapshotFixture;
import io.paddock.server.ensemble.protocol.PeerMessage;
import io.paddock.store.StoreSettings;
import io.paddock.store.WriteBehindStore;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeStat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class ResumedTransferTest {

    private static final String NAME = "000009.sst";

    @TempDir
    Path directory;

    private final List<String> progress = new ArrayList<>();
    private byte[] table;
    private TestPeer sender;
    private TestPeer receiver;

    @BeforeEach
    void start() throws IOException {
        table = realTable();
        Map<Integer, PeerAddress> all = TestPeer.addresses(2);
        sender = TestPeer.start(1, all, directory);
        receiver = TestPeer.start(2, all, directory);
        SnapshotFixture.put(sender.snapshots(), new LogPosition(1, 2), Map.of(NAME, table));
    }

    @AfterEach
    void stop() {
        sender.close();
        receiver.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 37, 100})
    void aNewerSnapshotContinuesWhereTheConnectionEnded(int percent) throws IOException {
        int arrived = table.length * percent / 100;
        Path kept = interruptAfter(1, Arrays.copyOf(table, arrived));
        // As at a restart.
        assertThat(SnapshotFiles.open(kept.getParent()).newest()).isEmpty();

        assertThat(fetch("next")).isEqualTo(table.length - arrived);
        assertThat(kept).doesNotExist();
        assertThat(progress).startsWith("receiving a snapshot, 0 of 1 MB").endsWith("");
    }

    @Test
    void aTableOfAnotherServerIsNotContinued() throws IOException {
        interruptAfter(3, new byte[1_000]);

        assertThat(fetch("next")).isEqualTo(table.length);
    }

    @Test
    void aKeptPartThatIsCorruptFailsOnlyOneTransfer() throws IOException {
        interruptAfter(1, new byte[1_000]);

        assertThatThrownBy(() -> fetch("failed")).hasMessageContaining("the snapshot is damaged");
        assertThat(fetch("next")).isEqualTo(table.length);
    }

    @Test
    void theNextOwnCheckpointDeletesWhatWasKept() throws IOException {
        Path kept = interruptAfter(1, new byte[1_000]);
        assertThat(kept).isNotEmptyDirectory();

        SnapshotFixture.put(receiver.snapshots(), new LogPosition(1, 3), Map.of("a", new byte[1]));

        assertThat(kept).doesNotExist();
    }

    /** Returns how many bytes had to be sent. */
    private long fetch(String name) {
        AtomicLong missing = new AtomicLong();
        Path target = directory.resolve(name);
        receiver.channel()
                .fetch(1, target, (position, bytes) -> missing.set(bytes))
                .toCompletableFuture()
                .join();
        assertThat(target.resolve(NAME)).hasBinaryContent(table);
        return missing.get();
    }

    private Path interruptAfter(int server, byte[] part) {
        Path kept = receiver.snapshots().claimTables().orElseThrow();
        SnapshotReceiver first = new SnapshotReceiver(
                directory.resolve("first"),
                new ReceivedTables(kept, server),
                Runnable::run,
                SnapshotReview.NONE,
                progress::add);
        EmbeddedChannel channel = new EmbeddedChannel();
        first.received(
                channel,
                new PeerMessage.SnapshotListing(1, 1, List.of(new PeerMessage.SnapshotFile(NAME, table.length))));
        first.received(channel, new PeerMessage.SnapshotChunk(Bytes.of(part)));
        first.ended(new IOException("gone"));
        receiver.snapshots().releaseTables();
        return kept;
    }

    private byte[] realTable() throws IOException {
        Path checkpoint = directory.resolve("checkpoint");
        try (WriteBehindStore store =
                WriteBehindStore.open(directory.resolve("store"), StoreSettings.DEFAULT, cause -> {})) {
            byte[] data = new byte[1_000_000];
            new Random(1).nextBytes(data);
            StateBuilder builder = new StateBuilder(store, 1, 1);
            builder.add("/a", new ZnodeStat(1, 1, 1, 0, 0, 0, 0, 0, 0, data.length, 0), Acl.OPEN, Bytes.of(data));
            builder.finish(1, 0);
            store.checkpoint(checkpoint);
        }
        try (Stream<Path> files = Files.list(checkpoint)) {
            return Files.readAllBytes(
                    files.max(Comparator.comparingLong(file -> file.toFile().length()))
                            .orElseThrow());
        }
    }
}
