package io.paddock.shell.command.ensemble;

import io.paddock.clients.SessionClient;
import io.paddock.clients.TenantRow;
import io.paddock.provision.text.Json;
import io.paddock.shell.command.ByteSizes;
import io.paddock.shell.command.OperatorRequest;
import io.paddock.shell.command.Table;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.Output;
import io.paddock.shell.session.OtherSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;

/** Reads and prints tenants. Its JSON has the fields of the HTTP API. */
record TenantReport(OtherSession server, Output output) {

    static final String UNPROTECTED =
            "The access rules are not enforced, so they neither confine nor protect a tenant; 'access mode enforce' changes that";

    private List<String> lines(String argument) throws KeeperException, InterruptedException {
        return OperatorRequest.lines(server, "tenants/" + argument);
    }

    private static String value(List<String> lines, String key) {
        return OperatorRequest.values(lines, key).findFirst().orElseThrow();
    }

    private static List<TenantRow> rows(List<String> lines) {
        return OperatorRequest.values(lines, "tenant").map(TenantRow::parse).toList();
    }

    /** No name follows this sign. */
    String mode() throws KeeperException, InterruptedException {
        return value(lines("after=~"), "mode");
    }

    Optional<TenantRow> find(String name) throws KeeperException, InterruptedException {
        return rows(lines("name=" + name)).stream().findFirst();
    }

    void list() throws KeeperException, InterruptedException {
        List<TenantRow> all = new ArrayList<>();
        List<String> page;
        do {
            page = lines("after=" + (all.isEmpty() ? "" : all.getLast().name()));
            all.addAll(rows(page));
        } while (rows(page).size() == TenantRow.PAGE);
        String mode = value(page, "mode");
        if (output.isJson()) {
            output.json(Json.object("mode", Json.string(mode))
                    .and(
                            "tenants",
                            Json.array(all.stream().map(TenantReport::json).toList())));
        } else if (all.isEmpty()) {
            output.line("There is no tenant");
        } else {
            Table table = new Table("llrrrl", "NAME", "ROOT", "ZNODES", "BYTES", "REQUESTS/S", "LOGIN");
            all.forEach(row -> table.add(row.name(), row.root(), nodes(row), bytes(row), rate(row), login(row)));
            table.print(output);
        }
        if (!all.isEmpty() && !mode.equals("enforce")) {
            output.remark(UNPROTECTED);
        }
    }

    private static String nodes(TenantRow row) {
        return row.nodes() + (row.nodesMax() < 0 ? "" : " of " + row.nodesMax());
    }

    private static String bytes(TenantRow row) {
        return ByteSizes.readable(String.valueOf(row.bytes()))
                + (row.bytesMax() < 0 ? "" : " of " + ByteSizes.readable(String.valueOf(row.bytesMax())));
    }

    private static String rate(TenantRow row) {
        return row.rate() < 0 ? "any" : String.valueOf(row.rate());
    }

    private static String login(TenantRow row) {
        return row.login() + (row.isRotating() ? ", with an old password" : "");
    }

    private static Json json(TenantRow row) {
        return Json.object("name", Json.string(row.name()))
                .and("login", Json.string(row.login()))
                .and("root", Json.string(row.root()))
                .and("nodes", Json.number(row.nodes()))
                .and("nodesMax", limit(row.nodesMax()))
                .and("bytes", Json.number(row.bytes()))
                .and("bytesMax", limit(row.bytesMax()))
                .and("rate", limit(row.rate()))
                .and("rotating", Json.bool(row.isRotating()));
    }

    private static Json limit(long limit) {
        return limit < 0 ? Json.NULL : Json.number(limit);
    }

    /** A line {@code rule=}. The line of the file is 0 for a rule of the tenant itself. */
    private record Grant(int line, String permissions, String path) {
        static Grant parse(String text) {
            String[] fields = text.split("\t", 3);
            return new Grant(Integer.parseInt(fields[0]), fields[1], fields[2]);
        }

        Json json() {
            return Json.object("path", Json.string(path))
                    .and("permissions", Json.string(permissions))
                    .and("line", line == 0 ? Json.NULL : Json.number(line));
        }
    }

    private record OldClient(int server, SessionClient client) {
        static OldClient parse(String text) {
            String[] fields = text.split(" ", 2);
            return new OldClient(Integer.parseInt(fields[0]), SessionClient.parse(fields[1]));
        }

        Json json() {
            return Json.object("session", Json.hex(client.session()))
                    .and("server", Json.number(server))
                    .and("address", Json.string(client.address()));
        }
    }

    void show(String name) throws KeeperException, InterruptedException {
        List<String> lines = lines("name=" + name);
        TenantRow row = rows(lines).stream()
                .findFirst()
                .orElseThrow(() -> ShellFailure.refused("There is no tenant " + name + "; 'tenant list' lists them"));
        List<Grant> grants =
                OperatorRequest.values(lines, "rule").map(Grant::parse).toList();
        List<OldClient> old =
                OperatorRequest.values(lines, "old").map(OldClient::parse).toList();
        List<String> silent = OperatorRequest.values(lines, "silent").toList();
        if (output.isJson()) {
            output.json(Json.object("tenant", json(row))
                    .and("rules", Json.array(grants.stream().map(Grant::json).toList()))
                    .and("connections", Json.number(Long.parseLong(value(lines, "connections"))))
                    .and("oldConnections", Json.number(Long.parseLong(value(lines, "old.connections"))))
                    .and(
                            "oldClients",
                            Json.array(old.stream().map(OldClient::json).toList()))
                    .and(
                            "silentServers",
                            Json.array(silent.stream()
                                    .map(id -> Json.number(Long.parseLong(id)))
                                    .toList())));
        } else {
            print(
                    row,
                    grants,
                    value(lines, "connections")
                            + (row.isRotating()
                                    ? ", " + value(lines, "old.connections") + " of them with only the old password"
                                    : ""));
            print(old);
        }
        if (!silent.isEmpty()) {
            output.remark("Server " + String.join(", ", silent) + " does not answer, so its connections are missing");
        }
        if (!lines.contains("mode=enforce")) {
            output.remark(UNPROTECTED);
        }
    }

    private void print(TenantRow row, List<Grant> grants, String connections) {
        output.line("root         " + row.root());
        output.line("login        " + login(row));
        output.line("znodes       " + nodes(row));
        output.line("bytes        " + bytes(row));
        output.line("requests/s   " + rate(row));
        grants.forEach(grant -> output.line("grant        " + grant.path() + ":" + grant.permissions()
                + (grant.line() == 0 ? "" : ", by line " + grant.line() + " of the file")));
        output.line("connections  " + connections);
    }

    private void print(List<OldClient> old) {
        if (!old.isEmpty()) {
            output.line("");
            Table table = new Table("lrl", "SESSION", "SERVER", "ADDRESS");
            old.forEach(each -> table.add(
                    "0x" + Long.toHexString(each.client().session()),
                    String.valueOf(each.server()),
                    each.client().address()));
            table.print(output);
        }
    }
}
