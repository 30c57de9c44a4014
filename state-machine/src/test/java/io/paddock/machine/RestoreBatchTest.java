package io.paddock.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.command.CommandCodec;
import io.paddock.command.EntryCodec;
import io.paddock.command.RestoreBatch;
import io.paddock.command.RestoreBatch.Outcome;
import io.paddock.store.InMemoryStateStore;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The batch that restores an upload, as the log and the state contain it. */
class RestoreBatchTest {

    private final InMemoryStateStore store = new InMemoryStateStore();
    private final CoordinationMachine machine = CoordinationMachine.open(store);

    private void apply(long index, byte[] batch) {
        byte[] entry = EntryCodec.encodeEntry(1_000, List.of(batch));
        MachineFixture.publish(machine, machine.decide(EntryCodec.decodeEntry(ByteBuffer.wrap(entry)), 1, index));
    }

    @Test
    void theRestoreBatchKeepsItsGoldenBytes() {
        assertThat(HexFormat.of().formatHex(RestoreBatch.of(300))).isEqualTo("01fdffffff07ac02010000");
        assertThat(HexFormat.of().formatHex(RestoreBatch.ofVerified(300))).isEqualTo("01f7ffffff07ac02010000");
        assertThat(HexFormat.of().formatHex(RestoreBatch.refusing(300))).isEqualTo("01f6ffffff07ac02010000");
    }

    @Test
    void anUploadThatWasNotRestoredStaysRefused() {
        assertThat(machine.lastRestore()).isEqualTo(new Outcome(-1, false));

        apply(0, RestoreBatch.of(300));

        assertThat(machine.lastRestore()).isEqualTo(new Outcome(300, false));
        assertThat(machine.isNext(CommandCodec.decodeBatch(RestoreBatch.of(300))))
                .isFalse();
        assertThat(machine.isNext(CommandCodec.decodeBatch(RestoreBatch.of(299))))
                .isFalse();
        assertThat(machine.isNext(CommandCodec.decodeBatch(RestoreBatch.of(301))))
                .isTrue();
        store.write();
        assertThat(CoordinationMachine.open(store.reopened()).lastRestore()).isEqualTo(new Outcome(300, false));
    }
}
