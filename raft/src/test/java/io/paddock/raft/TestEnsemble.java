package io.paddock.raft;

import io.paddock.cluster.ensemble.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Real Raft nodes in one process, on free ports. They copy checkpoints directly from each other's directories. */
public final class TestEnsemble implements AutoCloseable {

    /** Limits with which snapshots and purges start early. */
    public static final LogLimits SMALL = new LogLimits(1 << 20, 64 * 1024, 1_000_000, 16 * 1024, 1_000_000, 32 * 1024);

    private volatile IntFunction<CheckpointSource> sources = id -> this::copy;
    private final RaftTimeouts timeouts;
    static final RaftTimeouts QUICK = new RaftTimeouts(1_000, 2_000, 100, 400);
    private static final RaftTimeouts STEADY = new RaftTimeouts(10_000, 15_000, 50, 400);

    private final Path directory;
    private final LogLimits limits;
    private final List<TestNode> nodes = new ArrayList<>();
    private final List<RaftMember> members;

    /** Creates an ensemble in which the voters have the lower ids. */
    public TestEnsemble(Path directory, int voters, int observers, LogLimits limits) {
        this(directory, voters, observers, limits, QUICK);
    }

    TestEnsemble(Path directory, int voters, int observers, LogLimits limits, RaftTimeouts timeouts) {
        this(directory, limits, timeouts, newMembers(voters, observers));
        members.forEach(m -> nodes.add(node(m.id(), members)));
    }

    private TestEnsemble(Path directory, LogLimits limits, RaftTimeouts timeouts, List<RaftMember> members) {
        this.timeouts = timeouts;
        this.directory = directory;
        this.limits = limits;
        this.members = members;
    }

    /** Creates three voters that keep their leader also if this process or its disk stalls for some seconds. */
    public static TestEnsemble steady(Path directory, LogLimits limits) {
        return new TestEnsemble(directory, 3, 0, limits, STEADY);
    }

    private static List<RaftMember> newMembers(int voters, int observers) {
        List<RaftMember> lines = new ArrayList<>();
        for (int id = 1; id <= voters + observers; id++) {
            lines.add(member(id, id > voters));
        }
        return List.copyOf(lines);
    }

    /** Creates an ensemble of voters, each with its own addresses of the others. */
    static TestEnsemble withBooks(
            Path directory,
            int voters,
            RaftTimeouts timeouts,
            BiFunction<Integer, List<RaftMember>, List<RaftMember>> books) {
        TestEnsemble ensemble = new TestEnsemble(directory, LogLimits.USUAL, timeouts, newMembers(voters, 0));
        ensemble.members.forEach(
                m -> ensemble.nodes.add(ensemble.node(m.id(), books.apply(m.id(), ensemble.members), false)));
        return ensemble;
    }

    static RaftMember member(int id, boolean isObserver) {
        return new RaftMember(
                id, "127.0.0.1", FreePorts.next(), FreePorts.next(), isObserver, "127.0.0.1:" + (2180 + id));
    }

    /** Gives the stopped servers new addresses in their settings and disables reconfiguration. */
    TestEnsemble moved() {
        nodes.clear();
        List<RaftMember> lines = members.stream()
                .map(member -> member(member.id(), member.observer()))
                .toList();
        lines.forEach(line -> nodes.add(node(line.id(), lines, false)));
        return this;
    }

    private TestNode node(int id, List<RaftMember> lines) {
        return node(id, lines, true);
    }

    private TestNode node(int id, List<RaftMember> lines, boolean isReconfigurable) {
        PeerLocator locator = server -> lines.stream()
                .filter(line -> !isReconfigurable && line.id() == server)
                .map(line -> line.host() + ":" + line.raftPort())
                .findFirst();
        Path own = directory.resolve("server" + id);
        RaftSettings settings = new RaftSettings(
                id,
                "test",
                lines,
                isReconfigurable,
                own.resolve("log"),
                "127.0.0.1",
                timeouts,
                limits,
                Optional.empty());
        return new TestNode(
                settings.with(locator),
                own,
                (server, target) -> sources.apply(id).fetch(server, target));
    }

    private CompletionStage<Optional<LogPosition>> copy(int server, Path target) {
        Optional<SnapshotFiles.Pin> pin = node(server).snapshots().pinNewest();
        if (pin.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        try (SnapshotFiles.Pin kept = pin.get();
                Stream<Path> files = Files.walk(kept.checkpoint().directory())) {
            for (Path file : files.toList()) {
                Files.copy(
                        file,
                        target.resolve(
                                kept.checkpoint().directory().relativize(file).toString()));
            }
            return CompletableFuture.completedFuture(
                    Optional.of(kept.checkpoint().position()));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Uses these sources of checkpoints from now on. */
    public void useSources(IntFunction<CheckpointSource> wanted) {
        sources = wanted;
    }

    /** Starts all servers. */
    public TestEnsemble start() throws IOException {
        for (TestNode node : nodes) {
            node.start(StartMode.FOUNDING);
        }
        return this;
    }

    /** Starts a new server that waits to be added to the members. */
    TestNode startJoining(RaftMember member) throws IOException {
        List<RaftMember> lines = new ArrayList<>(members);
        lines.add(member);
        TestNode node = node(member.id(), lines);
        nodes.add(node);
        node.start(StartMode.JOINING);
        return node;
    }

    /** Returns the server with this id. */
    public TestNode node(int id) {
        return nodes.stream().filter(n -> n.id() == id).findFirst().orElseThrow();
    }

    /** The running servers. */
    public List<TestNode> running() {
        return nodes.stream().filter(TestNode::isRunning).toList();
    }

    List<RaftMember> members() {
        return members;
    }

    /** Waits for a leader that is ready and that all running servers know. */
    public TestNode leader() {
        return awaitLeader(
                "a leader that all know",
                () -> running().stream().map(n -> n.raft().leader()).distinct().count() == 1);
    }

    /** Waits for a leader that is ready, even if other servers do not know it. */
    TestNode leading() {
        return awaitLeader("a leader", () -> true);
    }

    private TestNode awaitLeader(String what, BooleanSupplier condition) {
        AtomicReference<Optional<TestNode>> found = new AtomicReference<>(Optional.empty());
        Wait.until(what, () -> {
            found.set(running().stream().filter(n -> n.raft().isLeaderReady()).findFirst());
            return found.get().isPresent() && condition.getAsBoolean();
        });
        return found.get().orElseThrow();
    }

    /** Returns a server that does not lead. */
    public TestNode follower() {
        TestNode leader = leader();
        return running().stream().filter(n -> n != leader).findFirst().orElseThrow();
    }

    /** Waits until all running servers have exactly these entries. */
    public void awaitEverywhere(List<String> entries) {
        for (TestNode node : running()) {
            Wait.until(
                    () -> "server " + node.id() + " to have " + entries.size() + " entries, it has "
                            + node.state().entries().size() + "; halts " + node.halts(),
                    () -> node.state().entries().equals(entries));
        }
    }

    @Override
    public void close() throws IOException {
        for (TestNode node : nodes) {
            node.close();
        }
    }
}
