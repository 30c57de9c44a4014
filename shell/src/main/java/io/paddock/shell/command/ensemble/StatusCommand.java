package io.paddock.shell.command.ensemble;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.ByteSizes;
import io.paddock.shell.command.EnsembleServers;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PastRequest;
import io.paddock.shell.command.ServerReport;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.command.Table;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;

/** Prints a table of all servers. */
public final class StatusCommand implements ShellCommand {
    private static final String ROW = "%-24s %-11s %6s %-18s %-14s %8s %8s";
    private static final String[] TITLES = {"SERVER", "ROLE", "TERM", "ZXID", "LATENCY (ms)", "SESSIONS", "ZNODES"};
    private static final String[] LONG_TITLES = {"LAG", "STORE", "FREE", "VERSION", "FORMAT"};
    private static final String ALIGNMENTS = "llrllrr";
    private static final String LONG_ALIGNMENTS = "rrrll";

    @Override
    public Syntax syntax() {
        return Syntax.named("status", "Prints a table of all servers: role, term, zxid, latency, sessions.")
                .flag(
                        "also the lag, the size of the store, free disk space, version and format; always at a terminal",
                        "-l")
                .status(ExitStatus.NO_CONNECTION, "a server is unreachable or does not serve")
                .example("status", "shows which server leads")
                .example("status -l", "LAG is in transactions, behind the newest server");
    }

    @Override
    public void run(Invocation call) throws InterruptedException {
        List<ServerReport> servers = new ArrayList<>();
        for (ServerReport server : EnsembleServers.ask(call)) {
            servers.add(server.withPresentTerm(call.session()));
        }
        // Existing programs parse the table of earlier releases.
        boolean isLong = call.has("-l")
                || (call.output().isAtTerminal() && !call.output().isJson());
        List<Lag> lags = isLong ? Lag.of(call.session(), servers) : List.of();
        if (call.output().isJson()) {
            call.output().json(Json.array(json(servers, lags)));
        } else {
            print(call, servers, lags);
        }
        if (isLong && servers.stream().anyMatch(ServerReport::isHidingMetrics)) {
            call.output()
                    .remark("STORE and FREE need the four-letter command mntr: set"
                            + " 4lw.commands.whitelist=mntr,srvr in zoo.cfg. Without it, FORMAT is missing too");
        }
        if (isLong && !call.output().isJson() && servers.stream().anyMatch(ServerReport::isServing)) {
            printReach(call);
        }
        if (!servers.stream().allMatch(ServerReport::isServing)) {
            throw ShellFailure.silent(ExitStatus.NO_CONNECTION);
        }
    }

    private static void printReach(Invocation call) throws InterruptedException {
        try {
            PastRequest.reach(call.zooKeeper()).ifPresent(call.output()::remark);
        } catch (KeeperException e) {
            call.output().remark("The reach of the past is unknown: " + e.getMessage());
        }
    }

    private static List<Json> json(List<ServerReport> servers, List<Lag> lags) {
        return IntStream.range(0, servers.size())
                .mapToObj(at -> {
                    ServerReport server = servers.get(at);
                    return lags.isEmpty()
                            ? server.json()
                            : server.json()
                                    .and("lag", Json.string(lags.get(at).toString()))
                                    .and("storeBytes", Json.string(server.storeBytes()))
                                    .and("freeBytes", Json.string(server.freeBytes()))
                                    .and("version", Json.string(server.version()))
                                    .and("format", Json.string(server.format()));
                })
                .toList();
    }

    private static void print(Invocation call, List<ServerReport> servers, List<Lag> lags) {
        if (lags.isEmpty()) {
            call.output().line(String.format(ROW, (Object[]) TITLES));
            servers.forEach(server -> call.output()
                    .line(String.format(ROW, (Object[]) cells(server)).stripTrailing()));
        } else if (call.output().isAtTerminal()) {
            printTwoTables(call, servers, lags);
        } else {
            Table table = new Table(ALIGNMENTS + LONG_ALIGNMENTS, joined(TITLES, LONG_TITLES));
            for (int at = 0; at < servers.size(); at++) {
                table.add(joined(cells(servers.get(at)), longCells(servers.get(at), lags.get(at))));
            }
            table.print(call.output());
        }
        servers.stream()
                .filter(server -> !server.isServing())
                .forEach(server -> call.output().remark(server.name() + ": " + server.trouble()));
    }

    /** Each fits into 80 columns. Programs get one line for each server instead. */
    private static void printTwoTables(Invocation call, List<ServerReport> servers, List<Lag> lags) {
        Table first = new Table(ALIGNMENTS, TITLES);
        Table second = new Table("l" + LONG_ALIGNMENTS, joined(new String[] {TITLES[0]}, LONG_TITLES));
        for (int at = 0; at < servers.size(); at++) {
            first.add(cells(servers.get(at)));
            second.add(joined(new String[] {servers.get(at).name()}, longCells(servers.get(at), lags.get(at))));
        }
        first.print(call.output());
        call.output().line("");
        second.print(call.output());
    }

    private static String[] cells(ServerReport server) {
        return new String[] {
            server.name(),
            server.role(),
            server.term(),
            server.zxid(),
            server.latency(),
            server.sessions(),
            server.znodes()
        };
    }

    private static String[] longCells(ServerReport server, Lag lag) {
        return new String[] {
            lag.toString(),
            ByteSizes.readable(server.storeBytes()),
            ByteSizes.readable(server.freeBytes()),
            server.version(),
            server.format()
        };
    }

    private static String[] joined(String[] left, String[] right) {
        return Stream.concat(Stream.of(left), Stream.of(right)).toArray(String[]::new);
    }
}
