package io.paddock.shell.command.ensemble;

import static io.paddock.shell.command.OperatorRequest.values;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.ByteSizes;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.OperatorRequest;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.command.Table;
import io.paddock.shell.output.Output;
import io.paddock.shell.session.OtherSession;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;

/** Prints the clients and subtrees that cause the most load. */
public final class TopCommand implements ShellCommand {
    private static final List<String> MEASURES = List.of("requests", "bytes", "watches");
    private static final int ROWS = 10;
    private static final int ROWS_MAX = 20;

    /**
     * A line of the server.
     *
     * @param load the figure of each measure
     * @param name the rest of the line
     */
    private record Row(List<Double> load, String name) {
        static Row parse(String value) {
            String[] words = (value + " ").split(" ", MEASURES.size() + 1);
            String name = words[MEASURES.size()];
            return new Row(
                    Stream.of(words).limit(MEASURES.size()).map(Double::valueOf).toList(),
                    name.isEmpty() ? "" : name.substring(0, name.length() - 1));
        }

        /** Returns the session, the server and the address of a client. */
        String[] client() {
            return name.split(" ", -1);
        }

        long session() {
            return Long.parseUnsignedLong(client()[0].substring("0x".length()), 16);
        }

        String[] cells(String... more) {
            String requests = String.format(Locale.ROOT, load.get(0) < 100 ? "%.1f" : "%.0f", load.get(0));
            return Stream.concat(Stream.of(requests, ByteSizes.readable(whole(1)), whole(2)), Stream.of(more))
                    .toArray(String[]::new);
        }

        private String whole(int measure) {
            return String.valueOf(Math.round(load.get(measure)));
        }

        Json json() {
            return Json.object("requests", Json.decimal(load.get(0)))
                    .and("bytes", Json.number(Math.round(load.get(1))))
                    .and("watches", Json.number(Math.round(load.get(2))));
        }
    }

    @Override
    public Syntax syntax() {
        return Syntax.named("top", "Prints the clients and subtrees that cause the most load.")
                .value("measure", "the order: requests (default), bytes or watches", "--by")
                .value("rows", "the length of each table, up to 20 (default: 10)", "-n")
                .choices("measure", MEASURES)
                .example("top", "the last half minute, on all servers")
                .example("top --by watches -n 3", "the three with the most watches");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        int measure = MEASURES.indexOf(call.value("--by").orElse(MEASURES.get(0)));
        int count = call.intValue("-n", ROWS);
        if (measure < 0) {
            throw call.usage("--by must be requests, bytes or watches");
        }
        if (count < 1 || count > ROWS_MAX) {
            throw call.usage("-n must be from 1 to " + ROWS_MAX);
        }
        List<String> lines = read(call);
        Row total = OperatorRequest.values(lines, "total")
                .map(Row::parse)
                .findFirst()
                .orElseThrow();
        List<Row> clients = heaviest(OperatorRequest.values(lines, "client"), measure, count);
        List<Row> subtrees = heaviest(OperatorRequest.values(lines, "subtree"), measure, count);
        List<String> silent = OperatorRequest.values(lines, "silent").toList();
        SessionClients known = new SessionClients(lines);
        if (call.output().isJson()) {
            call.output().json(json(total, clients, subtrees, silent, known));
        } else {
            print(call.output(), total, clients, subtrees, known);
        }
        if (!lines.contains("operator=true")) {
            call.output().remark("Only operators see the clients: log in with --auth");
        }
        if (!silent.isEmpty()) {
            call.output()
                    .remark("The load of server " + String.join(", ", silent)
                            + " is missing, because it does not answer or runs an older release");
        }
    }

    private static List<String> read(Invocation call) throws KeeperException, InterruptedException {
        try (OtherSession server = call.session().openTrusted()) {
            return OperatorRequest.lines(server, "top");
        }
    }

    private static List<Row> heaviest(Stream<String> values, int measure, int count) {
        return values.map(Row::parse)
                .filter(row -> row.load().get(measure) > 0)
                .sorted(Comparator.comparingDouble(row -> -row.load().get(measure)))
                .limit(count)
                .toList();
    }

    private static void print(Output output, Row total, List<Row> clients, List<Row> subtrees, SessionClients known) {
        Table paths = new Table("rrrl", "REQUESTS/S", "BYTES/S", "WATCHES", "SUBTREE");
        paths.add(total.cells("(all)"));
        subtrees.forEach(row -> paths.add(row.cells(row.name())));
        paths.print(output);
        if (!clients.isEmpty()) {
            Table sessions = new Table(
                    "rrrlrlrl", "REQUESTS/S", "BYTES/S", "WATCHES", "SESSION", "SERVER", "ADDRESS", "PORT", "USER");
            clients.forEach(row -> sessions.add(row.cells(
                    row.client()[0],
                    row.client()[1],
                    row.client()[2].isEmpty() ? "-" : row.client()[2],
                    known.port(row.session()),
                    known.users(row.session()))));
            output.line("");
            sessions.print(output);
        }
    }

    /** Has the fields of the HTTP API. */
    private static Json json(
            Row total, List<Row> clients, List<Row> subtrees, List<String> silent, SessionClients known) {
        return Json.object("total", total.json())
                .and(
                        "clients",
                        Json.array(clients.stream()
                                .map(row -> known.addTo(clientJson(row), row.session()))
                                .toList()))
                .and(
                        "subtrees",
                        Json.array(subtrees.stream()
                                .map(row -> Json.object("path", Json.string(row.name()))
                                        .and("load", row.json()))
                                .toList()))
                .and(
                        "silentServers",
                        Json.array(silent.stream()
                                .map(id -> Json.number(Long.parseLong(id)))
                                .toList()));
    }

    private static Json clientJson(Row row) {
        String[] client = row.client();
        return Json.object("session", Json.string(client[0]))
                .and("address", Json.string(client[2]))
                .and("server", Json.number(Long.parseLong(client[1])))
                .and("load", row.json());
    }
}
