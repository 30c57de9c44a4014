package io.paddock.clients;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A tenant, as a server describes it. A limit of -1 is none.
 *
 * @param login {@code scheme:id}, without a hash
 * @param rate the requests per second on each server
 * @param isRotating whether an old password is still valid
 */
public record TenantRow(
        String name,
        String login,
        String root,
        long nodes,
        long nodesMax,
        long bytes,
        long bytesMax,
        int rate,
        boolean isRotating) {

    /** A server lists at most so many in one reply. */
    public static final int PAGE = 200;

    /** Reads a {@link #line}. */
    public static TenantRow parse(String line) {
        String[] fields = line.split("\t", -1);
        return new TenantRow(
                fields[0],
                fields[1],
                fields[2],
                Long.parseLong(fields[3]),
                Long.parseLong(fields[4]),
                Long.parseLong(fields[5]),
                Long.parseLong(fields[6]),
                Integer.parseInt(fields[7]),
                Boolean.parseBoolean(fields[8]));
    }

    /** Returns the fields with tabs between them. */
    public String line() {
        return Stream.of(name, login, root, nodes, nodesMax, bytes, bytesMax, rate, isRotating)
                .map(String::valueOf)
                .collect(Collectors.joining("\t"));
    }
}
