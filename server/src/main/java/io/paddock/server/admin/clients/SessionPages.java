package io.paddock.server.admin.clients;

import io.paddock.outcome.ErrorCode;
import io.paddock.server.admin.status.Inquiries;
import io.paddock.server.admin.status.SessionOverview;
import io.paddock.server.admin.status.SessionOverview.Summary;
import io.paddock.server.request.pipeline.OperatorActions.Answer;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists sessions with their clients for the shell. Thread-safe; may wait for two seconds. */
public record SessionPages(SessionOverview sessions, Inquiries inquiries) {
    /** With the longest names, a page has half a megabyte. */
    private static final int SESSIONS_MAX = 500;

    private static final String AFTER = "after=";

    /**
     * Returns lines {@code session=ID SERVER TIMEOUT EPHEMERALS} and {@code connection=...}.
     *
     * @param argument empty for the first page, {@code after=ID} for the next, or IDs with commas between them; in decimal
     */
    public Answer read(String argument) {
        List<Summary> page;
        try {
            page = find(argument);
        } catch (NumberFormatException invalid) {
            return Answer.of(ErrorCode.BAD_ARGUMENTS);
        }
        StringBuilder text = new StringBuilder();
        page.forEach(session -> text.append("session=" + session.id() + " " + session.server() + " "
                + session.timeoutMs() + " " + session.ephemerals() + "\n"));
        return Answer.of(text + connections(page));
    }

    private List<Summary> find(String argument) {
        if (argument.isEmpty()) {
            return sessions.after(Long.MIN_VALUE, SESSIONS_MAX);
        }
        if (argument.startsWith(AFTER)) {
            return sessions.after(Long.parseLong(argument.substring(AFTER.length())), SESSIONS_MAX);
        }
        // With too many IDs, the last part is no number.
        return sessions.among(
                Stream.of(argument.split(",", SESSIONS_MAX)).map(Long::valueOf).toList());
    }

    /** Returns a line {@code connection=...} for each of these sessions that has a known client. */
    public String connections(List<Summary> ordered) {
        return inquiries.clientsOf(ordered).values().stream()
                .map(client -> "connection=" + client.line() + "\n")
                .collect(Collectors.joining());
    }
}
