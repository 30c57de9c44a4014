package io.paddock.shell.command.ensemble;

import io.paddock.provision.text.Json;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.command.EnsembleServers;
import io.paddock.shell.command.FullDisks;
import io.paddock.shell.command.HealthReport;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.OperatorRequest;
import io.paddock.shell.command.ServerReport;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.KeeperFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.OtherSession;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Measures a write and a read through each server, and prints the problems that the ensemble reports. */
public final class HealthCommand implements ShellCommand {
    private static final String ROW = "%-24s %10s %10s";
    private static final double NANOS_PER_MS = 1e6;

    /** The result for a server. If the trouble is empty, both succeeded. The write is NaN if it is not allowed. */
    private record Result(String server, double writeMs, double readMs, String trouble) {
        boolean isHealthy() {
            return trouble.isEmpty();
        }
    }

    @Override
    public Syntax syntax() {
        return Syntax.named("health", "Measures a write and a read through each server, and lists problems.")
                .flag("only the summary and the problems with their remedies; writes nothing", "-p", "--problems")
                .flag("also print who is an operator", "-l")
                .optional(Syntax.PATH, "the znode below which it writes (default: the current one)")
                .status(
                        ExitStatus.REFUSED,
                        "servers have different cluster IDs; with -p: Paddock reports a warning or worse")
                .status(ExitStatus.NO_CONNECTION, "a server does not serve, or its write or read fails")
                .example("health", "tries each server")
                .example("health -p", "for a monitoring script");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        if (call.has("-p")) {
            printProblems(call);
            return;
        }
        String parent = call.pathOrHere(0);
        call.session().writes().omitCommand();
        List<ServerReport> servers = EnsembleServers.ask(call);
        if (!call.output().isJson()) {
            call.output().line(String.format(ROW, "SERVER", "WRITE (ms)", "READ (ms)"));
        }
        boolean isHealthy = true;
        boolean hasOnlyRead = false;
        for (ServerReport server : servers) {
            Result result = server.isServing()
                    ? measure(call, server, parent)
                    : new Result(server.name(), 0, 0, server.trouble());
            print(call, result);
            isHealthy &= result.isHealthy();
            hasOnlyRead |= Double.isNaN(result.writeMs());
        }
        List<String> remarks = new ArrayList<>();
        if (hasOnlyRead && !call.session().writes().isReadOnly()) {
            remarks.add("You may not create znodes below " + parent + ". To measure writes too, name another znode.");
        }
        Optional<HealthReport> report = readProblems(call, servers, remarks);
        report.ifPresent(found -> remarks.addAll(lines(call, found)));
        boolean isSplit = report.filter(HealthReport::isSplit).isPresent();
        if (isSplit || !call.output().isJson()) {
            remarks.forEach(call.output()::remark);
        }
        if (!isHealthy) {
            throw ShellFailure.silent(ExitStatus.NO_CONNECTION);
        }
        if (isSplit) {
            throw ShellFailure.silent(ExitStatus.REFUSED);
        }
    }

    private static void printProblems(Invocation call) throws KeeperException, InterruptedException {
        requireQuorum(call);
        HealthReport report;
        try (OtherSession server = call.session().openWithoutRoot()) {
            Optional<HealthReport> found = HealthReport.read(server);
            if (found.isEmpty()) {
                throw OperatorRequest.unsupported(server);
            }
            report = found.get();
        }
        if (call.output().isJson()) {
            call.output().json(report.json());
        } else {
            lines(call, report).forEach(call.output()::line);
        }
        if (!report.isHealthy()) {
            throw ShellFailure.silent(ExitStatus.REFUSED);
        }
    }

    /** Without a quorum there is no session, so waiting for one would only delay the reason. */
    private static void requireQuorum(Invocation call) {
        if (call.session().outlastsElections()) {
            return;
        }
        List<ServerReport> servers = new ArrayList<>();
        for (InetSocketAddress address : call.session().addresses()) {
            ServerReport server = ServerReport.ask(call.session(), address);
            if (server.isServing()) {
                return;
            }
            servers.add(server);
        }
        if (servers.stream().anyMatch(ServerReport::lacksQuorum)) {
            throw ShellFailure.noConnection(servers.stream()
                    .map(server -> server.name() + ": " + server.trouble())
                    .collect(Collectors.joining(System.lineSeparator())));
        }
    }

    private static List<String> lines(Invocation call, HealthReport report) {
        List<String> lines = new ArrayList<>(report.lines());
        report.operators()
                .filter(line -> call.has("-l") && !lines.contains(line))
                .ifPresent(lines::add);
        return lines;
    }

