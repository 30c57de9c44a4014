package io.paddock.backupfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

final class BackupWriterTest {

    private static final long SEED = Long.getLong("paddock.seed", 1);

    private static List<byte[]> parts(int count, int dataBytesMax) throws IOException {
        Random random = new Random(SEED);
        List<byte[]> parts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            byte[] data = new byte[random.nextInt(i % 100 == 0 ? dataBytesMax : 20)];
            random.nextBytes(data);
            List<SavedAclEntry> acl =
                    Collections.nCopies(random.nextInt(3), new SavedAclEntry(1, "sasl", "n".repeat(500)));
            parts.add(encoded(new SavedZnode("/n" + i, data, new SavedStat(i, 2, 3, 4, 5, 6, 7, 8, 9), acl)));
        }
        return parts;
    }

    private static byte[] encoded(SavedZnode znode) throws IOException {
        ByteArrayOutputStream part = new ByteArrayOutputStream();
        BackupWriter.encode(znode, new DataOutputStream(part));
        return part.toByteArray();
    }

    private static byte[] file(List<byte[]> parts, Executor compressors) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        BackupWriter writer = new BackupWriter(file, "", compressors);
        for (byte[] part : parts) {
            writer.add(part);
        }
        writer.finish();
        return file.toByteArray();
    }

    private static List<byte[]> read(byte[] file) throws IOException {
        List<byte[]> parts = new ArrayList<>();
        try (BackupReader reader = new BackupReader(new ByteArrayInputStream(file), ReadingRules.ANY_SIZE)) {
            reader.read(znode -> parts.add(encoded(znode)));
        }
        return parts;
    }

    @Test
    void severalThreadsWriteTheSameReadableFileAsOne() throws IOException {
        List<byte[]> parts = parts(1_000, 300_000);
        ExecutorService compressors = Executors.newFixedThreadPool(3);
        try {
            byte[] file = file(parts, compressors);

            assertThat(file).as("seed %d", SEED).isEqualTo(file(parts, Runnable::run));
            assertThat(read(file).toArray()).as("seed %d", SEED).isEqualTo(parts.toArray());
        } finally {
            compressors.shutdownNow();
        }
    }

    @Test
    void aChangeInsideIntactCompressionIsFound() throws IOException {
        byte[] content =
                new GZIPInputStream(new ByteArrayInputStream(file(parts(2, 20), Runnable::run))).readAllBytes();
        List<byte[]> changed = new ArrayList<>(List.of(Arrays.copyOf(content, content.length + 1)));
        for (int at = content.length - 1; at >= 0; at -= 7) {
            byte[] flipped = content.clone();
            flipped[at]++;
            changed.addAll(List.of(flipped, Arrays.copyOf(content, at)));
        }

        assertThat(read(compressed(content))).hasSize(2);
        for (byte[] wrong : changed) {
            assertThatThrownBy(() -> read(compressed(wrong)), "seed %d", SEED)
                    .isInstanceOf(InvalidBackupException.class);
        }
    }

    private static byte[] compressed(byte[] content) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(file)) {
            out.write(content);
        }
        return file.toByteArray();
    }
}
