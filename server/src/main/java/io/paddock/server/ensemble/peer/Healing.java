package io.paddock.server.ensemble.peer;

import io.paddock.raft.StartMode;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides from one round of answers whether a server that has lost data may start Raft. See
 * docs/decisions/0001-wiped-servers.md.
 *
 * @param self the id of that server
 * @param listed the voters in its configuration
 * @param hasLog whether it still has a log
 * @param answers the answers of the other servers, by id
 */
record Healing(int self, Set<Integer> listed, boolean hasLog, Map<Integer, Testimony> answers) {

    /** Returns how the server starts without an operator, or nothing if it must wait. */
    Optional<StartMode> automatic() {
        Set<Integer> voters = voters();
        boolean isPair = voters.size() == 2 && voters.contains(self);
        boolean isSafe = intact().size() >= needed() && (leader().isPresent() || (isPair && isOtherSureOfPair()));
        return isSafe ? Optional.of(rejoining()) : Optional.empty();
    }

    /** The other server must have the entries, and must not know of voters that the configuration here lacks. */
    private boolean isOtherSureOfPair() {
        return intact().stream()
                .map(other -> answers.get(other).report())
                .allMatch(report -> report.hasLog()
                        && (report.voters().isEmpty() || report.voters().equals(listed)));
    }

    /** Returns how the server starts if the operator has set {@code paddock.allowWipedServer}. */
    Optional<StartMode> permitted() {
        if (leader().isPresent()) {
            return Optional.of(rejoining());
        }
        if (!answers.keySet().containsAll(others(listed))) {
            return Optional.empty();
        }
        if (answers.values().stream().map(Testimony::report).noneMatch(report -> report.hasLog() && !report.isLost())) {
            boolean hasOtherLog =
                    answers.values().stream().anyMatch(answer -> answer.report().hasLog());
            return Optional.of(hasLog || !hasOtherLog ? StartMode.RESUMING : StartMode.SUPPORTING);
        }
        long withData = others(listed).stream()
                .filter(other -> !answers.get(other).report().isLost())
                .count();
        return withData > listed.size() / 2 ? Optional.empty() : Optional.of(StartMode.SUPPORTING);
    }

    /** A server that was removed has no promises left, and waits to be added like a new one. */
    private StartMode rejoining() {
        boolean isRemoved = leader().filter(leader -> leader.standing() == Standing.STRANGER)
                .isPresent();
        return isRemoved && !hasLog ? StartMode.JOINING : StartMode.REJOINING;
    }

    /** Returns the highest term of the other servers. Leaders of earlier terms are deposed. */
    long term() {
        return answers.values().stream()
                .mapToLong(answer -> answer.report().term())
                .max()
                .orElse(0);
    }

    /** Returns what the server waits for, for the log. */
    String obstacle() {
        Set<Integer> missing = others(voters());
        missing.removeAll(intact());
        if (intact().size() >= needed()) {
            return "they have not elected one yet";
        }
        Set<Integer> lost = new TreeSet<>(missing);
        lost.removeIf(other ->
                !answers.containsKey(other) || !answers.get(other).report().isLost());
        missing.removeAll(lost);
        return (missing.isEmpty() ? "" : "servers " + missing + " are not taking part")
                + (missing.isEmpty() || lost.isEmpty() ? "" : ", and ")
                + (lost.isEmpty() ? "" : "servers " + lost + " have lost their data too");
    }

    private Optional<Testimony> leader() {
        return answers.values().stream()
                .filter(answer -> answer.report().phase() == PeerReport.Phase.LEADING
                        && answer.report().term() == term())
                .findFirst();
    }

    /** Returns the voters. The leader knows them better than a configuration file does. */
    Set<Integer> voters() {
        return leader().map(leader -> leader.report().voters())
                .filter(known -> !known.isEmpty())
                .orElse(listed);
    }

    /** So many other voters include one of every majority. */
    private int needed() {
        int voters = voters().size();
        return voters - voters / 2;
    }

    private Set<Integer> intact() {
        Set<Integer> intact = others(voters());
        intact.removeIf(other ->
                !answers.containsKey(other) || !answers.get(other).report().isIntact());
        return intact;
    }

    private Set<Integer> others(Set<Integer> servers) {
        Set<Integer> others = new TreeSet<>(servers);
        others.remove(self);
        return others;
    }
}
