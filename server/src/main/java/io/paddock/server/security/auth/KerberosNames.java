package io.paddock.server.security.auth;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts Kerberos principals to names in ACLs, as ZooKeeper 3.9.5 does. Rules in the format of Hadoop's {@code
 * auth_to_local} shorten the principal. Then the host and the realm are appended again, unless they are to be removed.
 * A principal that matches no rule keeps its whole name. Immutable.
 */
final class KerberosNames {
    private static final Pattern PRINCIPAL = Pattern.compile("(?<name>[^/@]*)(?:/(?<host>[^/@]*))?@(?<realm>[^/@]*)");
    private static final Pattern RULE = Pattern.compile("DEFAULT"
            + "|RULE:\\[(?<count>\\d+):(?<format>[^\\]]*)\\](?:\\((?<wanted>[^)]*)\\))?"
            + "(?:s/(?<from>[^/]*)/(?<to>[^/]*)/(?<all>g)?)?");
    private static final Pattern PART = Pattern.compile("\\$(\\d+)");
    private static final Pattern NOT_SHORT = Pattern.compile("[/@]");

    private final List<Rule> rules;
    private final boolean removesHost;
    private final boolean removesRealm;

    /** Shortens the principals that it matches. {@code parts} are the realm, the name, and the host if there is one. */
    private interface Rule {
        Optional<String> shorten(List<String> parts);
    }

    /**
     * Creates a converter with these rules.
     *
     * @param rules one after the other; the first match counts
     * @param defaultRealm the realm that the rule {@code DEFAULT} matches
     * @param removesHost whether to remove the host
     * @param removesRealm whether to remove the realm
     * @throws IllegalArgumentException if a rule is invalid
     */
    KerberosNames(String rules, String defaultRealm, boolean removesHost, boolean removesRealm) {
        this.rules = parse(rules, defaultRealm);
        this.removesHost = removesHost;
        this.removesRealm = removesRealm;
    }

    private static List<Rule> parse(String text, String defaultRealm) {
        List<Rule> rules = new ArrayList<>();
        String left = text.strip();
        while (!left.isEmpty()) {
            Matcher rule = RULE.matcher(left);
            if (!rule.lookingAt()) {
                throw new IllegalArgumentException("expected DEFAULT or RULE:[...] but found " + left);
            }
            rules.add(
                    rule.group("count") == null
                            ? parts -> defaultRealm.equals(parts.get(0)) ? Optional.of(parts.get(1)) : Optional.empty()
                            : rule(rule));
            left = left.substring(rule.end()).strip();
        }
        return List.copyOf(rules);
    }

    private static Rule rule(Matcher rule) {
        int count = Integer.parseInt(rule.group("count"));
        String format = rule.group("format");
        Pattern wanted =
                Pattern.compile(Optional.ofNullable(rule.group("wanted")).orElse(".*"));
        Optional<Pattern> from = Optional.ofNullable(rule.group("from")).map(Pattern::compile);
        String to = Optional.ofNullable(rule.group("to")).orElse("");
        boolean replacesAll = rule.group("all") != null;
        try {
            filled(format, Collections.nCopies(count + 1, ""));
            // With "|" the pattern matches an empty text too, so that Java checks the replacement.
            from.ifPresent(pattern -> Pattern.compile(pattern + "|").matcher("").replaceFirst(to));
        } catch (IndexOutOfBoundsException missing) {
            throw new IllegalArgumentException(
                    "expected $ with the number of an existing part or group but found " + rule.group(), missing);
        }
        return parts -> {
            if (parts.size() - 1 != count) {
                return Optional.empty();
            }
            String text = filled(format, parts);
            if (!wanted.matcher(text).matches()) {
                return Optional.empty();
            }
            return Optional.of(from.map(pattern -> pattern.matcher(text))
                    .map(found -> replacesAll ? found.replaceAll(to) : found.replaceFirst(to))
                    .orElse(text));
        };
    }

    private static String filled(String format, List<String> parts) {
        return PART.matcher(format)
                .replaceAll(part -> Matcher.quoteReplacement(parts.get(Integer.parseInt(part.group(1)))));
    }

    /**
     * Returns the name of a principal.
     *
     * @throws IllegalArgumentException if the principal is invalid
     */
    String nameOf(String principal) {
        Matcher parts = PRINCIPAL.matcher(principal);
        if (!parts.matches()) {
            throw new IllegalArgumentException("expected name/host@REALM or name@REALM but found " + principal);
        }
        String host = parts.group("host");
        String realm = parts.group("realm");
        Optional<String> name =
                shorten(host == null ? List.of(realm, parts.group("name")) : List.of(realm, parts.group("name"), host));
        return name.map(text ->
                        text + (host == null || removesHost ? "" : "/" + host) + (removesRealm ? "" : "@" + realm))
                .orElse(principal);
    }

    private Optional<String> shorten(List<String> parts) {
        return rules.stream()
                .map(rule -> rule.shorten(parts))
                .flatMap(Optional::stream)
                .findFirst()
                .filter(name -> !NOT_SHORT.matcher(name).find());
    }
}
