package io.paddock.cluster.kubernetes;

import io.paddock.cluster.client.ChildCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The programs that {@code test-cluster/programs/kubernetes.sh} provides, and those of the system. */
final class Programs {
    private static final Path FOLDER = Path.of("target", "kubernetes", "bin").toAbsolutePath();

    private Programs() {}

    /** Returns the path of one of the provided programs. */
    static String path(String name) {
        return FOLDER.resolve(name).toString();
    }

    /** Runs a command, and returns its output. Throws if it fails. */
    static String run(List<String> command) throws IOException, InterruptedException {
        return outputOf(command, ChildCommand.run(command));
    }

    /** The same for a command that may need more time. */
    static String run(List<String> command, Duration timeout) throws IOException, InterruptedException {
        return outputOf(command, ChildCommand.run(command, timeout));
    }

    /** The same, for words that are separated by spaces. */
    static void run(String command) throws IOException, InterruptedException {
        run(List.of(command.split(" ", -1)));
    }

    private static String outputOf(List<String> command, ChildCommand.Result result) throws IOException {
        if (result.status() != 0) {
            throw new IOException("exit status " + result.status() + " of " + result.output());
        }
        return result.output().substring(String.join(" ", command).length() + 1);
    }
}
