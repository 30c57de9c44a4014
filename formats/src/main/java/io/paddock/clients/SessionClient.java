package io.paddock.clients;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The connection of a session, as its server describes it to other servers and to the shell.
 *
 * @param port the client's port; 0 for HTTP, or if the server runs a release before 0.4.0
 * @param ageMs the time since the client has connected; {@link #UNKNOWN_AGE} for such a release
 * @param users identities such as {@code digest:ann}, without hashes and control characters
 */
public record SessionClient(long session, int watches, String address, int port, long ageMs, List<String> users) {
    /** The age if the server does not report one. */
    public static final long UNKNOWN_AGE = -1;

    private static final int FIELDS = 5;

    /** Copies the users. */
    public SessionClient {
        users = List.copyOf(users);
    }

    /** Returns the description of a client of which only this much is known. */
    public static SessionClient at(long session, int watches, String address) {
        return new SessionClient(session, watches, address, 0, UNKNOWN_AGE, List.of());
    }

    /** Reads a {@link #line}. Skips the further fields of later releases. */
    public static SessionClient parse(String line) {
        List<String> parts = List.of(line.split("\t", -1));
        String[] fields = parts.get(0).split(" ", FIELDS + 1);
        return new SessionClient(
                Long.parseLong(fields[0]),
                Integer.parseInt(fields[1]),
                fields[2],
                Integer.parseInt(fields[3]),
                Long.parseLong(fields[4]),
                parts.subList(1, parts.size()));
    }

    /** Returns the fields with spaces between them, followed by a tab and a name for each user. */
    public String line() {
        return session + " " + watches + " " + address + " " + port + " " + ageMs
                + users.stream().map(user -> "\t" + user).collect(Collectors.joining());
    }
}
