package io.paddock.server.admin.clients;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.admin.operations.Sender;
import io.paddock.server.config.IdentitySyntax;
import io.paddock.server.ensemble.protocol.ListDenials;
import io.paddock.server.request.pipeline.OperatorActions.Answer;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.security.rules.AccessRules;
import io.paddock.server.security.rules.ClientAccess;
import io.paddock.server.security.rules.Denial;
import io.paddock.server.security.rules.Denials;
import io.paddock.server.security.rules.Rule;
import io.paddock.server.security.rules.Tenant;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeOwner;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Tells clients what the access rules grant, and operators what they have denied. Thread-safe. */
public record AccessReport(AccessControl control) {
    /** Half of what a Java client accepts by default, if each character needs three bytes. */
    private static final int CHARS_MAX = 160_000;

    private static final int IDENTITIES_MAX = 16;
    private static final int PARENTS_MAX = 1000;
    private static final int PARENTS_SHOWN_MAX = 20;

    /**
     * Describes the rules for the sender, or for other identities.
     *
     * @param argument empty, or in hexadecimal the lines of a text: a path, and then the identities, without hashes
     * @param znodes returns the znode at a path; may wait for the disk
     */
    public Answer grants(String argument, Sender sender, Function<String, Znode> znodes) {
        List<String> lines = linesOf(argument);
        if (lines.isEmpty() || lines.size() > 1 + IDENTITIES_MAX || !ZnodePath.isLegal(lines.get(0))) {
            return Answer.of(ErrorCode.BAD_ARGUMENTS);
        }
        List<String> names = lines.subList(1, lines.size());
        if (names.isEmpty()) {
            return describe(Denials.nameOf(sender.identities()), sender.identities(), lines.get(0), znodes);
        }
        if (!sender.isTrusted()) {
            return Answer.of(ErrorCode.NO_AUTH);
        }
        List<Identity> identities = new ArrayList<>();
        for (String name : names) {
            Optional<List<Identity>> found = identitiesOf(name);
            if (found.isEmpty()) {
                return Answer.of(ErrorCode.BAD_ARGUMENTS);
            }
            identities.addAll(found.get());
        }
        return describe(String.join(" + ", names), control.accepted(identities), lines.get(0), znodes);
    }

    private static List<String> linesOf(String argument) {
        if (argument.isEmpty()) {
            return List.of(ZnodePath.ROOT);
        }
        boolean isHex = argument.length() % 2 == 0 && argument.chars().allMatch(HexFormat::isHexDigit);
        return isHex
                ? new String(HexFormat.of().parseHex(argument), StandardCharsets.UTF_8)
                        .lines()
                        .toList()
                : List.of();
    }

    /** A user of the scheme digest stands for each password that a rule has for it. */
    private Optional<List<Identity>> identitiesOf(String name) {
        String[] parts = name.split(":", 2);
        if (name.equals(AclScheme.WORLD + ":" + AclScheme.ANYONE)) {
            return Optional.of(List.of());
        }
        if (parts.length < 2 || !IdentitySyntax.SCHEMES.contains(parts[0])) {
            return Optional.empty();
        }
        if (!parts[0].equals(AclScheme.DIGEST)) {
            return IdentitySyntax.parse(parts[0], parts[1], "").map(List::of);
        }
        AccessRules rules = control.current().rules();
        Optional<Tenant> tenant = rules.tenantOf(new Identity(parts[0], parts[1]));
        if (tenant.isPresent()) {
            return Optional.of(tenant.get().passwords().current().stream()
                    .map(id -> new Identity(AclScheme.DIGEST, id))
                    .toList());
        }
        return Optional.of(rules.all().stream()
                .filter(rule -> rule.name().equals(name))
                .map(Rule::identity)
                .distinct()
                .toList());
    }

