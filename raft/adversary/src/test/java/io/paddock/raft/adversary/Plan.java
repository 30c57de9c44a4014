package io.paddock.raft.adversary;

import static java.util.Collections.nCopies;

import io.paddock.quorum.Vote;
import io.paddock.raft.LogLimits;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftTimeouts;
import io.paddock.simulation.Interference;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The decisions that a seed makes before a run begins.
 *
 * @param members the founders of the ensemble
 * @param outsiders servers that can be added
 * @param strangers the only server of a second ensemble, in runs with disasters
 * @param leavesWitnesses whether {@link Witnesses} keeps the disasters within the limits of the admission
 * @param kinds the faults to choose from; if empty, the seed chooses some
 */
record Plan(
        long seed,
        List<RaftMember> members,
        List<RaftMember> outsiders,
        List<RaftMember> strangers,
        RaftTimeouts timeouts,
        List<LogLimits> limits,
        Interference interference,
        int entryBytesMax,
        boolean hasTrueClocks,
        int faults,
        boolean leavesWitnesses,
        List<Faults.Fault> kinds) {

    private static final int KIB = 1024;
    private static final LogLimits SHORT_LOG = new LogLimits(256 * KIB, 16 * KIB, 10, 0, 200, 16 * KIB);
    private static final LogLimits LONG_LOG = new LogLimits(256 * KIB, 1 << 30, 1_000_000, 1 << 30, 1_000_000, 1 << 20);
    private static final RaftTimeouts QUICK = new RaftTimeouts(300, 600, 75, 300);

    static Plan of(long seed) {
        Random random = new Random(seed);
        int voters = random.nextInt(3) == 0 ? 5 : 3;
        int observers = random.nextInt(4) == 0 ? 1 : 0;
        int founders = voters + observers;
        Random ofOutsiders = new Random(~seed);
        int outsiders = Math.max(0, ofOutsiders.nextInt(5) - 2);
        int segment = (16 << random.nextInt(3)) * KIB;
        return new Plan(
                seed,
                members(1, founders, voters),
                members(founders + 1, founders + outsiders, founders + outsiders),
                List.of(),
                new RaftTimeouts(300, 600 << random.nextInt(3), 75, 300),
                Stream.concat(
                                Stream.generate(() -> limits(random, segment)).limit(founders),
                                Stream.generate(() -> limits(ofOutsiders, segment))
                                        .limit(outsiders))
                        .toList(),
                new Interference(
                        50 << random.nextInt(7), random.nextInt(4) * 0.01, 1_000_000L * (1 << random.nextInt(9))),
                (64 * KIB) >> (2 * random.nextInt(3)),
                random.nextBoolean(),
                10 + random.nextInt(40),
                true,
                List.of());
    }

    /** Returns a plan in which {@link Disasters} coincide with membership changes and all other faults. */
    static Plan withDisasters(long seed, boolean leavesWitnesses) {
        // The first values of Random hardly differ for adjacent seeds.
        Random random = new Random(seed * 0x9e3779b97f4a7c15L);
        int voters = 1 + random.nextInt(5);
        int founders = voters + (random.nextInt(3) == 0 ? 1 : 0);
        int all = Math.max(3, founders + random.nextInt(founders < 5 ? 3 : 2));
        int stranger = 1 + random.nextInt(all);
        boolean keepsLogs = random.nextBoolean();
        return new Plan(
                seed,
                members(1, founders, voters),
                members(founders + 1, all, all),
                List.of(stranger(stranger)),
                new RaftTimeouts(600, 1_200, 200, 600),
                Stream.generate(() -> keepsLogs ? LONG_LOG : limits(random, 16 * KIB))
                        .limit(all)
                        .toList(),
                new Interference(200 << random.nextInt(5), random.nextInt(4) * 0.01, 1_000_000L << random.nextInt(8)),
                4 * KIB,
                random.nextBoolean(),
                8 + random.nextInt(20),
                leavesWitnesses,
                List.of());
    }

    /** Returns a plan with the timeouts of a real ensemble, on machines that are not busy. */
    private static Plan withIncidents(long seed) {
        return calm(seed, List.of(Faults.Fault.SICK_SERVER));
    }

    /** Returns such a plan for {@link Outages}. */
    static Plan withOutages(long seed) {
        return calm(seed, List.of(Faults.Fault.SICK_SERVER, Faults.Fault.STANDING_DISK));
    }

    private static Plan calm(long seed, List<Faults.Fault> kinds) {
        Random random = new Random(seed * 0x9e3779b97f4a7c15L);
        int voters = random.nextBoolean() ? 5 : 3;
        int all = voters + random.nextInt(2);
        return new Plan(
                seed,
                members(1, all, voters),
                List.of(),
                List.of(),
                RaftTimeouts.ofTicks(2_000, 5),
                nCopies(all, LONG_LOG),
                new Interference(800, 0.01, 4_000_000),
                random.nextInt(4) == 0 ? 16 * KIB : KIB / 4,
                true,
                kinds.contains(Faults.Fault.STANDING_DISK) ? Outages.KINDS : 6,
                true,
                kinds);
    }

    boolean hasOutages() {
        return hasIncidents() && kinds.contains(Faults.Fault.STANDING_DISK);
    }

    /** Whether an operator is changing the tick of the leases, so that every second server has twice the usual one. */
    boolean hasUnequalTicks() {
        return kinds.isEmpty() && seed % 4 == 1;
    }

    boolean hasTornWrites() {
        return kinds.contains(Faults.Fault.TORN_WRITE);
    }

    boolean hasIncidents() {
        return kinds.contains(Faults.Fault.SICK_SERVER);
    }

    private static RaftMember stranger(int id) {
        return new RaftMember(id, "127.0.1.1", 2888, 3888, false, "127.0.1.1:2181");
    }

    /** Returns a plan with only this kind of fault, in an ensemble in which this fault is likely to reveal a bug. */
    static Plan of(long seed, Faults.Fault fault) {
        return switch (fault) {
            // Two of three voters would be a majority without the wiped one. The time-outs leave time to restart it.
            case WIPE -> directed(seed, fault, new RaftTimeouts(2_000, 4_000, 75, 300), nCopies(5, SHORT_LOG));
            // The next leader may have all entries that the follower lacks.
            case LOSE_LEADER_DURING_SNAPSHOT -> directed(seed, fault, QUICK, List.of(SHORT_LOG, SHORT_LOG, LONG_LOG));
            // A former leader gets the change together with the entries that replace its own.
            case CHANGE_MEMBERS -> directed(seed, Faults.Fault.HEAR_LEADER_LATE, QUICK, nCopies(5, LONG_LOG), 2);
            case SICK_SERVER -> withIncidents(seed);
            default -> directed(seed, fault, QUICK, nCopies(3, LONG_LOG));
        };
    }

    private static Plan directed(long seed, Faults.Fault fault, RaftTimeouts timeouts, List<LogLimits> limits) {
        return directed(seed, fault, timeouts, limits, 0);
    }

    /** The last servers are outsiders. If there are any, the members change too. */
    private static Plan directed(
            long seed, Faults.Fault fault, RaftTimeouts timeouts, List<LogLimits> limits, int outsiders) {
        int founders = limits.size() - outsiders;
        return new Plan(
                seed,
                members(1, founders, founders),
                members(founders + 1, limits.size(), limits.size()),
                fault.isDisaster() ? List.of(stranger(1)) : List.of(),
                timeouts,
                limits,
                new Interference(400, 0.01, 16_000_000),
                16 * KIB,
                true,
                20,
                true,
                List.of(fault));
    }

    /**
     * Returns limits for one server. They differ, so that a new leader's log may reach further back than that of the
     * previous one.
     */
    private static LogLimits limits(Random random, int segment) {
        return new LogLimits(
                256 * KIB,
                segment * (1L + random.nextInt(2)),
                5 + random.nextInt(50),
                random.nextBoolean() ? 0 : (256L * KIB) << random.nextInt(6),
                200 + random.nextInt(800),
                segment);
    }

    private static List<RaftMember> members(int first, int last, int lastVoter) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(id ->
                        new RaftMember(id, "127.0.0." + id, 2888, 3888, id > lastVoter, "127.0.0." + id + ":2181"))
                .toList();
    }

    /** Returns a copy whose founders have groups and weights. Each membership change then draws new ones, or none. */
    Plan withGroups() {
        Random random = new Random(seed * 0x9e3779b97f4a7c15L + 1);
        return new Plan(
                seed,
                Groups.draw(members, random),
                outsiders.stream()
                        .map(member -> member.withVote(new Vote(0, 0)))
                        .toList(),
                strangers,
                timeouts,
                limits,
                interference,
                entryBytesMax,
                hasTrueClocks,
                faults,
                leavesWitnesses,
                kinds);
    }

    boolean hasGroups() {
        return RaftMember.votes(members).hasGroups();
    }

    boolean hasDisasters() {
        return !strangers.isEmpty();
    }

    /** Of four runs with disasters, one gets a disaster that needs a rollback, and one a disaster that needs an order. */
    Optional<Faults.Fault> certainDisaster() {
        if (!hasDisasters() || !kinds.isEmpty()) {
            return Optional.empty();
        }
        return switch (Math.floorMod(Math.floorDiv(seed, 5), 4)) {
            case 0 -> Optional.of(Faults.Fault.LOSE_ALL_RECORDS);
            case 1 -> Optional.of(Faults.Fault.LOSE_ALL_LOGS);
            default -> Optional.empty();
        };
    }

    int votersMin() {
        return hasDisasters() ? 1 : 3;
    }

    /** Recoveries and expiries take longer than elections, and need fewer writes. */
    int faultPauseMsMax() {
        return hasDisasters() || isAboutSessions() ? 2_500 : 1_000;
    }

    /** Far more than a recovery needs. Servers that repeat a request without a pause reach this before any timeout. */
    long recoverySwitchesMax() {
        return kinds.isEmpty() || hasIncidents() ? 300_000 : 30_000;
    }

    int writePauseMsMax() {
        return (hasDisasters() && kinds.isEmpty()) || hasIncidents() || isAboutSessions() ? 800 : 150;
    }

    /** Whether clients read linearizably. The directed runs for other safeguards have no reads. */
    boolean hasReads() {
        return kinds.isEmpty() || hasIncidents() || kinds.contains(Faults.Fault.SLOW_NETWORK);
    }

    /** Returns a server's priority for the leadership. In most runs, all have the same. */
    int priorityOf(int server) {
        return kinds.isEmpty() && seed % 3 == 0 ? server : 0;
    }

    /** Whether the ensemble has clients with sessions. The directed runs for other safeguards have none. */
    boolean hasSessions() {
        return kinds.isEmpty() || hasIncidents() || isAboutSessions();
    }

    private boolean isAboutSessions() {
        return kinds.contains(Faults.Fault.STEP_DOWN) || kinds.contains(Faults.Fault.MOVE_CLIENTS);
    }

    /** Returns the greatest share by which a time can be shorter on one clock than on another. */
    double clockSpread() {
        return hasTrueClocks ? 0 : 1.1 / 0.9 - 1;
    }

    double clockRate(Random random) {
        return hasTrueClocks ? 1 : 0.9 + 0.2 * random.nextDouble();
    }

    /** Returns the bytes of an entry. Zeros are cheaper to search, but look like sectors that were never written. */
    byte[] encode(Entry entry, Random random) {
        return entry.encode(entryBytes(random), (byte) (hasTornWrites() ? 1 : 0));
    }

    private int entryBytes(Random random) {
        return hasTornWrites() ? TornWrites.ENTRY_BYTES : random.nextInt(entryBytesMax);
    }
}
