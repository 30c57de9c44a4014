package io.paddock.provision;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The formats in which the shell reads a source that is not a directory. */
public enum SourceFormat {
    YAML,
    JSON,
    PROPERTIES,
    ENV,
    ZKUI,
    ZK_SHELL;

    /** Returns the format with this word or file extension. */
    public static Optional<SourceFormat> named(String name) {
        return name.equals("yml")
                ? Optional.of(YAML)
                : Arrays.stream(values())
                        .filter(format -> format.word().equals(name))
                        .findFirst();
    }

    /** Returns its name on the command line. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
