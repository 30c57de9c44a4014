package io.paddock.shell.command.ensemble;

import io.paddock.clients.SessionClient;
import io.paddock.provision.text.Json;
import io.paddock.shell.command.OperatorRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The clients of sessions in a server's reply, as cells of a table and as JSON. Immutable. */
final class SessionClients {
    static final String UNKNOWN = "-";

    private final Map<Long, SessionClient> bySession = new HashMap<>();

    SessionClients(List<String> lines) {
        OperatorRequest.values(lines, "connection")
                .map(SessionClient::parse)
                .forEach(client -> bySession.put(client.session(), client));
    }

    /** Returns the client, whose address is empty if it is unknown. */
    SessionClient of(long session) {
        return bySession.getOrDefault(session, SessionClient.at(session, 0, ""));
    }

    String address(long session) {
        return of(session).address().isEmpty() ? UNKNOWN : of(session).address();
    }

    String port(long session) {
        return of(session).port() == 0 ? UNKNOWN : String.valueOf(of(session).port());
    }

    String users(long session) {
        return of(session).users().isEmpty()
                ? UNKNOWN
                : String.join(", ", of(session).users());
    }

    /** Adds the field {@code connection} of the HTTP API, if the server has reported it. */
    Json addTo(Json object, long session) {
        SessionClient client = of(session);
        if (client.ageMs() == SessionClient.UNKNOWN_AGE) {
            return object;
        }
        return object.and(
                "connection",
                Json.object("users", Json.strings(client.users()))
                        .and("port", Json.number(client.port()))
                        .and("ageMs", Json.number(client.ageMs())));
    }
}
