package io.paddock.shell.command.backup;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.OperatorRequest;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.Output;
import io.paddock.shell.session.OtherSession;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;

/** Removes deleted and overwritten data from the files of all servers. */
public final class PurgeCommand implements ShellCommand {

    private static final int WAIT_SECONDS = 300;
    private static final int PAUSE_MS = 500;

    private record Server(String id, String state, String reason, List<String> copies) {

        String line() {
            return "Server " + id
                    + switch (state) {
                        case "purged" -> " has purged its deleted data";
                        case "unreachable" ->
                            " does not answer, and may still have the data; it purges when it returns";
                        default -> " is still purging" + (reason.isEmpty() ? "" : ": " + reason);
                    };
        }

        Json json() {
            return Json.object("server", Json.number(Long.parseLong(id)))
                    .and("state", Json.string(state))
                    .and("reason", Json.string(reason))
                    .and("copies", Json.strings(copies));
        }
    }

    @Override
    public Syntax syntax() {
        return Syntax.named("purge", "Removes all deleted data from the servers' files. For operators only.")
                .flag("do not ask for confirmation", "--yes", "-y")
                .flag("only report on the last purge", "--status")
                .value("seconds", "how long to wait for the servers (default: " + WAIT_SECONDS + ")", "--wait")
                .status(ExitStatus.REFUSED, "a server has not finished the purge")
                .example("purge", "asks first, and waits for the servers");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        long waitNanos = TimeUnit.SECONDS.toNanos(call.intValue("--wait", WAIT_SECONDS));
        List<Server> servers;
        try (OtherSession session = call.session().openWithoutRoot()) {
            boolean isFirst = OperatorRequest.lines(session, "purge-status").contains("purge=0");
            if (!call.has("--status")) {
                begin(call, session);
            } else if (isFirst) {
                throw ShellFailure.refused("This ensemble was never purged");
            }
            long beginNanos = System.nanoTime();
            servers = read(session);
            while (servers.stream().anyMatch(server -> server.state().equals("pending"))
                    && System.nanoTime() - beginNanos < waitNanos) {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
                servers = read(session);
            }
        }
        print(call.output(), servers);
        if (!servers.stream().allMatch(server -> server.state().equals("purged"))) {
            throw ShellFailure.silent(ExitStatus.REFUSED);
        }
    }

    private static void begin(Invocation call, OtherSession session) throws KeeperException, InterruptedException {
        if (!call.has("--yes")
                && !call.host()
                        .isConfirmed("Delete the past and the change feed of all servers of "
                                + call.session().servers() + "? No earlier mistake can then be undone.")) {
            throw ShellFailure.refused("Cancelled; nothing was changed");
        }
        call.session()
                .writes()
                .explain("The servers continue a purge that they have received; 'purge --status' reports on it.");
        OperatorRequest.send(session, "purge", "all");
    }

    private static List<Server> read(OtherSession session) throws KeeperException, InterruptedException {
        List<String> lines = OperatorRequest.lines(session, "purge-status");
        return OperatorRequest.values(lines, "server")
                .map(line -> line.split(" ", 3))
                .map(words -> new Server(words[0], words[1], words[2], copiesOf(words[0], lines)))
                .toList();
    }

    private static List<String> copiesOf(String id, List<String> lines) {
        return OperatorRequest.values(lines, "copy")
                .filter(line -> line.startsWith(id + " "))
                .map(line -> line.substring(id.length() + 1))
                .toList();
    }

    private static void print(Output output, List<Server> servers) {
        if (output.isJson()) {
            output.json(Json.object(
                    "servers", Json.array(servers.stream().map(Server::json).toList())));
            return;
        }
        for (Server server : servers) {
            output.line(server.line());
            server.copies().forEach(path -> output.line("  not purged: " + path));
        }
        output.remark(
                "Also check your own backups, exports, rollback files and volume snapshots, and servers that were removed");
    }
}
