package io.paddock.server.config;

import java.util.Locale;

/** Knows the settings that must not appear in logs and messages, and their replacement. */
final class Secrets {
    static final String REDACTED = "<hidden>";

    private Secrets() {}

    /** Returns whether the setting contains a password or a digest of one. */
    static boolean isSecret(String key) {
        String lower = key.toLowerCase(Locale.ROOT);
        return lower.endsWith("password")
                || lower.endsWith("superdigest")
                || lower.endsWith("secret")
                || lower.endsWith("operators");
    }

    static String redact(String value) {
        return value.isEmpty() ? "" : REDACTED;
    }
}
