package io.paddock.server.http.api;

import io.paddock.clients.SessionClient;
import io.paddock.server.admin.status.SessionOverview;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Adds the client of a session to a reply. Only operators get its users and its port. Immutable. */
final class ClientFields {
    private final Map<Long, SessionClient> clients;
    private final boolean isOperator;

    /** Asks the servers of these sessions, which are ordered by id. */
    ClientFields(Exchange exchange, List<SessionOverview.Summary> sessions) throws Failure {
        clients = exchange.overview().inquiries().clientsOf(sessions);
        isOperator = !clients.isEmpty() && exchange.isTrusted();
    }

    static ClientFields of(Exchange exchange, List<Long> sessions) throws Failure {
        return new ClientFields(exchange, exchange.overview().sessions().among(sessions));
    }

    /** Returns the client, whose address is empty if it is not connected or its server does not answer. */
    SessionClient client(long session) {
        return clients.getOrDefault(session, SessionClient.at(session, 0, ""));
    }

    /** Adds the field {@code connection} if the caller may see it and the server has reported it. */
    void addTo(Map<String, Object> fields, long session) {
        SessionClient client = client(session);
        if (isOperator && client.ageMs() != SessionClient.UNKNOWN_AGE) {
            Map<String, Object> connection = new LinkedHashMap<>();
            connection.put("users", client.users());
            connection.put("port", client.port());
            connection.put("ageMs", client.ageMs());
            fields.put("connection", connection);
        }
    }
}
