package io.paddock.raft.adversary;

import io.paddock.simulation.SimulatedProcess;
import io.paddock.simulation.net.Link;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Makes one server after the other sick, or burdens all of them alike, and checks both rules of progress: the clients of
 * sound servers write on, a sick server sends its clients away, and nothing else causes an election.
 */
final class Incidents {

    private static final long NANOS_PER_MS = 1_000_000;
    /** One and a half ticks. */
    private static final int PAUSE_MS_MAX = 3_000;

    /** The longest election timeout, and one repeated round. */
    private static final int ELECTION_MS_MAX = 2_000;

    private static final int HANDOVER_MS_MAX = 900;
    private static final int ILLNESS_MS = 9_000;
    private static final int BURDEN_MS = 20_000;
    /** Until a new leader has proven itself. */
    private static final int CALM_MS = 11_000;

    private static final int STEP_MS = 100;

    private static final int LONG_PAUSE_MS = 60_000;
    /** The servers of a host that was paused continue within this time. */
    private static final int RESUMPTION_MS = 300;

    private final World world;
    private final Ledger ledger;
    private final List<Server> servers;
    private final Random random;
    /** When each server's client has sent the write that it waits for. */
    private final Map<Integer, Long> waitingSinceNanos = new HashMap<>();

    private enum Burden {
        SLOW_DISKS,
        LARGE_ENTRY,
        LONG_LINKS,
        NARROW_LINKS,
        SHARED_PAUSES
    }

    Incidents(World world, Ledger ledger) {
        this.world = world;
        this.ledger = ledger;
        servers = ledger.servers();
        random = world.simulation().random();
    }

    void run(int count) {
        Liveness liveness = new Liveness(world, ledger);
        for (int i = 0; i < count && !ledger.isClosed(); i++) {
            liveness.checkAllServe();
            ledger.setWrites(false);
            world.supervise(CALM_MS + random.nextInt(1_000));
            // A leader without weight soon transfers the leadership by itself.
            servers.stream()
                    .filter(server -> server.leads() && server.member().vote().weight() > 0)
                    .findFirst()
                    .ifPresent(this::strike);
            ledger.setWrites(true);
            servers.forEach(this::heal);
        }
    }

    private void strike(Server leader) {
        // In an idle ensemble, only one client writes.
        ledger.setWrites(random.nextBoolean());
        if (random.nextInt(4) == 0) {
            burden(any(List.of(Burden.values())));
            return;
        }
        Illness illness = any(List.of(Illness.values()).subList(1, Illness.values().length));
        List<Server> others =
                servers.stream().filter(server -> server != leader).toList();
        Server sick = illness != Illness.APART_FROM_LEADER && random.nextBoolean() ? leader : any(others);
        List<Server> sound = servers.stream().filter(server -> server != sick).toList();
        if (ledger.electorates()
                .isCertainMajority(sound.stream().map(Server::id).collect(Collectors.toSet()))) {
            sicken(sick, illness, leader, sound);
        }
    }

    private void sicken(Server sick, Illness illness, Server leader, List<Server> sound) {
        int terms = ledger.terms();
        int dismissals = dismissals(sound);
        sick.note("-- " + illness);
        infect(sick, illness, leader);
        boolean hasTransfer = sick != leader && !sick.member().observer() && random.nextInt(3) == 0;
        if (hasTransfer) {
            leader.note("-- transfers the leadership to " + sick);
            world.simulation().begin(leader.process(), "operator", () -> {
                var _ = leader.raft().transferLeadership(sick.id());
            });
        }
        write(
                ledger.wantsWrites() ? sound : List.of(any(sound)),
                ILLNESS_MS,
                sick == leader ? pauseMsMax(illness) : PAUSE_MS_MAX);
        if ((sick != leader || illness == Illness.SLOW_DISK) && !hasTransfer && ledger.terms() > terms) {
            ledger.violated(Property.NO_NEEDLESS_ELECTION, sick + " with " + illness + " has deposed the leader");
        }
        if (dismissals(sound) > dismissals) {
            ledger.violated(Property.SOUND_SERVERS_SERVE, "a sound server has sent its clients away");
        }
        if (illness.leavesFollowerBehind()
                && !sick.leads()
                && world.read(sick.raft()::isCurrent)
                && world.read(sick.raft()::stall).isEmpty()) {
            ledger.violated(Property.SICK_SERVER_STOPS_SERVING, sick + " still serves with " + illness);
        }
    }

