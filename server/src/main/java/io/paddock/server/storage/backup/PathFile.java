package io.paddock.server.storage.backup;

import io.paddock.backupfile.BackupWriter;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** A temporary list of paths, each with a number, that may not fit into the heap. It has a checksum. Not thread-safe. */
final class PathFile implements AutoCloseable {

    private final DataOutputStream out;

    /** Receives the entries. */
    interface Taker {
        void take(String path, int number) throws IOException;
    }

    PathFile(Path file) throws IOException {
        out = new DataOutputStream(new BufferedOutputStream(new GZIPOutputStream(Files.newOutputStream(file))));
    }

    void add(String path, int number) throws IOException {
        out.writeBoolean(true);
        BackupWriter.encodeText(path, out);
        out.writeInt(number);
    }

    @Override
    public void close() throws IOException {
        out.close();
    }

    /** Reads a closed file. Corruption may show only at its end. */
    static void read(Path file, Taker taker) throws IOException {
        try (InputStream raw = Files.newInputStream(file);
                DataInputStream in = new DataInputStream(new BufferedInputStream(new GZIPInputStream(raw)))) {
            while (in.read() >= 0) {
                taker.take(new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8), in.readInt());
            }
        }
    }
}
