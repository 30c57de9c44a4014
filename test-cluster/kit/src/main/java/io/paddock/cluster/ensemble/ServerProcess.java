package io.paddock.cluster.ensemble;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.cluster.admin.FourLetterClient;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * One server of an ensemble. Its folder and ports outlive the processes that run in it.
 *
 * <p>Owned by one thread at a time. The JVM's shutdown thread may close the ensemble too, but it only kills the
 * process.
 */
public final class ServerProcess {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(30);
    private static final AtomicLong STARTS = new AtomicLong();

    private final int id;
    private final EnsembleSettings settings;
    private final int clientPort;
    private final ServerFiles files;
    private volatile Optional<Process> process = Optional.empty();
    private volatile Optional<ReleasedBuild> release = Optional.empty();
    private volatile Map<String, String> environment = Map.of();
    private final Object startLock = new Object();

    @GuardedBy("startLock")
    private boolean isDiscarded;

    ServerProcess(int id, EnsembleSettings settings, int clientPort, ServerFiles files) {
        this.id = id;
        this.settings = settings;
        this.clientPort = clientPort;
        this.files = files;
    }

    /** Returns how many server processes this JVM has started for tests. */
    public static long starts() {
        return STARTS.get();
    }

    /** Returns a server of another product with the same zoo.cfg, data folder and ports, and a log of its own. */
    ServerProcess twin(ServerKind kind) {
        EnsembleSettings other = new EnsembleSettings(
                kind,
                settings.size(),
                settings.observers(),
                settings.tickTimeMs(),
                settings.config(),
                settings.jvmArguments(),
                settings.isEmbedded());
        return new ServerProcess(
                id, other, clientPort, files.withLog(kind.name().toLowerCase(Locale.ROOT) + ".log"));
    }

    /** Returns the server's id in the ensemble, from 1. */
    public int id() {
        return id;
    }

    /** Returns the address for clients. */
    public InetSocketAddress address() {
        return new InetSocketAddress(files.host().address(), clientPort);
    }

    /** Returns {@code host:port}, as in a client's connect string. */
    public String connectString() {
        return files.host().address().getHostAddress() + ":" + clientPort;
    }

    /** Returns a client for the server's four-letter commands. */
    public FourLetterClient words() {
        return new FourLetterClient(address(), ASK_TIMEOUT);
    }

    /** Returns the values of {@code mntr}. Waits until the server serves, because it reports none during an election. */
    public Map<String, String> metrics() throws IOException, InterruptedException {
        Deadline deadline = Deadline.in(ASK_TIMEOUT);
        Map<String, String> values = words().monitor();
        while (values.isEmpty()) {
            awaitServing(deadline);
            values = words().monitor();
        }
        return values;
    }

    /** Returns the data folder. */
    public Path dataFolder() {
        return files.data();
    }

    /** Returns the path of zoo.cfg, which a test may change between two starts. */
    public Path config() {
        return files.config();
    }

    /** Returns the log file. Every process of this server appends its output to it. */
    public Path log() {
        return files.log();
    }

    /** Returns the last lines of the log. */
    public String logTail() throws IOException {
        return files.logTail();
    }

    /** Returns whether a process of this server exists, even if it is paused. */
    public boolean isAlive() {
        return process.filter(Process::isAlive).isPresent();
    }

    /** Returns the id of the process that was started last. */
    public long pid() {
        return running().pid();
    }

    /** Selects the release for the next starts; empty selects the current build. */
    public void install(Optional<ReleasedBuild> newRelease) {
        release = newRelease;
    }

    /** Returns the release that {@link #install} has selected. */
    public Optional<ReleasedBuild> release() {
        return release;
    }

    /** Sets additional environment variables for the next starts. */
    public void useEnvironment(Map<String, String> variables) {
        environment = Map.copyOf(variables);
    }

    /** Starts a process on the existing data, without waiting until it serves clients. The server must be down. */
    public void start() throws IOException {
        startWith(List.of());
    }

    /** Does the same as {@link #start}, with additional arguments for the JVM of this process only. */
    public void startWith(List<String> jvmArguments) throws IOException {
        if (isEmbedded()) {
            startEmbedded(jvmArguments);
        } else {
            startAsProcess(jvmArguments);
        }
    }

