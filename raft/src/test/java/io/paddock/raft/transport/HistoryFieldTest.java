package io.paddock.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import java.io.IOException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class HistoryFieldTest {

    @Test
    void aReleaseWithoutHistoriesDecodesARequestThatHasOne() throws IOException {
        byte[] plain =
                AppendEntriesRequestProto.newBuilder().setLeaderTerm(5).build().toByteArray();
        byte[] body = new byte[HistoryField.BYTES + plain.length];
        System.arraycopy(HistoryField.of(0x1234), 0, body, 0, HistoryField.BYTES);
        System.arraycopy(plain, 0, body, HistoryField.BYTES, plain.length);

        assertThat(HexFormat.of().formatHex(body)).isEqualTo("c13e34120000000000001005");
        assertThat(AppendEntriesRequestProto.parseFrom(body).getLeaderTerm()).isEqualTo(5);
        assertThat(HistoryField.in(body)).hasValue(0x1234);
        assertThat(HistoryField.in(plain)).isEmpty();
    }
}
