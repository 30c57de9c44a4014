package io.paddock.server.config;

import io.paddock.spelling.EditDistance;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/** Finds the setting that a misspelt name means. */
final class Spelling {
    private static final int DISTANCE_MAX = 2;

    private Spelling() {}

    /**
     * Returns the part that all spellings of a name share, such as {@code dataDir}, {@code datadir} and {@code
     * DATA_DIR}.
     */
    static String bare(String name) {
        return name.replace("_", "").replace("-", "").toLowerCase(Locale.ROOT);
    }

    /** Returns whether the name has this prefix, in any case. */
    static boolean begins(String name, String prefix) {
        return name.regionMatches(true, 0, prefix, 0, prefix.length());
    }

    /** Returns the most similar name, if one is similar enough. */
    static Optional<String> closest(String misspelt, Collection<String> names) {
        String best = "";
        int bestDistance = DISTANCE_MAX + 1;
        for (String name : names) {
            int distance = EditDistance.between(bare(misspelt), bare(name));
            if (distance < bestDistance && distance < name.length() / 2) {
                best = name;
                bestDistance = distance;
            }
        }
        return best.isEmpty() ? Optional.empty() : Optional.of(best);
    }
}
