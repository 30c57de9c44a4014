package io.paddock.shell.command.ensemble;

import io.paddock.clients.Lock;
import io.paddock.clients.LockQueue;
import io.paddock.provision.text.Json;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.command.Durations;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.PartialWalk;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.command.Table;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.session.Detail;
import io.paddock.shell.session.ServerExtension;
import io.paddock.shell.session.SubtreeReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** Prints the holders and waiters of the locks in a subtree. */
public final class LocksCommand implements ShellCommand {
    /** The most sessions that a server describes at once. */
    private static final int SESSIONS_MAX = 500;

    private static final Pattern CONTENDER = Pattern.compile("(?s).*\\d{9}");

    /** @param isKnown false for an ephemeral of no known recipe */
    private record Row(LockQueue.Place place, FetchedZnode znode, boolean isKnown) {

        String ifKnown(String word) {
            return isKnown ? word : "unknown";
        }

        long session() {
            return znode.stat().getEphemeralOwner();
        }
    }

    @Override
    public Syntax syntax() {
        return Syntax.named("locks", "Prints the holders and waiters of the locks and elections in a subtree.")
                .flag("also print the name of each znode", "-l")
                .optional(Syntax.PATH, "a lock of Curator, kazoo or this shell, or a znode above locks")
                .status(ExitStatus.NOT_AUTHORISED, PartialWalk.INCOMPLETE)
                .example("locks /app/locks", "AGE is the time since a client has joined the queue");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String root = call.pathOrHere(0);
        PartialWalk walk = new PartialWalk(call);
        Map<String, List<Row>> locks = read(call, root, walk);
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
            call.output()
                    .remark("Nobody holds a lock in " + (walk.skipped().isEmpty() ? "" : "the readable part of ")
                            + root);
        } else {
            print(call, locks, clients);
        }
        walk.finish();
    }

    private static Map<String, List<Row>> read(Invocation call, String root, PartialWalk walk)
            throws KeeperException, InterruptedException {
        Map<String, FetchedZnode> znodes =
                walk.read(root, Detail.STAT, path -> !ZnodePaths.isWithin("/zookeeper", path));
        Set<String> parents = znodes.keySet().stream()
                .filter(path -> !path.equals(root))
                .map(ZnodePaths::parent)
                .collect(Collectors.toCollection(HashSet::new));
        parents.add(root);
        for (String relative : Lock.relatives(root)) {
            if (!ZnodePaths.isWithin(root, relative)) {
                znodes.putAll(withChildren(call, relative));
            }
        }
        Map<String, List<String>> children = new HashMap<>();
        znodes.keySet().forEach(path -> children.put(path, new ArrayList<>()));
        for (String path : znodes.keySet()) {
            if (!path.equals("/") && children.containsKey(ZnodePaths.parent(path))) {
                children.get(ZnodePaths.parent(path)).add(ZnodePaths.name(path));
            }
        }
        Map<String, List<Row>> locks = new TreeMap<>(ZnodePaths.ORDER);
        for (String parent : parents) {
            Lock lock = Lock.at(
                    parent,
                    children,
                    path -> Optional.of(znodes.get(path).stat())
                            .map(stat -> new Lock.Creation(stat.getEphemeralOwner(), stat.getCzxid())));
            locks.put(lock.path(), rows(lock, znodes, walk.skipped().stream().noneMatch(path -> isPartOf(lock, path))));
        }
        locks.values().removeIf(List::isEmpty);
        return locks;
    }

    private static Map<String, FetchedZnode> withChildren(Invocation call, String parent)
            throws KeeperException, InterruptedException {
        try {
            return new SubtreeReader(call.zooKeeper(), Detail.STAT, any -> true, count -> {})
                    .toDepth(1)
                    .readSubtrees(List.of(parent));
        } catch (KeeperException.NoAuthException closed) {
            call.output()
                    .remark("Warning: you may not read " + parent
                            + ". If it belongs to a semaphore, this list is wrong");
            return Map.of();
        }
    }

    /** Returns whether a closed znode may be a contender, who may then be the holder, or half of a semaphore. */
    private static boolean isPartOf(Lock lock, String closed) {
        String parent = ZnodePaths.parent(closed);
        List<String> relatives = Lock.relatives(lock.path());
        return relatives.contains(closed)
                || (CONTENDER.matcher(closed).matches() && (parent.equals(lock.path()) || relatives.contains(parent)));
    }

    private static List<Row> rows(Lock lock, Map<String, FetchedZnode> znodes, boolean isComplete) {
        return Stream.concat(
                        lock.places().stream()
                                .map(place -> new Row(
                                        new LockQueue.Place(
                                                lock.nameOf(place.name()),
                                                place.isShared(),
                                                place.isHolder() && isComplete),
                                        znodes.get(place.name()),
                                        isComplete)),
                        lock.others().stream()
                                .map(znodes::get)
                                .filter(FetchedZnode::isEphemeral)
                                .map(znode -> new Row(
                                        new LockQueue.Place(lock.nameOf(znode.path()), false, false), znode, false)))
                .toList();
    }

    private static SessionClients clients(Invocation call, List<String> ids)
            throws KeeperException, InterruptedException {
        List<String> lines = new ArrayList<>();
        try {
            if (!ids.isEmpty()) {
                lines.addAll(call.session().trusted(call.zooKeeper(), client -> describe(client, ids)));
            }
        } catch (KeeperException.NoAuthException noOperator) {
            call.output().remark("Only operators see the clients: log in with --auth");
        } catch (KeeperException.NoNodeException | KeeperException.NotReadOnlyException unsupported) {
            call.output().remark("This server does not name the clients; look for their sessions in '4lw cons'");
        }
        return new SessionClients(lines);
    }

    private static List<String> describe(ZooKeeper client, List<String> ids)
            throws KeeperException, InterruptedException {
        List<String> lines = new ArrayList<>();
        for (int begin = 0; begin < ids.size(); begin += SESSIONS_MAX) {
            lines.addAll(
                    ServerExtension.sessions(client, ids.subList(begin, Math.min(ids.size(), begin + SESSIONS_MAX))));
        }
        return lines;
    }

    private static void print(Invocation call, Map<String, List<Row>> locks, SessionClients clients) {
        boolean hasNames =
                call.has("-l") || !locks.values().stream().flatMap(List::stream).allMatch(Row::isKnown);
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
                row.ifKnown(row.place().isHolder() ? "holds" : "waits"),
                row.ifKnown(row.place().isShared() ? "shared" : "exclusive"),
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
                .and(
                        "contenderCount",
                        Json.number(rows.stream().filter(Row::isKnown).count()))
                .and(
                        "contenders",
                        Json.array(rows.stream()
                                .filter(Row::isKnown)
                                .map(row -> json(row, clients))
                                .toList()))
                .and(
                        "unknown",
                        Json.array(rows.stream()
                                .filter(row -> !row.isKnown())
                                .map(row -> json(row, clients))
                                .toList()));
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
