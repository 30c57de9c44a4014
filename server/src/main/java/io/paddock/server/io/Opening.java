package io.paddock.server.io;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/** Something that another thread opens while the server continues to start. Any thread. */
public record Opening<T>(Future<T> result) {

    /** Lets {@code executor} open it. */
    public static <T> Opening<T> by(ExecutorService executor, Callable<T> opener) {
        return new Opening<>(executor.submit(opener));
    }

    /**
     * Waits until it is open.
     *
     * @throws IOException if it could not be opened
     */
    public T await() throws IOException {
        try {
            return result.get();
        } catch (ExecutionException failed) {
            throw new IOException(failed.getCause().getMessage(), failed.getCause());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IOException("the start was interrupted", stopped);
        }
    }
}
