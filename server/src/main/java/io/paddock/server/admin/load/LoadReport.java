package io.paddock.server.admin.load;

import io.paddock.server.metrics.Load;
import java.util.List;
import java.util.Map;

/**
 * The load of the whole ensemble: requests and bytes per second, and the current watches. Each list has the heaviest by
 * each of these measures, and is ordered by requests.
 *
 * @param silentServers the members that do not answer, or run a release that does not measure its load
 */
public record LoadReport(Load total, List<Client> clients, List<Subtree> subtrees, List<Integer> silentServers) {
    /** A client, whose address is empty if it has disconnected. */
    public record Client(long session, String address, int server, Load load) {}

    /**
     * A znode with its descendants. The root stands only for itself.
     *
     * @param shares the loads of its heaviest sessions by each measure
     */
    public record Subtree(String path, Load load, Map<Long, Load> shares) {
        /** Creates one whose sessions are unknown. */
        public Subtree(String path, Load load) {
            this(path, load, Map.of());
        }
    }

    /** Returns the sessions of the clients that are connected. */
    public List<Long> connectedSessions() {
        return clients.stream()
                .filter(client -> !client.address().isEmpty())
                .map(Client::session)
                .toList();
    }

    /** Returns a copy without the clients. */
    public LoadReport withoutClients() {
        return new LoadReport(
                total,
                List.of(),
                subtrees.stream()
                        .map(subtree -> new Subtree(subtree.path(), subtree.load()))
                        .toList(),
                silentServers);
    }

    /** Returns lines {@code key=value} for clients of the ensemble. The fields of a value are separated by spaces. */
    public String lines() {
        StringBuilder text = new StringBuilder("total=" + total.text() + "\n");
        clients.forEach(client -> text.append("client=" + client.load().text() + " 0x"
                + Long.toHexString(client.session()) + " " + client.server() + " " + client.address() + "\n"));
        subtrees.forEach(subtree -> text.append("subtree=" + subtree.load().text() + " " + subtree.path() + "\n"));
        silentServers.forEach(server -> text.append("silent=" + server + "\n"));
        return text.toString();
    }
}