    /** Programs parse the table, so the problems are remarks. During an upgrade, only some servers report them. */
    private static Optional<HealthReport> readProblems(
            Invocation call, List<ServerReport> servers, List<String> remarks) throws InterruptedException {
        List<ServerReport> serving =
                servers.stream().filter(ServerReport::isServing).toList();
        // The further lines of a trouble have their own remedy.
        if (serving.isEmpty()
                && servers.stream().allMatch(server -> server.trouble().lines().count() == 1)) {
            remarks.add(
                    "None of these servers serves clients. Start a majority of the ensemble; the console of a running server shows which servers it reaches.");
        }
        boolean isDenied = false;
        for (ServerReport server : serving) {
            try (OtherSession session = call.session().openWithoutRoot(server.address())) {
                Optional<HealthReport> report = HealthReport.read(session);
                if (report.isPresent()) {
                    return report;
                }
            } catch (KeeperException.NoAuthException stranger) {
                // --operator logs in at only one of the servers.
                isDenied = true;
            } catch (KeeperException | ShellFailure e) {
                remarks.add(server.name() + " cannot list the problems of the ensemble: " + e.getMessage());
            }
        }
        if (isDenied) {
            remarks.add("No access rule lets you list the problems of the ensemble. Log in with --auth or --operator.");
        }
        return Optional.empty();
    }

    private static Result measure(Invocation call, ServerReport server, String parent) throws InterruptedException {
        String path = ZnodePaths.child(parent, "paddock-health-" + UUID.randomUUID());
        try (OtherSession session = call.session().open(server.address())) {
            ZooKeeper zooKeeper = session.zooKeeper();
            if (call.session().writes().isReadOnly()) {
                return measureRead(zooKeeper, server, parent);
            }
            try {
                // The first request of a process also loads classes, so it is not measured.
                zooKeeper.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            } catch (KeeperException.NoAuthException denied) {
                if (call.count() > 0) {
                    // A monitor that names a znode tests its writes.
                    throw denied;
                }
                // The new session was a write through this server too.
                return measureRead(zooKeeper, server, parent);
            }
            return measureBoth(zooKeeper, server, path);
        } catch (KeeperException e) {
            ShellFailure failure = KeeperFailures.of(e);
            boolean isFull = FullDisks.behind(failure, call.session()).isPresent();
            return new Result(server.name(), 0, 0, (isFull ? KeeperFailures.asQuota(failure) : failure).getMessage());
        } catch (ShellFailure e) {
            return new Result(server.name(), 0, 0, e.getMessage());
        }
    }

    private static Result measureBoth(ZooKeeper zooKeeper, ServerReport server, String path)
            throws KeeperException, InterruptedException {
        long begin = System.nanoTime();
        zooKeeper.setData(path, new byte[] {1}, -1);
        long written = System.nanoTime();
        zooKeeper.getData(path, false, null);
        long read = System.nanoTime();
        try {
            zooKeeper.delete(path, -1);
        } catch (KeeperException.NoAuthException denied) {
            // The end of the session deletes it.
        }
        return new Result(server.name(), (written - begin) / NANOS_PER_MS, (read - written) / NANOS_PER_MS, "");
    }

    private static Result measureRead(ZooKeeper zooKeeper, ServerReport server, String path)
            throws KeeperException, InterruptedException {
        read(zooKeeper, path);
        long begin = System.nanoTime();
        read(zooKeeper, path);
        return new Result(server.name(), Double.NaN, (System.nanoTime() - begin) / NANOS_PER_MS, "");
    }

    private static void read(ZooKeeper zooKeeper, String path) throws KeeperException, InterruptedException {
        try {
            zooKeeper.exists(path, false);
        } catch (KeeperException.NoAuthException denied) {
            // The server has read the ACL for this answer.
        }
    }

    private static void print(Invocation call, Result result) {
        if (call.output().isJson()) {
            call.output()
                    .json(Json.object("server", Json.string(result.server()))
                            .and("healthy", Json.bool(result.isHealthy()))
                            .and("writeMs", Json.string(milliseconds(result, result.writeMs())))
                            .and("readMs", Json.string(milliseconds(result, result.readMs())))
                            .and("trouble", Json.string(result.trouble())));
            return;
        }
        call.output()
                .line(String.format(
                        ROW,
                        result.server(),
                        milliseconds(result, result.writeMs()),
                        milliseconds(result, result.readMs())));
        if (!result.isHealthy()) {
            call.output().remark(result.server() + ": " + result.trouble());
        }
    }

    private static String milliseconds(Result result, double value) {
        return result.isHealthy() && !Double.isNaN(value) ? String.format(Locale.ROOT, "%.1f", value) : "-";
    }
}
