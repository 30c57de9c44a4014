package io.paddock.raft.adversary;

import io.paddock.simulation.net.Link;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The faults of a run. Most last until the server is repaired. */
final class Faults {

    private static final long NANOS_PER_MS = 1_000_000;

    /** The kinds of faults. */
    enum Fault {
        CUT_OFF,
        CUT_ONE_WAY,
        RESET,
        SLOW_NETWORK,
        LOSSY_NETWORK,
        PAUSE,
        KILL,
        LOSE_POWER,
        LOSE_POWER_WHILE_WRITING,
        SLOW_DISK,
        STANDING_DISK,
        JUMP_CLOCK,
        MOVE_CLIENTS,
        TRANSFER_LEADERSHIP,
        STEP_DOWN,
        /** The leader changes the members. */
        CHANGE_MEMBERS,
        /** The server restarts at once with an empty disk. */
        WIPE,
        /** For a while only two servers can communicate, and then another two. */
        TALK_IN_PAIRS,
        /**
         * A server gets no answers to its requests, and receives messages of its leader once more while others elect
         * the next one.
         */
        HEAR_LEADER_LATE,
        /** The leader sends entries again before they are flushed. */
        REPEAT_ENTRIES,
        /** The leader fails while it sends a snapshot. */
        LOSE_LEADER_DURING_SNAPSHOT,
        /** Entries of an earlier term reach a majority, and another leader replaces them (figure 3.7 of the thesis). */
        REPLACE_OLD_ENTRIES,
        /** The links of a server carry few bytes per second. */
        NARROW_NETWORK,
        /** The server crashes several times during its start, each time before another change to its disk. */
        CRASH_WHILE_STARTING,
        /** The server's disk is slower than the others for a while. Then it loses its power, or stops cleanly. */
        END_WITH_BACKLOG,
        /** The server's peer port is closed while the others start again. */
        START_UNNOTICED,
        /** Stands for {@link Incidents}, which take the place of all other faults. */
        SICK_SERVER,
        /** Stands for {@link TornWrites}, which do so too. */
        TORN_WRITE,
        /** This one and the following ones are {@link Disasters}. */
        EMPTY_DISK,
        OLD_COPY,
        OLD_COPIES,
        LOSE_STORE,
        LOSE_LOG,
        LOSE_RECORD,
        UPDATE_LINES,
        MISTYPE_LINE,
        /** A follower of the smallest quorum is wiped, and the leader fails as soon as that follower has a floor. */
        WIPE_AND_LOSE_LEADER,
        /** A follower of the smallest quorum gets an old copy, and the leader fails at the same moment. */
        RESTORE_AND_LOSE_LEADER,
        /** All servers that have the newest entries lose their logs. */
        LOSE_NEWEST_LOGS,
        /** All servers lose their records, some of them with an old copy. See {@link Plan#certainDisaster}. */
        LOSE_ALL_RECORDS,
        LOSE_ALL_LOGS;

        boolean isDisaster() {
            return compareTo(EMPTY_DISK) >= 0;
        }
    }

    /** Faults that control for some time which servers can communicate. Only one of them is active at a time. */
    private static final Set<Fault> IN_STEPS = EnumSet.of(
            Fault.WIPE,
            Fault.TALK_IN_PAIRS,
            Fault.HEAR_LEADER_LATE,
            Fault.REPEAT_ENTRIES,
            Fault.LOSE_LEADER_DURING_SNAPSHOT,
            Fault.REPLACE_OLD_ENTRIES,
            Fault.WIPE_AND_LOSE_LEADER,
            Fault.RESTORE_AND_LOSE_LEADER,
            Fault.LOSE_NEWEST_LOGS);

    private static final int PAIRS = 10;
    private static final int SHORT_MS = 50;
    private static final int RESETS = 4;
    /** The leader sends a shorter log at once, so the wiped server soon has everything again. */
    private static final int INDEX_BEFORE_WIPE = 50;
    /** For how long a leader writes entries that a single follower receives. */
    private static final int UNSEEN_MS = 200;
    /** Enough for these entries, a restart and a request of the leader. */
    private static final int WIPE_MS = 2_500;

    /** For how long a leader commits entries without one of the other servers. */
    private static final int LAG_MS = 600;

    private static final int STALL_MS = 1_000;
    private static final int KINDS_MIN = 1;
    private static final int STRIKES_PER_REPAIR = 3;
    private static final int STRIKES_PER_LEADER = 3;
    private static final int ABSENCE_MS = 4_000;
    /** How long it usually takes to fetch a snapshot. */
    private static final int FETCH_MS = 1_500;

