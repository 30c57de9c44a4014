package io.paddock.raft.adversary;

import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** The faults of one server that only its sessions notice. They come on top of those of its links. */
final class SessionTrouble {
    private static final int DELAY_MS_MAX = 3_000;
    private static final int BLOCK_MS_MAX = 10_000;
    private static final int ROLE_LAG_MS = 10_000;

    private final World world;
    private final Random random;
    private double lossChance;
    private long answerDelayMs;
    private long roleLagMs;
    /** Counts the faults, so that the later steps of one end with it. */
    private int faults;

    SessionTrouble(World world) {
        this.world = world;
        random = world.simulation().random();
    }

    /** Causes a fault at one of the servers or clients, or ends one. */
    static void strike(World world, Ledger ledger) {
        Random random = world.simulation().random();
        List<SessionClient> clients = ledger.sessions().clients();
        Server server = ledger.servers().get(random.nextInt(ledger.servers().size()));
        switch (random.nextInt(12)) {
            case 0 -> clients.get(random.nextInt(clients.size())).die();
            case 1 -> server.sessionTrouble().flap(server);
            case 2 -> server.sessionTrouble().congest(server);
            case 3 -> server.sessionTrouble().roleLagMs = ROLE_LAG_MS;
            case 4 -> server.sessionTrouble().end();
            default -> {
                // The faults that are there need time.
            }
        }
    }

    private void flap(Server server) {
        server.note("-- loses most reports");
        faults++;
        lossChance = 0.5 + random.nextDouble() / 3;
    }

    /** Answers are slow for a while, and then nothing leaves any more. */
    private void congest(Server server) {
        server.note("-- gets its leases late, and then reports nothing");
        int fault = ++faults;
        lossChance = 0;
        answerDelayMs = random.nextInt(DELAY_MS_MAX);
        after(answerDelayMs + random.nextInt(DELAY_MS_MAX), () -> lossChance = faults == fault ? 1 : lossChance);
        after(2 * DELAY_MS_MAX + BLOCK_MS_MAX, () -> lossChance = faults == fault ? 0 : lossChance);
    }

    void end() {
        faults++;
        lossChance = 0;
        answerDelayMs = 0;
        roleLagMs = 0;
    }

    /** Returns how late the server notices that it no longer leads. */
    long roleLagMs() {
        return roleLagMs;
    }

    /** Sends a message of this server to a peer port. */
    void send(Server from, Server to, Runnable arrival) {
        if (random.nextDouble() >= lossChance) {
            world.network().send(from.host(), to.host(), true, arrival);
        }
    }

    /** Sends an answer to this server. */
    void answer(Server from, Server to, Runnable arrival) {
        world.network().send(from.host(), to.host(), false, () -> after(answerDelayMs, arrival));
    }

    private void after(long ms, Runnable action) {
        world.simulation().after(TimeUnit.MILLISECONDS.toNanos(ms), action);
    }
}
