package io.paddock.shell.command.znode;

import io.paddock.provision.tree.DigestHashes;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.Slips;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ShellFailure;
import java.util.List;
import org.apache.zookeeper.data.ACL;

/** Guards against an ACL that keeps out the users whom it was meant to admit. Only the super user can repair that. */
final class LockOut {
    static final String OPTION = "--lock-out";
    static final String REMEDY = "nothing was changed. To do that on purpose, add " + OPTION;

    private LockOut() {}

    /** Adds the option that allows such an ACL. */
    static Syntax option(Syntax syntax) {
        return syntax.flag("allow an ACL that locks its users out", OPTION);
    }

    /** An empty variable in {@code sasl:$USER:$PERMISSIONS} leaves an entry that grants nothing. */
    static void checkEntries(Invocation call, String path, List<ACL> acl) {
        if (!call.has(OPTION) && acl.stream().allMatch(LockOut::isVoid)) {
            Slips.askOrFail(
                    call,
                    "This ACL lacks a user or permissions, so it closes " + path + " to everybody",
                    "Continue?",
                    REMEDY);
        }
    }

    /** A password in the place of its hash admits nobody, and the ACL would show it to others. */
    static void checkHashes(Invocation call, List<ACL> acl) {
        List<String> warnings = DigestHashes.warnings(acl);
        if (!call.has(OPTION) && !warnings.isEmpty()) {
            throw ShellFailure.usage(warnings.get(0).replaceFirst("^Warning: w", "W")
                    + ". Nothing was changed. Write auth::PERMISSIONS for your own login, or use 'acl add --password'");
        }
    }

    private static boolean isVoid(ACL entry) {
        String scheme = entry.getId().getScheme();
        String id = entry.getId().getId();
        return entry.getPerms() == 0
                || (List.of("sasl", "x509").contains(scheme) && id.isEmpty())
                || (scheme.equals("digest") && id.startsWith(":"));
    }
}
