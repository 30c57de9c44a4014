package io.paddock.shell.command.ensemble;

import io.paddock.clients.SessionClient;
import io.paddock.provision.text.Json;
import io.paddock.shell.command.Durations;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.OperatorRequest;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.command.Table;
import io.paddock.shell.output.Output;
import io.paddock.shell.session.OtherSession;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;

/** Lists the sessions of the ensemble with their clients. */
public final class SessionsCommand implements ShellCommand {
    private record Row(long id, int server, int timeoutMs, int ephemerals) {
        static Row parse(String line) {
            String[] words = line.split(" ", -1);
            return new Row(
                    Long.parseLong(words[0]),
                    Integer.parseInt(words[1]),
                    Integer.parseInt(words[2]),
                    Integer.parseInt(words[3]));
        }

        String hex() {
            return "0x" + Long.toHexString(id);
        }
    }

    @Override
    public Syntax syntax() {
        return Syntax.named("sessions", "Lists the sessions with their users and addresses. For operators only.")
                .optional("text", "only sessions with this in their ID, a user or the address")
                .example("sessions", "those of all servers; AGE is that of the connection")
                .example("sessions digest:shop", "only the sessions of that user");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String wanted = call.count() > 0 ? call.argument(0) : "";
        List<String> lines = read(call);
        SessionClients clients = new SessionClients(lines);
        List<Row> rows = rows(lines).stream()
                .filter(row -> Stream.of(row.hex(), "ip:" + clients.address(row.id()), clients.users(row.id()))
                                .anyMatch(text -> text.contains(wanted))
                        || AddressFilter.matches(wanted, clients.address(row.id())))
                .toList();
        if (call.output().isJson()) {
            call.output()
                    .json(Json.object(
                            "sessions",
                            Json.array(
                                    rows.stream().map(row -> json(row, clients)).toList())));
        } else if (rows.isEmpty()) {
            call.output().remark("No session matches");
        } else {
            print(call.output(), rows, clients);
        }
        long unknown = rows(lines).stream()
                .filter(row -> clients.of(row.id()).ageMs() == SessionClient.UNKNOWN_AGE)
                .count();
        if (unknown > 0) {
            call.output()
                    .remark(
                            "Sessions with unknown users: " + unknown
                                    + ". Their clients are disconnected, or their servers do not answer or run an older release");
        }
    }

    private static List<String> read(Invocation call) throws KeeperException, InterruptedException {
        List<String> lines = new ArrayList<>();
        try (OtherSession server = call.session().openTrusted()) {
            List<String> page = OperatorRequest.lines(server, "sessions");
            for (List<Row> rows = rows(page); !rows.isEmpty(); rows = rows(page)) {
                lines.addAll(page);
                page = OperatorRequest.lines(
                        server, "sessions/after=" + rows.get(rows.size() - 1).id());
            }
        }
        return lines;
    }

    private static List<Row> rows(List<String> lines) {
        return OperatorRequest.values(lines, "session").map(Row::parse).toList();
    }

    private static void print(Output output, List<Row> rows, SessionClients clients) {
        Table table = new Table(
                "lrrrrrlrl", "SESSION", "SERVER", "AGE", "TIMEOUT", "EPHEMERALS", "WATCHES", "ADDRESS", "PORT", "USER");
        for (Row row : rows) {
            SessionClient client = clients.of(row.id());
            table.add(
                    row.hex(),
                    String.valueOf(row.server()),
                    client.ageMs() == SessionClient.UNKNOWN_AGE
                            ? SessionClients.UNKNOWN
                            : Durations.text(client.ageMs()),
                    Durations.text(row.timeoutMs()),
                    String.valueOf(row.ephemerals()),
                    client.address().isEmpty() ? SessionClients.UNKNOWN : String.valueOf(client.watches()),
                    clients.address(row.id()),
                    clients.port(row.id()),
                    clients.users(row.id()));
        }
        table.print(output);
    }

    /** Has the fields of the HTTP API. */
    private static Json json(Row row, SessionClients clients) {
        Json fields = Json.object("session", Json.string(row.hex()))
                .and("timeout", Json.number(row.timeoutMs()))
                .and("server", Json.number(row.server()))
                .and("ephemeralCount", Json.number(row.ephemerals()))
                .and("address", Json.string(clients.of(row.id()).address()))
                .and("watchCount", Json.number(clients.of(row.id()).watches()));
        return clients.addTo(fields, row.id());
    }
}
