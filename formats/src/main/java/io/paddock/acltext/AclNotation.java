package io.paddock.acltext;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads and writes ACLs as zkCli does: {@code scheme:id:permissions}, separated by commas.
 *
 * <p>Whoever logs in chooses the id, so an id may look like further entries or contain line ends. Such an identity is
 * written as a JSON string without commas: {@code "sasl:ann\nlee":r}. The quotes enclose the scheme too, because an id
 * may itself begin with a quote and a scheme cannot. So the quoted form changes the meaning of no other valid ACL.
 *
 * <p>The console's {@code acl.js} has the same rules.
 */
public final class AclNotation {
    /** A comma, but not one after a backslash, nor one before the next part of a certificate's name, {@code OU=}. */
    private static final Pattern SEPARATOR = Pattern.compile("(?<!\\\\),(?![^:,=]*=)");

    private static final String INVISIBLE = "\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}\\uFFFE\\uFFFF";

    /** What the parser would split or strip, or a reader take for another entry or for the arrow of a plan. */
    private static final Pattern MISLEADING = Pattern.compile(
            "[" + INVISIBLE + "]|" + SEPARATOR.pattern() + "|^\"|^[^:]*+:(?:\\p{Z}|[^:]*+:.*,)|\\p{Z}$|->");

    private static final Pattern ESCAPED = Pattern.compile("[" + INVISIBLE + "\",\\\\]");

    private AclNotation() {}

    /** One entry of an ACL. The caller checks the letters of its permissions. */
    public record Entry(String scheme, String id, String letters) {}

    /**
     * Reads a list of entries.
     *
     * @throws IllegalArgumentException if an entry has another form
     */
    public static List<Entry> parse(String text) {
        List<Entry> entries = new ArrayList<>();
        for (String entry : SEPARATOR.split(text, -1)) {
            int last = entry.lastIndexOf(':');
            String written = entry.substring(0, Math.max(0, last)).strip();
            String[] parts = unquoted(written).split(":", 2);
            if (parts.length < 2) {
                throw new IllegalArgumentException(entry + " does not have the form scheme:id:perm");
            }
            String letters = entry.substring(last + 1).strip();
            entries.add(
                    written.startsWith("\"")
                            ? new Entry(parts[0], parts[1], letters)
                            : new Entry(parts[0].strip(), parts[1].strip(), letters));
        }
        return entries;
    }

    /** Returns {@code scheme:id}, in quotes if it needs them. */
    public static String identity(String scheme, String id) {
        String plain = scheme + ":" + id;
        if (isOrdinary(plain) || !MISLEADING.matcher(plain).find()) {
            return plain;
        }
        return "\"" + ESCAPED.matcher(plain).replaceAll(found -> Matcher.quoteReplacement(escape(found.group())))
                + "\"";
    }

    /** None of these characters misleads, and the pattern is slow for a plan with many ACLs. */
    private static boolean isOrdinary(String identity) {
        for (int at = 0; at < identity.length(); at++) {
            char c = identity.charAt(at);
            if (c <= ',' || c > '~' || c == '>') {
                return false;
            }
        }
        return true;
    }

    private static String escape(String character) {
        if (character.equals("\"") || character.equals("\\")) {
            return "\\" + character;
        }
        StringBuilder codes = new StringBuilder();
        character.chars().forEach(c -> codes.append("\\u").append(HexFormat.of().toHexDigits((char) c)));
        return codes.toString();
    }

    /**
     * Returns {@code scheme:id} for an identity with or without quotes.
     *
     * @throws IllegalArgumentException if it begins with a quote, but is no JSON string
     */
    public static String unquoted(String identity) {
        return identity.startsWith("\"") ? Quoted.read(identity) : identity;
    }

    /** A class of its own, so that ordinary ACLs do not load Jackson. */
    private static final class Quoted {
        static String read(String identity) {
            String mistake = identity + " is no JSON string; within its quotes, write a comma as \\u002c";
            try (JsonParser parser = new JsonFactory().createParser(ObjectReadContext.empty(), identity)) {
                parser.nextToken();
                String text = parser.getString();
                if (parser.nextToken() != null) {
                    throw new IllegalArgumentException(mistake);
                }
                return text;
            } catch (JacksonException e) {
                throw new IllegalArgumentException(mistake, e);
            }
        }
    }
}
