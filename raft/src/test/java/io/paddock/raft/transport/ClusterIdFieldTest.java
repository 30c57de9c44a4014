package io.paddock.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import java.io.IOException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class ClusterIdFieldTest {

    @Test
    void aReleaseWithoutHistoriesDecodesARequestThatHasOne() throws IOException {
        byte[] plain =
                AppendEntriesRequestProto.newBuilder().setLeaderTerm(5).build().toByteArray();
        byte[] body = new byte[ClusterIdField.BYTES + plain.length];
        System.arraycopy(ClusterIdField.of(0x1234), 0, body, 0, ClusterIdField.BYTES);
        System.arraycopy(plain, 0, body, ClusterIdField.BYTES, plain.length);

        assertThat(HexFormat.of().formatHex(body)).isEqualTo("c13e34120000000000001005");
        assertThat(AppendEntriesRequestProto.parseFrom(body).getLeaderTerm()).isEqualTo(5);
        assertThat(ClusterIdField.in(body)).hasValue(0x1234);
        assertThat(ClusterIdField.in(plain)).isEmpty();
    }
}