    private final World world;
    private final List<Server> servers;
    private final Random random;
    private final Map<Fault, Consumer<Server>> actions = new EnumMap<>(Fault.class);
    private final Map<Fault, Integer> counts = new EnumMap<>(Fault.class);
    private final List<Fault> kinds;
    private final Optional<Disasters> disasters;
    private final List<Fault> disasterKinds = new ArrayList<>();
    /** A run has at most one {@link Fault#WIPE}, and none if the members change. {@link Disasters} have no such bounds. */
    private boolean hasWiped;

    private final int pairMsMax;
    private boolean isBusy;
    private Runnable atNextVote = () -> {};
    private Consumer<Server> atNextFetch = leader -> {};
    private Consumer<Server> atNextTerm = leader -> {};
    private boolean hasEnded;

    /** Chooses some kinds of faults. With few kinds, the same ones coincide more often. */
    Faults(World world, List<Server> servers, Plan plan) {
        this.pairMsMax = Math.toIntExact(plan.timeouts().electionMaxMs());
        this.world = world;
        this.servers = servers;
        this.random = new Random(plan.seed());
        servers.forEach(server -> server.onFetch(this::fetches));
        actions.put(Fault.CUT_OFF, this::cutOff);
        actions.put(Fault.CUT_ONE_WAY, this::cutOneWay);
        actions.put(
                Fault.RESET, server -> others(server, other -> world.network().reset(server.host(), other.host())));
        actions.put(Fault.SLOW_NETWORK, server -> links(server, link -> link.delay(NANOS_PER_MS, ms(200))));
        actions.put(Fault.LOSSY_NETWORK, server -> links(server, link -> link.lose(random.nextDouble() / 2, ms(300))));
        actions.put(Fault.PAUSE, this::pause);
        actions.put(Fault.KILL, server -> server.kill(false));
        actions.put(Fault.LOSE_POWER, server -> server.kill(true));
        actions.put(Fault.LOSE_POWER_WHILE_WRITING, server -> server.trouble().haltAfter(random.nextInt(60), () -> {}));
        actions.put(Fault.SLOW_DISK, server -> server.trouble().delay(NANOS_PER_MS, ms(100)));
        actions.put(Fault.STANDING_DISK, server -> server.trouble().delay(ms(500), ms(5_000)));
        actions.put(Fault.JUMP_CLOCK, server -> server.process().jump(random.nextInt(20_000) - 10_000));
        actions.put(Fault.MOVE_CLIENTS, server -> server.setClients(!server.hasClients()));
        actions.put(Fault.TRANSFER_LEADERSHIP, this::transferLeadership);
        actions.put(Fault.STEP_DOWN, server -> ask(server, () -> server.raft().stepDown()));
        actions.put(
                Fault.CHANGE_MEMBERS,
                server -> leaders().forEach(leader -> ask(leader, new Reconfiguration(leader, servers, random))));
        actions.put(Fault.WIPE, this::wipe);
        actions.put(Fault.TALK_IN_PAIRS, server -> talkInPairs(PAIRS));
        actions.put(Fault.HEAR_LEADER_LATE, this::hearLeaderLate);
        actions.put(Fault.REPEAT_ENTRIES, this::repeatEntries);
        actions.put(Fault.LOSE_LEADER_DURING_SNAPSHOT, this::loseLeaderDuringSnapshot);
        actions.put(Fault.REPLACE_OLD_ENTRIES, server -> replaceOldEntries());
        actions.put(Fault.NARROW_NETWORK, server -> links(server, link -> link.narrow(16_000L << random.nextInt(5))));
        actions.put(Fault.CRASH_WHILE_STARTING, this::crashWhileStarting);
        actions.put(Fault.END_WITH_BACKLOG, this::endWithBacklog);
        actions.put(Fault.START_UNNOTICED, this::startUnnoticed);
        kinds = plan.kinds().isEmpty() ? someOf(actions.keySet()) : new ArrayList<>(plan.kinds());
        if (!plan.outsiders().isEmpty()) {
            kinds.add(Fault.CHANGE_MEMBERS);
        }
        disasters = plan.hasDisasters() ? Optional.of(new Disasters(world, plan, servers, random)) : Optional.empty();
        disasters.ifPresent(more -> {
            more.addTo(actions);
            addSteps(more);
            if (plan.kinds().isEmpty()) {
                disasterKinds.addAll(someOf(EnumSet.range(Fault.EMPTY_DISK, Fault.LOSE_NEWEST_LOGS)));
            }
        });
    }

