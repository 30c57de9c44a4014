package io.paddock.server.request.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.compact.Texts;
import io.paddock.server.request.ConnectedClient;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.pipeline.OneServer;
import io.paddock.server.request.pipeline.RequestPipeline;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OpCode;
import io.paddock.store.ReadView;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.watch.WatchKind;
import io.paddock.watch.WatchTable;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WatchCatchUpTest {

    @Test
    void aWatchIsRestoredAlthoughItsZnodeIsEvictedMeanwhile(@TempDir Path folder) throws InterruptedException {
        OneServer server = new OneServer(folder, 1 << 20);
        try {
            RequestPipeline client = server.connectedClient();
            WatchTable<ConnectedClient> watches = new WatchTable<>(server.budget());
            Call call = new Call.SetWatches(0, List.of(), List.of("/a"), List.of(), List.of(), List.of(), false);
            PendingRequest request = new PendingRequest(client, 1, OpCode.SET_WATCHES, call, client.identities(), 0);

            new WatchCatchUp(request, watches, client).proceed(new EvictingView());

            assertThat(watches.contains("/a", WatchKind.DATA, client)).isTrue();
        } finally {
            server.close();
        }
    }

    /** An empty tree that forgets each path after one lookup. Loads and the writer evict without the publish lock. */
    private static final class EvictingView implements ReadView {
        private final Set<String> evicted = new HashSet<>();

        @Override
        public Optional<Znode> znode(String path) {
            return evicted.add(path) ? Optional.of(Znode.ABSENT) : Optional.empty();
        }

        @Override
        public Optional<Bytes> data(String path) {
            return Optional.empty();
        }

        @Override
        public Optional<Texts> children(String path) {
            return Optional.empty();
        }
    }
}
