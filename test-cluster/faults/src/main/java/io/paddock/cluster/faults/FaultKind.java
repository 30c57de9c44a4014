package io.paddock.cluster.faults;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The kinds of faults, with the range of their durations. */
enum FaultKind {
    KILL("kill -9 of one server, often of the leader", 300, 4_000),
    KILL_MAJORITY("kill -9 of a majority", 300, 4_000),
    KILL_ALL("kill -9 of all servers", 100, 2_000),
    POWER_CUT("kill -9 of one server, which loses all data that it has not flushed", 300, 4_000),
    POWER_CUT_MAJORITY("the same for a majority", 300, 4_000),
    POWER_CUT_ALL("the same for all servers", 100, 2_000),
    FULL_DISK("the disk of one server is full; the server may stop and is started again", 1_000, 6_000),
    FAILING_DISK("the disk of one server cannot flush; the same holds", 1_000, 6_000),
    SLOW_DISK("each flush of one server takes 50 ms more", 1_000, 9_000),
    STALLED_DISK("the disk of one server stalls", 500, 9_000),
    CLOCK("the clock of one server jumps by up to an hour, and back", 500, 9_000),
    FAST_CLOCK("all clocks of one server run up to three times as fast", 1_000, 6_000),
    RESTART("an orderly stop and start of one server", 100, 2_000),
    PAUSE("a server stops for less than the election time-out", 100, 900),
    LONG_PAUSE("a server stops for longer than the election time-out", 2_000, 9_000),
    ISOLATE("one server, often the leader, loses its connections to the others", 1_000, 9_000),
    HALVES("two groups of servers lose their connections to each other", 1_000, 9_000),
    BRIDGE("two groups of servers see each other only through one server", 1_000, 9_000),
    ONE_WAY("one server receives but cannot send, or the reverse", 1_000, 9_000),
    LAGGARD("a follower refuses connections and falls behind; then the leader is isolated", 1_000, 3_000),
    CLOSED_PORT("a firewall closes the Raft ports, but not the peer ports", 3_000, 6_000),
    FLAPPING("one server loses its connections again and again", 2_000, 9_000),
    DELAY("the network delays all data by up to 150 ms", 2_000, 9_000),
    LOSS("the network loses up to a fifth of all packets, which TCP sends again", 2_000, 9_000),
    DROP("connections between servers break again and again", 2_000, 9_000),
    CLIENT_PAUSE("half of the clients are suspended: nothing passes between them and the servers", 500, 9_000),
    CLIENT_DROP("connections of half of the clients break again and again", 1_000, 6_000),
    TRANSFER("an operator moves the leadership", 1, 500),
    LEAVE("one server leaves the ensemble and joins again", 1, 3_000),
    OBSERVE("one server loses its vote and gets it back", 1, 3_000),
    WIPE("one server loses its disk and comes back; always without other faults", 100, 1_000),
    DAMAGE("a bit flips in a file of one follower, which is replaced later; also alone", 1_000, 4_000),
    OLD_COPY("an operator puts back an old copy of one folder and restarts it; also alone", 2_000, 5_000),
    FOREIGN_DATA("one server starts with the folder of another ensemble; also alone", 500, 3_000),
    UNREAD_DAMAGE("a bit flips in a table of one server, which nobody replaces; also alone", 100, 1_000),
    LONGER_LIST("an operator lists more servers, and starts old and new ones in any order; also alone", 3_000, 9_000),
    SLOW_LINK("the links of one server carry only 1 to 8 Mbit/s", 2_000, 9_000),
    INCIDENT("a minority loses data, amid membership changes, wrong files, slow links and kills", 100, 2_000),
    DISASTER("the same for all servers but one, which has every acknowledged write", 100, 2_000),
    BACKLOG_POWER_CUT("the disk of one server is slow, stalls, and then loses its power", 1_000, 4_000),
    BACKLOG_RESTART("an orderly stop and start of one server while its disk is slow", 1_000, 4_000),
    MOVE("one or all servers change their hosts, amid wipes and outdated files; also alone", 2_500, 4_000);

    private final String meaning;
    private final int shortestMs;
    private final int longestMs;

    FaultKind(String meaning, int shortestMs, int longestMs) {
        this.meaning = meaning;
        this.shortestMs = shortestMs;
        this.longestMs = longestMs;
    }

    /** Returns the kind with this name. */
    static Optional<FaultKind> named(String title) {
        return Arrays.stream(values())
                .filter(kind -> kind.title().equals(title))
                .findFirst();
    }

    /** Returns whether the servers need faulty machines. */
    boolean needsFaultyMachine() {
        return isPowerCut()
                || this == FULL_DISK
                || this == FAILING_DISK
                || this == SLOW_DISK
                || this == BACKLOG_RESTART
                || this == STALLED_DISK
                || this == CLOCK
                || this == FAST_CLOCK;
    }

    /** Returns whether the fault takes all data of a server. The ensemble survives that only without other faults. */
    boolean isExclusive() {
        return this == WIPE
                || this == DAMAGE
                || this == OLD_COPY
                || this == FOREIGN_DATA
                || this == UNREAD_DAMAGE
                || this == LONGER_LIST
                || this == MOVE
                || isIncident();
    }

    /** Returns whether the fault draws its own combination of faults, an {@link IncidentPlan}. */
    boolean isIncident() {
        return this == INCIDENT || this == DISASTER;
    }

    /** Returns whether servers lose the data that they have not flushed. */
    boolean isPowerCut() {
        return this == POWER_CUT || this == POWER_CUT_MAJORITY || this == POWER_CUT_ALL || this == BACKLOG_POWER_CUT;
    }

    /** Returns the name on the command line and in the report. */
    String title() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the description for the help text. */
    String meaning() {
        return meaning;
    }

    /** Returns the shortest duration. */
    int shortestMs() {
        return shortestMs;
    }

    /** Returns the longest duration. */
    int longestMs() {
        return longestMs;
    }

    /** Parses a list of faults. */
    static List<FaultKind> kinds(String value) {
        return Arrays.stream(value.split(",", -1))
                .map(title -> named(title)
                        .orElseThrow(() -> new UsageException(
                                "unknown fault '" + title + "'; the faults are " + titles(List.of(values())))))
                .toList();
    }

    /** Returns a list of faults as users write it. */
    static String titles(List<FaultKind> kinds) {
        return kinds.stream().map(FaultKind::title).collect(Collectors.joining(","));
    }
}
