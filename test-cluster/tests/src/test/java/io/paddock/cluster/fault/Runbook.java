package io.paddock.cluster.fault;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.manual.ManualSection;
import io.paddock.cluster.time.Deadline;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs the {@code paddock shell} and {@code paddock recover} commands of a runbook in the order of its steps. The test
 * does the steps between them. Closing fails if it has left out a command.
 */
public final class Runbook implements AutoCloseable {
    private static final Pattern COMMAND = Pattern.compile("(?:`|\\$ )paddock ((?:shell|recover) [^`\n]+)");

    /** A busy or full test machine causes the warnings about disks and clocks. */
    private static final Pattern PROBLEM = Pattern.compile("(WARNING|CRITICAL)(?!.*The (disk|clock) of server)");

    private final String name;
    private final Map<String, String> placeholders;
    private final Queue<String> commands = new ArrayDeque<>();

    /** Reads the section with this anchor in {@code docs/recover/servers.md}. */
    public Runbook(String name) throws IOException {
        this(name, Map.of());
    }

    /** @param placeholders the values for words such as FILE */
    Runbook(String name, Map<String, String> placeholders) throws IOException {
        this.name = name;
        this.placeholders = placeholders;
        COMMAND.matcher(new ManualSection("docs/recover/servers.md#" + name).text())
                .results()
                .forEach(found -> commands.add(found.group(1)));
    }

    /** Runs the next command for this server, and returns its output. */
    public String next(ServerProcess server) throws IOException, InterruptedException {
        return run(commands.remove(), server);
    }

    /** Like {@link #next}, for a command that asks for confirmation. */
    String confirmNext(ServerProcess server, String... options) throws IOException, InterruptedException {
        return run((commands.remove() + " --yes " + String.join(" ", options)).strip(), server);
    }

    /** Repeats the next command until its output meets the condition, and returns that output. */
    String awaitNext(ServerProcess server, Predicate<String> condition) throws IOException, InterruptedException {
        String command = commands.remove();
        Deadline deadline = soon();
        String output = run(command, server);
        while (!condition.test(output) && !deadline.hasPassed()) {
            Deadline.pause();
            output = run(command, server);
        }
        assertThat(output).as("%s: %s", name, command).matches(condition);
        return output;
    }

    /** Repeats the next command, which must be {@code health -p}, until it reports no problem. */
    void awaitHealthy(ServerProcess server) throws IOException, InterruptedException {
        server.awaitServing(soon());
        assertThat(awaitNext(server, PROBLEM.asPredicate().negate())).contains("The ensemble serves clients");
    }

    /** Follows a jump of the runbook to the command with this beginning. */
    void skipTo(String beginning) {
        while (!commands.element().startsWith(beginning)) {
            commands.remove();
        }
    }

    /** Both programs get the server's own address or configuration instead of the runbook's. */
    private String run(String command, ServerProcess server) throws IOException, InterruptedException {
        String[] words = Stream.of(
                        command.replaceAll(" -s HOST:PORT| zoo\\.cfg", "").split(" ", -1))
                .skip(1)
                .map(word -> word.equals("''") ? "" : placeholders.getOrDefault(word, word))
                .toArray(String[]::new);
        return command.startsWith("recover")
                ? RecoverTool.recover(server, 0, words)
                : EmbeddedShell.outputOf(server.connectString(), words);
    }

    @Override
    public void close() {
        assertThat(commands).as("commands of %s that have not run", name).isEmpty();
    }
}
