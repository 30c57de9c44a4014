package io.paddock.provision;

import io.paddock.spelling.EditDistance;
import java.util.List;
import java.util.Locale;

/** Decides whether a key of a source is a directive or the name of a znode. */
final class Directives {
    private static final List<String> NAMES = List.of(
            "$source",
            "$base",
            "$exact",
            "$data",
            "$base64",
            "$secret",
            "$sensitive",
            "$null",
            "$acl",
            "$subtreeacl",
            "$lists",
            "$container",
            "$ttl",
            "$sequence",
            "$delete");

    private Directives() {}

    /**
     * Returns whether a key is a directive, or must be rejected as a wrong one.
     *
     * <p>A literal source was written for another program, whose names may begin with a dollar sign, as {@code $schema}
     * does. A key that is one letter away from a directive is still no name, because a misspelt {@code $acl} would
     * leave its znode open.
     */
    static boolean isOne(String key, boolean isLiteral) {
        if (!key.startsWith("$") || key.startsWith("$$")) {
            return false;
        }
        if (!isLiteral || Declaration.isKey(key)) {
            return true;
        }
        String lower = key.toLowerCase(Locale.ROOT);
        return NAMES.stream().anyMatch(name -> EditDistance.between(lower, name) <= 1);
    }

    /** Returns the name of the znode for a key that is no directive. */
    static String name(String key) {
        return key.startsWith("$$") ? key.substring(1) : key;
    }
}
