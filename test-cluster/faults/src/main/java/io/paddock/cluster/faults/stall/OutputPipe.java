package io.paddock.cluster.faults.stall;

import io.paddock.cluster.faults.kernel.Programs;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;

/**
 * The standard output of a server: a named pipe, which a thread copies to the log. As an obstruction, the pipe is full and
 * nobody reads it. Thread-safe.
 */
final class OutputPipe implements Obstruction {
    /** Linux buffers 16 pages of up to 64 KB. */
    private static final int FILLER_BYTES = 2 << 20;

    private static final int CHUNK_BYTES = 8 << 10;

    /** ASCII's end of transmission. */
    private static final byte LAST_BYTE = 4;

    private final Path pipe;
    /** Also a writer, so that the pipe outlives each process of the server. */
    private final RandomAccessFile ends;

    private final Semaphore mayRead = new Semaphore(1, true);

    private OutputPipe(Path pipe) throws IOException {
        Programs.run("mkfifo", pipe);
        this.pipe = pipe;
        this.ends = new RandomAccessFile(pipe.toFile(), "rw");
    }

    /** Creates the pipe, and begins to copy. */
    static OutputPipe open(Path pipe, Path log) throws IOException {
        OutputPipe output = new OutputPipe(pipe);
        OutputStream out = new FileOutputStream(log.toFile(), true);
        inBackground(() -> output.copyTo(out));
        return output;
    }

    private static void inBackground(Step step) {
        Thread thread = new Thread(
                () -> {
                    try {
                        step.run();
                    } catch (IOException | InterruptedException e) {
                        throw new IllegalStateException("expected to copy the output of a server", e);
                    }
                },
                "server-output");
        thread.setDaemon(true);
        thread.start();
    }

    /** Leaves out the zeros with which the pipe was filled. */
    private void copyTo(OutputStream out) throws IOException, InterruptedException {
        try (out;
                ends) {
            byte[] chunk = new byte[CHUNK_BYTES];
            boolean isFinished = false;
            while (!isFinished) {
                int length = ends.read(chunk);
                int kept = 0;
                for (int i = 0; i < length; i++) {
                    isFinished |= chunk[i] == LAST_BYTE;
                    if (chunk[i] != 0 && chunk[i] != LAST_BYTE) {
                        chunk[kept++] = chunk[i];
                    }
                }
                out.write(chunk, 0, kept);
                mayRead.acquire();
                mayRead.release();
            }
        }
    }

    Path path() {
        return pipe;
    }

    @Override
    public void begin() throws InterruptedException {
        mayRead.acquire();
        inBackground(() -> {
            try (OutputStream filler = new FileOutputStream(pipe.toFile())) {
                filler.write(new byte[FILLER_BYTES]);
            }
        });
    }

    @Override
    public void end() {
        mayRead.release();
    }

    /** Ends the copying, once the server is down. */
    void finish() throws IOException {
        ends.write(LAST_BYTE);
    }
}
