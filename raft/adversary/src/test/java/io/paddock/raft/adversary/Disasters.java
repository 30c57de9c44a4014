package io.paddock.raft.adversary;

import io.paddock.raft.RaftMember;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The faults that Raft alone does not survive: lost and outdated data, and wrong configurations. */
final class Disasters {

    private final Plan plan;
    private final List<Server> servers;
    private final World world;
    private final Random random;
    private final Map<Integer, ServerFiles.Copy> copies = new HashMap<>();

    Disasters(World world, Plan plan, List<Server> servers, Random random) {
        this.world = world;
        this.plan = plan;
        this.servers = servers;
        this.random = random;
    }

    void addTo(Map<Faults.Fault, Consumer<Server>> actions) {
        actions.put(Faults.Fault.EMPTY_DISK, server -> strike(server, Server::wipe));
        actions.put(Faults.Fault.OLD_COPY, server -> strike(server, this::restore));
        actions.put(Faults.Fault.OLD_COPIES, server -> restoreAll());
        actions.put(Faults.Fault.LOSE_STORE, server -> strike(server, Disasters::loseStore));
        actions.put(Faults.Fault.LOSE_LOG, server -> strike(server, this::loseLog));
        actions.put(Faults.Fault.LOSE_RECORD, server -> strike(server, this::loseRecord));
        actions.put(Faults.Fault.UPDATE_LINES, this::updateLines);
        actions.put(Faults.Fault.MISTYPE_LINE, this::mistypeLine);
        actions.put(Faults.Fault.LOSE_ALL_RECORDS, server -> strike(servers, this::loseRecordAndPerhapsWrites));
        actions.put(Faults.Fault.LOSE_ALL_LOGS, server -> strike(servers, Disasters::deleteLog));
    }

    /** Now and then takes a snapshot of the volumes of a server. A restart after the copy gives its peers evidence at once. */
    void backUp() {
        Server server = servers.get(random.nextInt(servers.size()));
        if (!copies.containsKey(server.id()) || random.nextInt(6) == 0) {
            server.note("-- is copied");
            copies.put(server.id(), server.data().copy());
            if (server.isServing() && random.nextBoolean()) {
                server.kill(false);
                server.start();
            }
        }
    }

    /** Strikes one server, and sometimes all. */
    private void strike(Server victim, Consumer<Server> loss) {
        strike(random.nextInt(12) == 0 ? servers : List.of(victim), loss);
    }

    private void strike(List<Server> victims, Consumer<Server> loss) {
        lose(victims, loss);
        for (Server server : victims) {
            server.crashSoon(Math.max(0, random.nextInt(6) - 2));
            if (random.nextInt(5) > 0) {
                server.start();
            }
        }
    }

    /** Lets these servers lose data, and starts them again at once. */
    void cause(List<Server> victims, Consumer<Server> loss) {
        lose(victims, loss);
        victims.forEach(Server::start);
    }

    private void lose(List<Server> victims, Consumer<Server> loss) {
        victims.forEach(loss);
        if (plan.leavesWitnesses()) {
            new Witnesses(servers.get(0).ledger()).provide();
        }
    }

    private void restoreAll() {
        boolean withObservers = random.nextBoolean();
        strike(
                servers.stream()
                        .filter(server -> withObservers || !server.member().observer())
                        .toList(),
                this::restore);
    }

    /** The generator excludes copies from before a rollback, because a second one would skip the same terms. */
    void restore(Server server) {
        ServerFiles.Copy copy = copies.get(server.id());
        if (copy != null && !server.ledger().precedesRollback(copy.store())) {
            server.lose("everything since its copy", data -> data.restore(copy));
        }
    }

    private static void loseStore(Server server) {
        server.kill(true);
        server.note("has lost its store");
        server.data().loseStore();
    }

    private void loseLog(Server server) {
        if (random.nextBoolean()) {
            deleteLog(server);
        } else {
            server.lose(
                    "its term",
                    data -> data.corrupt(server.settings().logDirectory().resolve("raft-meta")));
        }
    }

    static void deleteLog(Server server) {
        server.lose("its log", data -> data.lose(data.log()));
    }

    /** Each server keeps a log if it has one, so the voters can roll back. */
    private void loseRecordAndPerhapsWrites(Server server) {
        ServerFiles.Copy copy = copies.get(server.id());
        if (copy != null && !copy.store().equals(Store.EMPTY) && random.nextBoolean()) {
            restore(server);
        }
        loseRecord(server);
    }

    private void loseRecord(Server server) {
        if (random.nextBoolean()) {
            server.lose("its record", data -> data.lose(data.identity()));
        } else {
            server.lose("the content of its record", data -> data.corrupt(data.identity()));
        }
    }

    /** Without this, a server keeps the lines of the founders through all membership changes. */
    private void updateLines(Server server) {
        servers.stream()
                .filter(Server::leads)
                .findFirst()
                .flatMap(Server::membersInUse)
                .ifPresent(used -> server.list(used.members()));
    }

    /** A server of each ensemble gets a line with the address of the other. */
    private void mistypeLine(Server server) {
        for (RaftMember line : plan.strangers()) {
            Server stranger = world.servers().get(line.host());
            if (line.id() != server.id()
                    && (server.data().owesClusterId() || !plan.leavesWitnesses())
                    && server.ledger().acknowledged() > 0
                    && stranger.ledger().acknowledged() > 0) {
                server.list(
                        Stream.concat(server.lines().stream(), Stream.of(line)).toList());
                stranger.list(List.of(server.member()));
                for (Server edited : List.of(server, stranger)) {
                    if (random.nextBoolean()) {
                        edited.kill(false);
                        edited.start();
                    }
                }
            }
        }
    }
}
