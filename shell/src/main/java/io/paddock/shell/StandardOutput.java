package io.paddock.shell;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Standard output. It is not an error if the reader closes it early, as in {@code | head}. */
final class StandardOutput extends FileOutputStream {
    private static final int TYPE = 0170000;
    private static final int PIPE = 0010000;
    private static final int SOCKET = 0140000;

    private volatile boolean hasLostReader;

    StandardOutput() {
        super(FileDescriptor.out);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        try {
            super.write(bytes, offset, length);
        } catch (IOException e) {
            if (!isPipe()) {
                throw e;
            }
            hasLostReader = true;
        }
    }

    boolean hasLostReader() {
        return hasLostReader;
    }

    /** A write to a pipe fails only if the reader has gone. The text of the exception depends on the language. */
    private static boolean isPipe() throws IOException {
        int type = (int) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & TYPE;
        return type == PIPE || type == SOCKET;
    }
}
