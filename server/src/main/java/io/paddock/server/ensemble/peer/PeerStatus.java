package io.paddock.server.ensemble.peer;

import io.paddock.server.request.state.DigestHistory.Sample;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The status that a server reports when another one asks. Earlier releases, and servers that are starting, leave parts
 * out. {@link PeerStatusCodec} has the encoding.
 *
 * @param release what it runs; earlier releases report none while they start
 * @param report its data and its part in Raft; earlier releases report none while they start
 * @param digests of its state after recent entries
 * @param figures for operators, by name. Values are {@code Long} or {@code String}
 * @param marks the {@link Marks mark} that each other server may record, by its id
 * @param clockMs its clock, in ms since 1970
 */
public record PeerStatus(
        Optional<Release> release,
        Optional<PeerReport> report,
        List<Sample> digests,
        Map<String, Object> figures,
        Map<Integer, Long> marks,
        OptionalLong clockMs) {

    public PeerStatus {
        digests = List.copyOf(digests);
        figures = Map.copyOf(figures);
        marks = Map.copyOf(marks);
    }
}
