package io.paddock.server.ensemble.repair;

import io.paddock.server.ensemble.peer.PeerReport;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The other servers, as a server with a damaged store sees them. Its log and its vote count until it gives them up, which
 * it does only if that costs the ensemble nothing.
 *
 * @param self the id of that server
 * @param voters the voters, which may include it
 * @param reports the reports of the others that answer
 */
record Helpers(int self, Set<Integer> voters, Map<Integer, PeerReport> reports) {

    /**
     * Returns whether the others go on without this server, and can supply a sound state. Of several damaged servers, the
     * one with the lowest id goes first.
     */
    boolean canRepair() {
        boolean isPair = voters.size() == 2 && voters.contains(self);
        if (isPair) {
            return sound().isPresent();
        }
        return intact().count() > voters.size() / 2
                && intact().noneMatch(
                                other -> other < self && reports.get(other).isDamaged())
                && intact().map(reports::get)
                        .anyMatch(report -> report.phase() == PeerReport.Phase.LEADING && !report.isDamaged());
    }

    /** Returns a voter that is fit to lead. */
    Optional<Integer> sound() {
        return intact().filter(other -> !reports.get(other).isDamaged())
                .sorted()
                .findFirst();
    }

    private Stream<Integer> intact() {
        return voters.stream()
                .filter(voter -> voter != self
                        && reports.containsKey(voter)
                        && reports.get(voter).isIntact());
    }
}