    private static int pauseMsMax(Illness ofLeader) {
        if (ofLeader == Illness.FROZEN_DISK || ofLeader == Illness.SLOW_DISK) {
            return HANDOVER_MS_MAX;
        }
        return ofLeader == Illness.PAUSED || ofLeader == Illness.MUTE ? ELECTION_MS_MAX : PAUSE_MS_MAX;
    }

    private void infect(Server sick, Illness illness, Server leader) {
        sick.setIllness(illness);
        if (illness == Illness.PAUSED) {
            world.simulation().pause(sick.process());
        }
        for (Server other : servers) {
            boolean isApart = illness == Illness.APART_FROM_LEADER && other == leader;
            if (illness == Illness.DEAF || isApart) {
                world.network().cut(other.host(), sick.host());
            }
            if (illness == Illness.MUTE || isApart) {
                world.network().cut(sick.host(), other.host());
            }
        }
    }

    private void burden(Burden burden) {
        int terms = ledger.terms();
        // Leases age during a pause too, and end the connections that a long one has outlasted.
        IntSupplier dismissals = burden == Burden.SHARED_PAUSES ? this::stalls : () -> dismissals(servers);
        int before = dismissals.getAsInt();
        world.timeline().note("adversary", "-- " + burden);
        int sizeMs = 500 + random.nextInt(4_000);
        // Servers that are alike still differ by half.
        LongSupplier nanos = () -> NANOS_PER_MS * (sizeMs + random.nextInt(sizeMs / 2));
        switch (burden) {
            case SLOW_DISKS ->
                servers.forEach(server -> server.trouble().delay(sizeMs * NANOS_PER_MS, NANOS_PER_MS * sizeMs * 3 / 2));
            case LARGE_ENTRY ->
                servers.forEach(server -> server.state().slowDown(ledger.written(), 2 * nanos.getAsLong()));
            case LONG_LINKS -> links(link -> link.delay(100 * NANOS_PER_MS, 200 * NANOS_PER_MS));
            case NARROW_LINKS -> links(link -> link.narrow(32_000));
            case SHARED_PAUSES ->
                List.of(sizeMs / 3, sizeMs, random.nextInt(LONG_PAUSE_MS)).forEach(this::pauseAll);
        }
        write(ledger.wantsWrites() ? servers : List.of(any(servers)), BURDEN_MS, Integer.MAX_VALUE);
        if (ledger.terms() > terms) {
            ledger.violated(Property.NO_NEEDLESS_ELECTION, burden + " has caused an election");
        }
        if (dismissals.getAsInt() > before) {
            ledger.violated(Property.SOUND_SERVERS_SERVE, "a server has sent its clients away with " + burden);
        }
    }

    private void pauseAll(int durationMs) {
        for (Server server : servers) {
            SimulatedProcess process = server.process();
            world.simulation().pause(process);
            long nanos = NANOS_PER_MS * (durationMs + random.nextInt(RESUMPTION_MS));
            world.simulation().after(nanos, () -> world.simulation().resume(process));
        }
        world.supervise(durationMs + RESUMPTION_MS + STEP_MS + random.nextInt(1_000));
    }

    /** Lets a client of each of these servers write, one write after the other. */
    private void write(List<Server> writers, int durationMs, long pauseMsMax) {
        waitingSinceNanos.clear();
        for (int ms = 0; ms < durationMs && !ledger.isClosed(); ms += STEP_MS) {
            for (Server server : writers) {
                long now = world.simulation().now();
                Long since = waitingSinceNanos.putIfAbsent(server.id(), now);
                if (since == null) {
                    server.forwarder().write(() -> waitingSinceNanos.remove(server.id(), now));
                } else if (TimeUnit.NANOSECONDS.toMillis(now - since) > pauseMsMax) {
                    ledger.violated(Property.SOUND_SERVERS_SERVE, "a write at " + server + " waits too long");
                }
            }
            world.supervise(STEP_MS);
        }
    }

    private static int dismissals(List<Server> some) {
        return some.stream().mapToInt(server -> server.state().dismissals()).sum();
    }

    private int stalls() {
        return servers.stream().mapToInt(server -> server.state().stalls()).sum();
    }

    private void links(Consumer<Link> action) {
        servers.forEach(one ->
                servers.forEach(other -> action.accept(world.network().link(one.host(), other.host()))));
    }

    private void heal(Server server) {
        server.setIllness(Illness.NONE);
        server.trouble().end();
        world.simulation().resume(server.process());
        for (Server other : servers) {
            world.network().link(server.host(), other.host()).heal();
            world.network().resume(server.host(), other.host());
        }
    }

    private <T> T any(List<T> choice) {
        return choice.get(random.nextInt(choice.size()));
    }
}
