package io.paddock.server.ensemble.reconfig;

import io.paddock.outcome.ErrorCode;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.GroupLines;
import io.paddock.server.config.HostPort;
import io.paddock.server.config.Role;
import io.paddock.server.request.wire.Call;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Determines the new members for a reconfig, or the error. The errors and their precedence are those of ZooKeeper
 * 3.9.5, which returns MarshallingError for an invalid number or an impossible combination.
 *
 * <p>May block, because it looks up names in DNS.
 *
 * @param error OK, or the reason for the refusal
 * @param members the new members by id, if the error is OK
 */
record ReconfigPlan(ErrorCode error, List<EnsembleMember> members) {

    private static final String SERVER = "server.";
    private static final int HEXADECIMAL = 16;

    ReconfigPlan {
        members = List.copyOf(members);
    }

    /** The reason why a text is invalid, with ZooKeeper's error code. */
    private static final class WrongException extends Exception {
        private static final long serialVersionUID = 1L;
        private final ErrorCode error;

        WrongException(ErrorCode error, String message) {
            super(message);
            this.error = error;
        }
    }

    /**
     * Determines the new members.
     *
     * @param now the current members
     * @param standaloneEnabled the setting; with it, an ensemble needs at least two voters
     */
    static ReconfigPlan of(List<EnsembleMember> now, Call.Reconfig wanted, boolean standaloneEnabled) {
        try {
            Map<Integer, EnsembleMember> members =
                    wanted.isWhole() ? whole(wanted, standaloneEnabled) : changed(now, wanted);
            check(members.values().stream().toList(), standaloneEnabled ? 2 : 1);
            return new ReconfigPlan(ErrorCode.OK, List.copyOf(members.values()));
        } catch (WrongException wrong) {
            return new ReconfigPlan(wrong.error, List.of());
        }
    }

    private static void check(List<EnsembleMember> members, int votersMin) throws WrongException {
        if (voters(members) < votersMin) {
            throw new WrongException(ErrorCode.BAD_ARGUMENTS, "expected at least " + votersMin + " voters");
        }
    }

    private static long voters(List<EnsembleMember> members) {
        return members.stream()
                .filter(member -> member.role() == Role.PARTICIPANT)
                .count();
    }

    private static Map<Integer, EnsembleMember> whole(Call.Reconfig wanted, boolean standaloneEnabled)
            throws WrongException {
        Properties lines = new Properties();
        try {
            lines.load(new StringReader(wanted.newMembers().replace(',', '\n')));
        } catch (IOException | IllegalArgumentException e) {
            throw new WrongException(
                    e instanceof IOException ? ErrorCode.BAD_ARGUMENTS : ErrorCode.MARSHALLING_ERROR, e.getMessage());
        }
        Map<Integer, EnsembleMember> members = new TreeMap<>();
        SortedMap<String, String> groups = new TreeMap<>();
        for (String key : lines.stringPropertyNames()) {
            if (key.startsWith(SERVER)) {
                EnsembleMember member = member(number(key.substring(SERVER.length())), lines.getProperty(key));
                members.put(member.id(), member);
            } else if (GroupLines.isKey(key)) {
                groups.put(key, lines.getProperty(key));
            } else if (key.equals("version")) {
                checkVersion(lines.getProperty(key));
            } else {
                throw new WrongException(ErrorCode.BAD_ARGUMENTS, "unrecognised parameter " + key);
            }
        }
        try {
            GroupLines.apply(List.copyOf(members.values()), groups).forEach(member -> members.put(member.id(), member));
        } catch (GroupLines.WrongLineException wrong) {
            throw new WrongException(
                    wrong.getCause() instanceof NumberFormatException
                            ? ErrorCode.MARSHALLING_ERROR
                            : ErrorCode.BAD_ARGUMENTS,
                    wrong.getMessage());
        }
        checkSense(List.copyOf(members.values()), standaloneEnabled);
        return members;
    }

    private static void checkVersion(String text) throws WrongException {
        try {
            Long.parseLong(text, HEXADECIMAL);
        } catch (NumberFormatException e) {
            throw new WrongException(ErrorCode.MARSHALLING_ERROR, e.getMessage());
        }
    }

