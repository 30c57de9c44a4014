package io.paddock.shell.command.znode;

import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.OperatorRequest;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.Output;
import io.paddock.shell.session.OtherSession;
import io.paddock.shell.session.ServerExtension;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Id;

/**
 * What the access rules know of an identity in ACLs. A password that they name counts whatever the ACLs say.
 *
 * @param lines the server's description; none if it has no rules
 */
record RuledIdentity(Id identity, List<String> lines) {

    /** Asks the server. A client that is not trusted learns only of its own rules. */
    static RuledIdentity of(Invocation call, Id identity, String root) throws KeeperException, InterruptedException {
        if (!ServerExtension.hasAccessRules(call.zooKeeper())) {
            return new RuledIdentity(identity, List.of());
        }
        String path = ServerExtension.serverPath(call.zooKeeper(), root);
        try (OtherSession server = call.session().openTrusted()) {
            try {
                return new RuledIdentity(identity, read(server, path + "\n" + nameOf(identity)));
            } catch (KeeperException.NoAuthException | KeeperException.BadArgumentsException untrusted) {
                return new RuledIdentity(identity, read(server, path));
            }
        }
    }

    private static List<String> read(OtherSession server, String text) throws KeeperException, InterruptedException {
        String request = "access/" + HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
        return new String(ServerExtension.readReserved(server.zooKeeper(), request), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    private static String nameOf(Id identity) {
        return identity.getScheme() + ":" + (isDigest(identity) ? userOf(identity) : identity.getId());
    }

    private static boolean isDigest(Id identity) {
        return identity.getScheme().equals("digest");
    }

    private static String userOf(Id identity) {
        return identity.getId().split(":", 2)[0];
    }

    /** Names the rules that also give this identity something in the subtree. */
    void print(Output output) {
        // The fields of a rule are its line, its permissions, its identity and its path.
        OperatorRequest.values(lines, "rule")
                .map(rule -> rule.split("\t", 4))
                .filter(rule -> rule[2].equals(nameOf(identity)))
                .forEach(rule -> output.remark(
                        (rule[0].equals("0") ? "The rule of a tenant" : "Line " + rule[0] + " of the access rules")
                                + " grants " + rule[1] + " on " + rule[3] + " to " + rule[2]));
    }

    /** Fails if an edit that takes a password out of the ACLs would leave it valid, or give them one that is not. */
    void requireEnded(Optional<Id> replacement) {
        if (!isDigest(identity)) {
            return;
        }
        String user = userOf(identity);
        boolean isNewPassword =
                replacement.filter(id -> nameOf(id).equals(nameOf(identity))).isPresent();
        if (isNewPassword && lines.contains("tenant=" + user)) {
            throw ShellFailure.refused(user + " is a tenant, so the hashes in ACLs do not matter; nothing was changed."
                    + " 'tenant rotate " + user + "' changes its password, and with --now ends the old one at once");
        }
        boolean staysValid = OperatorRequest.values(lines, "password")
                .filter(id -> id.equals(identity.getId()) || id.startsWith(identity.getId() + ":"))
                .anyMatch(id -> !replacement.map(Id::getId).equals(Optional.of(id)));
        if (isNewPassword && staysValid) {
            throw ShellFailure.refused("The access rules would still admit the old password of " + user
                    + "; nothing was changed." + " Replace it in their file first. Or run 'tenant add " + user
                    + " --root PATH --now', which covers rules and ACLs");
        }
    }
}
