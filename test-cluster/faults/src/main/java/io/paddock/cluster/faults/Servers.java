package io.paddock.cluster.faults;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.Setup.Feature;
import io.paddock.cluster.faults.check.VoteChecker;
import io.paddock.cluster.faults.kernel.LoopDisk;
import io.paddock.cluster.faults.machine.FaultyMachine;
import io.paddock.cluster.faults.network.Endpoint;
import io.paddock.cluster.faults.network.Network;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;

/**
 * The servers under test, connected by a {@link Network}. Several faults may use them at once. A fault reserves the servers
 * whose processes it stops, so that no other fault starts them.
 */
public final class Servers implements AutoCloseable {
    /** The line by which an operator accepts that servers have lost their data. */
    static final String ALLOW_WIPED = "paddock.allowWipedServer=true";

    /** The start of the line that names a separate file for the {@code server.N} lines. */
    static final String DYNAMIC_FILE = "dynamicConfigFile=";

    private static final int DISTANCE_MS = 10;
    private static final Duration LIGHT_PACE = Duration.ofMillis(200);

    private final LocalEnsemble ensemble;
    private final Network network;
    private final Setup setup;
    private final ServerHosts hosts;
    private final List<InetSocketAddress> httpAddresses = new ArrayList<>();
    private final Map<Integer, VoteChecker> votes = new TreeMap<>();
    private final Map<Integer, Long> readBytes = new TreeMap<>();
    private final Map<Integer, FaultyMachine> machines = new TreeMap<>();
    private final Map<Integer, Long> startedNanos = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private final Set<Integer> reserved = new TreeSet<>();

    @GuardedBy("this")
    private final List<Violation> problems = new ArrayList<>();

    private Servers(LocalEnsemble ensemble, Network network, Setup setup, ServerHosts hosts) {
        this.hosts = hosts;
        this.ensemble = ensemble;
        this.network = network;
        this.setup = setup;
    }

    /** Starts an ensemble and waits until all servers serve clients. An empty build is the current one. */
    static Servers start(SoakOptions options, Setup setup, Optional<ReleasedBuild> build)
            throws IOException, InterruptedException, KeeperException {
        return start(options, setup, build, settings(options, setup));
    }

    /** Does the same for any product and settings. Adds the settings that the clients and the faults need. */
    static Servers start(SoakOptions options, Setup setup, Optional<ReleasedBuild> build, EnsembleSettings given)
            throws IOException, InterruptedException, KeeperException {
        // Compiling early saves time only if the servers are busy from the start.
        EnsembleSettings compiling = options.pace().beat().compareTo(LIGHT_PACE) < 0
                ? given.withJvmArgument("-XX:CompileThresholdScaling=1")
                : given;
        EnsembleSettings settings = compiling
                .withConfig("maxSessionTimeout", Integer.toString(options.sessionTimeoutMs()))
                .withConfig("reconfigEnabled", "true")
                .withConfig("standaloneEnabled", "false")
                .withConfig("DigestAuthenticationProvider.superDigest", MemberChanges.SUPER_DIGEST);
        ServerHosts hosts = new ServerHosts(options);
        LocalEnsemble ensemble = LocalEnsemble.prepare(settings, hosts);
        List<Endpoint> endpoints = endpointsOf(ensemble);
        List<String> tls = setup.has(Feature.TLS) ? PeerKeys.create(ensemble.folder(), endpoints) : List.of();
        for (ServerProcess server : ensemble.servers()) {
            Files.write(server.config(), tls, StandardOpenOption.APPEND);
        }
        Servers servers = new Servers(ensemble, new Network(endpoints, ensemble.folder()), setup, hosts);
        if (!servers.isPaddock()) {
            // A new leader opens its port late. If a follower gave up, the leader would wait for initLimit ticks.
            servers.network.retryRefusedFor(Duration.ofSeconds(1));
        }
        if (options.task() == SoakOptions.Task.STALL) {
            servers.network.useSmallBuffers();
        }
        if (setup.has(Feature.DISTANT)) {
            servers.network.addDelay(Network.between(servers.ids(), servers.ids()), DISTANCE_MS);
        }
        try {
            // The sessions' cases simulate fsync, so that no other program's use of the disk looks like a fault.
            boolean isSessions = options.task() == SoakOptions.Task.SESSIONS;
            if (isSessions || options.faults().stream().anyMatch(FaultKind::needsFaultyMachine)) {
                servers.useFaultyMachines(
                        isSessions || options.faults().stream().anyMatch(FaultKind::isPowerCut));
            }
            for (ServerProcess server : ensemble.servers()) {
                if (settings.config().containsKey("paddock.httpApi")) {
                    servers.serveHttp(server);
                }
                servers.votes.put(server.id(), new VoteChecker(server.id(), server.log(), server.dataFolder()));
                server.install(
                        server.id() <= options.stalls().oldServers()
                                ? Optional.of(ReleasedBuild.of(ReleasedBuild.PREVIOUS))
                                : build);
            }
            servers.bootstrapAndGrow();
            return servers;
        } catch (IOException | InterruptedException | KeeperException | RuntimeException e) {
            servers.keepFiles();
            servers.close();
            throw e;
        }
    }

