package io.paddock.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.command.Batch;
import io.paddock.command.ClusterMetadata;
import io.paddock.command.ClusterMetadata.RestoreOutcome;
import io.paddock.command.CommandCodec;
import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.command.EntryCodec;
import io.paddock.store.InMemoryStateStore;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Control records, as the log and the state contain them. */
class ControlRecordTest {

    private final InMemoryStateStore store = new InMemoryStateStore();
    private final CoordinationMachine machine = CoordinationMachine.open(store);

    private void apply(long index, byte[] batch) {
        byte[] entry = EntryCodec.encodeEntry(1_000, List.of(batch));
        MachineFixture.publish(machine, machine.decide(EntryCodec.decodeEntry(ByteBuffer.wrap(entry)), 1, index));
    }

    @Test
    void controlRecordsKeepTheirGoldenBytes() {
        assertThat(HexFormat.of().formatHex(ControlCodec.encode(new ControlRecord.SetFormat(3))))
                .isEqualTo("01ffffffff0701020000");
        assertThat(HexFormat.of().formatHex(ControlCodec.encode(new ControlRecord.RequestFormat(3))))
                .isEqualTo("01feffffff0701020000");
        assertThat(HexFormat.of().formatHex(ControlCodec.encode(new ControlRecord.SetClusterId(300))))
                .isEqualTo("01efffffff07ac02010000");
        assertThat(HexFormat.of().formatHex(ControlCodec.encode(new ControlRecord.RestoreUpload(300))))
                .isEqualTo("01fdffffff07ac02010000");
        assertThat(HexFormat.of().formatHex(ControlCodec.encode(new ControlRecord.RestoreVerified(300))))
                .isEqualTo("01f7ffffff07ac02010000");
        assertThat(HexFormat.of().formatHex(ControlCodec.encode(new ControlRecord.RejectUpload(300))))
                .isEqualTo("01f6ffffff07ac02010000");
        assertThat(HexFormat.of().formatHex(ControlCodec.encode(new ControlRecord.Purge(300))))
                .isEqualTo("01f4ffffff07ac02010000");
        assertThat(HexFormat.of().formatHex(ControlCodec.encode(new ControlRecord.Suspension(300))))
                .isEqualTo("01f0ffffff07ac02010000");
    }

    @Test
    void theRecordForTheOperatorsOfTheFourthReleaseIsAppliedWithoutAnEffect() {
        byte[] record = HexFormat.of().parseHex("01f5ffffff0701010000");
        Batch batch = CommandCodec.decodeBatch(record);
        ClusterMetadata before = machine.metadata();

        apply(0, record);

        assertThat(ControlCodec.isControl(batch)).isTrue();
        assertThat(machine.isNext(batch)).isFalse();
        assertThat(machine.metadata()).isEqualTo(before);
    }

    @Test
    void anUploadThatWasNotRestoredStaysRefused() {
        assertThat(machine.metadata().lastRestore()).isEqualTo(new RestoreOutcome(-1, false));

        apply(0, ControlCodec.encode(new ControlRecord.RestoreUpload(300)));

        assertThat(machine.metadata().lastRestore()).isEqualTo(new RestoreOutcome(300, false));
        assertThat(machine.isNext(ControlCodec.toBatch(new ControlRecord.RestoreUpload(300))))
                .isFalse();
        assertThat(machine.isNext(ControlCodec.toBatch(new ControlRecord.RestoreUpload(299))))
                .isFalse();
        assertThat(machine.isNext(ControlCodec.toBatch(new ControlRecord.RestoreUpload(301))))
                .isTrue();
        store.flush();
        assertThat(CoordinationMachine.open(store.reopened()).metadata().lastRestore())
                .isEqualTo(new RestoreOutcome(300, false));
    }
}
