package io.paddock.server.tool.recover;

import static io.paddock.server.tool.recover.Inventory.names;

import io.paddock.raft.DurableFiles;
import io.paddock.raft.RaftMember;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.admission.OrderFile;
import io.paddock.server.ensemble.admission.RecoveryOrder;
import io.paddock.server.process.Launcher;
import io.paddock.server.storage.DirectoryLock;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The dialogue of {@code paddock recover}. Each failure is an {@link IOException} with a text for people. Owned by one thread. */
public final class RecoverCommand implements AutoCloseable {

    private static final Duration ELECTION = Duration.ofSeconds(15);
    private static final Duration PICKUP = Duration.ofSeconds(30);
    private static final Duration RESULT = Duration.ofMinutes(5);
    private static final long POLL_MS = 200;
    private static final String STANDALONE = "this server runs standalone, and has the only copy";

    private final ServerConfig config;
    private final Path directory;
    private final OrderFile file;
    private final InventoryReader reader;
    private final Consumer<String> out;

    /** Asks the operator. */
    public interface Confirmation {

        /** Returns whether the operator accepts the effects that were printed. */
        boolean isGiven() throws IOException;
    }

    /** @param out prints a line */
    public RecoverCommand(ServerConfig config, Consumer<String> out) throws IOException {
        this.config = config;
        this.out = out;
        directory = config.storage().dataDir();
        if (!DurableFiles.isDirectory(directory)) {
            throw new IOException(
                    "the data directory " + directory.toAbsolutePath().normalize()
                            + " does not exist. Name the zoo.cfg of a server on this machine");
        }
        file = new OrderFile(directory);
        reader = new InventoryReader(config);
    }

    /**
     * Prints the copies and the proposal, and changes nothing.
     *
     * @param configArgument the local configuration as a word for the shell; may be empty
     */
    public void propose(String configArgument) throws IOException {
        if (runsStandalone()) {
            out.accept("Nothing needs your decision: " + STANDALONE + ".");
            return;
        }
        Inventory inventory = show();
        if (DurableFiles.exists(file.path())) {
            out.accept("An order " + pending() + ".");
            return;
        }
        Proposal proposal = Proposal.of(inventory);
        proposal.lines().forEach(out);
        for (Proposal.Step step : proposal.steps()) {
            RaftMember server = step.server();
            out.accept("");
            String command = "  " + Launcher.recoverCommand() + " --from " + step.from() + " ";
            if (server.id() == inventory.self()) {
                out.accept("To accept that, run here:");
                out.accept((command + configArgument).stripTrailing());
            } else {
                out.accept("To accept that, run on " + server.host() + ", with the zoo.cfg of server " + server.id()
                        + " as CONFIG:");
                out.accept(command + "CONFIG");
            }
        }
    }

    private boolean runsStandalone() throws IOException {
        return config.ensemble().isStandalone() && DirectoryLock.isHeld(directory);
    }

    private Inventory show() throws IOException {
        Inventory inventory = reader.read();
        InventoryTable.lines(inventory).forEach(out);
        out.accept("");
        return inventory;
    }

    private String pending() {
        return "waits for the start of this server. To withdraw it, delete " + file.path();
    }

