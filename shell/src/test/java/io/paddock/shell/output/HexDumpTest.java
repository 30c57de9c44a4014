package io.paddock.shell.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HexDumpTest {
    private static final long SEED = Long.getLong("paddock.seed", 1);

    @Test
    void theHexDumpEqualsThatOfZkCli() {
        Random random = new Random(SEED);
        for (int i = 0; i < 1_000; i++) {
            byte[] bytes = new byte[i % 71];
            random.nextBytes(bytes);

            assertAll(
                    "seed " + SEED + ": " + HexFormat.of().formatHex(bytes),
                    () -> assertThat(HexDump.of(bytes))
                            .isEqualTo(ByteBufUtil.prettyHexDump(Unpooled.wrappedBuffer(bytes))));
        }
    }
}
