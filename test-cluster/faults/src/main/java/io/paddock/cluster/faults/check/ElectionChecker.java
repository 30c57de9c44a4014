package io.paddock.cluster.faults.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks in the servers' messages that each term has one leader at most, and that it has all entries that its voters had
 * committed. Clients seldom notice such a leader, because a follower does not replace entries that it knows to be
 * committed. A message that a kill discards can hide a violation but never invents one. Owned by one thread.
 */
public final class ElectionChecker {
    // Ratis 3.3.1 logs these lines. The thread that wins an election appends the first entry of the term.
    private static final Pattern WON =
            Pattern.compile("(\\S+-LeaderElection\\d+) .*CANDIDATE to LEADER at term (\\d+)");
    private static final Pattern FIRST_ENTRY =
            Pattern.compile("(\\S+-LeaderElection\\d+) .*set configuration conf: \\{index: (\\d+)");
    private static final Pattern VOTE =
            Pattern.compile("replies to ELECTION vote request: (\\d+)<-\\d+#\\d+:OK-t(\\d+).*:OPENED:c(\\d+)");

    private final Map<Long, Integer> leaders = new TreeMap<>();
    private final Map<Election, Long> firstIndexes = new HashMap<>();
    private final List<Vote> votes = new ArrayList<>();
    private final List<String> doubleLeaders = new ArrayList<>();

    private ElectionChecker() {}

    /**
     * Returns a description of each violation.
     *
     * @param messages for each server, its messages of a time in which no server lost its data
     */
    public static List<String> check(Map<Integer, String> messages) {
        ElectionChecker checker = new ElectionChecker();
        new TreeMap<>(messages).forEach(checker::read);
        return checker.violations();
    }

    private void read(int server, String messages) {
        Map<String, Long> termsOfThreads = new HashMap<>();
        for (String line :
                messages.lines().filter(ElectionChecker::isAboutElections).toList()) {
            Matcher won = WON.matcher(line);
            Matcher entry = FIRST_ENTRY.matcher(line);
            Matcher vote = VOTE.matcher(line);
            if (won.find()) {
                long term = Long.parseLong(won.group(2));
                termsOfThreads.put(won.group(1), term);
                addLeader(server, term);
            } else if (entry.find()) {
                Long term = termsOfThreads.remove(entry.group(1));
                if (term != null) {
                    firstIndexes.put(new Election(server, term), Long.parseLong(entry.group(2)));
                }
            } else if (vote.find()) {
                Election election = new Election(Integer.parseInt(vote.group(1)), Long.parseLong(vote.group(2)));
                votes.add(new Vote(server, election, Long.parseLong(vote.group(3))));
            }
        }
    }

    private static boolean isAboutElections(String line) {
        return line.contains("-LeaderElection") || line.contains("ELECTION");
    }

    private void addLeader(int server, long term) {
        Integer other = leaders.put(term, server);
        if (other != null && other != server) {
            doubleLeaders.add("servers " + other + " and " + server + " both won the election of term " + term);
        }
    }

    private List<String> violations() {
        List<String> violations = new ArrayList<>(doubleLeaders);
        for (Vote vote : votes) {
            Long first = firstIndexes.get(vote.election());
            if (first != null && first <= vote.commitIndex()) {
                violations.add("server " + vote.election().candidate() + " began term "
                        + vote.election().term()
                        + " at index " + first + ", but its voter " + vote.voter() + " had committed index "
                        + vote.commitIndex());
            }
        }
        return violations;
    }

    private record Election(int candidate, long term) {}

    private record Vote(int voter, Election election, long commitIndex) {}
}
