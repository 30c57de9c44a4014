package io.paddock.provision;

import io.paddock.shell.outcome.ShellFailure;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces {@code ${NAME}} in one string as a POSIX shell with {@code set -u} does, or rejects the expression.
 *
 * <p>The forms without a colon are rejected on purpose: Spring's {@code ${server-port}} would become "port".
 */
final class Variables {
    private static final Pattern HEAD = Pattern.compile("\\$\\{([A-Za-z_][A-Za-z0-9_]*)(}|:[-+?])");

    /** A shell gives these a meaning in the word after the operator. */
    private static final String SPECIAL = "$`\\\"'{";

    private static final int DEPTH_MAX = 20;

    private final Map<String, String> environment;
    private final String text;
    private final String where;
    private final Listener listener;
    private int at;

    /** Learns which variables a string depends on. */
    interface Listener {
        /** Receives a variable whose value is inserted, and whether it is empty without a default. */
        void used(String name, boolean isMissing);
    }

    private Variables(Map<String, String> environment, String text, String where, Listener listener) {
        this.environment = environment;
        this.text = text;
        this.where = where;
        this.listener = listener;
    }

    static String replace(Map<String, String> environment, String text, String where) {
        return replace(environment, text, where, (name, isMissing) -> {});
    }

    static String replace(Map<String, String> environment, String text, String where, Listener listener) {
        return text.contains("${") ? new Variables(environment, text, where, listener).all() : text;
    }

    private String all() {
        StringBuilder result = new StringBuilder();
        while (at < text.length()) {
            if (text.startsWith("$${", at)) {
                result.append("${");
                at += "$${".length();
            } else if (text.startsWith("${", at)) {
                result.append(expression(true, 0));
            } else {
                result.append(text.charAt(at++));
            }
        }
        return result.toString();
    }

    /** An unset variable is no error in a word that is not used. */
    private String expression(boolean isUsed, int depth) {
        Matcher head = HEAD.matcher(text).region(at, text.length());
        if (!head.lookingAt() || depth > DEPTH_MAX) {
            throw unsupported();
        }
        at = head.end();
        String name = head.group(1);
        String operator = head.group(2);
        String value = environment.getOrDefault(name, "");
        if (operator.equals("}")) {
            if (isUsed && !environment.containsKey(name)) {
                throw SourceNode.failure(where, "the environment variable " + name + " is not set");
            }
            if (isUsed) {
                listener.used(name, value.isEmpty());
            }
            return value;
        }
        boolean takesWord = operator.equals(":+") != value.isEmpty();
        String word = word(isUsed && takesWord, depth);
        if (isUsed && takesWord && operator.equals(":?")) {
            throw SourceNode.failure(
                    where,
                    "the environment variable " + name + " is empty or not set" + (word.isEmpty() ? "" : ": " + word));
        }
        if (isUsed && !takesWord && !value.isEmpty()) {
            listener.used(name, false);
        }
        return takesWord ? word : value;
    }

    private String word(boolean isUsed, int depth) {
        StringBuilder word = new StringBuilder();
        while (!text.startsWith("}", at)) {
            if (text.startsWith("${", at)) {
                word.append(expression(isUsed, depth + 1));
            } else if (at == text.length() || SPECIAL.indexOf(text.charAt(at)) >= 0) {
                throw unsupported();
            } else {
                word.append(text.charAt(at++));
            }
        }
        at++;
        return word.toString();
    }

    private ShellFailure unsupported() {
        return SourceNode.failure(
                where,
                "write a variable as ${NAME}, and a literal ${ as $${; a default, ${NAME:-word}, has no quotes, backslashes or braces; --literal stores all data as it is");
    }
}
