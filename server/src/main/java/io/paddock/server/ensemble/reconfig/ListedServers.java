package io.paddock.server.ensemble.reconfig;

import io.paddock.quorum.Vote;
import io.paddock.raft.DeviceReader;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.MovedAddresses;
import io.paddock.raft.RaftMember;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.HostPort;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@code server.N} lines that this server has now and had earlier. The log contains the addresses that members had when they joined. If the
 * operator has changed an address in the configuration since then, the configuration is right.
 *
 * <p>With {@code reconfigEnabled}, a line that the operator has not changed may be out of date. Then the log is right. Thread-safe.
 */
public final class ListedServers {

    private static final Logger LOG = LoggerFactory.getLogger(ListedServers.class);
    private static final String FILE = "listed-servers";
    private static final int LINES_PER_SERVER_MAX = 20;

    private final Path file;
    private final boolean areBinding;
    private volatile Lines state;
    private volatile Supplier<Optional<String>> ownHost = Optional::empty;

    /**
     * @param listed the current lines
     * @param known all lines by id, with the newest at the end
     * @param moves see {@link MovedAddresses}
     */
    private record Lines(
            List<EnsembleMember> listed, Map<Integer, List<EnsembleMember>> known, Map<String, String> moves) {}

    private ListedServers(Path file, Map<Integer, List<EnsembleMember>> known, boolean areBinding) {
        this.file = file;
        this.areBinding = areBinding;
        this.state = new Lines(List.of(), known, Map.of());
    }

    /**
     * Adds the lines of this start to those on disk.
     *
     * @param directory {@code dataDir}
     * @param listed the lines in the configuration
     * @param reconfigEnabled the setting; without it, the configuration is always right
     */
    public static ListedServers open(Path directory, List<EnsembleMember> listed, boolean reconfigEnabled)
            throws IOException {
        Path file = directory.resolve(FILE);
        ListedServers servers =
                new ListedServers(file, DurableFiles.exists(file) ? read(file) : Map.of(), !reconfigEnabled);
        servers.add(listed);
        return servers;
    }

    /** Replaces the current lines, and adds them to those on disk. */
    synchronized void add(List<EnsembleMember> listed) throws IOException {
        Map<Integer, List<EnsembleMember>> lines = new TreeMap<>(state.known());
        for (EnsembleMember server : listed) {
            // The file is about addresses, and has no groups.
            EnsembleMember line = server.withVote(Vote.PLAIN);
            List<EnsembleMember> known = new ArrayList<>(lines.getOrDefault(line.id(), List.of()));
            known.remove(line);
            known.add(line);
            lines.put(line.id(), known.subList(Math.max(0, known.size() - LINES_PER_SERVER_MAX), known.size()));
        }
        store(listed, lines);
    }

    /**
     * Adds the earlier addresses of members that have moved before this server had its data. A reconfig never gives a member
     * other addresses, so the log's are earlier ones if the ensemble has others, and no line contradicts it.
     *
     * @param logged the members in an entry of the log
     * @param published the members as the ensemble has them after that entry
     */
    synchronized void addEarlier(List<RaftMember> logged, List<RaftMember> published) throws IOException {
        Map<Integer, RaftMember> publishedById = RaftMembers.byId(published);
        Map<Integer, List<EnsembleMember>> lines = new TreeMap<>(state.known());
        for (RaftMember old : logged) {
            List<EnsembleMember> known = new ArrayList<>(lines.getOrDefault(old.id(), List.of()));
            RaftMember moved = publishedById.get(old.id());
            if (moved == null
                    || moved.isAtSameAddressesAs(old)
                    || isAnyHost(moved)
                    || old.raftPort() == RaftMember.NO_PORT) {
                continue;
            }
            if (known.isEmpty()) {
                known.add(RaftMembers.written(moved).withVote(Vote.PLAIN));
            }
            EnsembleMember now = known.get(known.size() - 1);
            if (isAt(now, moved)
                    && known.stream().noneMatch(line -> RaftMembers.raft(line).isAtSameAddressesAs(old))) {
                known.add(0, atAddressesOf(old, now));
                lines.put(old.id(), known);
            }
        }
        if (!lines.equals(state.known())) {
            store(state.listed(), lines);
        }
    }

    /** Like {@link #addEarlier}, but only for members with a line. One peer's word alone may be a typing error in its file. */
    synchronized void confirmLines(List<RaftMember> logged, List<RaftMember> reported) throws IOException {
        addEarlier(
                logged.stream()
                        .filter(member -> state.known().containsKey(member.id()))
                        .toList(),
                reported);
    }

    private static boolean isAt(EnsembleMember line, RaftMember member) {
        return line.raftAddress().port() == member.raftPort()
                && line.peerAddress().port() == member.peerPort()
                && (line.raftAddress().isAnyHost() || line.raftAddress().host().equals(member.host()));
    }

    private static EnsembleMember atAddressesOf(RaftMember member, EnsembleMember line) {
        return new EnsembleMember(
                line.id(),
                new HostPort(member.host(), member.raftPort()),
                new HostPort(member.host(), member.peerPort()),
                line.role(),
                line.clientAddress(),
                line.secureClientAddress(),
                line.vote());
    }

    /** Forgets all servers except {@code members}, so that a removed server may return at any of its earlier addresses. */
    synchronized void retain(Set<Integer> members) throws IOException {
        Map<Integer, List<EnsembleMember>> lines = new TreeMap<>(state.known());
        lines.keySet().retainAll(members);
        store(state.listed(), lines);
    }

