package io.paddock.ratis.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class MembersFileTest {
    private static final String ENTRY = "0802100722050a030a0131";
    private static final byte[] FILE = HexFormat.of().parseHex("cd3edb1621ea" + ENTRY);

    @Test
    void thisReleaseAndEarlierOnesReadEachOthersFiles() throws IOException {
        LogEntryProto earlier =
                MembersFile.decode(HexFormat.of().parseHex(ENTRY)).orElseThrow();
        assertThat(MembersFile.encode(earlier)).isEqualTo(FILE);
        assertThat(LogEntryProto.parseFrom(FILE).getConfigurationEntry()).isEqualTo(earlier.getConfigurationEntry());
    }

    @Test
    void noBitOrCutGivesAnotherMembership() {
        assertThat(MembersFile.decode(FILE)).isPresent();
        for (int bit = 0; bit < FILE.length * Byte.SIZE; bit++) {
            byte[] flipped = FILE.clone();
            flipped[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            assertThat(MembersFile.decode(flipped)).isEmpty();
            assertThat(MembersFile.decode(Arrays.copyOf(FILE, bit / Byte.SIZE))).isEmpty();
        }
    }
}
