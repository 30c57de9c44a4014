package io.paddock.server.ensemble.admission;

import io.paddock.quorum.Vote;
import io.paddock.quorum.Voters;
import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.Quorum;
import io.paddock.raft.RaftMember;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/** Named values as lines {@code key=value}, which {@link Properties} reads. Readers skip unknown keys. For one thread. */
final class Fields {
    private static final String CHECKSUM = "checksum=";

    private final Map<String, String> values = new LinkedHashMap<>();

    /** @throws IllegalArgumentException if the text is malformed */
    static Fields parse(String text) {
        Properties stored = new Properties();
        try {
            stored.load(new StringReader(text));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        Fields fields = new Fields();
        stored.stringPropertyNames().forEach(key -> fields.put(key, stored.getProperty(key)));
        return fields;
    }

    /** Returns whether the first line of a text is the checksum of the rest. */
    static boolean isIntact(String text) {
        return text.equals(withChecksum(text.substring(text.indexOf('\n') + 1)));
    }

    private static String withChecksum(String text) {
        CRC32C checksum = new CRC32C();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        return CHECKSUM + Long.toHexString(checksum.getValue()) + "\n" + text;
    }

    String text() {
        StringBuilder text = new StringBuilder();
        values.forEach((key, value) -> text.append(key)
                .append('=')
                .append(value.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r"))
                .append('\n'));
        return text.toString();
    }

    /** Returns the content of a file. The checksum comes first, so that a file that was cut short keeps it. */
    byte[] checkedBytes() {
        return withChecksum(text()).getBytes(StandardCharsets.UTF_8);
    }

    void put(String key, Object value) {
        values.put(key, String.valueOf(value));
    }

    boolean has(String key) {
        return values.containsKey(key);
    }

    /** Like all getters, throws {@link IllegalArgumentException} if the value is missing or malformed. */
    String string(String key) {
        if (!has(key)) {
            throw new IllegalArgumentException("the field " + key + " is missing");
        }
        return values.get(key);
    }

    long number(String key) {
        return Long.parseLong(string(key));
    }

    boolean isSet(String key) {
        return Boolean.parseBoolean(values.get(key));
    }

    void putPosition(String key, LogPosition position) {
        put(key + ".term", position.term());
        put(key + ".index", position.index());
    }

    LogPosition position(String key) {
        return new LogPosition(number(key + ".term"), number(key + ".index"));
    }

    void putIds(String key, Set<Integer> ids) {
        put(key, ids.stream().sorted().map(String::valueOf).collect(Collectors.joining(",")));
    }

    Set<Integer> ids(String key) {
        return Arrays.stream(string(key).split(",", -1))
                .filter(id -> !id.isEmpty())
                .map(Integer::valueOf)
                .collect(Collectors.toSet());
    }

    void putNumbers(String key, Map<Integer, Long> byServer) {
        new TreeMap<>(byServer).forEach((server, number) -> put(key + "." + server, number));
    }

    Map<Integer, Long> numbers(String key) {
        Map<Integer, Long> numbers = new TreeMap<>();
        byServer(key).forEach((server, value) -> numbers.put(server, Long.valueOf(value)));
        return numbers;
    }

    private Map<Integer, String> byServer(String key) {
        Map<Integer, String> found = new TreeMap<>();
        values.forEach((name, value) -> {
            if (name.startsWith(key + ".")) {
                found.put(Integer.valueOf(name.substring(key.length() + 1)), value);
            }
        });
        return found;
    }

    void putServers(List<RaftMember> servers) {
        servers.forEach(server -> put(
                "member." + server.id(),
                String.join(
                                ",",
                                server.host(),
                                String.valueOf(server.raftPort()),
                                String.valueOf(server.peerPort()),
                                server.observer() ? "observer" : "participant",
                                server.clientAddress())
                        + (server.vote().hasGroup() ? "," + server.vote().encode() : "")));
    }

    List<RaftMember> servers() {
        List<RaftMember> servers = new ArrayList<>();
        byServer("member").forEach((id, value) -> {
            String[] parts = value.split(",", -1);
            if (parts.length < 5) {
                throw new IllegalArgumentException("the member " + id + " is incomplete");
            }
            servers.add(new RaftMember(
                    id,
                    parts[0],
                    Integer.parseInt(parts[1]),
                    Integer.parseInt(parts[2]),
                    parts[3].equals("observer"),
                    parts[4],
                    parts.length > 5 ? Vote.decode(parts[5]) : Vote.PLAIN));
        });
        return servers;
    }

    void putMembership(LogMembership membership) {
        putServers(membership.servers());
        put("voters", membership.quorum().current().encode());
        put("previousVoters", membership.quorum().previous().encode());
        putPosition("membership", membership.at());
    }

    LogMembership membership() {
        return new LogMembership(
                servers(),
                new Quorum(Voters.decode(string("voters")), Voters.decode(string("previousVoters"))),
                position("membership"));
    }

    void putRollback(Rollback rollback) {
        putPosition("rollback", rollback.from());
        put("rollback.time", rollback.atMs());
    }

    Optional<Rollback> rollback() {
        return has("rollback.time")
                ? Optional.of(new Rollback(position("rollback"), number("rollback.time")))
                : Optional.empty();
    }

    void putBranch(Branch branch) {
        put("branch.parent", branch.parent());
        putPosition("branch.accepted", branch.accepted());
        put("branch.term", branch.term());
    }

    Optional<Branch> branch() {
        return has("branch.parent")
                ? Optional.of(new Branch(number("branch.parent"), position("branch.accepted"), number("branch.term")))
                : Optional.empty();
    }
}
