package io.paddock.provision;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a {@code .env} file: a znode for each {@code NAME=value}, with or without {@code export} and quotes. It rejects a
 * line that is none, instead of guessing what a shell would make of it. Used once.
 */
final class EnvSource {
    private static final Pattern FILE_NAME = Pattern.compile("(?i)(?:.*/)?(?:\\.env[._-][^/]*|[^/]*\\.env)");
    private static final Pattern SKIPPED = Pattern.compile("(?:\\s++|#.*+)*+", Pattern.UNIX_LINES);
    private static final Pattern NAME =
            Pattern.compile("(?:export[ \\t]+)?(\\$?[A-Za-z_][\\w.-]*)[ \\t]*=(?:[ \\t]+(?=[\"']))?");
    private static final Pattern PLAIN = Pattern.compile("(.*?)(?:[ \\t]#.*)?(?=\\n|\\z)", Pattern.UNIX_LINES);
    private static final Pattern END = Pattern.compile("[ \\t]*(?:#.*)?(?=\\n|\\z)", Pattern.UNIX_LINES);
    private static final Pattern REFERENCE = Pattern.compile("\\$\\$\\{|\\$\\{(\\w+)([}:])");
    private static final Pattern WITHOUT_BRACES = Pattern.compile("\\$([A-Za-z_]\\w*)");

    /** Stands for an escaped dollar sign until the references are replaced. No text file contains it. */
    private static final String DOLLAR = "\0";

    private final String file;
    private final String text;
    private final boolean isSubstituting;
    private final SourceNode root;
    private int at;
    private int line = 1;

    private EnvSource(String file, String text, boolean isSubstituting) {
        this.file = file;
        this.text = text.replace("\r\n", "\n").replace('\r', '\n');
        this.isSubstituting = isSubstituting;
        this.root = SourceNode.parent(file);
    }

    /** Returns whether a file has a name such as {@code .env}, {@code prod.env} or {@code .env.local}. */
    static boolean isNameOfOne(String file) {
        return FILE_NAME.matcher(file).matches();
    }

    static SourceNode parse(String file, String text, SourceReader.Substitution substitution) {
        if (text.contains(DOLLAR)) {
            throw SourceNode.failure(file, "it contains the character U+0000");
        }
        return new EnvSource(file, text, substitution != SourceReader.Substitution.NOWHERE).all();
    }

    private SourceNode all() {
        take(SKIPPED, "");
        while (at < text.length()) {
            String where = file + ":" + line;
            String name = take(NAME, "expected NAME=value").group(1);
            root.add(name, SourceNode.text(value(where), where));
            take(SKIPPED, "");
        }
        return root;
    }

    private String value(String where) {
        boolean isLiteral = text.startsWith("'", at);
        if (!isLiteral && !text.startsWith("\"", at)) {
            return resolved(take(PLAIN, "").group(1).strip(), where);
        }
        char quote = text.charAt(at);
        StringBuilder value = new StringBuilder();
        int end = at + 1;
        while (end < text.length() && text.charAt(end) != quote) {
            boolean isEscape = !isLiteral && text.charAt(end) == '\\' && end + 1 < text.length();
            value.append(isEscape ? unescaped(text.charAt(end + 1)) : text.substring(end, end + 1));
            end += isEscape ? 2 : 1;
        }
        if (end == text.length()) {
            throw SourceNode.failure(where, "the closing quote is missing");
        }
        moveTo(end + 1);
        take(END, "unexpected text after the closing quote");
        return resolved(isLiteral ? value.toString().replace("$", DOLLAR) : value.toString(), where);
    }

    private static String unescaped(char c) {
        return switch (c) {
            case 'n' -> "\n";
            case 'r' -> "\r";
            case 't' -> "\t";
            case '$' -> DOLLAR;
            case '\n' -> "";
            case '"', '\\', '`' -> String.valueOf(c);
            default -> "\\" + c;
        };
    }

    /** As in a shell, an earlier line hides a variable of the environment. {@link Variables} replaces the others. */
    private String resolved(String value, String where) {
        if (!isSubstituting) {
            return value.replace(DOLLAR, "$");
        }
        refuseWithoutBraces(value, where);
        String replaced = REFERENCE.matcher(value).replaceAll(reference -> {
            SourceNode earlier =
                    reference.group(1) == null ? null : root.children().get(reference.group(1));
            if (earlier != null && reference.group(2).equals(":")) {
                throw SourceNode.failure(
                        where, "an earlier line sets " + reference.group(1) + "; write it without a default");
            }
            return Matcher.quoteReplacement(earlier == null ? reference.group() : earlier.text());
        });
        return replaced.replace(DOLLAR + "{", "$${").replace(DOLLAR, "$");
    }

    /** Bash and Compose replace such a name, and other readers keep it. */
    private void refuseWithoutBraces(String value, String where) {
        Matcher reference = WITHOUT_BRACES.matcher(value);
        while (reference.find()) {
            String name = reference.group(1);
            if (root.children().containsKey(name)) {
                throw SourceNode.failure(
                        where,
                        "an earlier line sets " + name + "; write ${" + name + "} for its value, or '$" + name
                                + "' with the whole value in single quotes to keep the text");
            }
        }
    }

    private Matcher take(Pattern pattern, String otherwise) {
        Matcher matcher = pattern.matcher(text).region(at, text.length());
        if (!matcher.lookingAt()) {
            throw SourceNode.failure(file + ":" + line, otherwise);
        }
        moveTo(matcher.end());
        return matcher;
    }

    private void moveTo(int end) {
        for (; at < end; at++) {
            line += text.charAt(at) == '\n' ? 1 : 0;
        }
    }
}
