package io.paddock.shell.command;

import io.paddock.shell.line.ParsedWords;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.Output;
import io.paddock.shell.session.ShellSession;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.common.PathUtils;

/** A call of a command: its parsed arguments, and the shell. */
public final class Invocation {
    private final CommandHost host;
    private final Syntax syntax;
    private final ParsedWords parsed;
    private final List<String> arguments;

    public Invocation(CommandHost host, Syntax syntax, ParsedWords parsed) {
        this.host = host;
        this.syntax = syntax;
        this.parsed = parsed;
        this.arguments = parsed.arguments();
    }

    /** Returns a call within this one, such as a line of a transaction. */
    public Invocation part(Syntax ofPart, List<String> words) {
        return new Invocation(host, ofPart, ofPart.parse(words));
    }

    /** Returns the name of the command. */
    public String name() {
        return syntax.name();
    }

    public CommandHost host() {
        return host;
    }

    public Output output() {
        return host.output();
    }

    public ShellSession session() {
        return host.session();
    }

    /** Returns the connected client. */
    public ZooKeeperAdmin zooKeeper() throws InterruptedException {
        return host.session().zooKeeper();
    }

    /** Returns whether the option was given. */
    public boolean has(String option) {
        return parsed.has(option);
    }

    /** Returns the value of an option, if it was given. */
    public Optional<String> value(String option) {
        return parsed.value(option);
    }

    /** Returns all values of an option that may be given several times. */
    public List<String> values(String option) {
        return parsed.values(option);
    }

    /** Returns the value of an option as a number, or {@code otherwise}. */
    public long number(String option, long otherwise) {
        return value(option).map(text -> toNumber(text, option + " argument")).orElse(otherwise);
    }

    /** Returns the value of an option as a 32-bit number, or {@code otherwise}. */
    public int intValue(String option, int otherwise) {
        return toInt(number(option, otherwise), option + " argument");
    }

    /** Returns the value of an option as a version, or -1 for any. */
    public int version(String option) {
        return intValue(option, -1);
    }

    /** Returns the number of arguments. */
    public int count() {
        return arguments.size();
    }

    /** Returns an argument that the syntax guarantees. */
    public String argument(int index) {
        return arguments.get(index);
    }

    /** Returns the arguments from this index on. */
    public List<String> argumentsFrom(int index) {
        return List.copyOf(arguments.subList(Math.min(index, arguments.size()), arguments.size()));
    }

    /** Returns an argument as a number. */
    public int intArgument(int index, String what) {
        return toInt(toNumber(arguments.get(index), what), what);
    }

    /** Returns the absolute path for an argument. */
    public String path(int index) {
        return absolute(arguments.get(index));
    }

    /** Returns the absolute path for an argument, or the current znode if it is missing. */
    public String pathOrHere(int index) {
        return index < arguments.size() ? path(index) : session().workingPath().path();
    }

    /** Returns the absolute path for a typed one. Fails if ZooKeeper does not allow it. */
    public String absolute(String typed) {
        String path = session().workingPath().resolve(typed);
        try {
            PathUtils.validatePath(path);
        } catch (IllegalArgumentException e) {
            throw ShellFailure.usage(e.getMessage());
        }
        return path;
    }

    /** Returns a usage failure of this command. */
    public ShellFailure usage(String message) {
        return syntax.usage(message);
    }

    private long toNumber(String text, String what) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw usage("The " + what + " must be a number but is '" + text + "'");
        }
    }

    private int toInt(long number, String what) {
        if (number != (int) number) {
            throw usage("The " + what + " must be a 32-bit number but is " + number);
        }
        return (int) number;
    }
}