    private void addSteps(Disasters losses) {
        actions.put(
                Fault.WIPE_AND_LOSE_LEADER,
                server -> withLaggard(server, (leader, follower) -> {
                    losses.cause(List.of(follower), Server::wipe);
                    when(follower::hasFloor, () -> isolate(leader));
                }));
        actions.put(
                Fault.RESTORE_AND_LOSE_LEADER,
                server -> withLaggard(server, (leader, follower) -> {
                    isolate(leader);
                    losses.cause(List.of(follower), losses::restore);
                }));
        actions.put(
                Fault.LOSE_NEWEST_LOGS,
                server -> withLaggard(
                        server,
                        (leader, follower) -> losses.cause(
                                servers.stream()
                                        .filter(other -> other != laggardFor(leader, follower))
                                        .toList(),
                                Disasters::deleteLog)));
    }

    /** Lets the leader commit entries that one other server misses. Then calls {@code loss} with the leader and a follower. */
    private void withLaggard(Server victim, BiConsumer<Server, Server> loss) {
        List<Server> leaders = leaders();
        if (leaders.isEmpty()) {
            return;
        }
        Server leader = leaders.get(0);
        Server follower = victim == leader ? next(victim) : victim;
        Server laggard = laggardFor(leader, follower);
        isBusy = true;
        cut(leader, laggard);
        cut(laggard, leader);
        at(LAG_MS, () -> loss.accept(leader, follower));
        at(LAG_MS + ABSENCE_MS + 2 * pairMsMax, this::endSteps);
    }

    private Server laggardFor(Server leader, Server follower) {
        return next(follower) == leader ? next(leader) : next(follower);
    }

    private List<Fault> someOf(Set<Fault> choice) {
        List<Fault> all = new ArrayList<>(choice);
        Collections.shuffle(all, random);
        return new ArrayList<>(all.subList(0, KINDS_MIN + (int) (all.size() * Math.pow(random.nextDouble(), 2))));
    }

    /** Returns a random time of up to {@code most} ms, in ns. */
    private long ms(int most) {
        return NANOS_PER_MS * (1 + random.nextInt(most));
    }

    Map<Fault, Integer> counts() {
        return counts;
    }

    /** Causes a fault at one server, repairs it, or starts it. */
    void strike() {
        disasters.ifPresent(Disasters::backUp);
        Server server = victim();
        if (!server.isUp()) {
            server.start();
            return;
        }
        if (!isBusy && random.nextInt(STRIKES_PER_REPAIR) == 0) {
            server.note("-- works again");
            repair(server);
            return;
        }
        Fault fault = nextKind();
        if (isBusy && IN_STEPS.contains(fault)) {
            return;
        }
        cause(fault, server);
    }

    void cause(Fault fault) {
        cause(fault, victim());
    }

    private void cause(Fault fault, Server server) {
        counts.merge(fault, 1, Integer::sum);
        server.note("-- " + fault);
        actions.get(fault).accept(server);
    }

    /** With disasters, a third of the faults are those, and a third are membership changes. */
    private Fault nextKind() {
        List<Fault> choice = disasterKinds.isEmpty()
                ? kinds
                : List.of(kinds, disasterKinds, List.of(Fault.CHANGE_MEMBERS)).get(random.nextInt(3));
        return choice.get(random.nextInt(choice.size()));
    }

    /** Returns a random server, often a leader. */
    private Server victim() {
        List<Server> leaders = leaders();
        List<Server> choice = leaders.isEmpty() || random.nextInt(STRIKES_PER_LEADER) > 0 ? servers : leaders;
        return choice.get(random.nextInt(choice.size()));
    }

    private List<Server> leaders() {
        return servers.stream().filter(Server::leads).toList();
    }

    /**
     * No server receives messages of the leader. One follower receives them again exactly when another server requests
     * votes. The follower's own requests get no answers, so it may still be a candidate.
     */
    private void hearLeaderLate(Server victim) {
        List<Server> leaders = leaders();
        if (leaders.isEmpty()) {
            return;
        }
        Server leader = leaders.get(0);
        Server follower = victim == leader ? next(victim) : victim;
        isBusy = true;
        for (Server other : servers) {
            cut(leader, other);
            world.network().cutRequests(follower.host(), other.host());
            world.network().link(other.host(), follower.host()).delay(ms(SHORT_MS), ms(2 * SHORT_MS));
        }
        atNextVote = () -> resume(leader, follower);
        at(3 * pairMsMax, this::endSteps);
    }

    /** Called when a server requests the vote of another. */
    void votesAreAsked() {
        Runnable action = atNextVote;
        atNextVote = () -> {};
        action.run();
    }

