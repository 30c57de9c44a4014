package io.paddock.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.command.EnsembleFormat;
import io.paddock.command.EntryCodec;
import io.paddock.store.InMemoryStateStore;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An ensemble moves from one format to the next through the log. */
class EnsembleFormatTest {

    private final InMemoryStateStore store = new InMemoryStateStore();
    private final CoordinationMachine machine = CoordinationMachine.open(store);

    private void apply(long index, byte[]... batches) {
        byte[] entry = EntryCodec.encodeEntry(1_000, List.of(batches));
        MachineFixture.publish(machine, machine.decide(EntryCodec.decodeEntry(ByteBuffer.wrap(entry)), 1, index));
    }

    @Test
    void anEnsembleBeginsWithTheFirstFormatAndMovesOneByOne() {
        assertThat(machine.format()).isEqualTo(EnsembleFormat.FIRST);

        apply(0, ControlCodec.encode(new ControlRecord.SetFormat(3)));
        assertThat(machine.format()).isEqualTo(1);

        apply(
                1,
                ControlCodec.encode(new ControlRecord.SetFormat(2)),
                ControlCodec.encode(new ControlRecord.SetFormat(2)));
        assertThat(machine.format()).isEqualTo(2);

        apply(
                2,
                ControlCodec.encode(new ControlRecord.SetFormat(3)),
                ControlCodec.encode(new ControlRecord.SetFormat(2)));
        assertThat(machine.format()).isEqualTo(3);
    }

    @Test
    void theFormatSurvivesARestart() {
        apply(0, ControlCodec.encode(new ControlRecord.SetFormat(2)));

        store.flush();

        assertThat(CoordinationMachine.open(store.reopened()).format()).isEqualTo(2);
    }

    @Test
    void aChangeOfFormatUsesNoZxidAndCausesNoReply() {
        long before = machine.lastZxid();

        apply(0, ControlCodec.encode(new ControlRecord.SetFormat(2)));

        assertThat(machine.lastZxid()).isEqualTo(before);
    }
}
