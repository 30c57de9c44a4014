package io.paddock.cluster.faults.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.acl.Acl;
import io.paddock.machine.StateBuilder;
import io.paddock.store.StoreCheck;
import io.paddock.store.StoreSettings;
import io.paddock.store.WriteBehindStore;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeStat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CorruptDeviceTest {

    /** Caches the largest table of the store $1, and then zeroes its first block in the image $2. */
    private static final String ZERO_A_BLOCK = """
            table=$(ls -S "$1"/*.sst | head -n 1)
            cat "$table" >/dev/null
            block=$(filefrag -s -e -b4096 "$table" | awk -F '[:.]+' '$1 ~ /^ *0$/ { print $4 + 0 }')
            dd if=/dev/zero of="$2" bs=4096 seek="$block" count=1 conv=notrunc,fsync
            """;

    @Test
    void theCheckOfAStoreFindsABlockThatIsSoundInThePageCache(@TempDir Path folder) throws IOException {
        assumeTrue(Volume.isPossible(), "volumes need root");
        try (Volume volume = Volume.create(folder)) {
            Path directory = volume.disk().root().resolve("store");
            try (WriteBehindStore store = WriteBehindStore.open(directory, StoreSettings.DEFAULT, cause -> {})) {
                byte[] data = new byte[100_000];
                new Random(1).nextBytes(data);
                StateBuilder builder = new StateBuilder(store, 1, 1);
                builder.add("/a", new ZnodeStat(1, 1, 1, 0, 0, 0, 0, 0, 0, data.length, 0), Acl.OPEN, Bytes.of(data));
                builder.finish(1, 0);
                store.flush();
                assertThat(store.check(StoreCheck.COMPLETE)).isEmpty();

                Programs.run("sh", "-ec", ZERO_A_BLOCK, "sh", directory, folder.resolve("disk.img"));

                assertThat(store.check(StoreCheck.COMPLETE)).get().asString().contains("checksum mismatch");
            }
        }
    }
}
