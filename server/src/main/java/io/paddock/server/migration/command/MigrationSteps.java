package io.paddock.server.migration.command;

import io.paddock.raft.DurableFiles;
import io.paddock.raft.FatalHandler;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.migration.EmptyStartGuard;
import io.paddock.server.migration.StartInputs;
import io.paddock.server.migration.Takeover;
import io.paddock.server.migration.TakeoverFiles;
import io.paddock.server.migration.TakeoverProgress.Phase;
import io.paddock.server.process.Launcher;
import io.paddock.server.process.SystemErrors;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.DirectoryLock;
import io.paddock.server.storage.zookeeper.Fence;
import io.paddock.server.storage.zookeeper.StaleFiles;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The steps {@code prepare}, {@code switch}, {@code back} and {@code finalize}. Each checks first, and stops a service second. The server's
 * process runs the {@link Takeover}; a step directs it through {@link TakeoverFiles}, and reads its status. Owned by one thread.
 */
public final class MigrationSteps {
    private static final long POLL_MS = 50;
    private static final long OBSTACLE_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long RETIREMENT_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final String SERVING = "serving ";
    private static final String WAITING = "waiting-for-peers";
    private static final String FAILED = "failed: ";
    private static final String AGAIN = "If ZooKeeper stops here or has stopped, run this command again.";

    private final MigrateArguments arguments;
    private final ServerConfig config;
    private final Check check;
    private final Consumer<String> out;
    private final TakeoverFiles files;
    private final Scripts scripts;
    private final Set<String> reported = new HashSet<>();
    private long checkedChangeMs;
    private String shown = "";
    private volatile boolean isRequesting;

    /** Reads the configuration and the running ZooKeeper again, and prints the differences. */
    public interface Check {
        boolean allowsMigration() throws IOException;
    }

    /** Ends a step. Its message is complete. */
    public static final class Failure extends IOException {
        private static final long serialVersionUID = 1;

        Failure(String message) {
            super(message);
        }
    }

    public MigrationSteps(MigrateArguments arguments, ServerConfig config, Check check, Consumer<String> out) {
        this.arguments = arguments;
        this.config = config;
        this.check = check;
        this.out = out;
        this.files = new TakeoverFiles(DataDirectory.of(config));
        this.scripts = new Scripts(arguments.configFile());
    }

    /** Returns when the copy is proved. With {@code --foreground}, it only prepares the start of the server. */
    public void prepare() throws IOException, InterruptedException {
        // A killed switch leaves its request behind. One that still runs repeats it.
        if (Files.deleteIfExists(files.switchRequest()) && !hasSwitched()) {
            DurableFiles.forceDirectory(files.data().takeover());
            out.accept("Cancelled the cutover that an earlier 'switch' has requested, unless that command still runs.");
        }
        if (arguments.has(MigrateArguments.FOREGROUND)) {
            begin();
            out.accept(BackupAdvice.of(config));
            return;
        }
        if (files.decision().isPresent()) {
            throw new Failure(
                    "Paddock has already taken over in " + files.data().root() + ".");
        }
        begin();
        Optional<ProcessHandle> running = currentServer();
        files.signal(files.proofRequest());
        await(
                running.isPresent() ? running.get() : start(),
                state -> Phase.CAUGHT_UP.is(state) || Phase.READY.is(state) || isPastFence(state));
        if (!hasSwitched()) {
            out.accept(BackupAdvice.of(config));
            out.accept("Paddock keeps following. When all machines are prepared, run '" + Launcher.migrateCommand()
                    + " switch' on each.");
        }
    }

    /** Returns when Paddock serves. With {@code --foreground}, it only prepares the start of the server. */
    public void switchOver() throws IOException, InterruptedException {
        begin();
        if (!hasSwitched()) {
            MigrationFinish.requireDisabledZooKeeper(files, arguments);
        }
        if (arguments.has(MigrateArguments.DISABLED)) {
            files.noteDisabledZooKeeper();
        }
        if (arguments.has(MigrateArguments.FOREGROUND)) {
            files.signal(files.switchRequest());
            out.accept(BackupAdvice.of(config));
            return;
        }
        Optional<ProcessHandle> running = currentServer();
        isRequesting = true;
        try {
            files.signal(files.proofRequest());
            files.signal(files.switchRequest());
            ProcessHandle server = running.isPresent() ? running.get() : start();
            String reached = await(server, state -> Phase.READY.is(state) || isPastFence(state));
            Optional<String> stop = arguments.value(MigrateArguments.STOP);
            int status = stop.isPresent() && Phase.READY.is(reached) ? scripts.run(stop.get()) : 0;
            if (status != 0) {
                throw new Failure("The command to stop ZooKeeper has failed with status " + status + ". " + AGAIN);
            }
            String serving = await(server, state -> state.startsWith(SERVING));
            out.accept(BackupAdvice.of(config));
            out.accept("Paddock serves on " + serving.substring(SERVING.length()) + " (process " + server.pid() + ").");
            awaitRetirement();
        } finally {
            withdraw();
        }
    }

