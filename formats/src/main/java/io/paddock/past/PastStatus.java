package io.paddock.past;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.stream.Collectors;

/**
 * The progress or the outcome of a query.
 *
 * @param percent the part of the log that the server has replayed
 * @param zxid the last transaction in the znodes
 * @param timeMs the time of their moment, or 0 if it is unknown
 * @param message the reason of a failure, or what a result lacks; otherwise empty
 */
public record PastStatus(long id, State state, int percent, long zxid, long timeMs, String message) {
    /** Clients read these names. */
    public enum State {
        RUNNING,
        DONE,
        /** The moment is before the kept past, or in the future. */
        OUT_OF_REACH,
        /** An ACL of that time keeps the client from a znode. */
        FORBIDDEN,
        FAILED
    }

    /** Reads the result of {@link #text}. */
    public static PastStatus parse(byte[] text) {
        Map<String, String> values = new String(text, UTF_8)
                .lines()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        return new PastStatus(
                Long.parseLong(values.get("id")),
                State.valueOf(values.get("state")),
                Integer.parseInt(values.get("percent")),
                Long.decode(values.get("zxid")),
                Long.parseLong(values.getOrDefault("time", "0")),
                values.get("message"));
    }

    /** Returns lines {@code key=value}. */
    public String text() {
        return "id=" + id + "\nstate=" + state + "\npercent=" + percent + "\nzxid=" + Moment.ofZxid(zxid) + "\ntime="
                + timeMs + "\nmessage=" + message.replaceAll("\\R", " ") + "\n";
    }
}
