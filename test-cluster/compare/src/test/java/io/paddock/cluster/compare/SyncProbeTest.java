package io.paddock.cluster.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleExtension;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.faults.clients.SyncProbe;
import io.paddock.cluster.time.Deadline;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("surface")
@Tag("release")
final class SyncProbeTest {
    @RegisterExtension
    static final EnsembleExtension SERVER = new EnsembleExtension(Contestant.settings(ServerKind.ZOOKEEPER, 1));

    /** The header, and the path "/" with its length. */
    private static final int SYNC_REPLY_BYTES = 21;

    private static final Duration LONG = Duration.ofMinutes(2);

    @Test
    void onlyAServerThatWritesButNeverAnswersSyncHangs() throws Exception {
        InetSocketAddress server = SERVER.ensemble().server(1).address();
        try (TamperingProxy proxy =
                TamperingProxy.before(server, frame -> frame.length == SYNC_REPLY_BYTES ? List.of() : List.of(frame))) {
            assertThat(SyncProbe.hangs(server, LONG, Deadline.in(LONG))).isFalse();
            assertThat(SyncProbe.hangs(proxy.address(), Duration.ofMillis(300), Deadline.in(LONG)))
                    .isTrue();
        }
    }
}
