package io.paddock.server.security.rules;

import io.paddock.acl.AclScheme;
import io.paddock.acl.DigestIds;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.server.config.IdentitySyntax;
import io.paddock.textfile.InvalidTextException;
import io.paddock.textfile.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads lines {@code IDENTITY PATH PERMISSIONS}. It rejects every doubtful line, because a rule that is read in another
 * way than it was meant either locks an application out or lets a stranger in.
 *
 * @param digestAlgorithm the server's algorithm for the hashes of passwords
 * @param trustsAnyCa whether the server accepts client certificates of every public CA
 */
record RuleParser(String digestAlgorithm, boolean trustsAnyCa) {
    static final int RULES_MAX = 20_000;
    static final int BYTES_MAX = 4 << 20;

    /** With more faulty lines, it is another file. */
    private static final int FAULTS_MAX = 100;

    private static final int LINE_CHARS_MAX = 8192;
    private static final List<String> TRIAL = List.of("mode", "trial");
    private static final List<String> ENFORCE = List.of("mode", "enforce");
    private static final Identity ANYONE = new Identity(AclScheme.WORLD, AclScheme.ANYONE);

    /** A comment, a field in quotes, a field without them, or the end. Editors of DOS end a file with Ctrl-Z. */
    private static final Pattern FIELD =
            Pattern.compile("\\G[\\h\\f\\x1a]*+(?:#.*|\"((?:[^\"]++|\"\")*+)\"(?!\\H)|([^\\h\"\\x1a][^\\h\\x1a]*+)|$)");

