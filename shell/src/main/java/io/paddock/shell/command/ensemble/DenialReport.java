package io.paddock.shell.command.ensemble;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.Durations;
import io.paddock.shell.command.OperatorRequest;
import io.paddock.shell.command.Table;
import io.paddock.shell.output.Output;
import java.util.List;

/** Prints the requests that lacked a grant of the access rules, and what the report covers. */
final class DenialReport {
    private final List<Server> servers;
    private final List<Denial> denials;
    private final List<Parent> parents;

    /** The parent of a tenant's root, which is {@code missing} or {@code temporary}. */
    private record Parent(String trouble, String path) {
        static Parent parse(String text) {
            String[] fields = text.split("\t", 2);
            return new Parent(fields[0], fields[1]);
        }

        Json json() {
            return Json.object("path", Json.string(path)).and("trouble", Json.string(trouble));
        }

        String text() {
            return trouble.equals("missing")
                    ? "Warning: " + path + " is missing, and the tenants below it may not create it"
                    : "Warning: " + path
                            + " is a container or has a TTL, so it vanishes without children, and the tenants below it may not create it."
                            + " Keep a persistent child in it";
        }
    }

    /** @param more the number of its rows that the report lacks */
    private record Server(int id, String mode, long sinceMs, int more) {
        static Server parse(String text) {
            String[] fields = text.split("\t", 4);
            return new Server(
                    Integer.parseInt(fields[0]), fields[1], Long.parseLong(fields[2]), Integer.parseInt(fields[3]));
        }

        Json json() {
            return Json.object("id", Json.number(id))
                    .and("mode", Json.string(mode))
                    .and("since", sinceMs == 0 ? Json.NULL : Json.number(sinceMs))
                    .and("moreDenials", Json.number(more));
        }

        String text() {
            String counted = "has counted for " + Durations.text(Math.max(0, System.currentTimeMillis() - sinceMs))
                    + (more == 0 ? "" : "; " + more + " more rows are not shown");
            return "Server " + id + " "
                    + switch (mode) {
                        case "off" -> "has no access rules, or they are off";
                        case "trial" -> "is in trial mode, and " + counted;
                        case "enforce" -> "enforces its rules, and " + counted;
                        default -> "does not answer, or runs an older release without access rules";
                    };
        }
    }

    /** @param subtree empty if the client needs any rule at all */
    private record Denial(long count, String permissions, String client, String subtree, String address, String path) {
        static Denial parse(String text) {
            String[] fields = text.split("\t", 6);
            return new Denial(Long.parseLong(fields[0]), fields[1], fields[2], fields[3], fields[4], fields[5]);
        }

        Json json() {
            return Json.object("client", Json.string(client))
                    .and("subtree", subtree.isEmpty() ? Json.NULL : Json.string(subtree))
                    .and("permissions", Json.string(permissions))
                    .and("count", Json.number(count))
                    .and("address", Json.string(address))
                    .and("path", subtree.isEmpty() ? Json.NULL : Json.string(path));
        }
    }

    DenialReport(List<String> lines) {
        servers = OperatorRequest.values(lines, "server").map(Server::parse).toList();
        denials = OperatorRequest.values(lines, "denial").map(Denial::parse).toList();
        parents = OperatorRequest.values(lines, "parent").map(Parent::parse).toList();
    }

    void print(Output output) {
        if (output.isJson()) {
            output.json(Json.object(
                            "denials",
                            Json.array(denials.stream().map(Denial::json).toList()))
                    .and(
                            "parents",
                            Json.array(parents.stream().map(Parent::json).toList()))
                    .and(
                            "servers",
                            Json.array(servers.stream().map(Server::json).toList())));
            return;
        }
        if (denials.isEmpty()) {
            output.line("No request has lacked a grant");
        } else {
            Table table = new Table("lllrll", "CLIENT", "SUBTREE", "NEEDS", "REQUESTS", "FROM", "LAST PATH");
            denials.forEach(row -> table.add(
                    row.client(),
                    row.subtree().isEmpty() ? "-" : row.subtree(),
                    row.subtree().isEmpty() ? "any rule" : row.permissions(),
                    String.valueOf(row.count()),
                    row.address(),
                    row.path()));
            table.print(output);
        }
        servers.forEach(server -> output.line(server.text()));
        parents.forEach(parent -> output.remark(parent.text()));
    }
}
