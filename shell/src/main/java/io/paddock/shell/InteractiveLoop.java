package io.paddock.shell;

import io.paddock.provision.text.TerminalText;
import io.paddock.shell.command.CommandHistory;
import io.paddock.shell.command.dispatch.CommandRunner;
import io.paddock.shell.line.EnteredLines;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.Output;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/**
 * The interactive shell: reads lines with completion and history, and runs each in a separate thread.
 *
 * <p>So Ctrl-C interrupts a running command and keeps the shell. While the user types, it discards the line. Pasted
 * lines run until one fails, and never answer a question. Only for the main thread, and for a command while that waits.
 */
final class InteractiveLoop {
    /**
     * JLine works without a terminfo entry for the terminal, but logs forty lines about it. A field, because loggers
     * without a reference are created again.
     */
    private static final Logger JLINE = Logger.getLogger("org.jline");

    private static final int LINES_SHOWN_MAX = 20;

    private final Output output;
    private final Terminal terminal;
    private final InputStream keyboard;
    private final HistoryFile historyFile;

    /** The rest of the text that was entered last. */
    private EnteredLines entered = new EnteredLines("");

    InteractiveLoop(Terminal terminal, InputStream keyboard, Output output, Map<String, String> environment) {
        this.terminal = terminal;
        this.keyboard = keyboard;
        this.output = output;
        this.historyFile = new HistoryFile(environment);
    }

    /** Returns the terminal of this process if standard input is one. */
    static Optional<Terminal> terminal() {
        // JLine would also take a file for a terminal.
        if (!StandardStreams.areAtTerminal()) {
            return Optional.empty();
        }
        JLINE.setLevel(Level.SEVERE);
        try {
            return Optional.of(TerminalBuilder.builder()
                    .system(true)
                    .dumb(false)
                    // FFM takes 0.2 s longer to link, but needs no temporary file.
                    .providers("jni,ffm,exec")
                    // Asking the terminal would discard what was typed ahead.
                    .graphemeCluster(false)
                    .build());
        } catch (IOException | IllegalStateException noTerminal) {
            return Optional.empty();
        }
    }

    /** Runs lines until the user leaves the shell, which always counts as success. */
    ExitStatus run(RunningShell shell) {
        PasteReader reader = reader(shell);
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
        LineReader reader = new PasteReader(terminal, keyboard);
        StringBuilder data = new StringBuilder();
        // Lines that were pasted after such a command are its data, and must not run as commands.
        entered.takeRest().lines().forEach(line -> {
            output.remark("> " + line);
            data.append(line).append('\n');
        });
        while (true) {
            try {
                data.append(reader.readLine("> ")).append('\n');
            } catch (EndOfFileException endOfData) {
                return data.toString().getBytes(StandardCharsets.UTF_8);
            } catch (UserInterruptException e) {
                throw ShellFailure.stopped();
            }
        }
    }

    /** Asks a question at the terminal. Called by the command's thread. */
    boolean isConfirmed(String question) {
        PasteReader reader = new PasteReader(terminal, keyboard);
        try {
            list("Ignored, because it came before the question:", reader.takeWaitingInput());
            String answer = reader.readLine(literal(question + " [y/N] "));
            if (answer.strip().contains("\n")) {
                list("Ignored, because an answer has one line:", answer);
                return false;
            }
            return Shell.isYes(answer);
        } catch (EndOfFileException | UserInterruptException | IOException no) {
            return false;
        }
    }

    private PasteReader reader(RunningShell shell) {
        PasteReader reader = new PasteReader(terminal, keyboard);
        reader.setParser(new CompletionParser());
        reader.setCompleter(new PathCompleter(shell.session()));
        reader.setHistory(new SecretlessHistory());
        historyFile.prepare(output).ifPresent((Path file) -> reader.setVariable(LineReader.HISTORY_FILE, file));
        return reader;
    }

    /** Returns false when the user leaves the shell. */
    private boolean readAndRun(RunningShell shell, PasteReader reader) {
        try {
            entered = new EnteredLines(reader.readLine(literal(prompt(shell))));
        } catch (UserInterruptException lineDropped) {
            return true;
        } catch (EndOfFileException endOfInput) {
            return false;
        }
        AtomicBoolean isStopped = new AtomicBoolean();
        AtomicBoolean hasSucceeded = new AtomicBoolean();
        Thread command = new Thread(() -> hasSucceeded.set(runEntered(shell, isStopped)), "shell-command");
        command.setDaemon(true);
        Terminal.SignalHandler before = terminal.handle(Terminal.Signal.INT, signal -> {
            isStopped.set(true);
            command.interrupt();
        });
        try {
            command.start();
            command.join();
            // A terminal does not mark what is pasted while a command runs.
            String waiting = !hasSucceeded.get() && reader.isInputWaiting() ? reader.takeWaitingInput() : "";
            list("Not run:", entered.takeRest() + "\n" + waiting);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (IOException terminalClosed) {
            return false;
        } finally {
            terminal.handle(Terminal.Signal.INT, before);
        }
    }

    /** Returns false after a failure. Ctrl-C also stops the lines after a command that does not notice it. */
    private boolean runEntered(RunningShell shell, AtomicBoolean isStopped) {
        try {
            while (entered.hasNext() && !shell.isQuitting()) {
                if (isStopped.get() || !shell.runNumbered(entered.next()).equals(ExitStatus.DONE)) {
                    return false;
                }
            }
            return true;
        } catch (ShellFailure unclear) {
            return CommandRunner.report(output, unclear).equals(ExitStatus.DONE);
        }
    }

    /** Shows input that has no effect, without secrets. */
    private void list(String heading, String text) {
        List<String> lines = text.lines().filter(line -> !line.isBlank()).toList();
        if (!lines.isEmpty()) {
            output.remark(heading);
        }
        lines.stream().limit(LINES_SHOWN_MAX).forEach(line -> output.remark("  " + CommandHistory.withoutSecret(line)));
        if (lines.size() > LINES_SHOWN_MAX) {
            output.remark("  and " + (lines.size() - LINES_SHOWN_MAX) + " more");
        }
    }

    /** Returns zkCli's prompt, after the profile, and with the current znode unless that is the root. */
    private static String prompt(RunningShell shell) {
        String path = shell.session().workingPath().path();
        String name = shell.session().profileName();
        String profile =
                (name.isEmpty() ? "" : name + " ") + (shell.session().writes().isReadOnly() ? "(read-only) " : "");
        return profile + "[zk: " + Prompt.servers(shell.session().servers()) + "("
                + shell.session().state() + ") " + shell.history().size() + "] "
                + (path.equals("/") ? "" : Prompt.path(path) + "> ");
    }

    /** Returns a prompt that shows this text. JLine expands patterns that begin with a percent sign. */
    private static String literal(String text) {
        return TerminalText.of(text).replace("%", "%%");
    }
}
