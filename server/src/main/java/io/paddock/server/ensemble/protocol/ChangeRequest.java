package io.paddock.server.ensemble.protocol;

import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.EnsembleText;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A request to the leader to change the members. It may be repeated.
 *
 * @param mayChange whether the client has the permission; if not, the leader only checks for other errors, which take
 *     precedence
 * @param version the version of the configuration to change
 * @param wanted the new members
 */
public record ChangeRequest(boolean mayChange, long version, List<EnsembleMember> wanted) {

    private static final String MAY = "may\n";
    private static final String MAY_NOT = "may not\n";

    public ChangeRequest {
        wanted = List.copyOf(wanted);
    }

    /** Returns the body of the message. */
    public byte[] encode() {
        String text = (mayChange ? MAY : MAY_NOT) + new EnsembleText(wanted, version).text();
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Reads the body of the message.
     *
     * @throws IllegalArgumentException if the bytes are invalid
     */
    public static ChangeRequest decode(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        boolean mayChange = text.startsWith(MAY);
        if (!mayChange && !text.startsWith(MAY_NOT)) {
            throw new IllegalArgumentException(
                    "expected a membership change that begins with its permission but got " + text);
        }
        EnsembleText ensemble = EnsembleText.parse(text.substring((mayChange ? MAY : MAY_NOT).length()));
        return new ChangeRequest(mayChange, ensemble.version(), ensemble.members());
    }
}