    private void store(List<EnsembleMember> listed, Map<Integer, List<EnsembleMember>> lines) throws IOException {
        if (!lines.equals(state.known())) {
            DurableFiles.replace(file, text(lines).getBytes(StandardCharsets.UTF_8));
        }
        state = new Lines(List.copyOf(listed), lines, moves(lines));
    }

    private static Map<Integer, List<EnsembleMember>> read(Path file) throws IOException {
        Map<Integer, List<EnsembleMember>> lines = new TreeMap<>();
        String stored = new String(DeviceReader.readOrZeros(file), StandardCharsets.UTF_8);
        boolean isDamaged = false;
        for (String line : stored.lines().toList()) {
            int equals = line.indexOf('=');
            try {
                int id = Integer.parseInt(line.substring(0, Math.max(0, equals)));
                EnsembleMember member = EnsembleMember.parse(id, line.substring(equals + 1));
                lines.computeIfAbsent(id, unknown -> new ArrayList<>()).add(member);
            } catch (IllegalArgumentException unreadable) {
                isDamaged = true;
            }
        }
        if (isDamaged) {
            LOG.warn("{} is damaged: forgetting the earlier addresses that are not readable", file);
            DurableFiles.replace(file, text(lines).getBytes(StandardCharsets.UTF_8));
        }
        return lines;
    }

    private static String text(Map<Integer, List<EnsembleMember>> lines) {
        StringBuilder text = new StringBuilder();
        lines.forEach((id, known) -> known.forEach(
                line -> text.append(id).append('=').append(line.text()).append('\n')));
        return text.toString();
    }

    /** Returns the current lines. */
    public List<EnsembleMember> listed() {
        return state.listed();
    }

    /** Returns whether the configuration files determine the members, rather than clients. */
    boolean areBinding() {
        return areBinding;
    }

    /** Sets the source of the host that replaces {@code 0.0.0.0} in this server's own line. */
    public void takeOwnHostFrom(Supplier<Optional<String>> source) {
        ownHost = source;
    }

    /** Returns the changed addresses, for finding the other servers. */
    public MovedAddresses moved() {
        return new MovedAddresses(() -> state.moves());
    }

    /** The log has {@code 0.0.0.0} for the first leader if that was in its own line. */
    private static Map<String, String> moves(Map<Integer, List<EnsembleMember>> lines) {
        Map<String, String> moves = new HashMap<>();
        lines.forEach((id, known) -> {
            EnsembleMember now = known.get(known.size() - 1);
            for (EnsembleMember line : known) {
                for (String host : List.of(line.raftAddress().host(), HostPort.ANY_HOST, HostPort.ANY_IPV6_HOST)) {
                    moves.put(
                            key(id, host, line.raftAddress()), now.raftAddress().toString());
                    moves.put(
                            key(id, host, line.peerAddress()), now.peerAddress().toString());
                }
            }
        });
        return moves;
    }

    private static String key(int id, String host, HostPort address) {
        return MovedAddresses.key(id, new HostPort(host, address.port()).toString());
    }

    /** Returns the members with their current addresses. */
    public List<RaftMember> current(List<RaftMember> remembered) {
        return remembered.stream().map(this::current).toList();
    }

    /** Returns a member with its current addresses. */
    RaftMember current(RaftMember remembered) {
        List<EnsembleMember> known = state.known().getOrDefault(remembered.id(), List.of());
        if (known.isEmpty() || remembered.raftPort() == RaftMember.NO_PORT) {
            return remembered;
        }
        RaftMember now = RaftMembers.raft(known.get(known.size() - 1));
        boolean isMoved = areBinding
                || isAnyHost(remembered)
                || known.stream().anyMatch(line -> RaftMembers.raft(line).isAtSameAddressesAs(remembered));
        RaftMember address = isMoved ? now : remembered;
        return new RaftMember(
                remembered.id(),
                isAnyHost(now) ? ownHost.get().orElse(remembered.host()) : address.host(),
                address.raftPort(),
                address.peerPort(),
                remembered.observer(),
                clientAddress(known, remembered.clientAddress()),
                remembered.vote());
    }

    private static boolean isAnyHost(RaftMember member) {
        return new HostPort(member.host(), member.raftPort()).isAnyHost();
    }

    private String clientAddress(List<EnsembleMember> known, String remembered) {
        EnsembleMember now = known.get(known.size() - 1);
        boolean isMoved = areBinding
                || known.stream()
                        .anyMatch(line -> line.clientAddress().toString().equals(remembered));
        return isMoved && now.hasClientPort() ? RaftMembers.raft(now).clientAddress() : remembered;
    }

    /** Returns a member's current secure client address, given the one in {@code /zookeeper/config}. */
    HostPort secureClientAddress(int id, HostPort remembered) {
        List<EnsembleMember> known = state.known().getOrDefault(id, List.of());
        if (known.isEmpty()) {
            return remembered;
        }
        EnsembleMember now = known.get(known.size() - 1);
        boolean isMoved = areBinding
                || remembered.isNone()
                || known.stream().anyMatch(line -> line.secureClientAddress().equals(remembered));
        return isMoved && now.hasClientPort() ? now.secureClientAddress() : remembered;
    }
}
