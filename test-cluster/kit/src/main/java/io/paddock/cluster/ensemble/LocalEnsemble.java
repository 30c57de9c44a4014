package io.paddock.cluster.ensemble;

import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * An ensemble of servers of one kind on this machine, in a temporary folder. Closing the ensemble deletes the folder
 * unless {@link #keepFiles} was called.
 *
 * <p>Closing also kills every server process by its id. If the ensemble is still open when this JVM exits, a shutdown
 * hook does the same. Owned by one thread.
 */
public final class LocalEnsemble implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    private final EnsembleSettings settings;
    private final Path folder;
    private final List<ServerProcess> servers;
    private final List<ServerProcess> twins = new CopyOnWriteArrayList<>();
    private final List<Ports> ports;
    private final Host.Source hosts;
    private final Thread atExit;
    private volatile boolean isKept;
    private volatile boolean isExiting;

    private LocalEnsemble(EnsembleSettings settings, Path folder, List<Ports> ports, Host.Source hosts) {
        this.settings = settings;
        this.hosts = hosts;
        this.folder = folder;
        this.ports = ports;
        this.servers = new CopyOnWriteArrayList<>();
        this.atExit = new Thread(this::clearAwayAtExit, "ensemble-at-exit");
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** Creates the folders and configuration files of an ensemble without starting a server. */
    public static LocalEnsemble prepare(EnsembleSettings settings) throws IOException {
        return prepare(settings, Host::local);
    }

    /** Does the same for servers on other hosts. The caller must put their addresses into the {@code server.N} lines. */
    public static LocalEnsemble prepare(EnsembleSettings settings, Host.Source hosts) throws IOException {
        Path folder = Files.createTempDirectory("paddock-ensemble-");
        List<Ports> ports = new ArrayList<>();
        for (int id = 1; id <= settings.size(); id++) {
            boolean isObserver = id > settings.size() - settings.observers();
            ports.add(new Ports(isObserver, FreePorts.next(), FreePorts.next(), FreePorts.next()));
        }
        try {
            LocalEnsemble ensemble = new LocalEnsemble(settings, folder, ports, hosts);
            for (int id = 1; id <= settings.size(); id++) {
                ensemble.layOut(id);
            }
            return ensemble;
        } catch (IOException | IllegalStateException exiting) {
            ServerFiles.deleteTree(folder);
            throw exiting;
        }
    }

    private ServerProcess layOut(int id) throws IOException {
        ServerProcess server = layOut(id, Files.createDirectory(folder.resolve("server-" + id)));
        servers.add(server);
        return server;
    }

    private ServerProcess layOut(int id, Path home) throws IOException {
        ServerFiles files = new ServerFiles(home, hosts.of(id, home));
        files.write(id, configLines(files, id));
        return new ServerProcess(id, settings, ports.get(id - 1).client(), files);
    }

    /**
     * Prepares one more server, with the next id, without starting it. Its zoo.cfg lists all servers including itself;
     * the files of the other servers do not list it.
     */
    public ServerProcess prepareFurther(boolean isObserver) throws IOException {
        ports.add(new Ports(isObserver, FreePorts.next(), FreePorts.next(), FreePorts.next()));
        return layOut(ports.size());
    }

    /**
     * Prepares an empty server that replaces one that is down, with the same id and other ports, without starting it.
     */
    public ServerProcess prepareElsewhere(int id) throws IOException {
        if (server(id).isAlive()) {
            throw new IllegalStateException("expected server " + id + " to be down before another takes its place");
        }
        ports.set(
                id - 1,
                new Ports(ports.get(id - 1).isObserver(), FreePorts.next(), FreePorts.next(), FreePorts.next()));
        ServerProcess server = layOut(id, Files.createTempDirectory(folder, "server-" + id + "-"));
        servers.set(id - 1, server);
        return server;
    }

    /**
     * Prepares a server of another product on the zoo.cfg, data folder and ports of this one, without starting it. It is
     * not one of {@link #servers}, but closing the ensemble kills it too.
     */
    public ServerProcess prepareTwin(int id, ServerKind kind) {
        ServerProcess twin = server(id).twin(kind);
        twins.add(twin);
        return twin;
    }

    /** Returns the {@code server.N=...} line of a server with its client address, as a reconfig expects it. */
    public String line(int id, String role) {
        Ports of = ports.get(id - 1);
        return "server." + id + "=127.0.0.1:" + of.peer() + ":" + of.election() + ":" + role + ";127.0.0.1:"
                + of.client();
    }

    /** Returns the two ports on which a server accepts connections from the others. */
    public List<Integer> peerPorts(int id) {
        Ports of = ports.get(id - 1);
        return List.of(of.peer(), of.election());
    }

    /**
     * Starts all servers and waits until each serves clients.
     *
     * @throws IllegalStateException when a server exits instead; its files are kept and their folder is logged
     */
    public static LocalEnsemble start(EnsembleSettings settings) throws IOException, InterruptedException {
        return start(settings, Optional.empty());
    }

    /** Does the same with the classes of another build, if there is one. */
    public static LocalEnsemble start(EnsembleSettings settings, Optional<ReleasedBuild> build)
            throws IOException, InterruptedException {
        LocalEnsemble ensemble = prepare(settings);
        try {
            for (ServerProcess server : ensemble.servers) {
                server.install(build);
                server.start();
            }
            ensemble.awaitServing();
            return ensemble;
        } catch (IOException | InterruptedException | RuntimeException e) {
            ensemble.keepFiles();
            ensemble.close();
            throw e;
        }
    }

    private List<String> configLines(ServerFiles files, int id) {
        Map<String, String> lines = new TreeMap<>();
        lines.put("tickTime", Integer.toString(settings.tickTimeMs()));
        lines.put("initLimit", "10");
        lines.put("syncLimit", "5");
        lines.put("dataDir", files.data().toString());
        lines.put("clientPort", Integer.toString(ports.get(id - 1).client()));
        lines.put("clientPortAddress", files.host().address().getHostAddress());
        lines.put("maxClientCnxns", "0");
        lines.put("4lw.commands.whitelist", "*");
        if (settings.kind() == ServerKind.ZOOKEEPER) {
            lines.put("admin.enableServer", "false");
        }
        if (ports.size() > 1) {
            for (int peer = 1; peer <= ports.size(); peer++) {
                Ports of = ports.get(peer - 1);
                lines.put(
                        "server." + peer,
                        "127.0.0.1:" + of.peer() + ":" + of.election() + (of.isObserver() ? ":observer" : ""));
            }
        }
        lines.putAll(settings.config());
        return lines.entrySet().stream()
                .map(line -> line.getKey() + "=" + line.getValue())
                .toList();
    }

    /** Returns the settings of this ensemble. */
    public EnsembleSettings settings() {
        return settings;
    }

    /** Returns all servers, ordered by id. */
    public List<ServerProcess> servers() {
        return servers;
    }

    /** Returns the server with this id; ids start at 1. */
    public ServerProcess server(int id) {
        return servers.get(id - 1);
    }

    /** Returns the client addresses of all servers, as a connect string. */
    public String connectString() {
        return servers.stream().map(ServerProcess::connectString).collect(Collectors.joining(","));
    }

    /** Returns the folder that contains the files of all servers. */
    public Path folder() {
        return folder;
    }

    /** Waits until every running server serves clients. */
    public void awaitServing() throws IOException, InterruptedException {
        Deadline deadline = Deadline.in(START_TIMEOUT);
        for (ServerProcess server : servers) {
            if (server.isAlive()) {
                server.awaitServing(deadline);
            }
        }
    }

    /**
     * Waits until exactly one of the servers that answer reports that it is the leader or standalone, and returns it.
     * The caller must make sure that no paused server still considers itself the leader.
     */
    public ServerProcess awaitLeader(Duration timeout) throws InterruptedException {
        List<ServerProcess> found = new ArrayList<>();
        Deadline.in(timeout).await("one server of " + connectString() + " leads, files in " + folder, () -> {
            found.clear();
            servers.stream().filter(LocalEnsemble::isLeading).forEach(found::add);
            return found.size() == 1;
        });
        return found.get(0);
    }

    /**
     * Waits until {@code /zookeeper/config} lists the members on every server. A new ensemble of Paddock serves clients
     * before its leader writes that znode. Needs several servers, all of them running.
     */
    public void awaitConfiguration() throws InterruptedException {
        if (settings.kind() == ServerKind.PADDOCK) {
            Deadline.in(START_TIMEOUT)
                    .await(
                            "the members are written, files in " + folder,
                            () -> servers.stream().allMatch(LocalEnsemble::hasConfiguration));
        }
    }

    private static boolean hasConfiguration(ServerProcess server) {
        try {
            return server.words()
                    .answer("conf")
                    .lines()
                    .anyMatch(line -> line.startsWith("version=") && !line.equals("version=0"));
        } catch (IOException silent) {
            return false;
        }
    }

    /** Waits until a server reports this role, such as {@code follower}, and returns the first one that does. */
    public ServerProcess awaitRole(String role, Duration timeout) throws InterruptedException {
        List<ServerProcess> found = new ArrayList<>();
        Deadline.in(timeout).await("a server of " + connectString() + " is " + role + ", files in " + folder, () -> {
            servers.stream()
                    .filter(server -> server.words().role().equals(Optional.of(role)))
                    .findFirst()
                    .ifPresent(found::add);
            return !found.isEmpty();
        });
        return found.get(0);
    }

    private static boolean isLeading(ServerProcess server) {
        Optional<String> role = server.isAlive() ? server.words().role() : Optional.empty();
        return role.filter(name -> name.equals("leader") || name.equals("standalone"))
                .isPresent();
    }

    /**
     * Keeps the servers' files when the ensemble is closed, so that a failure can be investigated. Has no effect once
     * this JVM is exiting: a test that fails then fails because its servers are gone.
     */
    public void keepFiles() {
        if (!isExiting) {
            isKept = true;
        }
    }

    /**
     * Kills all running servers, waits until they are gone and deletes their files. If the files are kept, it logs
     * their folder instead. Does nothing while this JVM exits, because the shutdown hook does the same.
     */
    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException exiting) {
            return;
        }
        clearAway();
    }

    private void clearAwayAtExit() {
        isExiting = true;
        clearAway();
    }

    private void clearAway() {
        servers.forEach(ServerProcess::discard);
        twins.forEach(ServerProcess::discard);
        servers.forEach(ServerProcess::joinExit);
        twins.forEach(ServerProcess::joinExit);
        if (isKept) {
            System.getLogger(LocalEnsemble.class.getName())
                    .log(System.Logger.Level.WARNING, "logs and data of {0} kept in {1}", settings.kind(), folder);
        } else {
            try {
                ServerFiles.deleteTree(folder);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private record Ports(boolean isObserver, int client, int peer, int election) {}
}
