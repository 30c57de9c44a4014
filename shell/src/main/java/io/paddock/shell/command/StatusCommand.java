package io.paddock.shell.command;

import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.Json;
import java.util.List;
import java.util.stream.IntStream;

/** Prints a table of all servers. */
final class StatusCommand implements ShellCommand {
    private static final String ROW = "%-24s %-11s %6s %-18s %-14s %8s %8s";
    private static final String LONG_ROW = " %6s %8s %8s  %-28s %s";

    @Override
    public Syntax syntax() {
        return Syntax.named("status", "Prints a table of all servers: role, term, zxid, latency, sessions.")
                .flag(
                        "also the lag, the size of the store, free disk space, version and format; always at a terminal",
                        "-l")
                .example("status", "exits with 3 if a server is silent")
                .example("status -l", "LAG is in transactions, behind the newest server");
    }

    @Override
    public void run(Invocation call) throws InterruptedException {
        List<ServerReport> servers = EnsembleServers.ask(call);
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
                            + " 4lw.commands.whitelist=mntr,srvr in zoo.cfg");
        }
        if (!servers.stream().allMatch(ServerReport::isServing)) {
            throw ShellFailure.silent(ExitStatus.NO_CONNECTION);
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
        boolean isLong = !lags.isEmpty();
        String title = String.format(ROW, "SERVER", "ROLE", "TERM", "ZXID", "LATENCY (ms)", "SESSIONS", "ZNODES");
        call.output()
                .line(title + (isLong ? String.format(LONG_ROW, "LAG", "STORE", "FREE", "VERSION", "FORMAT") : ""));
        for (int at = 0; at < servers.size(); at++) {
            ServerReport server = servers.get(at);
            String row = String.format(
                    ROW,
                    server.name(),
                    server.role(),
                    server.term(),
                    server.zxid(),
                    server.latency(),
                    server.sessions(),
                    server.znodes());
            String more = isLong
                    ? String.format(
                            LONG_ROW,
                            lags.get(at),
                            ByteSizes.readable(server.storeBytes()),
                            ByteSizes.readable(server.freeBytes()),
                            server.version(),
                            server.format())
                    : "";
            call.output().line((row + more).stripTrailing());
            if (!server.isServing()) {
                call.output().remark(server.name() + ": " + server.trouble());
            }
        }
    }
}
