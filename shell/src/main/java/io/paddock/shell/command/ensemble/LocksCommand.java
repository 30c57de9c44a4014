package io.paddock.shell.command.ensemble;

import io.paddock.clients.LockQueue;
import io.paddock.shell.command.Durations;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Subtree;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.command.Table;
import io.paddock.shell.output.Json;
import io.paddock.shell.session.ServerExtension;
import io.paddock.shell.tree.FetchedZnode;
import io.paddock.shell.tree.SubtreeReader.Detail;
import io.paddock.shell.tree.ZnodePaths;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;

/** Prints the holders and waiters of the locks in a subtree. */
public final class LocksCommand implements ShellCommand {
    /** The most sessions that a server describes at once. */
    private static final int SESSIONS_MAX = 500;

    private static final Pattern LEASE = Pattern.compile("/leases/_c_[^/]*-lease-\\d{10}$");

    private record Row(LockQueue.Place place, FetchedZnode znode) {
        long session() {
            return znode.stat().getEphemeralOwner();
        }
    }

    @Override
    public Syntax syntax() {
        return Syntax.named("locks", "Prints the holders and waiters of the locks and elections in a subtree.")
                .flag("also print the name of each znode", "-l")
                .optional(Syntax.PATH, "a lock of Curator, kazoo or this shell, or a znode above locks")
                .example("locks /app/locks", "AGE is the time since a client has joined the queue");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String root = call.pathOrHere(0);
        Map<String, List<Row>> locks = read(call, root);
        SessionClients clients = clients(
                call,
                locks.values().stream()
                        .flatMap(List::stream)
                        .map(row -> String.valueOf(row.session()))
                        .distinct()
                        .toList());
        if (call.output().isJson()) {
            call.output()
                    .json(Json.array(locks.entrySet().stream()
                            .map(lock -> json(lock.getKey(), lock.getValue(), clients))
                            .toList()));
        } else if (locks.isEmpty()) {
            call.output().remark("Nobody holds a lock in " + root);
        } else {
            print(call, locks, clients);
        }
    }

    private static Map<String, List<Row>> read(Invocation call, String root)
            throws KeeperException, InterruptedException {
        Map<String, FetchedZnode> znodes = Subtree.read(
                call, call.zooKeeper(), root, Detail.STAT, path -> !ZnodePaths.isWithin("/zookeeper", path));
        Map<String, List<String>> names = znodes.keySet().stream()
                .filter(path -> !path.equals(root) && LockQueue.isContender(path))
                .collect(Collectors.groupingBy(
                        ZnodePaths::parent, Collectors.mapping(ZnodePaths::name, Collectors.toList())));
        Map<String, List<Row>> locks = new TreeMap<>(ZnodePaths.ORDER);
        names.forEach((lock, children) -> locks.put(
                lock,
                LockQueue.of(children).stream()
                        .map(place -> new Row(place, znodes.get(ZnodePaths.child(lock, place.name()))))
                        .toList()));
        znodes.values().stream()
                .filter(znode -> LEASE.matcher(znode.path()).find(root.length() - 1))
                .sorted(Comparator.comparingLong(znode -> znode.stat().getCzxid()))
                .collect(Collectors.groupingBy(znode -> ZnodePaths.parent(ZnodePaths.parent(znode.path()))))
                .forEach((semaphore, leases) -> addSemaphore(locks, semaphore, leases));
        return locks;
    }

    /**
     * The clients of Curator's semaphores wait in an inner lock. Its holder is only the first waiter, although it has
     * already created the last lease.
     */
    private static void addSemaphore(Map<String, List<Row>> locks, String path, List<FetchedZnode> leases) {
        List<Row> waiters = Objects.requireNonNullElse(locks.remove(ZnodePaths.child(path, "locks")), List.of());
        int last = leases.size() - 1;
        boolean isLastWaiting = last > 0
                && !waiters.isEmpty()
                && waiters.get(0).session() == leases.get(last).stat().getEphemeralOwner();
        List<FetchedZnode> holders = isLastWaiting ? leases.subList(0, last) : leases;
        boolean isShared = holders.size() > 1;
        List<Row> rows = new ArrayList<>(locks.getOrDefault(path, List.of()));
        holders.forEach(lease -> rows.add(
                new Row(new LockQueue.Place("leases/" + ZnodePaths.name(lease.path()), isShared, true), lease)));
        waiters.forEach(row ->
                rows.add(new Row(new LockQueue.Place("locks/" + row.place().name(), isShared, false), row.znode())));
        locks.put(path, rows);
    }

    private static SessionClients clients(Invocation call, List<String> ids)
            throws KeeperException, InterruptedException {
        List<String> lines = new ArrayList<>();
        try {
            for (int begin = 0; begin < ids.size(); begin += SESSIONS_MAX) {
                lines.addAll(ServerExtension.sessions(
                        call.zooKeeper(), ids.subList(begin, Math.min(ids.size(), begin + SESSIONS_MAX))));
            }
        } catch (KeeperException.NoAuthException noOperator) {
            call.output().remark("Only operators see the clients: log in with --auth");
        } catch (KeeperException.NoNodeException | KeeperException.NotReadOnlyException unsupported) {
            call.output().remark("This server does not name the clients; look for their sessions in '4lw cons'");
        }
        return new SessionClients(lines);
    }

    private static void print(Invocation call, Map<String, List<Row>> locks, SessionClients clients) {
        boolean hasNames = call.has("-l");
        Table table = new Table(
                "lllrllrll",
                "LOCK",
                "STATE",
                "MODE",
                "AGE",
                "SESSION",
                "ADDRESS",
                "PORT",
                "USER",
                hasNames ? "ZNODE" : "");
        long nowMs = System.currentTimeMillis();
        locks.forEach((lock, rows) -> rows.forEach(row -> table.add(
                lock,
                row.place().isHolder() ? "holds" : "waits",
                row.place().isShared() ? "shared" : "exclusive",
                Durations.text(nowMs - row.znode().stat().getCtime()),
                row.znode().isEphemeral() ? "0x" + Long.toHexString(row.session()) : "(persistent)",
                clients.address(row.session()),
                clients.port(row.session()),
                clients.users(row.session()),
                hasNames ? row.place().name() : "")));
        table.print(call.output());
    }

    /** Has the fields of the HTTP API. */
    private static Json json(String lock, List<Row> rows, SessionClients clients) {
        return Json.object("path", Json.string(lock))
                .and("contenderCount", Json.number(rows.size()))
                .and(
                        "contenders",
                        Json.array(rows.stream().map(row -> json(row, clients)).toList()));
    }

    private static Json json(Row row, SessionClients clients) {
        Json fields = Json.object("name", Json.string(row.place().name()))
                .and("holds", Json.bool(row.place().isHolder()))
                .and("shared", Json.bool(row.place().isShared()))
                .and("created", Json.number(row.znode().stat().getCtime()));
        if (!row.znode().isEphemeral()) {
            return fields;
        }
        return clients.addTo(
                fields.and("session", Json.hex(row.session()))
                        .and("address", Json.string(clients.of(row.session()).address())),
                row.session());
    }
}
