package io.paddock.shell;

import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.Output;
import io.paddock.shell.output.TerminalText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/**
 * The interactive shell: reads lines with completion and history, and runs each in a separate thread.
 *
 * <p>So Ctrl-C interrupts a running command and keeps the shell. While the user types, it discards the line. Only for
 * the main thread.
 */
final class InteractiveLoop {
    /**
     * JLine works without a terminfo entry for the terminal, but logs forty lines about it. A field, because loggers
     * without a reference are created again.
     */
    private static final Logger JLINE = Logger.getLogger("org.jline");

    private final Output output;
    private final Terminal terminal;
    private final HistoryFile historyFile;

    InteractiveLoop(Terminal terminal, Output output, Map<String, String> environment) {
        this.terminal = terminal;
        this.output = output;
        this.historyFile = new HistoryFile(environment);
    }

    /** Returns the terminal of this process if standard input is one. */
    static Optional<Terminal> terminal() {
        JLINE.setLevel(Level.SEVERE);
        try {
            return Optional.of(
                    TerminalBuilder.builder().system(true).dumb(false).build());
        } catch (IOException | IllegalStateException noTerminal) {
            return Optional.empty();
        }
    }

    /** Runs lines until the user leaves the shell, which always counts as success. */
    ExitStatus run(RunningShell shell) {
        LineReader reader = reader(shell);
        output.asideAndRemarksTo(reader::printAbove);
        output.remark("Paddock shell. 'help' lists the commands, TAB completes, Ctrl-D exits.");
        boolean isGoingOn = open(shell);
        while (isGoingOn && !shell.isQuitting()) {
            isGoingOn = readAndRun(shell, reader);
        }
        return ExitStatus.DONE;
    }

    private static boolean open(RunningShell shell) {
        try {
            shell.session().open();
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Reads data for an argument {@code -} from the terminal, up to Ctrl-D. Called by the command's thread. */
    byte[] readData() {
        output.remark("Type the data; Ctrl-D on an empty line ends it.");
        LineReader reader = LineReaderBuilder.builder().terminal(terminal).build();
        reader.option(LineReader.Option.DISABLE_EVENT_EXPANSION, true);
        StringBuilder data = new StringBuilder();
        while (true) {
            try {
                data.append(reader.readLine("> ")).append('\n');
            } catch (EndOfFileException endOfData) {
                return data.toString().getBytes(StandardCharsets.UTF_8);
            } catch (UserInterruptException e) {
                throw new ShellFailure(ExitStatus.INTERRUPTED, "Stopped");
            }
        }
    }

    /** Asks a question at the terminal. Called by the command's thread. */
    boolean isConfirmed(String question) {
        LineReader reader = LineReaderBuilder.builder().terminal(terminal).build();
        try {
            return Shell.isYes(reader.readLine(literal(question + " [y/N] ")));
        } catch (EndOfFileException | UserInterruptException no) {
            return false;
        }
    }

    private LineReader reader(RunningShell shell) {
        DefaultParser parser = new DefaultParser();
        parser.setEscapeChars(new char[0]);
        parser.setEofOnUnclosedQuote(false);
        LineReader reader = LineReaderBuilder.builder()
                .terminal(terminal)
                .appName("paddock")
                .parser(parser)
                .completer(new PathCompleter(shell.session()))
                .history(new SecretlessHistory())
                .build();
        // An exclamation mark in data is not a reference to the history.
        reader.option(LineReader.Option.DISABLE_EVENT_EXPANSION, true);
        historyFile.prepare(output).ifPresent((Path file) -> reader.setVariable(LineReader.HISTORY_FILE, file));
        return reader;
    }

    /** Returns false when the user leaves the shell. */
    private boolean readAndRun(RunningShell shell, LineReader reader) {
        String line;
        try {
            line = reader.readLine(literal(prompt(shell)));
        } catch (UserInterruptException lineDropped) {
            return true;
        } catch (EndOfFileException endOfInput) {
            return false;
        }
        Thread command = new Thread(() -> shell.runNumbered(line), "shell-command");
        command.setDaemon(true);
        Terminal.SignalHandler before = terminal.handle(Terminal.Signal.INT, signal -> command.interrupt());
        try {
            command.start();
            command.join();
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            terminal.handle(Terminal.Signal.INT, before);
        }
    }

    /** Returns zkCli's prompt, with the current znode unless that is the root. */
    private static String prompt(RunningShell shell) {
        String path = shell.session().workingPath().path();
        return "[zk: " + shell.session().servers() + "(" + shell.session().state() + ") "
                + shell.history().size() + "] " + (path.equals("/") ? "" : path + "> ");
    }

    /** Returns a prompt that shows this text. JLine expands patterns that begin with a percent sign. */
    private static String literal(String text) {
        return TerminalText.of(text).replace("%", "%%");
    }
}
