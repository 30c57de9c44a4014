package io.paddock.server.ensemble.peer;

import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftRole;
import io.paddock.raft.RaftStatus;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The report of a server about its data and its part in Raft, as a line of the status that servers exchange.
 *
 * @param phase how far it takes part
 * @param isLost whether it has lost data and not caught up yet
 * @param isDamaged whether its store is damaged, although its log and its vote still count
 * @param hasLog whether it has entries
 * @param term its newest term, 0 while it is starting
 * @param voters the voters as it knows them; empty if it does not report them
 * @param history the identity of its history, or 0
 */
public record PeerReport(
        Phase phase, boolean isLost, boolean isDamaged, boolean hasLog, long term, Set<Integer> voters, long history) {

    private static final Pattern LINE = Pattern.compile(
            "(?m)^phase=(STARTING|RUNNING|LEADING) lost=(\\w+) log=(\\w+) term=(\\d{1,18}) voters=([\\d,]*) damaged=(\\w+)"
                    + " history=(\\p{XDigit}{1,16})");

    /** The beginning of the status in releases without this report. */
    private static final Pattern EARLIER =
            Pattern.compile("^RaftStatus\\[role=(\\w+), leader=\\S+, term=(\\d{1,18}), lastIndex=(-?\\d{1,18}),");

    /** How far a server takes part in Raft. */
    public enum Phase {
        /** It has not started Raft, or is out of service. */
        STARTING,
        /** It runs Raft and does not lead. */
        RUNNING,
        /** It considers itself the leader of its term. */
        LEADING
    }

    public PeerReport {
        voters = Set.copyOf(voters);
    }

    /** Returns the report of a server that has not started Raft. */
    public static PeerReport starting(IdentityMarker identity, boolean hasLog) {
        return new PeerReport(
                Phase.STARTING,
                identity.loss().isPresent(),
                false,
                hasLog,
                0,
                Set.of(),
                identity.history().get());
    }

    /** Returns the report of a server that runs Raft. */
    public static PeerReport running(
            IdentityMarker identity, RaftStatus status, List<RaftMember> members, Optional<String> damage) {
        return new PeerReport(
                status.role() == RaftRole.LEADER ? Phase.LEADING : Phase.RUNNING,
                identity.loss().isPresent(),
                damage.isPresent(),
                status.lastIndex() >= 0,
                status.term(),
                RaftMember.voters(members),
                identity.history().get());
    }

    /**
     * Returns the report in the status of another server of any release.
     *
     * @param standing what that server has answered to the hello
     */
    public static PeerReport in(String status, Standing standing) {
        Matcher line = LINE.matcher(status);
        if (line.find()) {
            return new PeerReport(
                    Phase.valueOf(line.group(1)),
                    Boolean.parseBoolean(line.group(2)),
                    Boolean.parseBoolean(line.group(6)),
                    Boolean.parseBoolean(line.group(3)),
                    Long.parseLong(line.group(4)),
                    Arrays.stream(line.group(5).split(","))
                            .filter(id -> !id.isEmpty())
                            .map(Integer::valueOf)
                            .collect(Collectors.toSet()),
                    Long.parseUnsignedLong(line.group(7), 16));
        }
        Matcher earlier = EARLIER.matcher(status);
        if (earlier.find()) {
            return new PeerReport(
                    earlier.group(1).equals("LEADER") ? Phase.LEADING : Phase.RUNNING,
                    false,
                    false,
                    Long.parseLong(earlier.group(3)) >= 0,
                    Long.parseLong(earlier.group(2)),
                    Set.of(),
                    0);
        }
        return new PeerReport(Phase.STARTING, false, false, standing == Standing.NOT_YET, 0, Set.of(), 0);
    }

    /** Returns the line for the status. Later releases may add fields at its end. */
    public String line() {
        return "phase=" + phase + " lost=" + isLost + " log=" + hasLog + " term=" + term + " voters="
                + new TreeSet<>(voters).stream().map(String::valueOf).collect(Collectors.joining(",")) + " damaged="
                + isDamaged + " history=" + Long.toHexString(history);
    }

    /** Returns whether the server runs Raft with everything that it has promised. */
    public boolean isIntact() {
        return phase != Phase.STARTING && !isLost;
    }
}
