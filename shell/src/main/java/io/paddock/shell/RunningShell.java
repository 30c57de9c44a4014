package io.paddock.shell;

import io.paddock.provision.file.SecretSource;
import io.paddock.shell.command.CommandHistory;
import io.paddock.shell.command.CommandHost;
import io.paddock.shell.command.dispatch.CommandRunner;
import io.paddock.shell.line.CommandLineText;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.Output;
import io.paddock.shell.program.ProgramRun;
import io.paddock.shell.session.ConnectSettings;
import io.paddock.shell.session.Profile;
import io.paddock.shell.session.ShellSession;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jline.utils.Signals;

/** The parts of a running shell that its commands share. Only for the thread that runs commands. */
final class RunningShell implements CommandHost {
    private static final long SIGNALS_MS_MAX = 2_000;

    private final ShellSession ownSession;
    private final String firstServers;
    private final ShellOptions options;
    private final Output output;
    private final SecretSource secrets;
    private final ShellEnvironment surroundings;
    private final CommandHistory history = new CommandHistory();
    private final CommandRunner runner = new CommandRunner(this);

    /** The shell's own session, except while a command uses the profile that a file has selected. */
    private volatile ShellSession session;

    private volatile boolean isQuitting;
    private volatile boolean isScript;

    /** The number of the script's current command, from 1. */
    private final AtomicInteger scriptPosition = new AtomicInteger();

    RunningShell(ShellSession session, Output output, ShellEnvironment surroundings) {
        this(session, output, surroundings, ShellOptions.parse(new String[0], surroundings.environment()));
    }

    RunningShell(ShellSession session, Output output, ShellEnvironment surroundings, ShellOptions options) {
        this.session = session;
        this.ownSession = session;
        this.firstServers = session.servers();
        this.options = options;
        this.output = output;
        this.secrets = new SecretSource(surroundings.environment());
        this.surroundings = surroundings;
    }

    @Override
    public ShellSession session() {
        return session;
    }

    @Override
    public void useProfile(String name, String file) {
        if (session.profileName().equals(name)) {
            return;
        }
        String claim = file + " is for the profile " + name;
        ShellOptions selected = options.withProfile(name, claim);
        ConnectSettings settings = selected.session();
        if (!session.servers().equals(firstServers) && !Profile.shareATree(session.servers(), settings.servers())) {
            throw ShellFailure.usage(
                    claim + ", but 'connect' has chosen " + session.servers() + "; nothing was changed");
        }
        selected.warnings(settings).forEach(output::remark);
        session = new ShellSession(settings, output);
        // A relative path, as after --protect, keeps its meaning.
        session.workingPath().moveTo(ownSession.workingPath().path());
    }

    @Override
    public boolean hasChosenServers() {
        return options.hasChosenServers() || !session.servers().equals(firstServers);
    }

    private ExitStatus withOwnSessionAfter(Supplier<ExitStatus> command) {
        try {
            return command.get();
        } finally {
            ShellSession used = session;
            session = ownSession;
            if (used != ownSession) {
                Shell.closeQuietly(used);
            }
        }
    }

    @Override
    public Output output() {
        return output;
    }

    @Override
    public CommandHistory history() {
        return history;
    }

    @Override
    public byte[] standardInput() {
        return surroundings.input().read();
    }

    @Override
    public InputStream standardInputStream() {
        return surroundings.input().stream();
    }

    @Override
    public Map<String, String> environment() {
        return surroundings.environment();
    }

    @Override
    public boolean isAttended() {
        return !isScript && !surroundings.terminal().equals(ShellEnvironment.Person.NOBODY);
    }

    @Override
    public boolean isConfirmed(String question) {
        session.writes().requireWritable();
        return isConfirmedLocally(question);
    }

    @Override
    public boolean isConfirmedLocally(String question) {
        String name = session.profileName().isEmpty() ? session.servers() : session.profileName();
        return surroundings
                .terminal()
                .isConfirming(session.profile().isNone() ? question : "[" + name + "] " + question);
    }

    @Override
    public int runAtTerminal(List<String> program) throws InterruptedException {
        // Only the program gets Ctrl-C, which editors use.
        Object before = Signals.register("INT", () -> {});
        try {
            Process process = new ProcessBuilder(program).inheritIO().start();
            int status;
            try {
                status = process.waitFor();
            } finally {
                process.destroy();
            }
            awaitSignals();
            return status;
        } catch (IOException e) {
            throw ShellFailure.refused(ProgramRun.failureToStart(program.get(0), e));
        } finally {
            Signals.unregister("INT", before);
        }
    }

    /**
     * Waits until this process has handled the signals that it was sent. On a busy machine, the program's Ctrl-C could
     * otherwise arrive later and discard the next line. Java handles signals with lower numbers first.
     */
    private static void awaitSignals() throws IOException, InterruptedException {
        CountDownLatch taken = new CountDownLatch(1);
        Object before = Signals.register("CONT", taken::countDown);
        try {
            new ProcessBuilder("sh", "-c", "kill -CONT $PPID").start().waitFor();
            // If the signal does not arrive, there is nothing else to wait for.
            var _ = taken.await(SIGNALS_MS_MAX, TimeUnit.MILLISECONDS);
        } finally {
            Signals.unregister("CONT", before);
        }
    }

    @Override
    public Class<?> watchdogMain() {
        return WatchdogMain.class;
    }

    @Override
    public String completionScript(String shell) {
        return CompletionScript.of(shell);
    }

    @Override
    public String secret(String source) {
        return secrets.read(source);
    }

    @Override
    public ExitStatus runLine(String line) {
        return withOwnSessionAfter(() -> runner.run(line));
    }

    @Override
    public void quit() {
        isQuitting = true;
    }

    boolean isQuitting() {
        return isQuitting;
    }

    /** Ends the writes of this shell, and reports them. Called by another thread when a signal ends the process. */
    void stopForExit() {
        if (runner.stopForExit() && isScript) {
            output.remark("The script was stopped at its line or command " + scriptPosition.get()
                    + "; those before it have run");
        }
    }

    ExitStatus runWords(List<String> words) {
        return withOwnSessionAfter(() -> runner.run(words));
    }

    /** Runs a line of a script or an interactive shell, and adds it to the history. */
    ExitStatus runNumbered(String line) {
        if (line.isBlank()) {
            return ExitStatus.DONE;
        }
        history.add(line);
        return withOwnSessionAfter(() -> runner.run(line));
    }

    /**
     * Runs lines until one fails, one ends the shell, or there are no more.
     *
     * @param isKeepingGoing whether to continue after a failure
     * @return the status of the first failure, or success
     */
    ExitStatus runScript(Iterable<String> lines, boolean isKeepingGoing) {
        isScript = true;
        ExitStatus first = ExitStatus.DONE;
        for (String line : lines) {
            scriptPosition.incrementAndGet();
            ExitStatus status = runNumbered(line);
            if (!status.equals(ExitStatus.DONE)) {
                first = first.equals(ExitStatus.DONE) ? status : first;
                if (!isKeepingGoing || status.equals(ExitStatus.INTERRUPTED)) {
                    return first;
                }
                distrustPlace(CommandLineText.name(line), status);
            }
            if (isQuitting) {
                break;
            }
        }
        return first;
    }

    /** After a failed change of place, the rest of a script would write at the old one. */
    private void distrustPlace(String command, ExitStatus status) {
        if (command.equalsIgnoreCase("cd")) {
            session.workingPath().doubt();
        } else if (command.equalsIgnoreCase("connect") && status.equals(ExitStatus.USAGE)) {
            runner.run("close");
        }
    }
}
