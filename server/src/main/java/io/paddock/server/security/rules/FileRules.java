package io.paddock.server.security.rules;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The contents of a file with access rules.
 *
 * @param all in the order of the file
 * @param checksum depends on the rules and the mode, but not on their order, dates, comments or encoding
 */
public record FileRules(List<Rule> all, boolean isTrial, long checksum) {

    /** No file has this checksum. */
    public static final long NO_CHECKSUM = 1L << Integer.SIZE;

    /** The file without a rule. */
    public static final FileRules NONE = new FileRules(List.of(), false);

    /** Copies the rules. */
    public FileRules {
        all = List.copyOf(all);
    }

    FileRules(List<Rule> all, boolean isTrial) {
        this(all, isTrial, checksumOf(all, isTrial));
    }

    private static long checksumOf(List<Rule> rules, boolean isTrial) {
        CRC32C sum = new CRC32C();
        sum.update(isTrial ? 1 : 0);
        rules.stream()
                .map(rule -> AccessRules.keyOf(rule.identity()) + "\n" + rule.path() + "\n" + rule.permissions() + "\n")
                .sorted()
                .distinct()
                .forEach(text -> sum.update(text.getBytes(StandardCharsets.UTF_8)));
        return sum.getValue();
    }

    /** Returns the mode that the file asks for. */
    public RuleMode mode() {
        return isTrial ? RuleMode.TRIAL : RuleMode.ENFORCE;
    }

    /** Returns these rules as the successors of others, see {@link Rule#dated}. */
    public FileRules after(FileRules earlier, long nowZxid) {
        return new FileRules(Rule.dated(all, earlier.all, nowZxid), isTrial, checksum);
    }
}
