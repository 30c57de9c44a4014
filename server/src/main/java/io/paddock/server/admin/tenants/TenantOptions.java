package io.paddock.server.admin.tenants;

import io.paddock.acl.AclScheme;
import io.paddock.acl.DigestIds;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.clients.TenantRequest;
import io.paddock.path.ZnodePath;
import io.paddock.server.client.limit.ClientLimit;
import io.paddock.server.client.limit.ClientName;
import io.paddock.server.config.IdentitySyntax;
import io.paddock.server.security.rules.Rule;
import io.paddock.server.security.rules.Tenant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the options of a request, and rejects those that are invalid in themselves. */
record TenantOptions(TenantRequest request, String digestAlgorithm, boolean trustsAnyCa) {

    /** Far more than most applications need, and far less than fills a server with the default heap. */
    static final Tenant.Limits DEFAULTS = new Tenant.Limits(100_000, 100_000_000, Tenant.Limits.UNLIMITED);

    static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    private static final String NONE = "none";
    private static final int PATH_CHARS_MAX = 200;
    private static final int RULES_MAX = 50;

    /** Fails if the request has another option, which would be dropped. */
    void allowOnly(String... keys) throws RefusedChangeException {
        for (String option : request.options()) {
            String key = option.split("=", 2)[0];
            if (!List.of(keys).contains(key) || option.contains(TenantRequest.INVALID)) {
                throw RefusedChangeException.invalid("The option " + key + " is invalid for " + request.action());
            }
        }
    }

    String root() throws RefusedChangeException {
        String root = request.value("root").orElse("/" + request.name());
        boolean isLegal = ZnodePath.isLegal(root) && root.length() <= PATH_CHARS_MAX && !root.endsWith("*");
        if (!isLegal || ZnodePath.isRoot(root) || ZnodePath.isWithin(root, ZnodePath.ZOOKEEPER)) {
            throw RefusedChangeException.invalid("The root must be a path of at most " + PATH_CHARS_MAX
                    + " characters that begins with a slash, and can be neither / nor in /zookeeper, nor end with *");
        }
        return root;
    }

    Identity login() throws RefusedChangeException {
        Optional<String> subject = request.value("subject");
        Optional<String> user = request.value("sasl");
        if (subject.isEmpty() && user.isEmpty()) {
            return new Identity(AclScheme.DIGEST, request.name());
        }
        if ((subject.isPresent() && user.isPresent())
                || !request.password().isEmpty()
                || request.has("keep-password")) {
            throw RefusedChangeException.invalid("A tenant has one login: a password, a subject or a SASL user");
        }
        if (subject.isPresent() && trustsAnyCa) {
            throw RefusedChangeException.conflict(
                    "Certificates of every public CA would be trusted: set ssl.trustStore.location on the servers");
        }
        String scheme = subject.isPresent() ? AclScheme.X509 : AclScheme.SASL;
        return IdentitySyntax.parse(scheme, subject.or(() -> user).orElseThrow(), digestAlgorithm)
                .filter(login -> ClientName.parse(Rule.nameOf(login)).isPresent())
                .filter(login -> !login.equals(new Identity(AclScheme.SASL, AclScheme.SUPER)))
                .orElseThrow(() -> RefusedChangeException.invalid(
                        "Expected a login of the form " + IdentitySyntax.formOf(scheme)));
    }

    /** Returns the id of the request's password. */
    String password() throws RefusedChangeException {
        if (request.password().isEmpty()) {
            throw RefusedChangeException.invalid("The password is empty");
        }
        return DigestIds.idOf(request.name() + ":" + request.password(), digestAlgorithm);
    }

    Tenant.Limits limits(Tenant.Limits otherwise) throws RefusedChangeException {
        return new Tenant.Limits(
                limit("nodes", Long.MAX_VALUE, otherwise.nodes()),
                limit("bytes", Long.MAX_VALUE, otherwise.bytes()),
                (int) limit("rate", ClientLimit.RATE_MAX, otherwise.rate()));
    }

    private long limit(String key, long max, long otherwise) throws RefusedChangeException {
        Optional<String> text = request.value(key);
        if (text.isEmpty() || text.get().equals(NONE)) {
            return text.isEmpty() ? otherwise : Tenant.Limits.UNLIMITED;
        }
        if (!text.get().matches("[1-9]\\d{0,17}") || Long.parseLong(text.get()) > max) {
            throw RefusedChangeException.invalid("The limit for " + key + " must be none or a positive number"
                    + (max == Long.MAX_VALUE ? "" : " up to " + max));
        }
        return Long.parseLong(text.get());
    }

    /** Returns the rule for the root, and then the earlier ones as the options {@code grant=PATH:PERMISSIONS} change them. */
    List<Rule> rules(Identity login, String root, List<Rule> earlier, long nowZxid) throws RefusedChangeException {
        Map<String, Integer> byPath = new LinkedHashMap<>(Map.of(root, Permission.ALL));
        earlier.forEach(rule -> byPath.put(rule.path(), rule.permissions()));
        for (String grant : request.values("grant")) {
            int colon = grant.lastIndexOf(':');
            String path = grant.substring(0, Math.max(0, colon));
            String letters = grant.substring(colon + 1);
            if (Rule.faultOf(path).isPresent()
                    || path.length() > PATH_CHARS_MAX
                    || path.equals(root)
                    || (Permission.ofLetters(letters) == 0 && !letters.equals(NONE))) {
                throw RefusedChangeException.invalid(
                        "A grant must have the form PATH:PERMISSIONS or PATH:none, such as /config/shop*:r, for another path than the root");
            }
            byPath.put(path, letters.equals(NONE) ? 0 : Permission.ofLetters(letters));
        }
        byPath.values().removeIf(permissions -> permissions == 0);
        if (byPath.size() > 1 + RULES_MAX) {
            throw RefusedChangeException.invalid("A tenant can have " + RULES_MAX + " further grants");
        }
        List<Rule> rules = new ArrayList<>();
        byPath.forEach((path, permissions) -> rules.add(new Rule(Rule.OF_TENANT, login, path, permissions)));
        return Rule.dated(rules, earlier, nowZxid);
    }
}
