package io.paddock.backupfile;

import io.paddock.backupfile.InvalidBackupException.Kind;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Reads what {@link BackupWriter} wrote, with the memory of one znode. Not thread-safe. */
public final class BackupReader implements AutoCloseable {

    private static final int BUFFER_BYTES = 1 << 16;
    private static final int LINE_BYTES_MAX = 1_000;
    private static final int LINES_MAX = 100;

    private final InputStream content;
    private final ChecksummedInput in;
    private final ZnodeDecoder decoder;
    private final Map<String, String> description = new HashMap<>();

    /** Receives znodes. */
    @FunctionalInterface
    public interface Taker {
        /** Takes one. */
        void take(SavedZnode znode) throws IOException;
    }

    /**
     * Reads the description. If this fails, the caller must close the stream.
     *
     * @throws InvalidBackupException if the file is no backup, or damaged
     */
    public BackupReader(InputStream file, ReadingRules rules) throws IOException {
        content = decompressed(file);
        in = new ChecksummedInput(content);
        decoder = new ZnodeDecoder(in, rules);
        try {
            readFirstLine();
            readDescription();
        } catch (EOFException | ZipException failed) {
            throw damaged(failed);
        }
    }

    private static InputStream decompressed(InputStream file) throws IOException {
        try {
            return new GZIPInputStream(file, BUFFER_BYTES);
        } catch (EOFException | ZipException failed) {
            throw new InvalidBackupException(Kind.NOT_COMPRESSED, "it is not compressed with gzip");
        }
    }

    private static InvalidBackupException damaged(IOException failed) {
        return InvalidBackupException.damaged(
                failed instanceof EOFException ? "it ends too early" : failed.getMessage());
    }

    private void readFirstLine() throws IOException {
        String first = readLine();
        if (!first.equals(BackupWriter.FIRST_LINE)) {
            throw first.startsWith("paddock-snapshot ")
                    ? new InvalidBackupException(Kind.LATER_FORMAT, "a newer release wrote it")
                    : new InvalidBackupException(Kind.OTHER_FORMAT, "it is not a Paddock backup");
        }
    }

    private void readDescription() throws IOException {
        int lines = 0;
        for (String line = readLine(); !line.isEmpty(); line = readLine()) {
            lines++;
            if (lines == LINES_MAX) {
                throw invalidDescription();
            }
            int equals = line.indexOf('=');
            if (equals >= 0) {
                description.put(line.substring(0, equals), line.substring(equals + 1));
            }
        }
    }

    private String readLine() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.require(1).get(); next != '\n'; next = in.require(1).get()) {
            line.write(next);
            if (line.size() > LINE_BYTES_MAX) {
                throw invalidDescription();
            }
        }
        return line.toString(StandardCharsets.UTF_8);
    }

    private static InvalidBackupException invalidDescription() {
        return InvalidBackupException.damaged("its description is invalid");
    }

    /**
     * Returns the whole description.
     *
     * @throws InvalidBackupException if a number is missing, negative or malformed
     */
    public BackupDescription description() throws InvalidBackupException {
        return new BackupDescription(
                number("zxid"), number("time"), number("znodes"), number("bytes"), text("release"));
    }

    private String text(String key) {
        return description.getOrDefault(key, "");
    }

    /**
     * Returns a number of the description.
     *
     * @throws InvalidBackupException if it is missing, negative or malformed
     */
    public long number(String key) throws InvalidBackupException {
        long number = text(key).matches("\\d{1,19}") ? Long.parseUnsignedLong(text(key)) : -1;
        if (number < 0) {
            throw invalidDescription();
        }
        return number;
    }

    /**
     * Passes all znodes to {@code taker}, and then verifies the checksum. So a damaged file may fail only after some
     * znodes were taken.
     *
     * @return the number of znodes
     * @throws InvalidBackupException if the file is damaged, or a znode exceeds the limits
     */
    public long read(Taker taker) throws IOException {
        try {
            long znodes = 0;
            for (int length = in.readInt(); length != 0; length = in.readInt()) {
                decoder.beginPart(length);
                for (; decoder.hasNext(); znodes++) {
                    taker.take(decoder.next());
                }
            }
            // Reading the end also verifies the checksum of gzip.
            if (!in.endsWithChecksum()) {
                throw InvalidBackupException.damaged("its checksum is wrong");
            }
            return znodes;
        } catch (EOFException | ZipException failed) {
            throw damaged(failed);
        }
    }

    /**
     * Compares the number of znodes that were read with the description.
     *
     * @throws InvalidBackupException if they differ
     */
    public void requireCount(long znodes) throws InvalidBackupException {
        if (znodes != number("znodes")) {
            throw InvalidBackupException.damaged(
                    "it has " + znodes + " znodes, but its description counts " + number("znodes"));
        }
    }

    /** Closes the stream. */
    @Override
    public void close() throws IOException {
        content.close();
    }
}
