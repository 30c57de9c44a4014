package io.paddock.shell.output;

import io.paddock.provision.text.TerminalText;
import java.io.PrintStream;
import java.util.function.BooleanSupplier;

/**
 * Standard output or standard error.
 *
 * @param stream takes the bytes
 * @param isTerminal whether a terminal displays them
 * @param hasLostReader whether bytes were dropped because the reader of a pipe has gone
 */
public record Sink(PrintStream stream, boolean isTerminal, BooleanSupplier hasLostReader) {
    /** Returns a sink that gets all text unchanged, as a pipe or a file does. */
    public static Sink plain(PrintStream stream) {
        return new Sink(stream, false, () -> false);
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
