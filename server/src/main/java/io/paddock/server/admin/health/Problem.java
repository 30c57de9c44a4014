package io.paddock.server.admin.health;

import java.util.Locale;
import java.util.OptionalInt;

/**
 * Something that an operator should know or repair. Its text and remedy contain no names of clients, znodes or files,
 * because every client may read them.
 *
 * @param kind one word for programs, such as {@code down}
 * @param server the server that has the problem, or nothing for the ensemble as a whole
 * @param text a sentence
 * @param remedy one or two sentences, which may have commands and settings in backticks
 * @param trustedText the sentence for trusted operators, which may contain names
 */
public record Problem(
        Severity severity, String kind, OptionalInt server, String text, String remedy, String trustedText) {
    /** Creates a problem that is the same for all readers. */
    public Problem(Severity severity, String kind, OptionalInt server, String text, String remedy) {
        this(severity, kind, server, text, remedy, text);
    }

    /** The most urgent first. */
    public enum Severity {
        /** Clients fail, or will very soon. */
        CRITICAL,
        /** The ensemble works, with less safety or speed than it should. */
        WARNING,
        /** Advice, which does not make the ensemble unhealthy. */
        NOTICE;

        /** Returns the name for programs. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns this problem as a trusted operator reads it. */
    Problem withNames() {
        return new Problem(severity, kind, server, trustedText, remedy);
    }

    /** Returns a text that stays the same while the figures in the sentence change. */
    String identity() {
        return kind + " " + server + " " + remedy;
    }
}
