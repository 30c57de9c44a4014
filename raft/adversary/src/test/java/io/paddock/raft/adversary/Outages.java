package io.paddock.raft.adversary;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Interrupts the service of a whole ensemble, or of one server after the other, while some clients die. Checks the clocks of
 * the sessions in both directions: a running client keeps its session, and a dead one loses it in time.
 */
final class Outages {
    static final int KINDS = Outage.values().length;

    private static final int CALM_MS = 11_000;
    private static final int STEP_MS = 100;
    private static final int LONG_MS = 22_000;
    private static final int RETURN_MS_MAX = 20_000;
    private static final int HICCUP_MS_MIN = 1_500;
    private static final int HICCUP_MS_MAX = 3_500;

    private final World world;
    private final Ledger ledger;
    private final Sessions sessions;
    private final List<Server> servers;
    private final Random random;
    private boolean hasHiccup;

    private enum Outage {
        NONE,
        /** The followers that are not needed stand, and the disks of the others stall. */
        NO_WORKING_QUORUM,
        STALLED_DISKS,
        STALLED_STORES,
        PAUSE,
        /** Short pauses, mostly of the leader, until all dead clients have lost their sessions. */
        RECURRING_PAUSES,
        /** The same with stalls of one disk. */
        RECURRING_STALLS,
        /** This one and the following ones are a {@link ZoneLoss}. */
        FROZEN_ZONE,
        CUT_OFF_ZONE,
        CRASHED_ZONE
    }

    Outages(World world, Ledger ledger) {
        this.world = world;
        this.ledger = ledger;
        sessions = ledger.sessions();
        servers = ledger.servers();
        random = world.simulation().random();
    }

    void run(int count) {
        Liveness liveness = new Liveness(world, ledger);
        int first = random.nextInt(Outage.values().length);
        for (int i = 0; i < count && !ledger.isClosed(); i++) {
            liveness.checkAllServe();
            world.supervise(CALM_MS);
            sessions.protectRunningClients();
            killSomeClients();
            world.supervise(random.nextInt(5_000));

            Outage outage = Outage.values()[(first + i) % Outage.values().length];
            world.timeline().note("adversary", "-- " + outage);
            if (outage == Outage.RECURRING_PAUSES || outage == Outage.RECURRING_STALLS) {
                awaitExpiriesAmidHiccups(outage);
                continue;
            }
            switch (outage) {
                case FROZEN_ZONE -> loseZone(ZoneLoss.Kind.FREEZE);
                case CUT_OFF_ZONE -> loseZone(ZoneLoss.Kind.PARTITION);
                case CRASHED_ZONE -> loseZone(ZoneLoss.Kind.CRASH);
                default -> {
                    begin(outage);
                    world.supervise(outage == Outage.NONE ? 0 : durationMs());
                    killSomeClients();
                    end();
                }
            }

            awaitService(servers);
            killSomeClients();
            awaitExpiries(() -> {});
        }
    }

    private void loseZone(ZoneLoss.Kind kind) {
        servers.stream()
                .filter(Server::leads)
                .findFirst()
                .ifPresentOrElse(
                        new ZoneLoss(world, ledger, kind)::run,
                        () -> ledger.violated(Property.ALL_SERVE, "no server leads after a calm time"));
    }

    /** Two of three outages are longer than all timeouts. */
    private int durationMs() {
        return random.nextInt(3) == 0 ? random.nextInt(LONG_MS / 2) : LONG_MS + random.nextInt(LONG_MS / 2);
    }

    private void killSomeClients() {
        sessions.clients().stream().filter(client -> random.nextInt(4) == 0).forEach(SessionClient::die);
    }

