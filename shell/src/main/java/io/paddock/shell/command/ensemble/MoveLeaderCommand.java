package io.paddock.shell.command.ensemble;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.EnsembleServers;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.OperatorRequest;
import io.paddock.shell.command.ServerReport;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.OtherSession;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;

/** Transfers the leadership to another server. */
public final class MoveLeaderCommand implements ShellCommand {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(20);
    private static final long PAUSE_MS = 100;

    @Override
    public Syntax syntax() {
        return Syntax.named("move-leader", "Transfers the leadership to another server. For operators only.")
                .optional("server", "its id or host:port (default: the server with the newest log)")
                .example("move-leader", "before maintenance of the leader's machine")
                .example("move-leader 2", "to server 2");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        List<ServerReport> servers = EnsembleServers.ask(call);
        if (servers.stream().allMatch(ServerReport::isStandalone)) {
            throw ShellFailure.refused("A standalone server has no other voter to transfer the leadership to");
        }
        ServerReport leader = leader(servers)
                .orElseThrow(() -> ShellFailure.refused("None of these servers is the leader: "
                        + servers.stream().map(ServerReport::name).toList() + "; name all servers with -s"));
        String target = call.count() == 0 ? "" : id(call, servers, call.argument(0));
        try (OtherSession session = call.session().openWithoutRoot(leader.address())) {
            if (!target.isEmpty() && target.equals(idOf(session).orElse(""))) {
                print(call, leader);
                return;
            }
            call.session().writes().explain("The leadership may still move; 'status' shows the leader.");
            OperatorRequest.send(session, "leader", target);
        } catch (KeeperException.BadArgumentsException e) {
            throw ShellFailure.refused(
                    target.isEmpty()
                            ? "There is no other voter to transfer the leadership to"
                            : "Server " + target + " is not a voter of this ensemble");
        } catch (KeeperException.OperationTimeoutException e) {
            throw ShellFailure.refused("The leadership was not transferred in time: see the log of " + leader.name()
                    + ". The other server may be slow, behind or unreachable; 'status' shows the leader");
        }
        print(call, awaitLeader(call, servers, leader));
    }

    private static Optional<ServerReport> leader(List<ServerReport> servers) {
        return servers.stream().filter(server -> server.role().equals("leader")).findFirst();
    }

    /** Returns the id for the argument, which may be an address. */
    private static String id(Invocation call, List<ServerReport> servers, String given)
            throws KeeperException, InterruptedException {
        if (given.matches("\\d{1,3}")) {
            return given;
        }
        ServerReport named = servers.stream()
                .filter(server -> server.name().equals(given))
                .findFirst()
                .orElseThrow(() -> call.usage("Unknown server '" + given + "'; the servers are "
                        + servers.stream().map(ServerReport::name).toList()));
        try (OtherSession session = call.session().openWithoutRoot(named.address())) {
            return idOf(session)
                    .orElseThrow(() -> ShellFailure.refused(given + " does not report its id: give the id"));
        }
    }

    private static Optional<String> idOf(OtherSession session) throws KeeperException, InterruptedException {
        return OperatorRequest.features(session.zooKeeper())
                .map((Map<String, String> features) -> features.get("server.id"));
    }

    /** The new leader starts serving a moment after the transfer. */
    private static ServerReport awaitLeader(Invocation call, List<ServerReport> servers, ServerReport before)
            throws InterruptedException {
        long begin = System.nanoTime();
        while (System.nanoTime() - begin < TIMEOUT_NANOS) {
            for (ServerReport server : servers) {
                ServerReport now = ServerReport.ask(call.session(), server.address());
                if (now.role().equals("leader") && !now.name().equals(before.name())) {
                    return now;
                }
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
        throw ShellFailure.refused(
                before.name() + " has given up the leadership, but this shell does not know the new leader. Name"
                        + " all servers with -s");
    }

    private static void print(Invocation call, ServerReport leader) {
        if (call.output().isJson()) {
            call.output().json(Json.object("leader", Json.string(leader.name())));
        } else {
            call.output().line(leader.name() + " leads");
        }
    }
}
