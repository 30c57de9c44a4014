package io.paddock.shell;

import io.paddock.provision.file.InputFiles;
import io.paddock.provision.text.TerminalText;
import io.paddock.shell.command.dispatch.CommandRunner;
import io.paddock.shell.line.CommandLineText;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.Output;
import io.paddock.shell.output.OutputFormat;
import io.paddock.shell.output.Sink;
import io.paddock.shell.program.ExitHook;
import io.paddock.shell.session.ConnectSettings;
import io.paddock.shell.session.ShellSession;
import io.paddock.textfile.TextFile;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jline.terminal.Terminal;

/**
 * Runs a single command, a script, or an interactive shell.
 *
 * <p>A single command does not load classes that it does not need, such as JLine and the other commands, because
 * scripts pay for the startup with each call.
 */
public final class Shell {
    private final Map<String, String> environment;
    private final InputStream input;
    private final Sink data;
    private final Sink remarks;
    private Optional<ShellEnvironment.Person> asked = Optional.empty();

    Shell(Map<String, String> environment, InputStream input, PrintStream data, PrintStream remarks) {
        this(environment, input, Sink.plain(data), Sink.plain(remarks));
    }

    Shell(Map<String, String> environment, InputStream input, Sink data, Sink remarks) {
        this.environment = environment;
        this.input = input;
        this.data = data;
        this.remarks = remarks;
    }

    /** Runs the shell, and exits with its status. */
    public static void main(String[] words) {
        Shell shell = new Shell(System.getenv(), System.in, StandardStreams.output(), StandardStreams.error());
        Thread.setDefaultUncaughtExceptionHandler(shell::printCrash);
        System.exit(shell.run(words).code());
    }

    /** The message of an exception may quote a server, so it takes the same way as other remarks. */
    private void printCrash(Thread thread, Throwable cause) {
        StringWriter trace = new StringWriter();
        cause.printStackTrace(new PrintWriter(trace));
        output(OutputFormat.TEXT)
                .remark("Exception in thread \"" + thread.getName() + "\" "
                        + trace.toString().stripTrailing());
    }

    private ShellEnvironment.Person askingAt(Console console) {
        return question -> {
            ignoreWaitingLines();
            return isYes(console.readLine("%s [y/N] ", TerminalText.of(question)));
        };
    }

    /** Lines that were pasted after this program's command line must not answer its question. */
    private void ignoreWaitingLines() {
        try {
            int lineCount = 0;
            while (input.available() > 0) {
                lineCount += input.read() == '\n' ? 1 : 0;
            }
            if (lineCount > 0) {
                output(OutputFormat.TEXT)
                        .remark("Ignored " + lineCount + (lineCount == 1 ? " line" : " lines")
                                + " that came before the question");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Directs questions to this person instead of the console. */
    void asking(ShellEnvironment.Person person) {
        asked = Optional.of(person);
    }

    ExitStatus run(String... words) {
        Output plain = output(OutputFormat.TEXT);
        if (words.length > 1 && words[0].equals(WordCompletion.OPTION)) {
            return new WordCompletion(List.of(words).subList(1, words.length)).print(plain, environment);
        }
        try {
            ShellOptions options = ShellOptions.parse(words, environment);
            if (options.isHelp()) {
                plain.line(options.help());
                return CommandRunner.unlessLost(plain, ExitStatus.DONE);
            }
            if (options.isVersion()) {
                return oneShot(options, List.of("version"));
            }
            return run(options);
        } catch (ShellFailure failure) {
            return CommandRunner.report(plain, failure);
        }
    }

    private ExitStatus run(ShellOptions options) {
        options.requireOneSource();
        if (!options.command().isEmpty()) {
            return oneShot(options, options.command());
        }
        if (options.commandText().isPresent()) {
            List<String> commands =
                    CommandLineText.commands(options.commandText().get());
            return script(options, commands, standardInput());
        }
        Optional<String> file = options.script().filter(name -> !name.equals("-"));
        if (file.isPresent()) {
            return script(options, InputFiles.read(Path.of(file.get())).lines().toList(), standardInput());
        }
        if (options.script().isEmpty()) {
            Optional<Terminal> terminal = InteractiveLoop.terminal();
            if (terminal.isPresent()) {
                return interactive(options, terminal.get());
            }
        }
        return fromStandardInput(options);
    }

    private ExitStatus oneShot(ShellOptions options, List<String> words) {
        Output output = output(options.format());
        return inSession(options, output, atConsole(standardInput()), shell -> shell.runWords(words));
    }

    private ExitStatus script(ShellOptions options, Iterable<String> lines, ShellEnvironment.Input standardInput) {
        Output output = output(options.format());
        return inSession(
                options, output, atConsole(standardInput), shell -> shell.runScript(lines, options.isKeepingGoing()));
    }

    /** Runs each line as soon as it arrives, so that a program at the other end of the pipe can wait for the output. */
    private ExitStatus fromStandardInput(ShellOptions options) {
        Iterable<String> lines = () -> readingStandardInput().lines().iterator();
        return script(options, lines, () -> {
            throw ShellFailure.usage("Cannot read data from standard input, because the commands come from there");
        });
    }

    private ExitStatus interactive(ShellOptions options, Terminal terminal) {
        Output output = output(options.format());
        InteractiveLoop loop = new InteractiveLoop(terminal, input, output, environment);
        output.atTerminal();
        return inSession(
                options, output, new ShellEnvironment(environment, loop::readData, loop::isConfirmed), loop::run);
    }

    private ShellEnvironment.Input standardInput() {
        return new ShellEnvironment.Input() {
            @Override
            public byte[] read() {
                return readStandardInput();
            }

            @Override
            public InputStream stream() {
                return input;
            }
        };
    }

    private ShellEnvironment atConsole(ShellEnvironment.Input standardInput) {
        ShellEnvironment.Person person =
                asked.or(() -> console().map(this::askingAt)).orElse(ShellEnvironment.Person.NOBODY);
        return new ShellEnvironment(environment, standardInput, person);
    }

    /**
     * Returns whether both standard input and output are a terminal. bin/shell.sh sets jdk.console, so this works after
     * JDK 21 too.
     */
    @SuppressWarnings("SystemConsoleNull")
    static Optional<Console> console() {
        return Optional.ofNullable(System.console());
    }

    static boolean isYes(String answerOrNull) {
        return answerOrNull != null && answerOrNull.strip().matches("(?i)y|yes");
    }

    private ExitStatus inSession(ShellOptions options, Output output, ShellEnvironment surroundings, Body body) {
        ConnectSettings settings = options.session();
        options.warnings(settings).forEach(output::remark);
        ShellSession session = new ShellSession(settings, output);
        RunningShell shell = new RunningShell(session, output, surroundings, options);
        ExitHook hook = ExitHook.add("stop-command", shell::stopForExit);
        try (hook) {
            return body.run(shell);
        } finally {
            closeQuietly(session);
        }
    }

    static void closeQuietly(ShellSession session) {
        try {
            session.close();
        } catch (InterruptedException e) {
            // The process ends, and the server expires the session.
            Thread.currentThread().interrupt();
        }
    }

    private Output output(OutputFormat format) {
        Output output = new Output(data, remarks, format);
        if (console().isPresent()) {
            output.atTerminal();
        }
        return output;
    }

    private BufferedReader readingStandardInput() {
        try {
            return TextFile.reader(input);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private byte[] readStandardInput() {
        try {
            return input.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The work in a session. */
    private interface Body {
        ExitStatus run(RunningShell shell);
    }
}
