package io.paddock.server.admin.clients;

import io.paddock.server.admin.status.Inquiries;
import io.paddock.server.client.limit.ClientLimit;
import io.paddock.server.ensemble.protocol.CountLimited;
import io.paddock.server.request.state.PublishedState;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * The limits in force, ordered by client.
 *
 * @param silentServers the members that do not answer, or run a release that enforces no limits
 */
public record LimitReport(List<Row> rows, List<Integer> silentServers) {
    /** A limit with the number of connections that it matches on all servers. */
    public record Row(ClientLimit limit, int connections) {}

    /** Reads the limits, and asks all members. May wait for two seconds. */
    public static LimitReport of(PublishedState state, Inquiries inquiries) {
        List<ClientLimit> limits = StoredLimits.read(state).inForce(System.currentTimeMillis()).stream()
                .sorted(Comparator.comparing(limit -> limit.client().text()))
                .toList();
        if (limits.isEmpty()) {
            return new LimitReport(List.of(), List.of());
        }
        List<String> names = limits.stream().map(limit -> limit.client().text()).toList();
        SortedMap<Integer, Optional<List<Integer>>> answers = inquiries.askAll(new CountLimited(names));
        return new LimitReport(
                IntStream.range(0, limits.size())
                        .mapToObj(at -> new Row(limits.get(at), sum(answers.values(), at)))
                        .toList(),
                answers.keySet().stream()
                        .filter(server -> answers.get(server).isEmpty())
                        .toList());
    }

    private static int sum(Collection<Optional<List<Integer>>> answers, int item) {
        return answers.stream()
                .flatMap(Optional::stream)
                .mapToInt(counts -> counts.get(item))
                .sum();
    }

    /** Returns lines {@code limit=RATE UNTIL CONNECTIONS CLIENT} and {@code silent=SERVER}. */
    public String lines() {
        StringBuilder text = new StringBuilder();
        rows.forEach(row ->
                text.append("limit=" + row.limit().rate() + " " + row.limit().untilMs() + " " + row.connections() + " "
                        + row.limit().client().text() + "\n"));
        silentServers.forEach(server -> text.append("silent=" + server + "\n"));
        return text.toString();
    }
}