    /**
     * The leader reaches a single follower, whose disk is slow. It sends entries again, because it loses the connection
     * before they are answered.
     */
    private void repeatEntries(Server victim) {
        List<Server> leaders = leaders();
        if (leaders.isEmpty()) {
            return;
        }
        Server leader = leaders.get(0);
        Server follower = victim == leader ? next(victim) : victim;
        isBusy = true;
        servers.stream().filter(other -> other != follower).forEach(other -> cut(leader, other));
        follower.trouble().delay(2 * SHORT_MS * NANOS_PER_MS, 4 * SHORT_MS * NANOS_PER_MS);
        for (int i = 1; i <= RESETS; i++) {
            at(i * SHORT_MS, () -> world.network().reset(leader.host(), follower.host()));
        }
        at((RESETS + 1) * SHORT_MS, this::endSteps);
    }

    /**
     * A follower misses entries until it needs a snapshot, and the leader fails while it sends one. The next leader may
     * not need to send any.
     */
    private void loseLeaderDuringSnapshot(Server victim) {
        List<Server> leaders = leaders();
        if (leaders.isEmpty()) {
            return;
        }
        Server follower = victim == leaders.get(0) ? next(victim) : victim;
        isBusy = true;
        isolate(follower);
        at(ABSENCE_MS, () -> {
            repair(follower);
            atNextFetch = leader -> later(FETCH_MS, () -> isolate(leader));
        });
        at(ABSENCE_MS + FETCH_MS + 3 * pairMsMax, this::endSteps);
    }

    /**
     * The first leader writes entries that nobody receives, and the second one is cut off when its term begins. The first
     * one is elected again and replicates its old entries, but loses power before it has flushed an entry of its new term.
     * Then it votes for the second one.
     */
    private void replaceOldEntries() {
        List<Server> leaders = leaders();
        if (leaders.isEmpty()) {
            return;
        }
        Server first = leaders.get(0);
        isBusy = true;
        isolate(first);
        atNextTerm = second -> {
            isolate(second);
            servers.stream().filter(other -> other != first && other != second).forEach(other -> connect(first, other));
            atNextVote = () -> {
                first.trouble().delay(STALL_MS * NANOS_PER_MS, 2 * STALL_MS * NANOS_PER_MS);
                at(UNSEEN_MS, () -> returnTo(first, second));
            };
        };
        at(12 * pairMsMax, this::endSteps);
    }

    /** Restarts a server after a loss of power. It then reaches only {@code partner}. */
    private void returnTo(Server server, Server partner) {
        if (isBusy && server.isUp()) {
            isolate(server);
            server.kill(true);
            server.start();
            connect(server, partner);
        }
    }

    private void connect(Server one, Server other) {
        world.network().reset(one.host(), other.host());
        resume(one, other);
        resume(other, one);
    }

    /** Called when the leader of a new term sends its first request. */
    void termBegins(int leader) {
        Consumer<Server> action = atNextTerm;
        atNextTerm = _ -> {};
        action.accept(servers.get(leader - 1));
    }

    private void fetches(Server leader) {
        Consumer<Server> action = atNextFetch;
        atNextFetch = _ -> {};
        action.accept(leader);
    }

    private Server next(Server server) {
        return servers.get(server.id() % servers.size());
    }

    private void isolate(Server server) {
        for (Server other : servers) {
            cut(server, other);
            cut(other, server);
        }
    }

    private void later(int msMax, Runnable action) {
        at(random.nextInt(msMax), action);
    }

    /** Runs the action after this many ms, unless all faults have ended. */
    private void at(int ms, Runnable action) {
        world.simulation().after(ms * NANOS_PER_MS, () -> {
            if (!hasEnded) {
                action.run();
            }
        });
    }

    private void cutOff(Server server) {
        others(server, other -> {
            cut(server, other);
            cut(other, server);
        });
    }

    private void cutOneWay(Server server) {
        boolean isDeaf = random.nextBoolean();
        others(server, other -> cut(isDeaf ? other : server, isDeaf ? server : other));
    }

    private void endWithBacklog(Server server) {
        long nanos = ms(STALL_MS / 2);
        server.trouble().delay(nanos, 2 * nanos);
        later(STALL_MS, () -> {
            if (random.nextInt(3) > 0) {
                server.kill(true);
            } else {
                server.running().ifPresent(ServerStart::stop);
            }
        });
    }

    private void startUnnoticed(Server server) {
        server.setPeerPortOpen(false);
        others(server, other -> other.running().ifPresent(ServerStart::stop));
    }

