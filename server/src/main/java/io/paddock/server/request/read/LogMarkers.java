package io.paddock.server.request.read;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.command.Command;
import io.paddock.server.request.write.ServerRequester;
import io.paddock.server.request.write.WriteBatcher;
import io.paddock.session.Owner;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Takes the place of a read index before format 7: an empty command that enters the log after the reads have arrived. At
 * most one is in progress, and reads that arrive meanwhile share the next. Thread-safe.
 */
public final class LogMarkers implements Supplier<CompletableFuture<Void>> {
    private final WriteBatcher batcher;
    private final Owner owner;

    @GuardedBy("this")
    private CompletableFuture<Void> next = new CompletableFuture<>();

    @GuardedBy("this")
    private boolean isInProgress;

    @GuardedBy("this")
    private boolean isNextWanted;

    /** @param owner this server, which puts the markers into its own batches */
    public LogMarkers(WriteBatcher batcher, Owner owner) {
        this.batcher = batcher;
        this.owner = owner;
    }

    /** Returns a future that completes when the next marker is applied. The caller must move the batcher. */
    @Override
    public synchronized CompletableFuture<Void> get() {
        CompletableFuture<Void> marker = next;
        isNextWanted = true;
        if (!isInProgress) {
            submitIfWanted();
        }
        return marker;
    }

    private synchronized void submitIfWanted() {
        isInProgress = isNextWanted;
        isNextWanted = false;
        if (isInProgress) {
            CompletableFuture<Void> marker = next;
            next = new CompletableFuture<>();
            batcher.add(ServerRequester.write(owner, new Command.Sync(), outcome -> {
                submitIfWanted();
                marker.complete(null);
            }));
        }
    }
}
