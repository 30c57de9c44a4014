package io.paddock.server.config;

import io.paddock.server.config.SettingDefinition.Place;
import io.paddock.server.config.SettingDefinition.Trait;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Decides whether a server can start despite an invalid value. It can if ZooKeeper does, unless the operator would then
 * rely on a restriction that is not in force.
 */
record InvalidValue(SettingDefinition definition, String text) {

    /**
     * Returns the value to use instead, or empty if the server must not start.
     *
     * @param theirs the value with which ZooKeeper starts
     */
    Optional<String> substitute(String theirs) {
        SettingType type = definition.type();
        if (definition.place() == Place.NOWHERE) {
            return Optional.empty();
        }
        Optional<String> outOfRange = type.canonical(text);
        if (outOfRange.isPresent()) {
            return definition.has(Trait.BOUNDED) ? Optional.empty() : Optional.of(withinRange(outOfRange.get()));
        }
        if (theirs.isEmpty()) {
            return type.kind() == SettingType.Kind.CHOICE ? Optional.of("") : Optional.empty();
        }
        boolean isUnrestricted = definition
                .trait(Trait.SAFE)
                .filter(safe -> !safe.startsWith(theirs))
                .isPresent();
        return isUnrestricted && !means(theirs) ? Optional.empty() : Optional.of(withinRange(theirs));
    }

    private String withinRange(String value) {
        SettingType type = definition.type();
        if (type.isInRange(value)) {
            return value;
        }
        boolean isTooHigh = !type.max().isEmpty() && Long.parseLong(value) > type.highest();
        return isTooHigh ? Long.toString(type.highest()) : definition.defaultValue();
    }

    private boolean means(String flag) {
        List<String> words = flag.equals("true") ? List.of("", "yes", "on", "1") : List.of("", "no", "off", "0");
        return words.contains(text.toLowerCase(Locale.ROOT));
    }
}
