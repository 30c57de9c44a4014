package io.paddock.raft.adversary;

import io.paddock.raft.CheckpointSource;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.LogPosition;
import io.paddock.raft.SnapshotFiles;
import io.paddock.simulation.SimulatedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Copies snapshots from one server to another while both are connected. */
record SnapshotTransfer(World world, Server receiver, List<Server> all) implements CheckpointSource {

    private static final int STEPS = 4;
    private static final int STEP_MS_MAX = 800;

    @Override
    public CompletionStage<Optional<LogPosition>> fetch(int server, Path target) {
        CompletableFuture<Optional<LogPosition>> fetched = new CompletableFuture<>();
        Server sender =
                all.stream().filter(other -> other.id() == server).findFirst().orElseThrow();
        receiver.fetchesSnapshot(sender);
        new Thread(
                        () -> {
                            try {
                                fetched.complete(copy(sender, target));
                            } catch (IOException failed) {
                                fetched.completeExceptionally(failed);
                            } catch (InterruptedException e) {
                                throw new IllegalStateException(e);
                            }
                        },
                        "fetch")
                .start();
        return fetched;
    }

    private Optional<LogPosition> copy(Server sender, Path target) throws IOException, InterruptedException {
        travel(sender);
        Optional<SnapshotFiles.Pin> pin = sender.snapshots().pinNewest();
        if (pin.isEmpty()) {
            return Optional.empty();
        }
        SimulatedProcess process = sender.process();
        try (Stream<Path> files = Files.walk(pin.get().checkpoint().directory())) {
            Path from = pin.get().checkpoint().directory();
            for (Path file : files.toList()) {
                travel(sender);
                Files.copy(file, target.resolve(from.relativize(file).toString()));
            }
            DurableFiles.forceTree(target);
            travel(sender);
            receiver.data().hasFetched(pin.get().checkpoint().position());
            return Optional.of(pin.get().checkpoint().position());
        } finally {
            // The pin belongs to the process of the sender.
            if (!process.isDead()) {
                world.simulation().begin(process, "unpin", pin.get()::close);
            }
        }
    }

    private void travel(Server sender) throws IOException, InterruptedException {
        for (int step = 0; step < STEPS; step++) {
            Thread.sleep(world.simulation().random().nextInt(STEP_MS_MAX) / STEPS);
            if (!sender.isStarted()
                    || world.network().isCut(sender.host(), receiver.host())
                    || world.network().isCut(receiver.host(), sender.host())) {
                throw new IOException("the connection to " + sender + " is lost");
            }
        }
    }
}