    static List<Endpoint> endpointsOf(LocalEnsemble ensemble) {
        List<Endpoint> endpoints = new ArrayList<>();
        for (ServerProcess server : ensemble.servers()) {
            endpoints.add(new Endpoint(
                    server.id(),
                    server.address().getAddress(),
                    ensemble.peerPorts(server.id()),
                    server.address().getPort()));
        }
        return endpoints;
    }

    /** Each server starts with the lines up to its own, or those of the founders. In the end, all files list all servers. */
    private void bootstrapAndGrow() throws IOException, InterruptedException, KeeperException {
        List<Integer> founders = setup.founders() < voters() ? ids().subList(0, setup.founders()) : ids();
        for (int id : founders) {
            list(id, founders, List.of());
            start(id, List.of());
        }
        ensemble.awaitServing();
        List<Integer> further = ids().subList(founders.size(), ids().size());
        for (int id : further) {
            list(id, ids().subList(0, id), List.of());
            start(id, List.of());
        }
        for (int id : further) {
            new MemberChanges(server(1).connectString()).add(line(id, id <= voters() ? "participant" : "observer"));
        }
        if (!further.isEmpty()) {
            ensemble.awaitServing();
            for (int id : ids()) {
                list(id, ids(), List.of());
            }
        }
    }

    /** Returns the settings of the servers of {@code bin/soak}. */
    static EnsembleSettings settings(SoakOptions options, Setup setup) throws IOException {
        EnsembleSettings quick = EnsembleSettings.of(ServerKind.PADDOCK, setup.voters());
        EnsembleSettings chosen = switch (options.jvm()) {
            case SHIPPED -> ShippedJvmOptions.applyTo(quick, options.home());
            case QUICK_START -> quick;
        };
        EnsembleSettings settings = chosen.withObservers(setup.observers())
                .withTickTimeMs(Math.toIntExact(options.stalls().limits().tick().toMillis()))
                .withConfig("enforceQuota", "true")
                // The faults include requests of operators, and some clients protect their znodes.
                .withConfig("paddock.operators", "ip:0.0.0.0/0")
                .withConfig("paddock.linearizableReads", Boolean.toString(setup.has(Feature.LINEARIZABLE)))
                .withConfig("paddock.httpApi", "true")
                // A full disk must hit the server. The clients expect no rejection for lack of space.
                .withConfig("paddock.diskReserveBytes", "0");
        // Under saturation, a follower that is a few large writes behind would then need one snapshot after the other.
        if (options.task() != SoakOptions.Task.SATURATE) {
            // So small that snapshots and purges of the log happen all the time.
            settings =
                    settings.withConfig("paddock.snapshotLogBytes", "1m").withConfig("paddock.logEntriesKept", "200");
        }
        return setup.has(Feature.SMALL_MEMORY)
                ? settings.withJvmArgument("-Xmx64m").withConfig("paddock.cacheBytesMax", "1m")
                : settings;
    }

    private void serveHttp(ServerProcess server) throws IOException {
        int port = FreePorts.next();
        InetAddress address = server.address().getAddress();
        Files.write(
                server.config(),
                List.of("admin.serverAddress=" + address.getHostAddress(), "admin.serverPort=" + port),
                StandardOpenOption.APPEND);
        httpAddresses.add(new InetSocketAddress(address, port));
    }

    private void useFaultyMachines(boolean simulatesFsync) throws IOException {
        Path library = FaultyMachine.compile(folder());
        for (ServerProcess server : all()) {
            FaultyMachine machine = new FaultyMachine(
                    library, server.dataFolder(), folder().resolve("machine-" + server.id()), hosts.disk(server.id()));
            machine.flush();
            server.useEnvironment(simulatesFsync ? machine.environment() : machine.environmentWithoutPowerCuts());
            machines.put(server.id(), machine);
        }
    }

