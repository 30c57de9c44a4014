package io.paddock.raft;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SentSnapshotsTest {

    @Test
    void aSnapshotIsNeededDuringItsTransferAndWhileTheReceiverInstallsIt() {
        SentSnapshots sent = new SentSnapshots();
        SentSnapshots.Transfer transfer = sent.begin(7, 0);
        assertThat(sent.oldestIndex(SECONDS.toNanos(60))).isEqualTo(7);

        transfer.end(SECONDS.toNanos(60));

        assertThat(sent.oldestIndex(SECONDS.toNanos(600))).isEqualTo(7);
        assertThat(sent.oldestIndex(SECONDS.toNanos(700))).isEqualTo(Long.MAX_VALUE);
    }
}
