package io.paddock.server.ensemble.replica;

import io.paddock.quorum.Voters;
import io.paddock.raft.Quorum;
import io.paddock.server.request.state.DigestHistory.Sample;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares the digests of all servers, and determines which servers are wrong: those that differ from a majority of the
 * voters.
 */
final class DigestComparison {

    private DigestComparison() {}

    /**
     * A log entry after which servers had different states.
     *
     * @param index the index of the entry
     * @param samples the digest of each server that recorded one for this entry
     * @param wrong the servers that differ from a majority of the voters; empty if no majority is known to agree
     */
    record Mismatch(long index, SortedMap<Integer, Sample> samples, Set<Integer> wrong) {

        /** Returns each server with its digest. */
        String digests() {
            StringBuilder text = new StringBuilder();
            samples.forEach((server, sample) -> text.append(text.isEmpty() ? "" : ", ")
                    .append(String.format(
                            Locale.ROOT, "server %d: term %d, digest %016x", server, sample.term(), sample.digest())));
            return text.toString();
        }
    }

    /**
     * Compares all entries for which at least two servers recorded a digest.
     *
     * @param reports the samples of each server that answered
     * @param voters all servers with a vote, whether or not they answered
     * @return a mismatch in which a majority agrees, if there is one, otherwise any mismatch; the newest entry takes
     *     precedence
     */
    static Optional<Mismatch> compare(Map<Integer, List<Sample>> reports, Voters voters) {
        SortedMap<Long, SortedMap<Integer, Sample>> byIndex = new TreeMap<>(Comparator.reverseOrder());
        reports.forEach((server, samples) ->
                samples.forEach(sample -> byIndex.computeIfAbsent(sample.index(), index -> new TreeMap<>())
                        .put(server, sample)));
        Quorum quorum = Quorum.of(voters);
        Optional<Mismatch> undecided = Optional.empty();
        for (Map.Entry<Long, SortedMap<Integer, Sample>> entry : byIndex.entrySet()) {
            SortedMap<Integer, Sample> samples = entry.getValue();
            if (samples.values().stream().distinct().count() < 2) {
                continue;
            }
            Optional<Sample> right = majority(samples, quorum);
            if (right.isPresent()) {
                return Optional.of(new Mismatch(entry.getKey(), samples, othersThan(right.get(), samples)));
            }
            undecided = undecided.or(() -> Optional.of(new Mismatch(entry.getKey(), samples, Set.of())));
        }
        return undecided;
    }

    private static Optional<Sample> majority(SortedMap<Integer, Sample> samples, Quorum quorum) {
        return samples.values().stream()
                .filter(sample -> quorum.isMetByMostWhere(voter -> sample.equals(samples.get(voter))))
                .findFirst();
    }

    private static Set<Integer> othersThan(Sample right, SortedMap<Integer, Sample> samples) {
        Set<Integer> others = new TreeSet<>();
        samples.forEach((server, sample) -> {
            if (!sample.equals(right)) {
                others.add(server);
            }
        });
        return others;
    }
}
