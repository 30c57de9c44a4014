package io.paddock.server.security.rules;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The access rules that the ensemble has stored.
 *
 * @param mode the one that a command has set, which wins over that of the file
 * @param file the last file on which a majority of the voters has agreed
 * @param tenants by name, including removed ones
 */
public record RuleBook(Optional<RuleMode> mode, Optional<FileRules> file, SortedMap<String, Tenant> tenants) {

    public static final RuleBook EMPTY = new RuleBook(Optional.empty(), Optional.empty(), new TreeMap<>());

    /** Copies the tenants. */
    public RuleBook {
        tenants = Collections.unmodifiableSortedMap(new TreeMap<>(tenants));
    }

    /** Returns the mode that applies. */
    public RuleMode effectiveMode() {
        return mode.or(() -> file.map(FileRules::mode)).orElse(RuleMode.OFF);
    }

    /** Returns the tenants that are not removed, ordered by name. */
    public List<Tenant> present() {
        return tenants.values().stream().filter(tenant -> !tenant.isRemoved()).toList();
    }

    /** Returns whether ZooKeeper would admit a client that these rules keep out. */
    public boolean protectsAnything() {
        return effectiveMode() == RuleMode.ENFORCE || !tenants.isEmpty();
    }

    /** Returns this book with the rules of another file. */
    public RuleBook with(Optional<FileRules> other) {
        return new RuleBook(mode, other, tenants);
    }
}
