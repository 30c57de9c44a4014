package io.paddock.raft.adversary;

import io.paddock.server.ensemble.lease.LeaseRule;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * Takes the leader and some clients away together, as when their host or zone fails. The outage is shorter or longer than
 * {@code syncLimit}, may follow short ones of the same zone, and may see further elections or the restart of another
 * server.
 */
final class ZoneLoss {
    private static final int STEP_MS = 100;
    private static final int FLAP_MS_MIN = 2_000;
    private static final int FLAP_MS_MAX = 6_000;
    private static final int HICCUP_MS = 2_500;
    private static final int DOWN_MS_MAX = 2_000;
    private static final int LONGER_MS_MAX = 28_000;

    private final World world;
    private final Ledger ledger;
    private final Sessions sessions;
    private final LeaseRule rule;
    private final Random random;
    private final Kind kind;

    enum Kind {
        FREEZE,
        /** The clients of the zone reach only its server, and the others only the other servers. */
        PARTITION,
        /** The clients freeze, and the leader's process ends. */
        CRASH
    }

    /** What happens to the other servers meanwhile. One restart does not let ZooKeeper elect sooner, but two could. */
    private enum Sequel {
        NONE,
        HICCUPS,
        /** The successor takes along what it knows of the lost leader. */
        RESTART_OF_SUCCESSOR,
        /** The successor may then be a process that has never followed the lost leader. */
        RESTART_BEFORE_ELECTION
    }

    ZoneLoss(World world, Ledger ledger, Kind kind) {
        this.world = world;
        this.ledger = ledger;
        this.kind = kind;
        sessions = ledger.sessions();
        rule = sessions.ruleOf(0);
        random = world.simulation().random();
    }

    /** Takes the zone of the leader away, and returns when it is back. */
    void run(Server server) {
        List<SessionClient> clients =
                sessions.clients().stream().filter(_ -> random.nextInt(4) > 0).toList();
        for (int flaps = kind == Kind.CRASH ? 0 : random.nextInt(4) - 1; flaps > 0; flaps--) {
            lose(server, clients, random.nextInt(FLAP_MS_MIN, FLAP_MS_MAX), Sequel.NONE);
            world.supervise(random.nextInt(FLAP_MS_MIN, FLAP_MS_MAX));
        }
        int limitMs = Math.toIntExact(rule.syncLimitMs());
        int lengthMs = random.nextInt(3) == 0 ? random.nextInt(limitMs) : limitMs + random.nextInt(LONGER_MS_MAX);
        lose(server, clients, lengthMs, Sequel.values()[random.nextInt(Sequel.values().length)]);
    }

    private void lose(Server server, List<SessionClient> clients, int lengthMs, Sequel sequel) {
        server.note("-- is lost with " + clients.size() + " clients for " + lengthMs + " ms: " + kind);
        long beginMs = sessions.nowMs();
        long electionMs = beginMs + (kind == Kind.CRASH ? 0 : rule.syncLimitMs());
        if (electionMs <= beginMs + lengthMs) {
            sessions.zooKeeper().leaderLost(beginMs, electionMs);
        }
        // ZooKeeper's followers count from the leader's last ping. Until they give up, it serves the clients of its
        // zone.
        if (kind != Kind.PARTITION || lengthMs > rule.syncLimitMs() - rule.tickMs() / 2) {
            clients.forEach(SessionClient::strand);
        }
        begin(server, clients);
        long endMs = beginMs + lengthMs;
        switch (sequel) {
            case NONE -> checkDeadClients(electionMs, endMs);
            case HICCUPS -> disturbSuccessors(server, endMs);
            case RESTART_OF_SUCCESSOR -> restartSuccessor(server, endMs);
            case RESTART_BEFORE_ELECTION -> {
                List<Server> others = ledger.servers().stream()
                        .filter(other -> other != server)
                        .toList();
                restart(others.get(random.nextInt(others.size())), 0, endMs);
            }
        }
        end(server);
    }

    private void begin(Server server, List<SessionClient> clients) {
        switch (kind) {
            case FREEZE -> world.simulation().pause(server.process());
            case CRASH -> server.kill(false);
            case PARTITION -> {
                for (Server other : ledger.servers()) {
                    if (other != server) {
                        world.network().cut(server.host(), other.host());
                        world.network().cut(other.host(), server.host());
                    }
                }
                for (SessionClient client : sessions.clients()) {
                    client.reachOnly(id -> (id == server.id()) == clients.contains(client));
                }
            }
        }
        if (kind != Kind.PARTITION) {
            clients.forEach(SessionClient::freeze);
        }
    }

    private void disturbSuccessors(Server lost, long endMs) {
        while (sessions.nowMs() < endMs) {
            pass(random.nextInt(FLAP_MS_MIN, 2 * FLAP_MS_MAX), endMs);
            successorOf(lost).ifPresent(server -> {
                server.note("-- has a hiccup");
                world.simulation().pause(server.process());
                // It may outlast the outage, so that the lost server returns to a leader that has never followed it.
                world.simulation()
                        .after(HICCUP_MS * 1_000_000L, () -> world.simulation().resume(server.process()));
                pass(HICCUP_MS, endMs);
            });
        }
    }

    private Optional<Server> successorOf(Server lost) {
        return ledger.servers().stream()
                .filter(server -> server != lost && server.leads())
                .findFirst();
    }

    private void restartSuccessor(Server lost, long endMs) {
        while (sessions.nowMs() < endMs && successorOf(lost).isEmpty()) {
            pass(STEP_MS, endMs);
        }
        pass(random.nextInt(FLAP_MS_MAX), endMs);
        successorOf(lost)
                .ifPresent(server -> restart(server, random.nextBoolean() ? 0 : random.nextInt(DOWN_MS_MAX), endMs));
        pass(Long.MAX_VALUE, endMs);
    }

    private void restart(Server server, int downMs, long endMs) {
        sessions.restarted(server);
        server.kill(false);
        pass(downMs, endMs);
        server.start();
        pass(Long.MAX_VALUE, endMs);
    }

    /** The locks of dead clients must not wait for the zone. */
    private void checkDeadClients(long electionMs, long endMs) {
        pass(electionMs - sessions.nowMs(), endMs);
        Lateness lateness = new Lateness(ledger);
        lateness.passed(0, true);
        while (sessions.nowMs() < endMs && !ledger.isClosed()) {
            pass(STEP_MS, endMs);
            lateness.passed(STEP_MS, false);
        }
    }

    private void pass(long ms, long endMs) {
        world.supervise(Math.toIntExact(Math.min(ms, endMs - sessions.nowMs())));
    }

    private void end(Server server) {
        server.note("-- is back with its clients");
        switch (kind) {
            case FREEZE -> world.simulation().resume(server.process());
            case CRASH -> server.start();
            case PARTITION -> {
                for (Server other : ledger.servers()) {
                    if (other != server) {
                        world.network().resume(server.host(), other.host());
                        world.network().resume(other.host(), server.host());
                    }
                }
            }
        }
        sessions.clients().forEach(SessionClient::release);
    }
}
