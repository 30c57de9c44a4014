package io.paddock.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.ratis.protocol.RaftPeerId;
import java.io.Closeable;
import java.io.OutputStream;
import org.junit.jupiter.api.Test;

class SendersTest {

    private static final RaftPeerId ONE = RaftPeerId.valueOf("1");
    private static final RaftPeerId TWO = RaftPeerId.valueOf("2");

    private final Senders<Closeable> senders = new Senders<>();
    private final Closeable first = OutputStream.nullOutputStream();
    private final Closeable second = OutputStream.nullOutputStream();

    @Test
    void aSenderIsConnectedUntilItsConnectionEnds() {
        senders.sentBy(ONE, first);
        senders.sentBy(TWO, second);
        assertThat(senders.isConnected(ONE)).isTrue();
        assertThat(senders.ended(first)).contains(ONE);
        assertThat(senders.isConnected(ONE)).isFalse();
        assertThat(senders.isConnected(TWO)).isTrue();
    }

    @Test
    void theEndOfAReplacedConnectionIsIgnored() {
        senders.sentBy(ONE, first);
        senders.sentBy(ONE, second);
        assertThat(senders.ended(first)).isEmpty();
        assertThat(senders.isConnected(ONE)).isTrue();
        assertThat(senders.ended(second)).contains(ONE);
    }

    @Test
    void theEndOfAConnectionWithoutEntriesIsIgnored() {
        assertThat(senders.ended(first)).isEmpty();
    }
}
