package io.paddock.cluster.faults.stall;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The leaders that the servers' messages name after a certain term. Owned by one thread. */
public final class Elections {
    /** Each server that learns of a leader logs this, so the log of the sick one may stall. */
    private static final Pattern LEADER = Pattern.compile("change Leader from \\S+ to (\\d+) at term (\\d+)");

    private final long firstTerm;
    private final SortedMap<Long, Integer> leaders = new TreeMap<>();

    /** Ignores the leaders up to the term of this zxid. */
    public Elections(long zxid) {
        this.firstTerm = termOf(zxid);
    }

    static long termOf(long zxid) {
        return zxid >>> Integer.SIZE;
    }

    /** Reads further messages of each server. */
    public void read(Map<Integer, String> messages) {
        messages.values().stream()
                .flatMap(text -> LEADER.matcher(text).results())
                .forEach(found -> leaders.put(Long.parseLong(found.group(2)), Integer.parseInt(found.group(1))));
    }

    /** Records the term of a write, which shows an election even if no message does. Its winner is then 0. */
    public void see(long zxid) {
        leaders.putIfAbsent(termOf(zxid), 0);
    }

    /** Returns the winners in the order of their terms. */
    public List<Integer> winners() {
        return List.copyOf(leaders.tailMap(firstTerm + 1).values());
    }

    /** Returns whether this server has won after another one. */
    boolean hasReturned(int id) {
        return winners().stream().dropWhile(winner -> winner == id).anyMatch(winner -> winner == id);
    }
}
