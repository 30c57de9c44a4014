package io.paddock.backupfile;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** An array of any length. It keeps half a megabyte in memory, and the rest in a temporary file. Not thread-safe. */
final class PagedLongs implements AutoCloseable {

    private static final int PAGE_LONGS = 1 << 10;
    private static final int PAGE_BYTES = PAGE_LONGS * Long.BYTES;
    private static final int PAGES_MAX = 64;

    private final Path folder;
    /** By number, the least recently used first. */
    private final Map<Long, ByteBuffer> pages = new LinkedHashMap<>(2 * PAGES_MAX, 1, true);

    private Optional<FileChannel> file = Optional.empty();

    PagedLongs(Path folder) {
        this.folder = folder;
    }

    long get(long index) throws IOException {
        return page(index / PAGE_LONGS).getLong((int) (index % PAGE_LONGS) * Long.BYTES);
    }

    void set(long index, long value) throws IOException {
        page(index / PAGE_LONGS).putLong((int) (index % PAGE_LONGS) * Long.BYTES, value);
    }

    private ByteBuffer page(long number) throws IOException {
        ByteBuffer page = pages.get(number);
        if (page == null) {
            if (pages.size() == PAGES_MAX) {
                writeOldest();
            }
            page = read(number);
            pages.put(number, page);
        }
        return page;
    }

    private void writeOldest() throws IOException {
        if (file.isEmpty()) {
            file = Optional.of(FileChannel.open(
                    Files.createTempFile(folder, "paddock-", ".names"),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE));
        }
        long number = pages.keySet().iterator().next();
        ByteBuffer page = pages.remove(number).clear();
        while (page.hasRemaining()) {
            file.get().write(page, number * PAGE_BYTES + page.position());
        }
    }

    private ByteBuffer read(long number) throws IOException {
        ByteBuffer page = ByteBuffer.allocate(PAGE_BYTES);
        boolean isInFile = file.isPresent() && number * PAGE_BYTES < file.get().size();
        while (isInFile && page.hasRemaining()) {
            if (file.get().read(page, number * PAGE_BYTES + page.position()) < 0) {
                throw new EOFException("a temporary file in " + folder + " was shortened");
            }
        }
        return page;
    }

    @Override
    public void close() throws IOException {
        if (file.isPresent()) {
            file.get().close();
        }
    }
}
