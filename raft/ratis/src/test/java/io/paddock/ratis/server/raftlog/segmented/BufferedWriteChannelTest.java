package io.paddock.ratis.server.raftlog.segmented;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the behaviour that Ratis' log expects of its file. */
class BufferedWriteChannelTest {
    private static final int CAPACITY = 16;

    @TempDir
    Path directory;

    private File file;

    private final List<Long> preallocated = new ArrayList<>();

    @BeforeEach
    void chooseFile() {
        file = directory.resolve("log_inprogress_0").toFile();
    }

    @Test
    void aFlushWritesTheBufferToTheFile() throws IOException {
        try (BufferedWriteChannel channel = open(false)) {
            put(channel, "abc");
            assertThat(content()).isEmpty();
            channel.flush();
            assertThat(content()).isEqualTo("abc");
            put(channel, "de");
            channel.flush();
            assertThat(content()).isEqualTo("abcde");
        }
    }

    @Test
    void aFullBufferIsWrittenBeforeTheNextEntry() throws IOException {
        try (BufferedWriteChannel channel = open(false)) {
            put(channel, "0123456789");
            put(channel, "abcdefg");
            assertThat(content()).isEqualTo("0123456789");
            channel.flush();
            assertThat(content()).isEqualTo("0123456789abcdefg");
        }
    }

    @Test
    void anEntryLongerThanTheBufferIsRefused() throws IOException {
        try (BufferedWriteChannel channel = open(false)) {
            assertThatThrownBy(() -> put(channel, "0123456789abcdefg")).isInstanceOf(IOException.class);
            put(channel, "abc");
            channel.flush();
            assertThat(content()).isEqualTo("abc");
        }
    }

    @Test
    void anEntryWithAnotherLengthThanDeclaredIsRefused() throws IOException {
        try (BufferedWriteChannel channel = open(false)) {
            assertThatThrownBy(() -> channel.writeToBuffer(3, buffer -> buffer.put((byte) 1)))
                    .isInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void aDirectWriteIsRefusedWhileTheBufferHasData() throws IOException {
        try (BufferedWriteChannel channel = open(false)) {
            channel.writeToChannel(ByteBuffer.wrap(bytes("header")));
            assertThat(content()).isEqualTo("header");
            put(channel, "abc");
            assertThatThrownBy(() -> channel.writeToChannel(ByteBuffer.wrap(bytes("x"))))
                    .isInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void theFileGrowsOnlyWhenAnEntryWouldPassItsEnd() throws IOException {
        try (BufferedWriteChannel channel = open(false)) {
            putGrowing(channel, "0123");
            assertThat(preallocated).containsExactly(4L);
            putGrowing(channel, "456789");
            assertThat(preallocated).containsExactly(4L);
            putGrowing(channel, "abc");
            assertThat(preallocated).containsExactly(4L, 13L);
            channel.flush();
            assertThat(content()).isEqualTo("0123456789abc\0\0\0\0\0\0\0");
            putGrowing(channel, "defghij");
            assertThat(preallocated).containsExactly(4L, 13L);
        }
    }

    @Test
    void closingTruncatesThePreallocatedSpace() throws IOException {
        BufferedWriteChannel channel = open(false);
        putGrowing(channel, "abc");
        channel.flush();
        assertThat(file).hasSize(10);
        assertThat(channel.isOpen()).isTrue();
        channel.close();
        assertThat(channel.isOpen()).isFalse();
        channel.close();
        assertThat(content()).isEqualTo("abc");
    }

    @Test
    void appendingContinuesAfterTheExistingContent() throws IOException {
        Files.write(file.toPath(), bytes("abc"));
        try (BufferedWriteChannel channel = open(true)) {
            putGrowing(channel, "de");
            assertThat(preallocated).containsExactly(2L);
            channel.flush();
        }
        assertThat(content()).isEqualTo("abcde");
    }

    @Test
    void anOldFileIsEmptiedUnlessAppendedTo() throws IOException {
        Files.write(file.toPath(), bytes("abc"));
        try (BufferedWriteChannel channel = open(false)) {
            put(channel, "x");
            channel.flush();
        }
        assertThat(content()).isEqualTo("x");
    }

    private BufferedWriteChannel open(boolean append) throws IOException {
        return BufferedWriteChannel.open(file, append, ByteBuffer.allocateDirect(CAPACITY));
    }

    private static void put(BufferedWriteChannel channel, String text) throws IOException {
        channel.writeToBuffer(text.length(), buffer -> buffer.put(bytes(text)));
    }

    private void putGrowing(BufferedWriteChannel channel, String text) throws IOException {
        channel.preallocateIfNecessary(text.length(), this::tenMore);
        put(channel, text);
    }

    /** As Ratis does: behind the end of the file, the position as it was. */
    private long tenMore(FileChannel channel, long needed) throws IOException {
        preallocated.add(needed);
        return channel.write(ByteBuffer.allocate(10), channel.size());
    }

    private String content() throws IOException {
        return Files.readString(file.toPath());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
