package io.paddock.server.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A row of the {@link SettingTable}.
 *
 * @param name its name in {@code zoo.cfg}; with a dot at the end, the beginning of a family of names
 * @param type its syntax and range
 * @param defaultText its default, or a description in parentheses if the server computes it
 * @param place where ZooKeeper reads it
 * @param traits how ZooKeeper reads it and what depends on it, some with a value
 * @param meaning what it does, for the manual
 * @param ignoredBecause why it has no effect in Paddock; empty if it has one
 */
public record SettingDefinition(
        String name,
        SettingType type,
        String defaultText,
        Place place,
        Map<Trait, String> traits,
        String meaning,
        String ignoredBecause) {

    /** Where ZooKeeper 3.9.5 reads a setting. Paddock reads each from the file and from a system property. */
    public enum Place {
        /** Only in the file. An invalid value stops ZooKeeper. */
        FILE,
        /** In the file, or else as {@code -Dzookeeper.NAME}. An invalid flag is false, an invalid number the default. */
        BOTH,
        /** Only as {@code -DNAME}, with the same tolerance. */
        BARE,
        /** In all three places. */
        ANYWHERE,
        /** It is a setting of Paddock. */
        NOWHERE
    }

    /** A peculiarity of a setting. */
    public enum Trait {
        /** It decides who has access, and any change may widen that. */
        ACCESS,
        /** It decides who has access. These values restrict it, the strictest first. */
        SAFE,
        /** It decides which data the server uses. */
        DATA,
        /** No other number can stand in for one that is out of range. */
        BOUNDED,
        /** Zero and negative numbers mean the default. */
        POSITIVE,
        /** ZooKeeper takes every other value than this word, in this case, for the default. */
        EXACT,
        /** ZooKeeper tolerates invalid values, although it reads only the file. */
        TOLERANT,
        /** ZooKeeper accepts only decimal numbers, although it reads a system property. */
        DECIMAL,
        /** ZooKeeper removes blanks around the system property. */
        TRIMMED,
        /** ZooKeeper's value for an empty string. */
        EMPTY,
        /** ZooKeeper's default, if it differs. */
        DEFAULT,
        /** Releases of ZooKeeper before this one ignore it. */
        SINCE
    }

    /** Copies the traits. */
    public SettingDefinition {
        traits = Map.copyOf(traits);
    }

    /** Returns whether it stands for all names that begin with its own, such as {@code server.1}. */
    public boolean isFamily() {
        return name.endsWith(".");
    }

    /** Returns whether Paddock accepts it without any effect. */
    public boolean isIgnored() {
        return !ignoredBecause.isEmpty();
    }

    /** Returns whether it decides who has access. */
    public boolean controlsAccess() {
        return has(Trait.ACCESS) || has(Trait.SAFE);
    }

    /** Returns whether it decides which data the server uses. */
    public boolean locatesData() {
        return has(Trait.DATA);
    }

    /** Returns the default, or an empty string if there is none or the server computes it. */
    public String defaultValue() {
        return defaultText.startsWith("(") ? "" : type.canonical(defaultText).orElse("");
    }

    /** Returns whether a change between two canonical values may give somebody more access. */
    boolean weakens(String before, String after) {
        if (has(Trait.SAFE)) {
            List<String> safe = SettingValues.names(traits.get(Trait.SAFE));
            return safe.contains(before) && (!safe.contains(after) || safe.indexOf(after) > safe.indexOf(before));
        }
        return has(Trait.ACCESS) && !before.equals(after) && !before.equals(HostPort.ANY_HOST);
    }

    boolean has(Trait trait) {
        return traits.containsKey(trait);
    }

    Optional<String> trait(Trait trait) {
        return Optional.ofNullable(traits.get(trait));
    }
}
