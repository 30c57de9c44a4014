package io.paddock.shell.command.dispatch;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.CommandHost;
import io.paddock.shell.command.FullDisks;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.line.CommandLineText;
import io.paddock.shell.line.ParsedWords;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.KeeperFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.Output;
import io.paddock.shell.session.WriteGate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.KeeperException;

/** Runs command lines: finds the command, parses its arguments, runs it, and prints a failure. */
public final class CommandRunner {
    /** The commands whose purpose is to write. Others may write too, which the {@link WriteGate} notices. */
    private static final Set<String> WRITING = Set.of(
            "acl",
            "apply",
            "cp",
            "create",
            "delete",
            "deleteall",
            "delquota",
            "edit",
            "expire-session",
            "limit",
            "mirror",
            "mv",
            "purge",
            "put",
            "reconfig",
            "restore",
            "rm",
            "rmr",
            "rollback",
            "set",
            "setacl",
            "setquota",
            "snapshot",
            "txn");

    /** The commands that execute a plan. They name their own remedy, and may save a file before their first write. */
    private static final Set<String> PLANNING = Set.of("apply", "cp", "mirror", "mv", "restore", "rollback");

    private final CommandHost host;
    private volatile Optional<CommandStop> current = Optional.empty();
    private volatile boolean hasRunWriter;

    /** Creates a runner for this shell. */
    public CommandRunner(CommandHost host) {
        this.host = host;
    }

    /** Runs a line and returns its status. A blank line or a comment succeeds. */
    public ExitStatus run(String line) {
        try {
            return run(CommandLineText.words(line));
        } catch (ShellFailure failure) {
            return report(host.output(), failure);
        }
    }

    /** Runs a command given as words, and returns its status. */
    public ExitStatus run(List<String> words) {
        return words.isEmpty() ? ExitStatus.DONE : unlessLost(host.output(), runAndReport(words));
    }

    /**
     * Refuses further writes, and reports those of the running command. Called by another thread when a signal ends the
     * process. Returns whether any command may have written.
     */
    public boolean stopForExit() {
        boolean hasWritten = host.session().writes().close();
        current.ifPresent(stop -> stop.stopForExit(hasWritten));
        return hasWritten || hasRunWriter;
    }

    private ExitStatus runAndReport(List<String> words) {
        CommandStop stop = new CommandStop(host, isWriting(words.get(0)));
        hasRunWriter = hasRunWriter || isWriting(words.get(0));
        host.session().writes().beginCommand();
        current = Optional.of(stop);
        try {
            runCommand(words);
            return ExitStatus.DONE;
        } catch (ShellFailure failure) {
            if (failure.isPlainStop()) {
                return report(host.output(), stop.failure());
            }
            if (failure.status().equals(ExitStatus.INTERRUPTED)) {
                stop.markReported();
            }
            return reportWithWrites(failure);
        } catch (InterruptedException e) {
            // Do not set the interrupt flag again after Ctrl-C, because it would stop the next command too.
            return report(host.output(), stop.failure());
        } finally {
            stop.end();
        }
    }

    private static boolean isWriting(String name) {
        return WRITING.contains(name.toLowerCase(Locale.ROOT));
    }

    /** A lost connection interrupts a command as Ctrl-C does. */
    private ExitStatus reportWithWrites(ShellFailure failure) {
        ExitStatus status = report(host.output(), FullDisks.explain(unlessWithoutRoot(failure), host.session()));
        if (status.equals(ExitStatus.NO_CONNECTION)) {
            host.session().writes().report().forEach(host.output()::advice);
        }
        return status;
    }

    /** If the root of the session does not exist, reports that instead of the missing znode. */
    private ShellFailure unlessWithoutRoot(ShellFailure failure) {
        boolean isWithoutRoot = failure.kind().equals(KeeperException.Code.NONODE.name())
                && host.session().isWithoutRoot();
        return isWithoutRoot ? KeeperFailures.withoutRoot(host.session().chroot()) : failure;
    }

    /**
     * Returns the status of a command, or a failure if its output was lost: an incomplete output could be mistaken for
     * a complete one.
     */
    public static ExitStatus unlessLost(Output output, ExitStatus status) {
        return output.hasLostData()
                ? report(output, ShellFailure.refused("Standard output could not be written in full"))
                : status;
    }

    /** Prints a failure as a remark in the format of the output, and returns its status. */
    public static ExitStatus report(Output output, ShellFailure failure) {
        if (failure.getMessage().isEmpty()) {
            return failure.status();
        }
        if (output.isJson()) {
            output.remark(Json.object("error", Json.string(failure.kind()))
                    .and("message", Json.string(failure.getMessage()))
                    .and("status", Json.number(failure.status().code()))
                    .toString());
        } else {
            output.remark(failure.getMessage());
            failure.hint().ifPresent(hint -> output.advice("Hint: " + hint));
        }
        return failure.status();
    }

    static ShellFailure unknown(String name) {
        return ShellFailure.usage("Command not found " + name
                + NearestName.ofSynonym(name)
                        .or(() -> NearestName.of(name, CommandTable.names()))
                        .map(nearest -> "; did you mean " + nearest + "?")
                        .orElse("; 'help' lists the commands"));
    }

    private void runCommand(List<String> words) throws InterruptedException {
        String name = words.get(0);
        ShellCommand command = CommandTable.find(name).orElseThrow(() -> unknown(name));
        Syntax syntax = command.syntax();
        List<String> rest = words.subList(1, words.size());
        try {
            ParsedWords parsed = syntax.parse(rest);
            if (parsed.has("--help")) {
                host.output().line(syntax.help());
                return;
            }
            Invocation call = new Invocation(host, syntax, parsed);
            MisplacedOption.check(call, rest);
            if (PLANNING.contains(call.name()) && !call.has("--dry-run")) {
                host.session().writes().requireWritable();
                host.session().writes().omitRemedy();
            }
            runWithHints(command, call);
        } catch (ShellFailure plain) {
            ShellFailure failure = ErrorHints.addForWords(plain, syntax, rest);
            throw syntax.isTwoForDifferences() && failure.status().equals(ExitStatus.USAGE)
                    ? failure.withStatus(ExitStatus.REFUSED)
                    : failure;
        }
    }

    private static void runWithHints(ShellCommand command, Invocation call) throws InterruptedException {
        try {
            command.run(call);
        } catch (KeeperException e) {
            throw ErrorHints.addTo(KeeperFailures.of(e), call);
        } catch (ShellFailure failure) {
            throw ErrorHints.addTo(failure, call);
        }
    }
}
