package io.paddock.provision.file;

import io.paddock.shell.outcome.ShellFailure;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Reads secrets from {@code @FILE} or {@code env:NAME}, so that users need not type them. */
public final class SecretSource {
    private static final String FILE = "@";
    private static final String VARIABLE = "env:";

    private final Map<String, String> environment;

    /** @param environment the environment variables */
    public SecretSource(Map<String, String> environment) {
        this.environment = environment;
    }

    /** Returns whether a text is such a source. */
    public static boolean isSource(String text) {
        return text.startsWith(FILE) || text.startsWith(VARIABLE);
    }

    /** Returns the file that a source names, if any. */
    public static Optional<Path> fileOf(String source) {
        return source.startsWith(FILE) ? Optional.of(Path.of(source.substring(FILE.length()))) : Optional.empty();
    }

    /** Returns the secret without a line end at its end. A failure contains the source, but never the secret. */
    public String read(String source) {
        if (source.startsWith(VARIABLE)) {
            String name = source.substring(VARIABLE.length());
            return Optional.ofNullable(environment.get(name))
                    .orElseThrow(() -> ShellFailure.usage("The environment variable " + name + " is not set"));
        }
        return InputFiles.read(Path.of(source.substring(FILE.length()))).stripTrailing();
    }
}
