package io.paddock.json;

import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;

/** Words the errors of Jackson's parser for users. */
public final class JsonErrors {
    /** The parts of a message that quote the text, which may be secret, or that name Jackson's settings. */
    private static final Pattern OMITTED = Pattern.compile(
            " \\(?(?:'.' \\(code|\\(CTRL-CHAR, code) [^)]*\\)(?:\\)(?=:| in|$))?"
                    + "|(?<=^Unrecognized token|^Non-standard token) '[^']*'"
                    + "|: enable `.*|, from `[^`]*`| \\((?:not recognized as one|consider enabling).*| \\([^()]*\\[Source.*",
            Pattern.DOTALL);

    private JsonErrors() {}

    /** Returns the parser's reason, without the text that it has rejected. */
    public static String reason(JacksonException e) {
        return OMITTED.matcher(e.getOriginalMessage())
                .replaceAll("")
                .replace("property name", "field name")
                .replaceFirst("require enabling `.*", "are not allowed");
    }
}
