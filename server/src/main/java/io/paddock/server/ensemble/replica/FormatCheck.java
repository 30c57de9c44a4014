package io.paddock.server.ensemble.replica;

import io.paddock.command.EnsembleFormat;
import java.util.function.Consumer;

/**
 * Keeps a release away from data that it does not understand.
 *
 * @param release the version of this release
 * @param others reports to the other servers why this one exits
 */
public record FormatCheck(String release, Consumer<String> others) {

    /**
     * Returns if this release knows the format that the ensemble agreed on.
     *
     * @throws UnknownFormatException if it does not
     */
    public void require(int format) {
        if (format > EnsembleFormat.CURRENT) {
            String reason =
                    "the ensemble writes format " + format + ", but release " + release + " supports only formats "
                            + EnsembleFormat.FIRST + " to " + EnsembleFormat.CURRENT + ": install a newer release";
            others.accept(reason);
            throw new UnknownFormatException(reason);
        }
    }

    /** This release is too old for its ensemble. */
    public static final class UnknownFormatException extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        UnknownFormatException(String message) {
            super(message);
        }
    }
}
