package io.paddock.ratis.server.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.paddock.ratis.protocol.RaftPeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VoteFileTest {

    private static final RaftStorageMetadata VOTE = RaftStorageMetadata.valueOf(17, RaftPeerId.valueOf("23"));

    @TempDir
    private Path directory;

    @Test
    void ratisAndPaddockReadEachOthersFiles() throws IOException {
        Path file = directory.resolve("raft-meta");

        RaftStorageMetadataFileImpl.atomicWrite$ratis(VOTE, file.toFile());
        assertThat(VoteFile.load(file.toFile())).isEqualTo(VOTE);

        new RaftStorageMetadataFileImpl(file.toFile()).persist(VOTE);
        assertThat(file).hasContent("checksum=e5771d77\nvotedFor=23\nterm=17\n");
        assertThat(RaftStorageMetadataFileImpl.load$ratis(file.toFile())).isEqualTo(VOTE);
    }

    @Test
    void noFlippedBitOrCutGivesAnotherVote() throws IOException {
        byte[] sound = VoteFile.encode(17, "23");
        List<byte[]> variants = new ArrayList<>();
        for (int at = 0; at < sound.length; at++) {
            variants.add(Arrays.copyOf(sound, at));
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                byte[] flipped = sound.clone();
                flipped[at] ^= (byte) (1 << bit);
                variants.add(flipped);
            }
        }

        for (byte[] variant : variants) {
            Path file = Files.write(directory.resolve("raft-meta"), variant);
            RaftStorageMetadataFileImpl stored = new RaftStorageMetadataFileImpl(file.toFile());
            if (!(catchThrowable(stored::getMetadata) instanceof IOException)) {
                assertThat(stored.getMetadata()).as(new String(variant, UTF_8)).isEqualTo(VOTE);
            }
        }
    }
}
