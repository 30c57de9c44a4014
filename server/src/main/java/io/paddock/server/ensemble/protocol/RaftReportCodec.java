package io.paddock.server.ensemble.protocol;

import io.paddock.raft.ReplacedLeader;
import io.paddock.raft.Stall;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes a {@link RaftReport} as statistics, and skips the values that later releases add. */
final class RaftReportCodec {
    /** Begins the name of each of these statistics. */
    static final String PREFIX = "condition.raft_";

    private static final String LEADER = PREFIX + "leader";
    private static final String STALL = PREFIX + "stall";
    private static final String REPLACED = PREFIX + "replaced";
    private static final String FOLLOWER = PREFIX + "follower_";
    private static final String ID = "(\\d{1,9})";
    private static final String MS = "(\\d{1,18})";
    private static final Pattern LEADER_VALUE = Pattern.compile(ID);
    private static final Pattern STALL_VALUE = Pattern.compile("(\\w+)," + MS + "(?:," + ID + ")?");
    private static final Pattern REPLACED_VALUE = Pattern.compile("(\\w+)," + MS + "," + ID);
    private static final Pattern FOLLOWER_FIELD = Pattern.compile(Pattern.quote(FOLLOWER) + ID + "=" + MS + "," + MS);

    private RaftReportCodec() {}

    static Map<String, String> encode(RaftReport report) {
        Map<String, String> fields = new TreeMap<>();
        report.leader().ifPresent(leader -> fields.put(LEADER, String.valueOf(leader)));
        report.stall().ifPresent(stall -> {
            String leader = stall.leader().isPresent() ? "," + stall.leader().getAsInt() : "";
            fields.put(STALL, stall.cause().name() + "," + stall.lastedMs() + leader);
        });
        report.replaced()
                .ifPresent(old -> fields.put(REPLACED, old.failure().name() + "," + old.agoMs() + "," + old.server()));
        report.followers()
                .forEach((id, follower) -> fields.put(FOLLOWER + id, follower.silentMs() + "," + follower.stuckMs()));
        return fields;
    }

    static RaftReport decode(Map<String, String> fields) {
        Map<Integer, RaftReport.Follower> followers = new HashMap<>();
        fields.forEach((name, value) -> parts(FOLLOWER_FIELD, name + "=" + value)
                .ifPresent(parts -> followers.put(
                        Integer.valueOf(parts.group(1)),
                        new RaftReport.Follower(Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3))))));
        return new RaftReport(
                parts(LEADER_VALUE, fields.getOrDefault(LEADER, ""))
                        .map(parts -> id(parts, 1))
                        .orElse(OptionalInt.empty()),
                parts(STALL_VALUE, fields.getOrDefault(STALL, "")).flatMap(RaftReportCodec::stall),
                parts(REPLACED_VALUE, fields.getOrDefault(REPLACED, "")).flatMap(RaftReportCodec::replaced),
                followers);
    }

    private static Optional<Matcher> parts(Pattern pattern, String text) {
        return Optional.of(pattern.matcher(text)).filter(Matcher::matches);
    }

    private static OptionalInt id(Matcher parts, int group) {
        String id = parts.group(group);
        return id == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(id));
    }

    private static Optional<Stall> stall(Matcher parts) {
        return named(Stall.Cause.values(), parts.group(1))
                .map(cause -> new Stall(cause, id(parts, 3), Long.parseLong(parts.group(2))));
    }

    private static Optional<ReplacedLeader> replaced(Matcher parts) {
        return named(ReplacedLeader.Failure.values(), parts.group(1))
                .map(failure ->
                        new ReplacedLeader(Integer.parseInt(parts.group(3)), failure, Long.parseLong(parts.group(2))));
    }

    private static <E extends Enum<E>> Optional<E> named(E[] known, String name) {
        return Stream.of(known).filter(value -> value.name().equals(name)).findFirst();
    }
}
