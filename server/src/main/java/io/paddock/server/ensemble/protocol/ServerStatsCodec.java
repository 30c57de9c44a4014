package io.paddock.server.ensemble.protocol;

import io.paddock.server.metrics.Flood;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the parts of {@link ServerStats}: between servers, in the HTTP API and as metrics. */
public final class ServerStatsCodec {
    private static final String ROLE = "role";
    private static final String VERSION = "version";
    private static final String CLIENT_ADDRESS = "clientAddress";
    private static final String LAG_OF = "lagOf";
    /** No release shows a name with this prefix in the HTTP API. */
    private static final String HIDDEN = "condition.";

    private static final String REFUSALS = HIDDEN + "refusals";
    private static final String FLOODS = HIDDEN + "floods";
    private static final Pattern LAG = Pattern.compile(LAG_OF + "\\d{1,9}");
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,18}");
    private static final Map<String, Stat> BY_WIRE_NAME = Stream.of(Stat.values())
            .filter(stat -> stat.wireName().isPresent())
            .collect(Collectors.toUnmodifiableMap(stat -> stat.wireName().orElseThrow(), stat -> stat));

    private ServerStatsCodec() {}

    /** Returns Paddock's own metrics. */
    public static SortedMap<String, Number> metrics(ServerStats stats) {
        SortedMap<String, Number> metrics = new TreeMap<>();
        stats.numbers().forEach((stat, value) -> stat.metricName().ifPresent(name -> metrics.put(name, value)));
        stats.lags().forEach((server, lag) -> metrics.put("raft_peer_" + server + "_lag_entries", lag));
        return metrics;
    }

    /**
     * Returns the fields of a server in the HTTP API.
     *
     * @param lag how many log entries it lacks, as its leader reports
     */
    public static SortedMap<String, Object> json(ServerStats stats, OptionalLong lag) {
        SortedMap<String, Object> fields = plainFields(stats);
        fields.keySet().removeIf(name -> name.startsWith(HIDDEN));
        lag.ifPresent(entries -> fields.put("lag", entries));
        return fields;
    }

    /** Returns the fields that have the same name and value between servers and in the HTTP API. */
    private static SortedMap<String, Object> plainFields(ServerStats stats) {
        SortedMap<String, Object> fields = new TreeMap<>();
        stats.unknown()
                .forEach((name, value) ->
                        fields.put(name, NUMBER.matcher(value).matches() ? Long.valueOf(value) : value));
        stats.numbers().forEach((stat, value) -> stat.wireName().ifPresent(name -> fields.put(name, value)));
        stats.role().ifPresent(role -> fields.put(ROLE, role));
        stats.version().ifPresent(version -> fields.put(VERSION, version));
        return fields;
    }

    static SortedMap<String, Object> encode(ServerStats stats) {
        SortedMap<String, Object> fields = plainFields(stats);
        fields.putAll(RaftReportCodec.encode(stats.raft()));
        stats.clientAddress().ifPresent(address -> fields.put(CLIENT_ADDRESS, address));
        stats.refusals().ifPresent(reasons -> fields.put(REFUSALS, String.join(",", reasons)));
        if (!stats.floods().isEmpty()) {
            fields.put(
                    FLOODS,
                    stats.floods().stream()
                            .map(flood -> flood.cause().name() + ":" + flood.tenant())
                            .collect(Collectors.joining(",")));
        }
        stats.lags()
                .keySet()
                .forEach(server ->
                        fields.put(LAG_OF + server, stats.lagOf(server).orElseThrow()));
        return fields;
    }

    /** Returns the statistics in the fields that a server of any release has sent. */
    public static ServerStats decode(Map<String, String> fields) {
        Map<String, String> rest = new HashMap<>(fields);
        Optional<String> role = Optional.ofNullable(rest.remove(ROLE));
        Optional<String> version = Optional.ofNullable(rest.remove(VERSION));
        Optional<String> address = Optional.ofNullable(rest.remove(CLIENT_ADDRESS));
        Optional<List<String>> refusals = Optional.ofNullable(rest.remove(REFUSALS))
                .map(reasons -> reasons.isEmpty() ? List.of() : List.of(reasons.split(",", -1)));
        List<Flood> floods = floodsIn(Objects.requireNonNullElse(rest.remove(FLOODS), ""));
        Map<Stat, Long> numbers = new EnumMap<>(Stat.class);
        Map<Integer, Long> lags = new HashMap<>();
        Map<String, String> unknown = new HashMap<>();
        rest.forEach((name, value) -> {
            boolean isNumber = NUMBER.matcher(value).matches();
            if (isNumber && BY_WIRE_NAME.containsKey(name)) {
                numbers.put(BY_WIRE_NAME.get(name), Long.valueOf(value));
            } else if (isNumber && LAG.matcher(name).matches()) {
                lags.put(Integer.valueOf(name.substring(LAG_OF.length())), Long.valueOf(value));
            } else if (!name.startsWith(LAG_OF) && !name.startsWith(RaftReportCodec.PREFIX)) {
                unknown.put(name, value);
            }
        });
        return new ServerStats(
                role, version, address, refusals, floods, numbers, lags, RaftReportCodec.decode(fields), unknown);
    }

    /** Leaves out the causes of a later release. */
    private static List<Flood> floodsIn(String text) {
        return Stream.of(text.split(",", -1))
                .flatMap(word -> Stream.of(Flood.Cause.values())
                        .filter(cause -> word.startsWith(cause.name() + ":"))
                        .map(cause -> new Flood(cause, word.substring(word.indexOf(':') + 1))))
                .toList();
    }
}