    /** Lists these servers in the zoo.cfg of server {@code id}, with further {@code server.N} lines or {@link #ALLOW_WIPED}. */
    void list(int id, Collection<Integer> listed, List<String> further) throws IOException {
        Stream<String> lines = listed.stream().map(each -> peerLine(each) + (each > voters() ? ":observer" : ""));
        replaceLines(server(id), Stream.concat(lines, further.stream()).toList());
    }

    /** Replaces the {@code server.N} lines, {@link #DYNAMIC_FILE} and {@link #ALLOW_WIPED} in a zoo.cfg. */
    static void replaceLines(ServerProcess server, List<String> replacement) throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(server.config()));
        lines.removeIf(line -> line.startsWith("server.") || line.startsWith(DYNAMIC_FILE) || line.equals(ALLOW_WIPED));
        lines.addAll(replacement);
        Files.write(server.config(), lines);
    }

    /** Returns whether the servers run Paddock. */
    public boolean isPaddock() {
        return ensemble.settings().kind() == ServerKind.PADDOCK;
    }

    boolean hasLinearizableReads() {
        return setup.has(Feature.LINEARIZABLE);
    }

    /** Returns the server with this id. */
    public ServerProcess server(int id) {
        return ensemble.server(id);
    }

    /** Returns all servers. */
    public List<ServerProcess> all() {
        return ensemble.servers();
    }

    /** Returns the ids of all servers. */
    public List<Integer> ids() {
        return all().stream().map(ServerProcess::id).toList();
    }

    /** Returns the number of voters, which have the lowest ids. */
    int voters() {
        return setup.voters();
    }

    /** Returns the addresses of the HTTP API. */
    List<InetSocketAddress> httpAddresses() {
        return List.copyOf(httpAddresses);
    }

    /** Returns the connections between the servers. */
    public Network network() {
        return network;
    }

    String connectString() {
        return ensemble.connectString();
    }

    /** Returns the directory with the files of all servers. */
    public Path folder() {
        return ensemble.folder();
    }

    /** Returns the line of a server in zoo.cfg, with this role, as a change of the members needs it. */
    public String line(int id, String role) {
        return peerLine(id) + ":" + role + ";" + server(id).connectString();
    }

    private String peerLine(int id) {
        List<Integer> ports = ensemble.peerPorts(id);
        return "server." + id + "=zk" + id + ":" + ports.get(0) + ":" + ports.get(1);
    }

    /** Returns the server that leads. Does not ask servers that a fault has reserved. */
    Optional<ServerProcess> leader() {
        List<Integer> free = free();
        return all().stream()
                .filter(server -> free.contains(server.id()))
                .filter(server -> server.words().role().filter("leader"::equals).isPresent())
                .findFirst();
    }

    private synchronized List<Integer> free() {
        List<Integer> free = new ArrayList<>(ids());
        free.removeAll(reserved);
        return free;
    }

    /** Returns all ids in random order. An even choice puts the leader first. */
    List<Integer> order(int choice) {
        List<Integer> order = new ArrayList<>(ids());
        Collections.shuffle(order, new Random(choice));
        if (choice % 2 == 0) {
            leader().ifPresent(leader -> {
                order.remove(/* element */ (Integer) leader.id());
                order.add(0, leader.id());
            });
        }
        return order;
    }

    /** Reserves up to {@code count} servers that no other fault has reserved. Release them afterwards. */
    List<Integer> reserve(int count, int choice) {
        List<Integer> order = order(choice);
        synchronized (this) {
            order.removeAll(reserved);
            List<Integer> taken = List.copyOf(order.subList(0, Math.min(count, order.size())));
            reserved.addAll(taken);
            return taken;
        }
    }

    /** Reserves this server as soon as no fault has reserved it. */
    void reserve(int id, Deadline deadline) throws InterruptedException {
        deadline.await("the faults of server " + id + " end", () -> tryReserve(id));
    }

    private synchronized boolean tryReserve(int id) {
        return reserved.add(id);
    }

    synchronized void release(List<Integer> ids) {
        ids.forEach(reserved::remove);
    }

    /** Starts a server that is down, with additional arguments for its JVM. */
    public void start(int id, List<String> jvmArguments) throws IOException {
        List<String> arguments = new ArrayList<>(jvmArguments);
        arguments.add(network.jvmArgument(id));
        arguments.addAll(hosts.jvmArguments(id));
        synchronized (this) {
            startedNanos.put(id, System.nanoTime());
            ensemble.server(id).startWith(arguments);
            network.join(id);
        }
        long pid = ensemble.server(id).pid();
        // It waits for this object's lock, and Java's common pool, which reports every exit, may have only one thread.
        CompletableFuture<Void> _ =
                ensemble.server(id).onExit().thenRunAsync(() -> refuseConnections(id, pid), Thread::startVirtualThread);
    }

    /** Returns the {@link System#nanoTime} of a server's last {@link #start(int, List) start}. */
    public long startedNanos(int id) {
        return Objects.requireNonNull(startedNanos.get(id));
    }

    /** The machine of a process that has ended refuses connections, unless the next process has started. */
    private synchronized void refuseConnections(int id, long pid) {
        try {
            if (ensemble.server(id).pid() == pid) {
                network.leave(id);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Kills a server with SIGKILL. */
    public void kill(int id) throws IOException, InterruptedException {
        checkRunning(id);
        ensemble.server(id).kill9();
    }

    /** Returns the machine of a server. Only if the options contain a fault that needs it. */
    public FaultyMachine machine(int id) {
        return machines.get(id);
    }

    ServerHosts hosts() {
        return hosts;
    }

    /** Returns the disk of a server, which must have its own. */
    public LoopDisk disk(int id) {
        return hosts.disk(id).orElseThrow();
    }

    /** Deletes the data of a server that is down. */
    public void wipe(int id) throws IOException {
        ensemble.server(id).wipe();
        diskReplaced(id);
    }

    /** Replaces the data of a server that is down by a copy, which it deletes. */
    void putBack(int id, Path copy) throws IOException {
        ensemble.server(id).putBack(copy);
        diskReplaced(id);
    }

    /** Called when a server is down and its files were changed from outside. */
    void diskReplaced(int id) throws IOException {
        votes.get(id).forget();
        if (machines.containsKey(id)) {
            machines.get(id).flush();
        }
    }

    /** Stops a server as an operator does. */
    void stop(int id) throws IOException, InterruptedException {
        checkRunning(id);
        // A process that has not started yet just ends.
        boolean isServing = ensemble.server(id).words().role().isPresent();
        int status = ensemble.server(id).stop();
        // ZooKeeper exits with the status of the signal.
        if (isServing && status != 0 && isPaddock()) {
            add("servers", "server " + id + " exited with status " + status + " when it was asked to stop");
        }
    }

    /** Records a problem if a server that is down does not have its last vote on disk. */
    void checkVote(int id) throws IOException {
        if (isPaddock()) {
            votes.get(id).check().ifPresent(text -> add("votes", text));
        }
    }

    /** Counts the messages of new leaders so far. After a restore, zxids do not show the terms. A kill may discard the last message, so this is only a statistic. */
    int wonElections() throws IOException {
        long count = 0;
        for (ServerProcess server : all()) {
            try (Stream<String> lines = Files.lines(server.log(), StandardCharsets.ISO_8859_1)) {
                count += lines.filter(line -> line.contains("CANDIDATE to LEADER at term"))
                        .count();
            }
        }
        return Math.toIntExact(count);
    }

    /** Returns what each server has logged since the previous call. Only for the thread of the rounds. */
    Map<Integer, String> newMessages() throws IOException {
        Map<Integer, String> messages = new TreeMap<>();
        for (ServerProcess server : all()) {
            long offset = readBytes.getOrDefault(server.id(), 0L);
            try (InputStream in = Files.newInputStream(server.log())) {
                in.skipNBytes(offset);
                String text = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
                String lines = text.substring(0, text.lastIndexOf('\n') + 1);
                readBytes.put(server.id(), offset + lines.length());
                messages.put(server.id(), lines);
            }
        }
        return messages;
    }

    /** Records a problem if the server has ended without a fault. */
    void checkRunning(int id) {
        if (!ensemble.server(id).isAlive()) {
            add(
                    "servers",
                    "server " + id + " stopped without a fault that explains it, see "
                            + ensemble.server(id).log());
        }
    }

    /** Records a violation. */
    synchronized void add(String check, String problem) {
        problems.add(new Violation(check, problem));
    }

    /** Returns a violation for each server that ended without a reason or forgot its vote. */
    synchronized List<Violation> problems() {
        return List.copyOf(problems);
    }

    /** Keeps the logs and data of all servers after {@link #close}. */
    public void keepFiles() {
        ensemble.keepFiles();
    }

    @Override
    public void close() throws IOException {
        hosts.thaw();
        ensemble.close();
        network.close();
        hosts.close();
    }
}
