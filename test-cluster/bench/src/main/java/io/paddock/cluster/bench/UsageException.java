package io.paddock.cluster.bench;

import picocli.CommandLine.TypeConversionException;

/** The command line is invalid; the message gives the reason. If a converter throws it, Picocli adds the option. */
final class UsageException extends TypeConversionException {
    private static final long serialVersionUID = 1L;

    UsageException(String message) {
        super(message);
    }
}