    private void begin(Outage outage) {
        switch (outage) {
            case NONE, RECURRING_PAUSES, RECURRING_STALLS, FROZEN_ZONE, CUT_OFF_ZONE, CRASHED_ZONE -> {}
            case NO_WORKING_QUORUM -> {
                List<Server> followers = new ArrayList<>(servers);
                followers.removeIf(Server::leads);
                world.simulation().pause(followers.remove(0).process());
                followers.forEach(follower -> follower.setIllness(Illness.FROZEN_DISK));
            }
            case STALLED_DISKS -> servers.forEach(server -> server.setIllness(Illness.FROZEN_DISK));
            case STALLED_STORES -> servers.forEach(server -> server.setIllness(Illness.STUCK_APPLY));
            case PAUSE -> servers.forEach(server -> world.simulation().pause(server.process()));
        }
    }

    private void end() {
        world.timeline().note("adversary", "-- ends the outage");
        for (Server server : servers) {
            server.setIllness(Illness.NONE);
            server.trouble().end();
            world.simulation().resume(server.process());
        }
    }

    /** Returns when a new write was applied by one of these servers. */
    private void awaitService(List<Server> some) {
        int firstWrite = ledger.written();
        for (int ms = 0;
                some.stream().noneMatch(server -> server.isServing() && ledger.hasWriteSince(server, firstWrite));
                ms += STEP_MS) {
            if (ms > RETURN_MS_MAX) {
                ledger.violated(Property.ALL_SERVE, "the service does not return");
                return;
            }
            world.supervise(STEP_MS);
        }
    }

    private void awaitExpiriesAmidHiccups(Outage kind) {
        sessions.clients().stream().filter(client -> random.nextInt(4) > 0).forEach(SessionClient::die);
        if (random.nextBoolean()) {
            restart(servers.get(random.nextInt(servers.size())));
        }
        awaitExpiries(() -> beginHiccup(kind));
        while (hasHiccup && !ledger.isClosed()) {
            world.supervise(STEP_MS);
        }
    }

    /** The time of all dead clients counts from the return of this server. */
    private void restart(Server server) {
        server.kill(false);
        server.start();
        awaitService(List.of(server));
        if (!ledger.isClosed()) {
            sessions.restarted(server);
        }
    }

    /** The next one can begin a few seconds after this one has ended. */
    private void beginHiccup(Outage kind) {
        if (hasHiccup) {
            return;
        }
        hasHiccup = true;
        Server any = servers.get(random.nextInt(servers.size()));
        boolean hitsAny = random.nextInt(4) == 0;
        Server server = servers.stream()
                .filter(one -> one.leads() && !hitsAny)
                .findFirst()
                .orElse(any);
        server.note("-- has a hiccup");
        if (kind == Outage.RECURRING_PAUSES) {
            world.simulation().pause(server.process());
        } else {
            server.setIllness(Illness.FROZEN_DISK);
        }
        long nanos = TimeUnit.MILLISECONDS.toNanos(HICCUP_MS_MIN + random.nextInt(HICCUP_MS_MAX - HICCUP_MS_MIN));
        world.simulation().after(nanos, this::end);
        world.simulation().after(nanos + TimeUnit.SECONDS.toNanos(4 + random.nextInt(3)), () -> hasHiccup = false);
    }

    /** No client dies from now on, so each has its timeout and two ticks of the time in which all servers serve. */
    private void awaitExpiries(Runnable trouble) {
        Lateness lateness = new Lateness(ledger);
        while (!ledger.isClosed() && !sessions.abandoned().isEmpty()) {
            long beginNanos = world.simulation().now();
            int terms = ledger.terms();
            int firstWrite = ledger.written();
            trouble.run();
            long ms;
            do {
                world.supervise(STEP_MS);
                ms = TimeUnit.NANOSECONDS.toMillis(world.simulation().now() - beginNanos);
            } while (ms <= RETURN_MS_MAX && !servers.stream().allMatch(one -> ledger.hasWriteSince(one, firstWrite)));
            if (ms > RETURN_MS_MAX) {
                ledger.violated(Property.ALL_SERVE, "the service does not return");
            }
            lateness.passed(ms, ledger.terms() > terms);
        }
    }
}