    /** Does the same as {@link #startWith}, in a process even if the ensemble is embedded. */
    void startAsProcess(List<String> jvmArguments) throws IOException {
        List<String> arguments = new ArrayList<>(quickStartOptions());
        if (settings.kind() == ServerKind.PADDOCK && release.isEmpty()) {
            arguments.addAll(CoverageAgent.options(files.folder()));
        }
        arguments.addAll(jvmArguments);
        startProcess(arguments, environment);
        STARTS.incrementAndGet();
    }

    private boolean isEmbedded() {
        return settings.isEmbedded() && settings.kind() == ServerKind.PADDOCK && release.isEmpty();
    }

    private void startEmbedded(List<String> jvmArguments) throws IOException {
        if (!environment.isEmpty()) {
            throw new IllegalStateException("expected no environment for embedded server " + id);
        }
        List<String> arguments = new ArrayList<>(settings.addedJvmArguments());
        arguments.addAll(jvmArguments);
        Embedding embedding = ServiceLoader.load(Embedding.class).findFirst().orElseThrow();
        launch(() -> {
            Files.write(files.log(), new byte[0], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            return embedding.start(files.config(), files.log(), arguments);
        });
    }

    /** Starts a process without the class archive, in order to record one. */
    void startWithoutArchive(List<String> jvmArguments) throws IOException {
        startProcess(jvmArguments, Map.of());
    }

    private void startProcess(List<String> jvmArguments, Map<String, String> variables) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        command(jvmArguments, List.of(settings.kind().mainClass())))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(files.log().toFile()));
        builder.environment().putAll(variables);
        launch(builder::start);
    }

    private void launch(Launch launch) throws IOException {
        if (isAlive()) {
            throw new IllegalStateException("expected server " + id + " to be down but it runs");
        }
        synchronized (startLock) {
            if (isDiscarded) {
                throw new IllegalStateException("expected server " + id + " to be started before it is cleared away");
            }
            Files.createDirectories(files.data());
            process = Optional.of(launch.start());
        }
        running().getOutputStream().close();
    }

    /** Returns the command for another main class and its arguments, with this server's options, archive and zoo.cfg. */
    public List<String> toolCommand(List<String> program) {
        return command(quickStartOptions(), program);
    }

    private List<String> quickStartOptions() {
        return release.map(ReleasedBuild::jvmArguments).orElseGet(settings.kind()::quickStartOptions);
    }

    private List<String> command(List<String> jvmArguments, List<String> program) {
        List<String> command = new ArrayList<>(files.host().launcher());
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-Xmx512m");
        command.add("-Dlog4j2.level=INFO");
        // A killed server leaves its unpacked files behind, so they go to the server's folder.
        command.add("-Djava.io.tmpdir=" + files.folder());
        command.addAll(settings.jvmArguments());
        command.addAll(jvmArguments);
        command.add("-cp");
        command.add(release.map(ReleasedBuild::classPath)
                .orElseGet(() -> settings.kind().classPath()));
        command.addAll(program);
        command.add(files.config().toString());
        return command;
    }

    /**
     * Waits until the server reports that it serves clients.
     *
     * @throws IllegalStateException as soon as the process exits; the message contains the end of its log
     */
    public void awaitServing(Deadline deadline) throws IOException, InterruptedException {
        deadline.await("server " + id + " at " + address() + " serves, its log is " + log(), () -> {
            boolean isServing = words().role().isPresent();
            return isServing || !isAlive();
        });
        if (!isAlive()) {
            throw new IllegalStateException("expected server " + id + " to serve but it exited: " + files.logTail());
        }
    }

    /**
     * Waits until the server reports this role, such as {@code follower}.
     *
     * @throws IllegalStateException if the process exits or the time is up; the message contains the end of its log
     */
    public void awaitRole(String role, Deadline deadline) throws IOException, InterruptedException {
        Optional<String> found = words().role();
        while (!found.equals(Optional.of(role))) {
            if (!isAlive() || deadline.hasPassed()) {
                throw new IllegalStateException("expected " + this + " to be " + role + " but it "
                        + (isAlive() ? "is " + found.orElse("not serving") : "ended") + ": " + files.logTail());
            }
            Deadline.pause();
            found = words().role();
        }
    }

    /** Returns a future that completes when the process that was started last has ended. */
    public CompletableFuture<Process> onExit() {
        return running().onExit();
    }

    /** Kills the process with SIGKILL, like a crash, and waits until it is gone. */
    public void kill9() throws InterruptedException {
        if (isEmbedded()) {
            throw new IllegalStateException("expected a process to kill but server " + id + " is embedded");
        }
        running().destroyForcibly();
        running().waitFor();
    }

    /**
     * Stops the process with SIGTERM, waits until it is gone and returns its exit status.
     *
     * @throws IllegalStateException when it does not exit in time
     */
    public int stop() throws InterruptedException {
        return stop(STOP_TIMEOUT);
    }

    /** Does the same as {@link #stop()}, with another time limit. */
    int stop(Duration timeout) throws InterruptedException {
        running().destroy();
        if (!running().waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new IllegalStateException("expected server " + id + " to stop on SIGTERM within " + timeout);
        }
        return running().exitValue();
    }

    /**
     * Waits until the process exits by itself, and returns its exit status.
     *
     * @throws IllegalStateException when it does not exit in time
     */
    public int awaitExit(Deadline deadline) throws InterruptedException {
        if (!running().waitFor(deadline.remaining().toMillis(), TimeUnit.MILLISECONDS)) {
            throw new IllegalStateException("expected server " + id + " to exit by itself, its log is " + log());
        }
        return running().exitValue();
    }

    /** Suspends the process with SIGSTOP, as if its machine were suspended. Its sockets stay open. */
    public void pause() throws IOException, InterruptedException {
        signal("STOP");
    }

    /** Resumes a paused process. */
    public void resume() throws IOException, InterruptedException {
        signal("CONT");
    }

    /** Asks the JVM to write the stacks of its threads to the log. */
    public void dumpThreads() throws IOException, InterruptedException {
        signal("QUIT");
    }

    /** Deletes the data of a server that is down, except its id, as if its disk had been replaced. */
    public void wipe() throws IOException {
        if (isAlive()) {
            throw new IllegalStateException("expected server " + id + " to be down before its data is deleted");
        }
        files.wipe();
        Files.createDirectories(files.data());
        Files.writeString(files.data().resolve("myid"), id + "\n");
    }

    /** Copies the data folder of a server that is down or paused, as a backup of its disk does. Returns the copy. */
    public Path copyData() throws IOException {
        Path copy = Files.createTempDirectory(files.folder(), "copy-");
        copyInto(files.data(), copy);
        return copy;
    }

    /** Replaces the data of a server that is down by the result of {@link #copyData}, which it deletes. */
    public void putBack(Path copy) throws IOException {
        wipe();
        copyInto(copy, files.data());
        ServerFiles.deleteTree(copy);
    }

    private static void copyInto(Path from, Path to) throws IOException {
        try (Stream<Path> tree = Files.walk(from)) {
            for (Path source : tree.toList()) {
                Path target = to.resolve(from.relativize(source));
                if (Files.isDirectory(source)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(source, target, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    /** Kills the process, if there is one, and prevents further starts. */
    void discard() {
        synchronized (startLock) {
            isDiscarded = true;
            process.ifPresent(Process::destroyForcibly);
        }
    }

    /** Waits until the process, if there is one, is gone. */
    void joinExit() {
        process.ifPresent(running -> running.onExit().join());
    }

    private void signal(String name) throws IOException, InterruptedException {
        // The shell has this command also where procps is not installed.
        Process kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid())
                .inheritIO()
                .start();
        int status = kill.waitFor();
        if (status != 0) {
            throw new IOException("kill -" + name + " of server " + id + " exited with status " + status);
        }
    }

    private Process running() {
        return process.orElseThrow(() -> new IllegalStateException("server " + id + " was never started"));
    }

    @Override
    public String toString() {
        return settings.kind() + " server " + id + " at " + connectString();
    }

    @FunctionalInterface
    private interface Launch {
        Process start() throws IOException;
    }
}
