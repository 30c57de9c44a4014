package io.paddock.shell.command.backup;

import io.paddock.shell.command.CommandHost;
import io.paddock.shell.outcome.FileFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.snapshot.BackupInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The backup that a command reads. Commands read it more than once, so standard input and pipes are copied to a
 * temporary file, which only its owner can read.
 */
record BackupSource(BackupInput file, boolean isCopy) implements AutoCloseable {

    /** Opens a file, or standard input for {@code -}. */
    static BackupSource open(CommandHost host, String argument) {
        boolean isStandardInput = argument.equals("-");
        String name = isStandardInput ? "from standard input" : argument;
        Path path = Path.of(argument);
        try {
            if (isStandardInput) {
                return copyOf(host.standardInputStream(), name);
            }
            if (Files.isRegularFile(path) || !Files.exists(path)) {
                return new BackupSource(new BackupInput(path), false);
            }
            try (InputStream pipe = Files.newInputStream(path)) {
                return copyOf(pipe, name);
            }
        } catch (IOException e) {
            throw ShellFailure.refused("Cannot read " + name + ": " + FileFailures.reason(e));
        }
    }

    private static BackupSource copyOf(InputStream in, String name) throws IOException {
        Path copy = Files.createTempFile("paddock-", ".snapshot");
        // Also after a failure, or a signal that ends the shell.
        copy.toFile().deleteOnExit();
        try (OutputStream out = Files.newOutputStream(copy)) {
            in.transferTo(out);
        }
        return new BackupSource(new BackupInput(copy, name), true);
    }

    @Override
    public void close() throws IOException {
        if (isCopy) {
            Files.deleteIfExists(file.path());
        }
    }
}