    private Answer describe(String client, List<Identity> identities, String path, Function<String, Znode> znodes) {
        ClientAccess access = control.of(identities);
        StringBuilder text = new StringBuilder(
                "mode=" + control.current().rules().mode().word() + "\nclient=" + client + "\nunrestricted="
                        + access.isUnrestricted() + "\nstranger=" + access.isStranger() + "\ngranted="
                        + Permission.letters(access.grantedOn(path)) + "\n");
        AccessRules all = control.current().rules();
        all.book().mode().ifPresent(mode -> text.append("mode.source=command\n"));
        if (access.seesStatOf(path)) {
            text.append(aclsAt(path, identities, znodes));
        }
        identities.stream()
                .flatMap(identity -> all.tenantOf(identity).stream())
                .distinct()
                .forEach(tenant -> text.append("tenant=" + tenant.name() + "\n"));
        List<Rule> applying = all.applyingTo(identities);
        // The caller has proven these, or is trusted.
        identities.stream()
                .filter(identity -> identity.scheme().equals(AclScheme.DIGEST))
                .filter(identity ->
                        applying.stream().anyMatch(rule -> rule.identity().equals(identity)))
                .forEach(identity -> text.append("password=" + identity.id() + "\n"));
        List<Rule> rules = applying.stream()
                .filter(rule -> rule.covers(path) || ZnodePath.isWithin(rule.path(), path))
                .toList();
        int shown = 0;
        for (; shown < rules.size() && text.length() < CHARS_MAX; shown++) {
            Rule rule = rules.get(shown);
            text.append("rule=" + rule.line() + "\t" + Permission.letters(rule.permissions()) + "\t" + rule.name()
                    + "\t" + rule.path() + "\n");
        }
        return Answer.of(text + "more=" + (rules.size() - shown) + "\n");
    }

    /** Returns the permissions in the ACL of a znode, or else in that of the parent in which it would be created. */
    private static String aclsAt(String path, List<Identity> identities, Function<String, Znode> znodes) {
        Znode znode = znodes.apply(path);
        Znode decider = znode.exists() ? znode : znodes.apply(ZnodePath.parentOf(path));
        return decider.exists()
                ? (znode.exists() ? "acl=" : "parent.acl=")
                        + Permission.letters(AccessCheck.granted(decider.acl(), identities)) + "\n"
                : "";
    }

    /** Returns the denials of this server. */
    public ListDenials.Reply own() {
        AccessControl.Version version = control.current();
        List<Denial> rows = version.denials().all();
        return new ListDenials.Reply(
                version.rules().mode().word(),
                control.isOn() ? version.sinceMs() : 0,
                rows.size() + version.denials().forgotten(),
                rows);
    }

    /**
     * Returns a line for each parent of a subtree that its tenant needs and cannot create, if it is missing or can vanish.
     *
     * @param znodes returns the znode at a path; may wait for the disk
     */
    public String unsafeParents(Function<String, Znode> znodes) {
        return control.current().rules().all().stream()
                .filter(rule -> rule.line() != Rule.OF_TENANT)
                .filter(rule -> (rule.permissions() & Permission.CREATE) != 0 && !ZnodePath.isRoot(rule.path()))
                .filter(rule -> (control.of(List.of(rule.identity())).grantedOn(ZnodePath.parentOf(rule.path()))
                                & Permission.CREATE)
                        == 0)
                .map(rule -> ZnodePath.parentOf(rule.path()))
                .distinct()
                .limit(PARENTS_MAX)
                .flatMap(parent ->
                        troubleOf(znodes.apply(parent))
                                .map(trouble -> "parent=" + trouble + "\t" + parent + "\n")
                                .stream())
                .limit(PARENTS_SHOWN_MAX)
                .collect(Collectors.joining());
    }

    private static Optional<String> troubleOf(Znode parent) {
        if (!parent.exists()) {
            return Optional.of("missing");
        }
        boolean isPersistent = ZnodeOwner.kindOf(parent.stat().owner()) == ZnodeOwner.Kind.PERSISTENT;
        return isPersistent ? Optional.empty() : Optional.of("temporary");
    }

    /** Returns a line for each server, and one for each client and subtree with the sum of all servers. */
    public static String denials(SortedMap<Integer, Optional<ListDenials.Reply>> servers) {
        StringBuilder text = new StringBuilder();
        Map<String, Denial> sums = new TreeMap<>();
        servers.forEach((id, answer) -> {
            ListDenials.Reply reply = answer.orElse(new ListDenials.Reply("unknown", 0, 0, List.of()));
            text.append("server=" + id + "\t" + reply.mode() + "\t" + reply.sinceMs() + "\t"
                    + (reply.count() - reply.rows().size()) + "\n");
            reply.rows().forEach(row -> sums.merge(row.client() + "\t" + row.subtree(), row, Denial::plus));
        });
        sums.values().stream()
                .sorted(Comparator.comparing(Denial::client).thenComparing(Denial::subtree))
                .forEach(row -> text.append(
                        "denial=" + row.count() + "\t" + Permission.letters(row.permissions()) + "\t" + row.client()
                                + "\t" + row.subtree() + "\t" + row.address() + "\t" + row.path() + "\n"));
        return text.toString();
    }
}