    private static final Pattern PATH = Pattern.compile("\\h/");
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cf}\\p{Cc}\\ufffd]");

    /**
     * The valid lines of a file.
     *
     * @param mode nothing if no line sets one
     * @param faultyLines the texts of the others
     * @param fault that of the first of those
     */
    record Reading(
            List<Rule> rules,
            Optional<RuleMode> mode,
            List<String> faultyLines,
            Optional<InvalidRulesException> fault) {

        /** Returns the rules of a file without a fault. */
        FileRules whole() throws InvalidRulesException {
            if (fault.isPresent()) {
                throw fault.get();
            }
            return new FileRules(rules, mode.equals(Optional.of(RuleMode.TRIAL)));
        }

        /**
         * Returns what a faulty file leaves in force. A typo must neither keep a leaked password alive, nor lock out the
         * client in its line. So the valid lines count, and the identities in the others keep their earlier rules.
         */
        FileRules after(FileRules earlier) {
            if (rules.isEmpty() || faultyLines.size() > FAULTS_MAX) {
                return earlier;
            }
            List<Rule> kept = new ArrayList<>(rules);
            earlier.all().stream()
                    .filter(rule -> faultyLines.stream().anyMatch(line -> names(line, rule.identity())))
                    .forEach(kept::add);
            return new FileRules(kept.stream().distinct().toList(), earlier.isTrial());
        }

        /** The fault may be in the scheme, in the quotes around a subject, or at the end of a pasted hash. */
        private static boolean names(String line, Identity identity) {
            String beforePath = PATH.split(line.replace("\"", ""), 2)[0].strip();
            String id = beforePath.substring(beforePath.indexOf(':') + 1);
            String word = id.split("\\h", 2)[0];
            return switch (identity.scheme()) {
                case AclScheme.X509 -> partsOf(id).equals(partsOf(identity.id()));
                case AclScheme.DIGEST ->
                    DigestIds.userOf(word).equals(DigestIds.userOf(identity.id()))
                            && (identity.id().startsWith(word) || word.startsWith(identity.id()));
                default -> word.equals(identity.id());
            };
        }

        private static List<String> partsOf(String subject) {
            return Stream.of(subject.toLowerCase(Locale.ROOT).replace(" ", "").split(",", -1))
                    .sorted()
                    .toList();
        }
    }

    FileRules parse(byte[] file) throws InvalidRulesException {
        return read(file).whole();
    }

    /** Fails only for a fault of the file as a whole. */
    Reading read(byte[] file) throws InvalidRulesException {
        require(file.length <= BYTES_MAX, 0, "the file is larger than " + (BYTES_MAX >> 20) + " MiB");
        String text = text(file);
        // A program that writes the file leaves it empty when it fails.
        require(!text.isBlank(), 0, "the file is empty, so it would lock every client out");
        List<Rule> rules = new ArrayList<>();
        List<String> faultyLines = new ArrayList<>();
        Optional<InvalidRulesException> fault = Optional.empty();
        Optional<RuleMode> mode = Optional.empty();
        int number = 0;
        for (String line : (Iterable<String>) text.lines()::iterator) {
            try {
                List<String> fields = fields(line, ++number);
                if (fields.equals(TRIAL) || fields.equals(ENFORCE)) {
                    Optional<RuleMode> named = RuleMode.of(fields.get(1));
                    require(mode.isEmpty() || mode.equals(named), number, "an earlier line sets the other mode");
                    mode = named;
                } else if (!fields.isEmpty()) {
                    rules.add(rule(fields, number));
                }
            } catch (InvalidRulesException invalid) {
                fault = fault.or(() -> Optional.of(invalid));
                faultyLines.add(line);
            }
            require(rules.size() <= RULES_MAX, number, "the file has more than " + RULES_MAX + " rules");
            if (faultyLines.size() > FAULTS_MAX) {
                break;
            }
        }
        return new Reading(rules, mode, faultyLines, fault);
    }

    private static List<String> fields(String line, int number) throws InvalidRulesException {
        require(line.length() <= LINE_CHARS_MAX, number, "the line has more than " + LINE_CHARS_MAX + " characters");
        List<String> fields = new ArrayList<>();
        Matcher next = FIELD.matcher(line);
        while (next.find()) {
            String quoted = next.group(1);
            String field = quoted == null ? next.group(2) : quoted.replace("\"\"", "\"");
            if (field == null) {
                return fields;
            }
            require(!INVISIBLE.matcher(field).find(), number, "the line has an invisible or invalid character");
            fields.add(field);
        }
        throw new InvalidRulesException(number, "expected a closing quote, followed by a space");
    }

    private Rule rule(List<String> fields, int line) throws InvalidRulesException {
        require(!fields.get(0).startsWith("mode"), line, "expected 'mode trial' or 'mode enforce'");
        require(
                fields.size() == 3,
                line,
                "expected an identity, a path and permissions, such as: sasl:kafka /kafka cdrwa."
                        + " A field with spaces needs double quotes");
        String path = fields.get(1);
        Optional<String> fault = Rule.faultOf(path);
        require(fault.isEmpty(), line, fault.orElse(""));
        int permissions = Permission.ofLetters(fields.get(2).toLowerCase(Locale.ROOT));
        require(permissions != 0, line, "expected permissions that consist of the letters c, d, r, w and a");
        return new Rule(line, identity(fields.get(0), line), path, permissions);
    }

    private static String text(byte[] file) throws InvalidRulesException {
        try {
            return TextFile.decodeLeniently(file);
        } catch (InvalidTextException e) {
            throw new InvalidRulesException(0, "line " + e.getMessage());
        }
    }

    private Identity identity(String text, int line) throws InvalidRulesException {
        String[] parts = text.split(":", 2);
        if (parts.length == 2 && ANYONE.equals(new Identity(parts[0], parts[1]))) {
            return ANYONE;
        }
        require(
                parts.length == 2 && IdentitySyntax.SCHEMES.contains(parts[0]),
                line,
                "expected world:anyone, or an identity that begins with digest:, sasl:, x509: or ip:");
        require(
                !trustsAnyCa || !parts[0].equals(AclScheme.X509),
                line,
                "certificates of every public CA would be trusted: set ssl.trustStore.location");
        return IdentitySyntax.parse(parts[0], parts[1], digestAlgorithm)
                .orElseThrow(() -> new InvalidRulesException(
                        line, "expected the identity to have the form " + IdentitySyntax.formOf(parts[0])));
    }

    private static void require(boolean isValid, int line, String problem) throws InvalidRulesException {
        if (!isValid) {
            throw new InvalidRulesException(line, problem);
        }
    }
}
