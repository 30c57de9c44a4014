package io.paddock.server.ensemble.protocol;

import io.paddock.server.storage.backup.DryRunVerdict;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The names under which servers exchange constants. Renaming a constant does not change them. */
final class WireNames {
    private WireNames() {}

    static String of(PeerReport.Phase phase) {
        return switch (phase) {
            case STARTING -> "STARTING";
            case RUNNING -> "RUNNING";
            case LEADING -> "LEADING";
        };
    }

    static String of(Presence.Intent intent) {
        return switch (intent) {
            case STAYING -> "STAYING";
            case WAITING -> "WAITING";
            case LEAVING -> "LEAVING";
        };
    }

    static String of(DryRunVerdict.Stage stage) {
        return switch (stage) {
            case BEHIND -> "BEHIND";
            case RUNNING -> "RUNNING";
            case PASSED -> "PASSED";
            case REFUSED -> "REFUSED";
        };
    }

    /** Returns the constant with this name, or nothing if only a later release has it. */
    static <E> Optional<E> find(E[] constants, Function<E, String> nameOf, String name) {
        return Stream.of(constants)
                .filter(constant -> nameOf.apply(constant).equals(name))
                .findFirst();
    }
}
