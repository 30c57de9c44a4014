package io.paddock.server.config;

import io.paddock.quorum.Vote;
import io.paddock.quorum.Voters;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads {@code group.G} and {@code weight.N} lines, from files, a reconfig or {@code /zookeeper/config}. */
public final class GroupLines {
    static final String GROUP = "group.";
    static final String WEIGHT = "weight.";

    private final Map<Integer, Role> roles = new TreeMap<>();
    private final Map<Integer, Integer> weights = new HashMap<>();
    private final Set<Long> groups = new HashSet<>();
    private final Map<Integer, Vote> votes = new HashMap<>();

    private GroupLines() {}

    /** Returns whether this is the key of such a line. */
    public static boolean isKey(String key) {
        return key.startsWith(GROUP) || key.startsWith(WEIGHT);
    }

    /**
     * Returns the members with the groups and weights of these lines.
     *
     * @param lines values by {@linkplain #isKey key}
     * @throws WrongLineException for the first line that is wrong
     */
    public static List<EnsembleMember> apply(List<EnsembleMember> members, SortedMap<String, String> lines) {
        if (lines.isEmpty()) {
            return members;
        }
        GroupLines read = new GroupLines();
        members.forEach(member -> read.roles.put(member.id(), member.role()));
        lines.tailMap(WEIGHT).forEach(read::readWeight);
        lines.headMap(WEIGHT).forEach(read::readGroup);
        for (EnsembleMember member : members) {
            if (member.role() == Role.PARTICIPANT && !read.votes.containsKey(member.id())) {
                throw new WrongLineException(
                        lines.firstKey(),
                        "expected a group.N line that includes server " + member.id()
                                + ", because each voter needs a group,");
            }
        }
        if (!new Voters(read.votes).isQuorumWhere(voter -> true)) {
            throw new WrongLineException(lines.lastKey(), "expected a weight above 0 for at least one voter");
        }
        return members.stream()
                .map(member -> member.withVote(read.votes.getOrDefault(member.id(), Vote.PLAIN)))
                .toList();
    }

    /** Returns the members that vote, with their groups and weights. */
    public static Voters votersOf(List<EnsembleMember> members) {
        return new Voters(members.stream()
                .filter(member -> member.role() == Role.PARTICIPANT)
                .collect(Collectors.toMap(EnsembleMember::id, EnsembleMember::vote)));
    }

    private void readWeight(String key, String value) {
        int server =
                (int) number(key, key.substring(WEIGHT.length()), "a server id after " + WEIGHT, Integer.MAX_VALUE);
        int weight = (int) number(key, value, "a whole number from 0 to " + Integer.MAX_VALUE, Integer.MAX_VALUE);
        requireListed(key, server);
        if (weights.put(server, weight) != null) {
            throw new WrongLineException(key, "expected only one weight for server " + server);
        }
    }

    private void readGroup(String key, String value) {
        long group = number(key, key.substring(GROUP.length()), "a number of 0 or more after " + GROUP, Long.MAX_VALUE);
        if (!groups.add(group)) {
            throw new WrongLineException(key, "expected only one line for group " + group);
        }
        // ZooKeeper 3.9.5 accepts a colon at the end, as loops in templates write it.
        for (String item : value.strip().replaceFirst(":$", "").split(":", -1)) {
            int server = (int) number(key, item, "server ids with colons between them", Integer.MAX_VALUE);
            requireListed(key, server);
            int weight = weights.getOrDefault(server, 1);
            if (roles.get(server) == Role.PARTICIPANT) {
                if (votes.put(server, new Vote(group, weight)) != null) {
                    throw new WrongLineException(key, "expected server " + server + " in only one group");
                }
            } else if (weight > 0) {
                // ZooKeeper 3.9.5 counts this weight as that of a voter that is always down.
                throw new WrongLineException(
                        key, "expected a group without observer " + server + ", or weight." + server + "=0,");
            }
        }
    }

    private void requireListed(String key, int server) {
        if (!roles.containsKey(server)) {
            throw new WrongLineException(
                    key, "there is no line server." + server + ": expected only the servers " + roles.keySet());
        }
    }

    private static long number(String key, String text, String expected, long max) {
        long number;
        try {
            number = Long.parseLong(text.strip());
        } catch (NumberFormatException malformed) {
            throw new WrongLineException(key, "expected " + expected, malformed);
        }
        if (number < 0 || number > max) {
            throw new WrongLineException(key, "expected " + expected);
        }
        return number;
    }

    /** Says what was expected of a line. */
    public static final class WrongLineException extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        private final String key;

        WrongLineException(String key, String expected) {
            super(expected);
            this.key = key;
        }

        WrongLineException(String key, String expected, NumberFormatException cause) {
            super(expected, cause);
            this.key = key;
        }

        /** Returns the key of the line. */
        public String key() {
            return key;
        }
    }
}