    private void crashWhileStarting(Server server) {
        server.kill(false);
        server.crashSoon(1 + random.nextInt(3));
        server.start();
    }

    /**
     * Wipes a follower that alone has the leader's newest entries. As soon as the leader can know of this, it reaches
     * one other follower. If it still counted the wiped one, it would commit these entries.
     */
    private void wipe(Server victim) {
        List<Server> leaders = leaders();
        if (hasWiped || leaders.isEmpty() || kinds.contains(Fault.CHANGE_MEMBERS)) {
            return;
        }
        Server leader = leaders.get(0);
        if (leader.state().applied().index() < INDEX_BEFORE_WIPE) {
            return;
        }
        Server wiped = victim == leader ? next(victim) : victim;
        Server other = laggardFor(leader, wiped);
        if (leader.ledger().electorates().wasEverMajority(Set.of(wiped.id()))) {
            // Only an operator can replace a server that is a quorum alone.
            return;
        }
        hasWiped = true;
        isBusy = true;
        servers.stream().filter(server -> server != wiped).forEach(server -> cut(leader, server));
        at(UNSEEN_MS, () -> {
            wiped.wipe();
            wiped.start();
            when(wiped::isKnownToBeWiped, () -> resume(leader, other));
        });
        at(WIPE_MS, this::endSteps);
    }

    /** Runs the action as soon as the condition holds, unless the steps have ended. */
    private void when(BooleanSupplier condition, Runnable action) {
        if (condition.getAsBoolean()) {
            action.run();
        } else if (isBusy) {
            at(1, () -> when(condition, action));
        }
    }

    /**
     * Only two servers at a time can communicate. This causes elections, and leaders that do not know of each other.
     */
    private void talkInPairs(int rounds) {
        if (rounds == 0 || hasEnded) {
            endSteps();
            return;
        }
        isBusy = true;
        servers.forEach(one -> servers.forEach(other -> cut(one, other)));
        int first = random.nextInt(servers.size());
        Server one = servers.get(first);
        Server other = servers.get((first + 1 + random.nextInt(servers.size() - 1)) % servers.size());
        resume(one, other);
        resume(other, one);
        // Enough for an election, or for a few messages.
        long nanos = random.nextInt(3) > 0 ? pairMsMax / 2 * NANOS_PER_MS + ms(pairMsMax) : ms(SHORT_MS);
        world.simulation().after(nanos, () -> talkInPairs(rounds - 1));
    }

    private void endSteps() {
        atNextFetch = leader -> {};
        atNextTerm = leader -> {};
        atNextVote = () -> {};
        isBusy = false;
        servers.forEach(this::repair);
    }

    private void others(Server server, Consumer<Server> action) {
        servers.stream()
                .filter(other -> other != server && random.nextInt(4) > 0)
                .forEach(action);
    }

    private void links(Server server, Consumer<Link> action) {
        others(server, other -> {
            action.accept(world.network().link(server.host(), other.host()));
            action.accept(world.network().link(other.host(), server.host()));
        });
    }

    private void cut(Server from, Server to) {
        world.network().cut(from.host(), to.host());
    }

    private void repair(Server server) {
        server.trouble().end();
        server.setPeerPortOpen(true);
        for (Server other : servers) {
            if (other != server) {
                resume(server, other);
                resume(other, server);
            }
        }
    }

    private void resume(Server from, Server to) {
        world.network().link(from.host(), to.host()).heal();
        world.network().resume(from.host(), to.host());
    }

    private void pause(Server server) {
        var process = server.process();
        world.simulation().pause(process);
        world.simulation().after(ms(4_000), () -> world.simulation().resume(process));
    }

    private void transferLeadership(Server server) {
        Server target = servers.get(random.nextInt(servers.size()));
        if (!target.member().observer() && target != server) {
            ask(server, () -> server.raft().transferLeadership(target.id()));
        }
    }

    /** Runs a task in a new thread of the server, because it may block. */
    private void ask(Server server, Runnable task) {
        if (server.isStarted()) {
            world.simulation().begin(server.process(), "operator", () -> {
                // The checks of liveness choose their quorum when the faults end, so no change may begin afterwards.
                if (!hasEnded) {
                    task.run();
                }
            });
        }
    }

    /** Ends all faults. Servers that are down stay so. */
    void end() {
        atNextVote = () -> {};
        atNextFetch = leader -> {};
        atNextTerm = leader -> {};
        hasEnded = true;
        for (Server server : servers) {
            server.crashSoon(0);
            repair(server);
            if (server.isUp()) {
                world.simulation().resume(server.process());
            }
        }
    }
}