    /** Refuses a configuration that has only observers, or, without {@code standaloneEnabled}, no members. */
    private static void checkSense(List<EnsembleMember> members, boolean standaloneEnabled) throws WrongException {
        long voters = voters(members);
        boolean hasObservers = voters < members.size();
        boolean isSenseless = standaloneEnabled ? voters <= 1 && hasObservers : voters == 0;
        if (isSenseless) {
            throw new WrongException(
                    ErrorCode.MARSHALLING_ERROR,
                    voters + " voters among " + members.size() + " servers cannot form an ensemble");
        }
    }

    private static Map<Integer, EnsembleMember> changed(List<EnsembleMember> now, Call.Reconfig wanted)
            throws WrongException {
        if (GroupLines.votersOf(now).hasGroups()) {
            throw new WrongException(ErrorCode.BAD_ARGUMENTS, "an ensemble with groups needs the whole membership");
        }
        Map<Integer, EnsembleMember> members = new TreeMap<>();
        now.forEach(member -> members.put(member.id(), member));
        for (String leaving : items(wanted.leaving(), ",")) {
            long id = number(leaving);
            if (id >= EnsembleMember.ID_MIN && id <= EnsembleMember.ID_MAX) {
                members.remove((int) id);
            }
        }
        for (String joining : items(wanted.joining(), ",")) {
            List<String> halves = items(joining, "=");
            if (halves.size() != 2) {
                throw new WrongException(ErrorCode.BAD_ARGUMENTS, "wrong format of server string");
            }
            String key = halves.get(0);
            EnsembleMember member = member(number(key.substring(key.lastIndexOf('.') + 1)), halves.get(1));
            if (!member.hasClientPort()) {
                throw new WrongException(ErrorCode.BAD_ARGUMENTS, "each server should have 3 ports specified");
            }
            checkAddresses(member, List.copyOf(members.values()));
            members.put(member.id(), member);
        }
        return members;
    }

    private static List<String> items(String text, String separator) {
        return Arrays.stream(text.split(separator, -1))
                .map(String::trim)
                .filter(Predicate.not(String::isEmpty))
                .toList();
    }

    private static long number(String text) throws WrongException {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new WrongException(ErrorCode.MARSHALLING_ERROR, e.getMessage());
        }
    }

    private static EnsembleMember member(long id, String text) throws WrongException {
        if (id < EnsembleMember.ID_MIN || id > EnsembleMember.ID_MAX) {
            throw new WrongException(ErrorCode.BAD_ARGUMENTS, "no server has the id " + id);
        }
        try {
            EnsembleMember member = EnsembleMember.parse((int) id, text);
            RaftMembers.raft(member);
            return member;
        } catch (IllegalArgumentException e) {
            throw new WrongException(ErrorCode.BAD_ARGUMENTS, e.getMessage());
        }
    }

    /** Two servers must not share an address, except on this machine. */
    private static void checkAddresses(EnsembleMember member, List<EnsembleMember> others) throws WrongException {
        List<InetSocketAddress> own = addresses(member).toList();
        for (EnsembleMember other : others) {
            if (other.id() != member.id() && addresses(other).anyMatch(own::contains)) {
                throw new WrongException(
                        ErrorCode.BAD_ARGUMENTS, "servers " + member.id() + " and " + other.id() + " share an address");
            }
        }
    }

    private static Stream<InetSocketAddress> addresses(EnsembleMember member) {
        List<InetSocketAddress> addresses = new ArrayList<>();
        for (HostPort each : List.of(
                member.raftAddress(), member.peerAddress(), member.clientAddress(), member.secureClientAddress())) {
            if (!each.isNone()) {
                addresses.add(each.resolve());
            }
        }
        return addresses.stream().filter(ReconfigPlan::isOfOneMachine);
    }

    private static boolean isOfOneMachine(InetSocketAddress address) {
        InetAddress host = address.getAddress();
        return host != null && !host.isAnyLocalAddress() && !host.isLoopbackAddress();
    }
}
