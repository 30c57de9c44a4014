package io.paddock.server.ensemble.reconfig;

import io.paddock.raft.DurableFiles;
import io.paddock.raft.MovedAddresses;
import io.paddock.raft.RaftMember;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.HostPort;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The {@code server.N} lines of this start and of earlier ones. The log contains the addresses that members had when they joined. If the
 * operator has changed an address in the configuration since then, the configuration is right.
 *
 * <p>With {@code reconfigEnabled}, a line that the operator has not changed may be out of date. Then the log is right. Immutable.
 */
public final class ListedServers {

    private static final String FILE = "listed-servers";
    private static final int LINES_PER_SERVER_MAX = 20;

    /** By id, with the line of the current start at the end. */
    private final Map<Integer, List<EnsembleMember>> lines;

    private final List<EnsembleMember> listed;
    private final boolean areBinding;

    private ListedServers(Map<Integer, List<EnsembleMember>> lines, List<EnsembleMember> listed, boolean areBinding) {
        this.listed = List.copyOf(listed);
        this.lines = lines;
        this.areBinding = areBinding;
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
        Map<Integer, List<EnsembleMember>> lines = Files.exists(file) ? read(file) : new TreeMap<>();
        String before = text(lines);
        for (EnsembleMember line : listed) {
            List<EnsembleMember> known = lines.computeIfAbsent(line.id(), id -> new ArrayList<>());
            known.remove(line);
            known.add(line);
            if (known.size() > LINES_PER_SERVER_MAX) {
                known.remove(0);
            }
        }
        if (!text(lines).equals(before)) {
            DurableFiles.replace(file, text(lines).getBytes(StandardCharsets.UTF_8));
        }
        return new ListedServers(lines, listed, !reconfigEnabled);
    }

    private static Map<Integer, List<EnsembleMember>> read(Path file) throws IOException {
        Map<Integer, List<EnsembleMember>> lines = new TreeMap<>();
        for (String line : Files.readAllLines(file)) {
            int equals = line.indexOf('=');
            try {
                int id = Integer.parseInt(line.substring(0, Math.max(0, equals)));
                lines.computeIfAbsent(id, unknown -> new ArrayList<>())
                        .add(EnsembleMember.parse(id, line.substring(equals + 1)));
            } catch (IllegalArgumentException damaged) {
                throw new IOException(file + " is damaged at '" + line + "': delete the file", damaged);
            }
        }
        return lines;
    }

    private static String text(Map<Integer, List<EnsembleMember>> lines) {
        StringBuilder text = new StringBuilder();
        lines.forEach((id, known) -> known.forEach(
                line -> text.append(id).append('=').append(line.text()).append('\n')));
        return text.toString();
    }

    /** Returns the lines of this start. */
    List<EnsembleMember> listed() {
        return listed;
    }

    /** Returns whether the configuration files determine the members, rather than clients. */
    boolean areBinding() {
        return areBinding;
    }

    /** Returns the changed addresses, for finding the other servers. */
    public MovedAddresses moved() {
        Map<String, String> moves = new HashMap<>();
        lines.forEach((id, known) -> {
            EnsembleMember now = known.get(known.size() - 1);
            for (EnsembleMember line : known) {
                moves.put(
                        MovedAddresses.key(id, line.raftAddress().toString()),
                        now.raftAddress().toString());
                moves.put(
                        MovedAddresses.key(id, line.peerAddress().toString()),
                        now.peerAddress().toString());
            }
        });
        return new MovedAddresses(moves);
    }

    /** Returns the members with their current addresses. */
    List<RaftMember> current(List<RaftMember> remembered) {
        return remembered.stream().map(this::current).toList();
    }

    /** Returns a member with its current addresses. */
    RaftMember current(RaftMember remembered) {
        List<EnsembleMember> known = lines.getOrDefault(remembered.id(), List.of());
        if (known.isEmpty() || remembered.raftPort() == RaftMember.NO_PORT) {
            return remembered;
        }
        RaftMember now = RaftMembers.raft(known.get(known.size() - 1));
        boolean isMoved = areBinding
                || known.stream().anyMatch(line -> RaftMembers.raft(line).isAtSameAddressesAs(remembered));
        RaftMember address = isMoved ? now : remembered;
        return new RaftMember(
                remembered.id(),
                address.host(),
                address.raftPort(),
                address.peerPort(),
                remembered.observer(),
                clientAddress(known, remembered.clientAddress()));
    }

    private String clientAddress(List<EnsembleMember> known, String remembered) {
        HostPort now = known.get(known.size() - 1).clientAddress();
        boolean isMoved = areBinding
                || known.stream()
                        .anyMatch(line -> line.clientAddress().toString().equals(remembered));
        return isMoved && !now.isNone() ? now.toString() : remembered;
    }
}
