package io.paddock.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.util.regex.Pattern;

/** Words the errors of Jackson's parser for users. */
public final class JsonErrors {
    /** The parts of a message that quote the text, which may be secret, or that name Jackson's settings. */
    private static final Pattern OMITTED = Pattern.compile(
            " \\(?(?:'.' \\(code|\\(CTRL-CHAR, code) [^)]*\\)(?:\\)(?=:| in|$))?"
                    + "|(?<=^Unrecognized token|^Non-standard token) '[^']*'"
                    + "|: enable `.*| \\(not recognized as one.*| \\([^()]*\\[Source.*",
            Pattern.DOTALL);

    private JsonErrors() {}

    /** Returns the parser's reason, without the text that it has rejected. */
    public static String reason(JsonProcessingException e) {
        return OMITTED.matcher(e.getOriginalMessage()).replaceAll("");
    }
}
