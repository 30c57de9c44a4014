package io.paddock.server.security.rules;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The effect of the access rules. */
public enum RuleMode {
    OFF,
    /** Requests without a grant are only reported. */
    TRIAL,
    ENFORCE;

    /** Returns the mode with this {@link #word}. */
    public static Optional<RuleMode> of(String word) {
        return Stream.of(values()).filter(mode -> mode.word().equals(word)).findFirst();
    }

    /** Returns its name in files, commands and reports. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
