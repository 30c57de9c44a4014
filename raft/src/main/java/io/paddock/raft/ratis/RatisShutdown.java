package io.paddock.raft.ratis;

import io.paddock.ratis.protocol.RaftGroupId;
import io.paddock.ratis.server.RaftServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Ends Ratis, and waits for that for a limited time. */
public final class RatisShutdown {
    private final long timeoutS;
    private final RaftServer server;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** @param timeoutS how long to wait: Ratis ends after the entry that is being applied */
    public RatisShutdown(RaftServer server, long timeoutS) {
        this.timeoutS = timeoutS;
        this.server = server;
    }

    /**
     * Returns when Ratis has ended. An interrupt is kept for later.
     *
     * @throws IOException when that failed or took too long; it may go on then
     */
    public void close() throws IOException {
        Thread closer = new Thread(this::closeServer, "raft-end");
        closer.setDaemon(true);
        closer.start();
        boolean wasInterrupted = false;
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutS);
        try {
            while (true) {
                try {
                    ended.get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
                    return;
                } catch (InterruptedException e) {
                    wasInterrupted = true;
                }
            }
        } catch (TimeoutException e) {
            throw new IOException("Raft did not stop within " + timeoutS + " s", e);
        } catch (ExecutionException failed) {
            throw new IOException(
                    "Raft did not stop cleanly: " + failed.getCause().getMessage(), failed.getCause());
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void closeServer() {
        try {
            List<RaftServer.Division> divisions = divisions();
            server.close();
            divisions.forEach(RatisShutdown::awaitRoleChange);
            ended.complete(null);
        } catch (IOException | RuntimeException failed) {
            ended.completeExceptionally(failed);
        }
    }

    private List<RaftServer.Division> divisions() {
        List<RaftServer.Division> divisions = new ArrayList<>();
        for (RaftGroupId group : server.getGroupIds()) {
            try {
                divisions.add(server.getDivision(group));
            } catch (IOException notCreated) {
                // A division that Ratis could not create writes nothing.
            }
        }
        return divisions;
    }

    /**
     * A change of the role writes term and vote under the division's lock, and Ratis closes without taking it. That write
     * must not overlap the next start in this process. {@code RoleChange} refuses those that begin later.
     */
    private static void awaitRoleChange(RaftServer.Division division) {
        synchronized (division) {
            // Getting the lock is all that is needed.
        }
    }
}
