package io.paddock.quorum;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;

/**
 * The voters of one membership. A quorum has more than half of the weight in more than half of the groups, and groups
 * of weight 0 do not count. Voters without a group form one, so their quorum is a majority. Immutable.
 */
public final class Voters {
    /** No set of servers is a quorum of these. */
    public static final Voters NONE = new Voters(Map.of());

    private final Map<Integer, Vote> votes;
    private final boolean hasGroups;

    /** Those that have weight. Arrays, because a leader counts several times per write. */
    private final Group[] groups;

    /** @param votes by server id */
    public Voters(Map<Integer, Vote> votes) {
        this.votes = Collections.unmodifiableMap(new TreeMap<>(votes));
        hasGroups = votes.values().stream().anyMatch(Vote::hasGroup);
        groups = byGroup().values().stream()
                .map(ids -> new Group(ids, this::weightOf))
                .filter(group -> group.total > 0)
                .toArray(Group[]::new);
    }

    /** Returns voters without groups. */
    public static Voters of(Set<Integer> ids) {
        return new Voters(ids.stream().collect(Collectors.toMap(id -> id, id -> Vote.PLAIN)));
    }

    /** Reads a result of {@link #encode}, or throws {@link IllegalArgumentException}. */
    public static Voters decode(String encoded) {
        Map<Integer, Vote> votes = new TreeMap<>();
        for (String voter : encoded.split(",", -1)) {
            int end = voter.contains("@") ? voter.indexOf('@') : voter.length();
            if (!voter.isEmpty()) {
                votes.put(Integer.valueOf(voter.substring(0, end)), Vote.decode(voter.substring(end)));
            }
        }
        return new Voters(votes);
    }

    /** Returns the ids with commas between them, each followed by {@link Vote#encode}. */
    public String encode() {
        return ids().stream().map(id -> id + voteOf(id).encode()).collect(Collectors.joining(","));
    }

    /** Returns the ids in order, including those of weight 0. */
    public Set<Integer> ids() {
        return votes.keySet();
    }

    /** Returns {@link Vote#PLAIN} for a server that is no voter. */
    public Vote voteOf(int server) {
        return votes.getOrDefault(server, Vote.PLAIN);
    }

    /** Returns 0 for a server that is no voter. */
    public int weightOf(int server) {
        return votes.containsKey(server) ? voteOf(server).weight() : 0;
    }

    /** Returns whether the configuration names groups. */
    public boolean hasGroups() {
        return hasGroups;
    }

    /** Returns the ids in each group, both in order. */
    public SortedMap<Long, List<Integer>> byGroup() {
        SortedMap<Long, List<Integer>> found = new TreeMap<>();
        votes.forEach((id, vote) ->
                found.computeIfAbsent(vote.group(), first -> new ArrayList<>()).add(id));
        return found;
    }

    /** Returns whether the voters with this property are a quorum. Allocates nothing. */
    public boolean isQuorumWhere(IntPredicate property) {
        int won = 0;
        for (Group group : groups) {
            won += group.isWonBy(group.weightWhere(property)) ? 1 : 0;
        }
        return won > groups.length / 2;
    }

    /** Returns the highest value that a quorum has reached, such as a log index, or {@link Long#MIN_VALUE} without voters. */
    public long highestReached(IntToLongFunction valueOfVoter) {
        long highest = Long.MIN_VALUE;
        for (int candidate : ids()) {
            long value = valueOfVoter.applyAsLong(candidate);
            if (value > highest && isQuorumWhere(voter -> valueOfVoter.applyAsLong(voter) >= value)) {
                highest = value;
            }
        }
        return highest;
    }

    /**
     * Returns how many of the running voters may fail, whichever they are. If they are no quorum, returns the negated
     * number of voters that must start at least.
     */
    public int failuresTolerated(IntPredicate isRunning) {
        boolean isQuorum = isQuorumWhere(isRunning);
        int needed = groups.length / 2 + 1;
        int changes = Arrays.stream(groups)
                .mapToInt(group -> group.changesUntil(!isQuorum, isRunning))
                .sorted()
                .limit(isQuorum ? groups.length - needed + 1 : needed)
                .sum();
        return isQuorum ? changes - 1 : -Math.max(1, changes);
    }

    /** Returns the running voters without each of which the others are no quorum. */
    public List<Integer> indispensable(IntPredicate isRunning) {
        return ids().stream()
                .filter(one -> isRunning.test(one) && !isQuorumWhere(isRunning.and(other -> other != one)))
                .toList();
    }

    /** Returns the {@code group.G} and {@code weight.N} lines as ZooKeeper shows them; none without groups. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (hasGroups) {
            byGroup()
                    .forEach((group, ids) -> lines.add("group." + group + "="
                            + ids.stream().map(String::valueOf).collect(Collectors.joining(":"))));
            votes.forEach((id, vote) -> lines.add("weight." + id + "=" + vote.weight()));
        }
        return lines;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Voters that && votes.equals(that.votes);
    }

    @Override
    public int hashCode() {
        return votes.hashCode();
    }

    @Override
    public String toString() {
        return ids() + (hasGroups ? " with " + String.join(" ", lines()) : "");
    }

    /** The voters of one group, the heaviest first. */
    private static final class Group {
        private final int[] ids;
        private final long[] weights;
        private final long total;

        Group(List<Integer> voters, IntToLongFunction weightOf) {
            ids = voters.stream()
                    .sorted(Comparator.comparingLong(id -> -weightOf.applyAsLong(id)))
                    .mapToInt(id -> id)
                    .toArray();
            weights = Arrays.stream(ids).mapToLong(weightOf).toArray();
            total = Arrays.stream(weights).sum();
        }

        long weightWhere(IntPredicate property) {
            long weight = 0;
            for (int i = 0; i < ids.length; i++) {
                weight += property.test(ids[i]) ? weights[i] : 0;
            }
            return weight;
        }

        boolean isWonBy(long weight) {
            return weight > total / 2;
        }

        /** Returns the fewest starts after which the group is won, or the fewest failures after which it is lost. */
        int changesUntil(boolean isWon, IntPredicate isRunning) {
            long weight = weightWhere(isRunning);
            int changes = 0;
            for (int i = 0; isWonBy(weight) != isWon; i++) {
                if (isRunning.test(ids[i]) != isWon) {
                    weight += isWon ? weights[i] : -weights[i];
                    changes++;
                }
            }
            return changes;
        }
    }
}
