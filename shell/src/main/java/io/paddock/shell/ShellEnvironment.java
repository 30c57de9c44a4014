package io.paddock.shell;

import io.paddock.shell.outcome.ShellFailure;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Map;

/**
 * The environment of a running shell.
 *
 * @param environment the environment variables
 * @param input standard input
 * @param terminal the person at the terminal, if any
 */
record ShellEnvironment(Map<String, String> environment, Input input, Person terminal) {
    /** Reads the data for an argument {@code -}. */
    interface Input {
        byte[] read();

        /** Returns the same data as a stream, which the caller need not close. */
        default InputStream stream() {
            return new ByteArrayInputStream(read());
        }
    }

    /** Answers questions, and lends the terminal to a program. */
    interface Person {
        /** Nobody is at the terminal, so every question fails with a usage failure. */
        Person NOBODY = question -> {
            throw ShellFailure.usage("Cannot ask for confirmation without a terminal; add --yes to confirm");
        };

        boolean isConfirming(String question);
    }
}
