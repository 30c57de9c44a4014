package io.paddock.cluster.faults.kernel;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Takes back a change of the system, also if this process is killed. A shell in a session of its own makes the change, and
 * undoes it when its input ends. Thread-safe.
 */
final class Undo implements AutoCloseable {
    private static final String DONE = "done";

    private final Process shell;

    private Undo(Process shell) {
        this.shell = shell;
    }

    /** Returns when the change is made. Both commands find the path in {@code $1}. */
    static Undo after(String change, String undo, Path path) throws IOException {
        String script = "trap '' HUP INT TERM PIPE; " + change + " || exit; echo " + DONE + "; read -r _; " + undo;
        Process shell = new ProcessBuilder("setsid", "--wait", "sh", "-c", script, "sh", path.toString())
                .redirectErrorStream(true)
                .start();
        String answer = shell.inputReader(StandardCharsets.UTF_8).readLine();
        if (!DONE.equals(answer)) {
            shell.getOutputStream().close();
            throw new IOException(change + " failed for " + path + ": " + answer);
        }
        return new Undo(shell);
    }

    /** Returns when the change is undone. */
    @Override
    public void close() throws IOException {
        shell.getOutputStream().close();
        if (shell.onExit().join().exitValue() != 0) {
            throw new IOException("cannot undo a change: "
                    + shell.inputReader(StandardCharsets.UTF_8).readLine());
        }
    }
}