    private void awaitRetirement() throws IOException, InterruptedException {
        StaleFiles stale = new StaleFiles(ZooKeeperFolders.of(files.data()));
        long startNanos = System.nanoTime();
        while (stale.exist()) {
            if (System.nanoTime() - startNanos >= RETIREMENT_NANOS) {
                throw new Failure("The cutover is complete, but version-2 is still there, so a job that copies it would"
                        + " save old data. Run '" + Launcher.migrateCommand()
                        + " finalize', which names the obstacle.");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
    }

    /**
     * Takes back the request of a running {@link #switchOver}, from any thread. Once ZooKeeper has stopped, the switch continues
     * without it. Returns advice if there was one.
     */
    public Optional<String> withdraw() throws IOException {
        if (!isRequesting) {
            return Optional.empty();
        }
        isRequesting = false;
        Files.deleteIfExists(files.switchRequest());
        return Optional.of(AGAIN);
    }

    /** Stops Paddock, if a dry run succeeds, and gives its data to ZooKeeper. */
    public void goBack(FatalHandler fatal) throws IOException, InterruptedException {
        MigrationRollback back = new MigrationRollback(config, ZooKeeperProfile.read(files, arguments), fatal);
        if (arguments.has(MigrateArguments.WITHOUT_RULES)) {
            back.dropRules();
        }
        boolean mayLeaveEmpty = arguments.has(MigrateArguments.WITHOUT_DATA);
        if (DirectoryLock.isHeld(files.data().root())) {
            try {
                back.dryRun(mayLeaveEmpty);
            } catch (IOException rejected) {
                throw new Failure("The migration cannot continue: " + SystemErrors.explain(rejected)
                        + ". Paddock keeps running.");
            }
            scripts.stopServer();
        }
        out.accept(back.run(mayLeaveEmpty));
        out.accept("Nothing of Paddock keeps ZooKeeper from running on this machine.");
    }

    /** Retires ZooKeeper's files, so that no backup job can take them for current ones. */
    public void finish() throws IOException {
        new MigrationFinish(config, arguments, out).run();
    }

    private boolean hasSwitched() throws IOException {
        return files.decision().isPresent()
                || (files.isInProgress() && new Fence(ZooKeeperFolders.of(files.data())).isUp());
    }

    private void begin() throws IOException {
        checkedChangeMs = configChangeMs();
        if (hasSwitched()) {
            return;
        }
        // Before the check, so that stopping ZooKeeper does not lift a rejection.
        ZooKeeperProfile.recordProcess(files, config);
        // Another run may switch during the check.
        if (!check.allowsMigration() && !hasSwitched()) {
            throw new Failure("The move is not possible on this machine.");
        }
        if (hasSwitched()) {
            return;
        }
        ZooKeeperProfile.recordAssumed(files);
        files.begin();
        files.noteAuthentication(config);
        try {
            EmptyStartGuard.ofThisMachine().note(config, Path.of(arguments.configFile()));
        } catch (IOException failed) {
            out.accept("A start with Paddock's default configuration would not notice this migration: "
                    + SystemErrors.explain(failed));
        }
    }

    private long configChangeMs() {
        return Path.of(arguments.configFile()).toFile().lastModified();
    }

    /** Returns the running process. Stops one that waits with other inputs than those that the check has seen. */
    private Optional<ProcessHandle> currentServer() throws IOException, InterruptedException {
        Optional<ProcessHandle> server = scripts.server(files.data().root());
        while (server.filter(ProcessHandle::isAlive).isPresent()
                && files.status().isEmpty()) {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
        StartInputs inputs = StartInputs.read(files);
        if (server.isEmpty()
                || hasSwitched()
                || inputs.hash()
                        .equals(StartInputs.ofThisProcess(List.of(arguments.configFile()))
                                .hash())) {
            return server;
        }
        String difference =
                "Process " + server.get().pid() + " was started with other options or another configuration file.";
        if (!inputs.isDaemon()) {
            throw new Failure(difference + " Restart it, and run this command again.");
        }
        out.accept(difference + " Restarting it.");
        scripts.stopServer();
        return Optional.empty();
    }

    private ProcessHandle start() throws IOException, InterruptedException {
        int status = scripts.startServer();
        String reason = status == 0
                ? "Paddock has stopped: " + files.status()
                : "The start has failed with status " + status + ".";
        return scripts.server(files.data().root()).orElseThrow(() -> new Failure(reason));
    }

    /** Prints the progress until the goal accepts a status, and returns that. */
    private String await(ProcessHandle server, Predicate<String> goal) throws IOException, InterruptedException {
        long quietNanos = System.nanoTime();
        while (true) {
            boolean isAlive = server.isAlive();
            if (configChangeMs() != checkedChangeMs) {
                begin();
                files.signal(files.proofRequest());
            }
            boolean isCurrent = !DurableFiles.exists(files.proofRequest());
            String state = files.status();
            if (state.startsWith(FAILED)) {
                throw new Failure("Paddock has stopped: " + state.substring(FAILED.length()));
            }
            if (!isAlive) {
                throw new Failure("Process " + server.pid() + " has ended. Run this command again to continue.");
            }
            if (isCurrent || isPastFence(state) || Phase.IMPORTING.is(state) || hasSwitched()) {
                follow(state);
                if (goal.test(state)) {
                    return state;
                }
            }
            if (state.startsWith("taking-over") && files.decision().isEmpty()) {
                quietNanos = System.nanoTime();
            } else if (System.nanoTime() - quietNanos >= OBSTACLE_NANOS) {
                report(JoinObstacle.describe(config));
                quietNanos = System.nanoTime();
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
    }

    private void follow(String state) throws IOException {
        String text = state.substring(state.indexOf(':') + 1).strip();
        if (Phase.STUCK.is(state)) {
            throw new Failure("Paddock cannot follow ZooKeeper's files until they change: " + text);
        }
        if (isRequesting && Phase.CAUGHT_UP.is(state)) {
            // Another run has withdrawn the request.
            files.signal(files.switchRequest());
        } else if (!state.equals(shown)) {
            shown = state;
            TakeoverFiles.textOf(files.report()).lines().forEach(this::report);
            if (state.startsWith("taking-over")) {
                out.accept(text);
            }
        }
    }

    private void report(String line) {
        if (reported.add(line)) {
            out.accept(line);
        }
    }

    private static boolean isPastFence(String state) {
        return Phase.AGREEING.is(state) || state.equals(WAITING) || state.startsWith(SERVING);
    }
}
