package io.paddock.raft.adversary;

import io.paddock.raft.MembersInUse;
import io.paddock.raft.RaftMember;
import io.paddock.simulation.Timeline;
import io.paddock.simulation.disk.Marks;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Records the actions of all servers and checks Raft's guarantees. */
final class Ledger {

    private static final int VIOLATIONS_MAX = 20;
    private static final int RECENT = 50;

    private record Applied(long term, int number) {}

    private final Timeline timeline;
    private final List<Server> servers;
    private final Map<Long, Applied> applied = new HashMap<>();
    private final Map<Integer, Long> places = new HashMap<>();
    private final Map<Long, Integer> leaders = new HashMap<>();
    private final NavigableMap<Long, List<RaftMember>> committedMembers = new TreeMap<>();
    private final Set<Set<Integer>> electorates = new HashSet<>();
    private final List<String> violations = new ArrayList<>();
    private long newest;
    private long firstChecked;
    private int written;
    private int acknowledged;

    Ledger(Timeline timeline, List<Server> servers) {
        this.timeline = timeline;
        this.servers = servers;
    }

    /** Returns a new entry of this size, but with room for its mark and number. */
    byte[] newEntry(int bytes) {
        return ByteBuffer.allocate(Math.max(Marks.BYTES, bytes))
                .putInt(Marks.MARK)
                .putInt(written++)
                .array();
    }

    private static int numberOf(byte[] entry) {
        return ByteBuffer.wrap(entry).getInt(Integer.BYTES);
    }

    /** Records a violation. */
    void violated(String what) {
        timeline.note("VIOLATION", what);
        if (violations.size() < VIOLATIONS_MAX) {
            violations.add(what);
        }
    }

    List<String> violations() {
        return violations;
    }

    int acknowledged() {
        return acknowledged;
    }

    int terms() {
        return leaders.size();
    }

    /** Called when a server acts as the leader of a term. Returns whether it is the first to do so. */
    boolean leads(int server, long term) {
        Integer known = leaders.putIfAbsent(term, server);
        if (known == null) {
            timeline.note("server" + server, "leads term " + term);
        } else if (known != server) {
            violated("term " + term + " has two leaders, servers " + known + " and " + server);
        }
        return known == null;
    }

    /** Called when a server learns of these members, which may never be committed. */
    void heardOf(List<RaftMember> members) {
        Set<Integer> voters = new TreeSet<>();
        members.stream().filter(member -> !member.observer()).forEach(member -> voters.add(member.id()));
        electorates.add(voters);
    }

    /** Called when a server applies an entry with members. */
    void appliedMembers(long index, List<RaftMember> members) {
        committedMembers.put(index, members);
    }

    /** Checks that a server which applies an entry does not use members that were replaced before that entry. */
    void uses(Server server, long index, MembersInUse used) {
        Map.Entry<Long, List<RaftMember>> due = committedMembers.floorEntry(index);
        if (due != null && used.index() < due.getKey() && !used.members().equals(due.getValue())) {
            violated(server + " applies the entry at " + index + " without the members of entry " + due.getKey());
        }
    }

    /** Called when a server applies an entry. */
    void applied(Server server, long term, long index, byte[] entry) {
        Applied now = new Applied(term, numberOf(entry));
        Applied known = applied.putIfAbsent(index, now);
        if (known == null) {
            newest = Math.max(newest, index);
            Long place = places.putIfAbsent(now.number(), index);
            if (place != null) {
                violated("entry " + now.number() + " is applied at " + place + " and at " + index);
            }
            checkFlushed(index, now.number());
        } else if (!known.equals(now)) {
            violated(server + " applies " + now + " at " + index + ", and others " + known);
        }
    }

    /**
     * Called when a server loses its disk. It lacks older entries until it has caught up, and does not vote until then,
     * so these entries are not checked any more.
     */
    void forgive() {
        firstChecked = newest + 1;
    }

    /** Checks that a wiped server has every entry again that any server had applied, even if no leader knew of it. */
    void votesAgain(Server server, long appliedIndex) {
        if (firstChecked > 1 && appliedIndex < firstChecked - 1) {
            violated(server + " votes again at entry " + appliedIndex + ", before entry " + (firstChecked - 1));
        }
    }

    /** Checks that a majority still has the newest committed entries on disk. */
    void checkRecent() {
        for (long index = Math.max(firstChecked, newest - RECENT); index <= newest; index++) {
            Applied entry = applied.get(index);
            if (entry != null) {
                checkFlushed(index, entry.number());
            }
        }
    }

    /** Checks that a majority would still have the entry if all servers lost power. */
    private void checkFlushed(long index, int number) {
        Set<Integer> holders = new TreeSet<>();
        for (Server server : servers) {
            if (server.hasOnDisk(index, number)) {
                holders.add(server.id());
            }
        }
        boolean isSafe = electorates.stream().anyMatch(voters -> {
            long count = voters.stream().filter(holders::contains).count();
            return count > voters.size() / 2;
        });
        if (!isSafe) {
            violated("the entry at " + index + " is applied, and on disk only at servers " + holders);
        }
    }

    /** Called when a server reports to a client that its entry is written. */
    void acknowledged(Server server, byte[] entry) {
        acknowledged++;
        if (!places.containsKey(numberOf(entry))) {
            violated(server + " acknowledges entry " + numberOf(entry) + ", which nobody has applied");
        }
    }

    /** Returns the index of an acknowledged entry. */
    long placeOf(byte[] entry) {
        return places.get(numberOf(entry));
    }
}
