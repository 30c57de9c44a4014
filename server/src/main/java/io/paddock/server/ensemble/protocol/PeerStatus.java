package io.paddock.server.ensemble.protocol;

import io.paddock.command.SteadyTime;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.admission.PeerAnswer;
import io.paddock.server.request.state.DigestHistory.Sample;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The status that a server reports when another one asks. Servers that are starting or {@link #isOutdated
 * outdated} leave parts out. {@link PeerStatusCodec} has the encoding.
 *
 * @param release what it runs
 * @param report its data and its part in Raft
 * @param digests of its state after recent entries
 * @param stats for operators
 * @param marks the mark that each other server may record, by its id
 * @param clockMs its clock, in ms since 1970
 * @param steady its count of the ensemble's steady time
 * @param presence whether the others can rely on it; only running servers report that
 * @param askerHost the host at which it finds the server that asks
 * @param answer for the admission of that server
 */
public record PeerStatus(
        Optional<Release> release,
        Optional<PeerReport> report,
        List<Sample> digests,
        ServerStats stats,
        Map<Integer, Long> marks,
        OptionalLong clockMs,
        SteadyTime steady,
        Optional<Presence> presence,
        Optional<String> askerHost,
        Optional<PeerAnswer> answer) {

    public PeerStatus {
        digests = List.copyOf(digests);
        marks = Map.copyOf(marks);
    }

    /** Creates a status without the steady time. */
    public PeerStatus(
            Optional<Release> release,
            Optional<PeerReport> report,
            List<Sample> digests,
            ServerStats stats,
            Map<Integer, Long> marks,
            OptionalLong clockMs,
            Optional<Presence> presence,
            Optional<String> askerHost,
            Optional<PeerAnswer> answer) {
        this(release, report, digests, stats, marks, clockMs, SteadyTime.NONE, presence, askerHost, answer);
    }

    /** Creates a status without the presence and the host. */
    public PeerStatus(
            Optional<Release> release,
            Optional<PeerReport> report,
            List<Sample> digests,
            ServerStats stats,
            Map<Integer, Long> marks,
            OptionalLong clockMs) {
        this(release, report, digests, stats, marks, clockMs, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Returns whether the server runs a release before 0.7.0. The first ones do not report their release. */
    public boolean isOutdated() {
        return release.filter(known -> known.format() >= Release.FORMAT_MIN).isEmpty();
    }

    /** Returns the server's newest term, or 0 while it starts. */
    public long term() {
        return report.map(PeerReport::term).orElse(0L);
    }

    /** Returns the server's cluster ID, see {@link ClusterId}. */
    public long clusterId() {
        return answer.map(found -> found.report().clusterId())
                .or(() -> report.map(PeerReport::clusterId))
                .orElse(ClusterId.NONE);
    }

    /** Returns whether the server considers itself the leader of its term. */
    public boolean leads() {
        return report.filter(own -> own.phase() == PeerReport.Phase.LEADING).isPresent();
    }

    /** See {@link Presence#changesMembers}. */
    public boolean changesMembers() {
        return presence.filter(Presence::changesMembers).isPresent();
    }

    /** Returns whether the server is going to stop. */
    public Presence.Intent intent() {
        return presence.map(Presence::intent).orElse(Presence.Intent.STAYING);
    }

    /** Returns whether the server is ready. */
    public boolean isReady() {
        return presence.filter(Presence::isReady).isPresent();
    }

    /** Returns the status for a server that this one finds at {@code host}. */
    public PeerStatus forAskerAt(Optional<String> host, PeerAnswer toAsker) {
        return new PeerStatus(
                release, report, digests, stats, marks, clockMs, steady, presence, host, Optional.of(toAsker));
    }
}
