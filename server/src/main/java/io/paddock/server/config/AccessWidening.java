package io.paddock.server.config;

import io.paddock.server.config.SettingDefinition.Trait;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the values that remove a protection of a server without that setting, or give it a super user. */
public final class AccessWidening {
    /** The settings for access that only describe how to authenticate. Any other, also a future one, widens it. */
    private static final Pattern AUTHENTICATION = Pattern.compile("(ssl|kerberos|quorum\\.auth|enforce\\.auth)\\..*"
            + "|sasl\\.serverconfig|security\\.auth_to_local|ensembleAuthName|secureClientPort|.*\\.digestAlg");

    /** These open a way in, or give up data, although they control no access by themselves. */
    private static final Pattern OPENING = Pattern.compile("admin\\.(serverPort|portUnification)"
            + "|paddock\\.(operators|httpApi|httpHosts|allowWipedServer|startAlone|skipEntries)");

    /** These commands show no znodes and change nothing. */
    private static final List<String> MONITORING = List.of("ruok", "isro", "srvr", "stat", "mntr", "conf");

    private AccessWidening() {}

    /** Returns whether a value widens access. The key has any spelling that the server accepts. */
    public static boolean isCausedBy(String key, String value) {
        Optional<SettingDefinition> found = SettingTable.findInAnySpelling(key);
        if (found.isEmpty()) {
            return Spelling.bare(key).startsWith("superuser.");
        }
        SettingDefinition row = found.get();
        String plain = SettingValues.plain(value);
        if (row.has(Trait.SAFE)) {
            // The only computed default is that of the admin port, which is closed unless a setting opens it.
            String before = row.defaultValue().isEmpty() ? "false" : row.defaultValue();
            return row.weakens(before, row.type().canonical(plain).orElse(plain));
        }
        if (row.name().equals("4lw.commands.whitelist")) {
            return !MONITORING.containsAll(SettingValues.words(plain));
        }
        // Unlike these, the admin address also opens its port.
        if (row.name().matches(".*(PortAddress|httpHost)")) {
            return plain.matches("[0.:\\[\\]]+");
        }
        return row.controlsAccess()
                ? !AUTHENTICATION.matcher(row.name()).matches()
                : OPENING.matcher(row.name()).matches();
    }
}
