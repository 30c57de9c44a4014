package io.paddock.shell.output;

import java.io.PrintStream;

/**
 * Standard output or standard error.
 *
 * @param stream takes the bytes
 * @param isTerminal whether a terminal displays them
 */
public record Sink(PrintStream stream, boolean isTerminal) {
    /** Returns a sink that gets all text unchanged, as a pipe or a file does. */
    public static Sink plain(PrintStream stream) {
        return new Sink(stream, false);
    }

    void println(String text) {
        stream.println(isTerminal ? TerminalText.of(text) : text);
    }

    void write(byte[] bytes) {
        if (isTerminal) {
            stream.print(TerminalText.of(bytes));
        } else {
            stream.write(bytes, 0, bytes.length);
        }
        stream.flush();
    }
}
