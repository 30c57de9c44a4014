package io.paddock.server.migration.command;

import io.paddock.quorum.Vote;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.EnsembleSettings;
import io.paddock.server.config.GroupLines;
import io.paddock.server.config.HostPort;
import io.paddock.server.config.Role;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.migration.ProcessReader;
import io.paddock.server.migration.command.MigrationCheck.Finding;
import io.paddock.server.migration.command.MigrationCheck.Level;
import io.paddock.server.request.wire.ZooKeeperProbe;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the {@code server.N} lines with those of the other voters. ZooKeeper serves an observer that only its own file
 * lists, but Raft replicates only to members. Addresses are not compared, because machines may name them differently.
 */
record MembershipComparison(ServerConfig config) {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipComparison.class);
    private static final Pattern LINE = Pattern.compile("(?m)^server\\.(\\d{1,9})=(.*)$");

    List<Finding> run() {
        EnsembleSettings ensemble = config.ensemble();
        List<EnsembleMember> others = ensemble.members().stream()
                .filter(member -> member.role() == Role.PARTICIPANT && member.id() != ensemble.serverId())
                .toList();
        if (ensemble.isStandalone() || others.isEmpty()) {
            return new ArrayList<>();
        }
        List<Finding> findings = new ArrayList<>();
        for (EnsembleMember voter : others) {
            ask(voter.id(), clientAddress(voter)).ifPresent(lines -> findings.add(compare(voter.id(), lines)));
        }
        if (findings.isEmpty()) {
            findings.add(new Finding(
                    Level.CHANGES,
                    "cannot read /zookeeper/config from another voter: make sure that every"
                            + " machine has the same server.N lines, including those of observers"));
        }
        // With weights that ZooKeeper does not use, this server could switch alone while the others go on serving.
        ask(ensemble.serverId(), config.clientPort().listen())
                .filter(lines -> !hasSameGroups(lines))
                .ifPresent(lines -> findings.add(otherGroups("the running ZooKeeper")));
        return findings;
    }

    private Optional<String> ask(int server, HostPort address) {
        try {
            return Optional.of(new ZooKeeperProbe(address).readMembership().data())
                    .filter(LINE.asPredicate());
        } catch (IOException unreachable) {
            LOG.debug("cannot ask server {} at {}", server, address, unreachable);
            return Optional.empty();
        }
    }

    /** Without a client port in its line, a voter on another machine most likely has the same one as this server. */
    private HostPort clientAddress(EnsembleMember voter) {
        String host = voter.peerAddress().host();
        boolean isLocal = voter.peerAddress().isLoopback()
                || host.equals(
                        config.ensemble().self().orElseThrow().peerAddress().host());
        HostPort listed = voter.clientAddress();
        if (!listed.isNone()) {
            return listed.isAnyHost() || (listed.isLoopback() && !isLocal) ? new HostPort(host, listed.port()) : listed;
        }
        if (voter.hasClientPort()) {
            // It has only TLS, which the probe does not speak.
            return HostPort.NONE;
        }
        if (isLocal) {
            return ProcessReader.clientPortOf(voter)
                    .map(port -> new HostPort(host, port))
                    .orElse(HostPort.NONE);
        }
        HostPort own = config.clientPort().listen();
        return own.isNone() ? own : new HostPort(host, own.port());
    }

    Finding compare(int voter, String lines) {
        Map<Integer, Role> theirs = new TreeMap<>();
        LINE.matcher(lines)
                .results()
                .forEach(line -> theirs.put(
                        Integer.valueOf(line.group(1)),
                        line.group(2).contains(":observer") ? Role.OBSERVER : Role.PARTICIPANT));
        Map<Integer, Role> ours = new TreeMap<>();
        config.ensemble().members().forEach(member -> ours.put(member.id(), member.role()));
        EnsembleMember self = config.ensemble().self().orElseThrow();
        if (!theirs.containsKey(self.id())) {
            return new Finding(
                    Level.PREVENTS,
                    "server " + voter + " does not list this server, so Paddock would serve nobody here:"
                            + " add server." + self.id() + "=" + self.text()
                            + " on the other machines, and restart their ZooKeepers one at a time");
        }
        if (!voters(theirs).equals(voters(ours))) {
            return new Finding(
                    Level.PREVENTS,
                    "server " + voter + " has the voters " + voters(theirs) + ", and this file has " + voters(ours)
                            + ": use the same server.N lines on every machine");
        }
        if (!hasSameGroups(lines)) {
            return otherGroups("server " + voter);
        }
        return theirs.equals(ours)
                ? new Finding(Level.OK, "server " + voter + " has the same members")
                : new Finding(
                        Level.CHANGES,
                        "server " + voter + " lists the servers " + theirs.keySet() + ", and this file lists "
                                + ours.keySet() + ": an observer serves only if the voters list it");
    }

    private static Finding otherGroups(String server) {
        return new Finding(
                Level.PREVENTS,
                server
                        + " has other groups or weights than this file: run ZooKeeper with the same group.N and weight.N lines on every machine");
    }

    private boolean hasSameGroups(String lines) {
        SortedMap<String, String> groups = new TreeMap<>();
        lines.lines()
                .filter(GroupLines::isKey)
                .map(line -> line.split("=", 2))
                .forEach(halves -> groups.put(halves[0], halves[halves.length - 1]));
        List<EnsembleMember> members = config.ensemble().members();
        try {
            return GroupLines.apply(
                            members.stream()
                                    .map(member -> member.withVote(Vote.PLAIN))
                                    .toList(),
                            groups)
                    .equals(members);
        } catch (GroupLines.WrongLineException unfit) {
            LOG.debug("the line {} of another server does not fit the servers in this file", unfit.key(), unfit);
            return false;
        }
    }

    private static List<Integer> voters(Map<Integer, Role> members) {
        return members.keySet().stream()
                .filter(id -> members.get(id) == Role.PARTICIPANT)
                .toList();
    }
}
