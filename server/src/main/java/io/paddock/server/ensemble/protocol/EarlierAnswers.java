package io.paddock.server.ensemble.protocol;

import io.paddock.quorum.Vote;
import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.Quorum;
import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.admission.PeerAnswer;
import io.paddock.server.ensemble.admission.Phase;
import io.paddock.server.ensemble.admission.ServerReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Translates the answer of a release before 0.4.0, which reports neither the end of its log nor addresses.
 *
 * @param self the id of the asking server
 * @param own its report
 * @param listed its {@code server.N} lines
 * @param leaderEnd returns where the log of the leader of a term ended, once Raft has heard from it
 */
public record EarlierAnswers(
        int self, ServerReport own, List<RaftMember> listed, LongFunction<OptionalLong> leaderEnd) {
    /** Returns the answer that a current release would give. */
    public PeerAnswer of(PeerMessage.Welcome welcome, PeerStatus status) {
        PeerReport report = status.report().orElseGet(() -> PeerReport.starting(welcome.standing()));
        boolean runs = report.phase() != PeerReport.Phase.STARTING;
        ServerReport.Copy log = runs ? ServerReport.Copy.LOG : ServerReport.Copy.UNREAD_LOG;
        long index = status.leads()
                ? leaderEnd.apply(report.term()).orElse(ServerReport.UNKNOWN_INDEX)
                : ServerReport.UNKNOWN_INDEX;
        ServerReport translated = new ServerReport(
                runs && report.clusterId() == ClusterId.NONE ? own.clusterId() : report.clusterId(),
                phase(report, runs),
                status.isReady() ? ServerReport.Service.SERVING : ServerReport.Service.NOT_YET,
                report.hasLog() ? log : ServerReport.Copy.NONE,
                runs && report.hasLog() ? new LogPosition(report.term(), index) : LogPosition.START,
                report.term(),
                status.leads(),
                report.isIntact() ? membership(welcome.standing(), status, report) : LogMembership.NONE,
                Optional.empty(),
                Optional.empty(),
                false,
                false);
        return new PeerAnswer(
                translated, welcome.incarnation(), welcome.lastSeen(), Long.MAX_VALUE, false, welcome.roster());
    }

    private static Phase phase(PeerReport report, boolean runs) {
        if (report.isLost()) {
            return runs ? Phase.LEARNING : Phase.WAITING;
        }
        return runs ? Phase.MEMBER : Phase.ASKING;
    }

    /** Releases before 0.3.0 report no voters. Those that this server knows are the best guess then. */
    private LogMembership membership(MembershipStatus standing, PeerStatus status, PeerReport report) {
        if (standing == MembershipStatus.UNDECIDED) {
            return LogMembership.NONE;
        }
        List<RaftMember> guess =
                own.membership().isEmpty() ? listed : own.membership().servers();
        Set<Integer> voters = new TreeSet<>(report.voters().isEmpty() ? RaftMember.voters(guess) : report.voters());
        Map<Integer, RaftMember> servers = new TreeMap<>();
        Stream.concat(listed.stream(), guess.stream())
                .filter(server -> voters.contains(server.id()) || server.observer() || server.id() == self)
                .forEach(server -> servers.put(server.id(), server.withVote(Vote.PLAIN)));
        if (standing == MembershipStatus.STRANGER) {
            voters.remove(self);
            servers.remove(self);
        }
        long committed = status.presence().map(Presence::committedIndex).orElse(-1L);
        LogPosition at = status.leads() ? new LogPosition(report.term(), committed) : LogPosition.START;
        return new LogMembership(List.copyOf(servers.values()), Quorum.majorityOf(voters), at);
    }
}
