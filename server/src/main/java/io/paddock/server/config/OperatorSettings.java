package io.paddock.server.config;

import io.paddock.acl.AclEntry;
import io.paddock.acl.AclScheme;
import io.paddock.acl.DigestIds;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.server.config.SettingSource.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The operators of a server, and the requests that are switched off for them.
 *
 * @param listed {@code paddock.operators}, as the entries of an ACL; empty if it is not set
 * @param allowsSnapshots {@code admin.snapshot.enabled}: whether operators may read or save the whole tree
 * @param allowsRestores {@code admin.restore.enabled}: whether operators may replace the whole tree
 */
public record OperatorSettings(List<AclEntry> listed, boolean allowsSnapshots, boolean allowsRestores) {

    static final String OPERATORS = "paddock.operators";

    /** The subject of a certificate contains commas and blanks, so only the next scheme ends an identity. */
    private static final Pattern SEPARATOR =
            Pattern.compile("[" + IdentitySyntax.BLANKS + "]+(?=[a-zA-Z][a-zA-Z0-9]*:|$)");

    /** Copies the list. */
    public OperatorSettings {
        listed = List.copyOf(listed);
    }

    static OperatorSettings from(SettingSource source, String digestAlgorithm) throws ConfigException {
        Optional<Setting> setting = source.find(OPERATORS);
        return new OperatorSettings(
                setting.isPresent() ? listed(setting.get(), digestAlgorithm) : List.of(),
                source.flag("admin.snapshot.enabled"),
                source.flag("admin.restore.enabled"));
    }

    /** An empty value is refused: a template whose variable is not set must not widen the rights. */
    private static List<AclEntry> listed(Setting setting, String digestAlgorithm) throws ConfigException {
        List<AclEntry> listed = new ArrayList<>();
        for (String identity : SEPARATOR.splitAsStream(setting.plain()).toList()) {
            String[] parts = identity.split(":", 2);
            String place = "identity " + (listed.size() + 1);
            if (parts.length < 2 || !IdentitySyntax.SCHEMES.contains(parts[0])) {
                throw SettingSource.wrong(setting, "expected " + place + " to begin with digest:, sasl:, x509: or ip:");
            }
            Identity named = IdentitySyntax.parse(parts[0], parts[1], digestAlgorithm)
                    .orElseThrow(() -> SettingSource.wrong(
                            setting, "expected " + place + " to have the form " + IdentitySyntax.formOf(parts[0])));
            listed.add(new AclEntry(Permission.ALL, named.scheme(), named.id()));
        }
        if (listed.isEmpty()) {
            throw SettingSource.wrong(setting, "expected at least one identity, such as sasl:admin");
        }
        return listed;
    }

    /** Describes the operators without naming one, because every client may read this. */
    public String describe() {
        String always =
                "Operators are the super user, the readers of a server's data directory (the shell's --operator), and ";
        if (!listed.isEmpty()) {
            return always + "the identities in paddock.operators.";
        }
        return always
                + "all clients that no ACL restricts; those clients get no point-in-time recovery, limits or users of sessions.";
    }

    /** Leaves out the hashes of passwords. */
    @Override
    public String toString() {
        List<String> names = listed.stream()
                .map(entry -> entry.scheme() + ":"
                        + (entry.scheme().equals(AclScheme.DIGEST) ? DigestIds.masked(entry.id()) : entry.id()))
                .toList();
        return "OperatorSettings[listed=" + names + ", allowsSnapshots=" + allowsSnapshots + ", allowsRestores="
                + allowsRestores + "]";
    }
}