    /** Gives the local server the order for the copy of server {@code from}, and waits for the result if it runs. */
    public void order(int from, Confirmation confirmation) throws IOException, InterruptedException {
        if (runsStandalone()) {
            throw new IOException(STANDALONE);
        }
        Path lock = directory.resolve("recovery.lock");
        try (FileChannel channel = FileChannel.open(
                lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            if (channel.tryLock() == null) {
                throw new IOException("another run of this command is in progress in " + directory);
            }
            // Also after Ctrl-C, because the next run may be that of another user.
            lock.toFile().deleteOnExit();
            if (DurableFiles.exists(file.path())) {
                throw new IOException("an earlier order " + pending());
            }
            orderOnce(from, confirmation);
        }
    }

    private void orderOnce(int from, Confirmation confirmation) throws IOException, InterruptedException {
        Decision decision = Decision.of(show(), from);
        RecoveryOrder order = orderOf(decision);
        decision.lines().forEach(out);
        if (!confirmation.isGiven()) {
            throw new IOException("the order was not confirmed, and nothing was changed. Answer yes, or add --yes");
        }
        Inventory inventory = verify(order);
        file.write(order);
        out.accept("");
        if (inventory.own().isRunning()) {
            awaitPickup();
            awaitResult(inventory, order);
        } else {
            out.accept("Start server " + inventory.self() + " now. The order " + pending() + ".");
        }
    }

    private static RecoveryOrder orderOf(Decision decision) throws IOException {
        return decision.order()
                .orElseThrow(() -> new IOException("the order is rejected. " + String.join(" ", decision.lines())));
    }

    /** Servers may have returned while the operator was reading, or may be about to elect a leader. */
    private Inventory verify(RecoveryOrder order) throws IOException, InterruptedException {
        long beginNanos = System.nanoTime();
        while (true) {
            Inventory now = reader.read();
            if (!orderOf(Decision.of(now, order.source())).equals(order)) {
                throw new IOException("the servers have changed meanwhile. Run this command again");
            }
            boolean mayElect = order.source() == now.self() && new Cluster(now, now.own()).mayElectWithLearners();
            if (!mayElect || !pauseWithin(ELECTION, beginNanos)) {
                return now;
            }
        }
    }

    private static boolean pauseWithin(Duration limit, long beginNanos) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(POLL_MS);
        return System.nanoTime() - beginNanos < limit.toNanos();
    }

    private void awaitPickup() throws IOException, InterruptedException {
        long beginNanos = System.nanoTime();
        while (DurableFiles.exists(file.path())) {
            if (!pauseWithin(PICKUP, beginNanos) && Files.deleteIfExists(file.path())) {
                throw new IOException("the server has not read the order, so it is withdrawn. See the server's log");
            }
        }
        out.accept("The server has the order. Waiting for the result; Ctrl-C ends only the wait.");
    }

    private void awaitResult(Inventory before, RecoveryOrder order) throws IOException, InterruptedException {
        ServerCopy own = before.own();
        boolean isSource = order.source() == own.id();
        boolean isMember = isSource
                || new Cluster(before, before.copy(order.source()).orElseThrow())
                        .membership()
                        .includes(own.id());
        List<Integer> ids =
                isSource ? order.members().stream().map(RaftMember::id).toList() : List.of(own.id());
        List<RaftMember> lines =
                ids.stream().map(id -> before.copy(id).orElseThrow().line()).toList();
        long beginNanos = System.nanoTime();
        do {
            List<ServerCopy> copies = reader.askAll(lines);
            Optional<ServerCopy> local =
                    copies.stream().filter(copy -> copy.id() == own.id()).findFirst();
            if (local.isEmpty()) {
                continue;
            }
            long clusterId = local.get().clusterId();
            if (clusterId == own.clusterId() && local.get().isFenced() == own.isFenced()) {
                if (!pauseWithin(PICKUP, beginNanos)) {
                    throw new IOException("the server has ignored the order. Its log has the reason");
                }
            } else if (!isMember) {
                out.accept("Server " + own.id() + " has given up its copy, and is no member yet. " + howToAdd());
                return;
            } else if (copies.stream()
                            .filter(copy -> copy.clusterId() == clusterId
                                    && copy.report().isServing())
                            .count()
                    == ids.size()) {
                out.accept("Recovered: clients can use " + names(ids) + ", with the cluster ID "
                        + ClusterId.text(clusterId) + ".");
                if (isSource
                        && !ids.containsAll(own.report().membership().quorum().voters())) {
                    out.accept("Replace the removed servers by empty ones. " + howToAdd());
                }
                return;
            }
        } while (pauseWithin(RESULT, beginNanos));
        throw new IOException(
                "no result after " + RESULT.toMinutes() + " minutes. The order stays in effect: read the logs of "
                        + names(ids) + ", and follow the progress without --from");
    }

    private String howToAdd() {
        return config.ensemble().reconfigEnabled()
                ? "Add servers with the shell's 'reconfig'."
                : "The leader adds the listed servers once all of them can join.";
    }

    @Override
    public void close() {
        reader.close();
    }
}
