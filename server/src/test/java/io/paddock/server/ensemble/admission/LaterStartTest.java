package io.paddock.server.ensemble.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.server.ensemble.admission.ServerReport.Service;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Server 1 serves, and server 2 has confirmed a later start of it. */
final class LaterStartTest {
    private static final long CLUSTER = ClusterId.after(ClusterId.NONE, 7);
    private static final LogPosition LAST = new LogPosition(3, 10);
    private static final long OWN_START = 100;
    private static final long LATER_START = 200;

    @Test
    void aServingServerAcceptsTheEvidenceIfTheOthersAreAQuorum() {
        assertThat(new Answers("1 2 3").serving(2, 3).witnessOfLoss()).contains(2);
        assertThat(new Answers("1 2 3 4 5").serving(2, 3, 4).witnessOfLoss()).contains(2);
    }

    @Test
    void aServerThatTheQuorumNeedsKeepsServing() {
        assertThat(new Answers("1 2 3").serving(2).witnessOfLoss()).isEmpty();
        assertThat(new Answers("1 2 3 4 5").serving(2, 3).witnessOfLoss()).isEmpty();
        assertThat(new Answers("1 2 3").serving(2).interrupted(3).witnessOfLoss())
                .isEmpty();
    }

    @Test
    void anOldCopyDoesNotCountForThatQuorum() {
        assertThat(new Answers("1 2 3").serving(2).oldCopy(3).witnessOfLoss()).isEmpty();
    }

    @Test
    void aVoterThatDoesNotServeStopsNoServingServer() {
        assertThat(new Answers("1 2 3 4 5").interrupted(2).serving(3, 4, 5).witnessOfLoss())
                .isEmpty();
    }

    @Test
    void anObserverStopsNoServingVoter() {
        assertThat(new Answers("1 2:observer 3 4").serving(2, 3, 4).witnessOfLoss())
                .isEmpty();
    }

    @Test
    void anOutdatedAnswerOfAHarmlessCopyDoesNotEraseItsNewStart() {
        Answers answers = new Answers("1 2 3").harmlessCopy(3);

        assertThat(answers.disputes(Map.of(3, LATER_START)).harmless()).containsExactly(3);
        assertThat(answers.disputes(Map.of(3, LATER_START + 1)).harmless()).isEmpty();
    }

    /** The answers that server 1 has. */
    private static final class Answers {
        private final LogMembership members;
        private final Map<Integer, ProbeReply> replies = new TreeMap<>();

        Answers(String lines) {
            members = LogMembership.of(Scenario.lines(lines), LAST);
        }

        Answers serving(int... peers) {
            for (int peer : peers) {
                replies.put(peer, new ProbeReply(report(Service.SERVING), seenBy(peer), true, 0, false, false, ""));
            }
            return this;
        }

        Answers interrupted(int peer) {
            replies.put(peer, new ProbeReply(report(Service.INTERRUPTED), seenBy(peer), true, 0, false, false, ""));
            return this;
        }

        Answers oldCopy(int peer) {
            replies.put(
                    peer, new ProbeReply(report(Service.SERVING), seenBy(peer), true, LATER_START, true, false, ""));
            return this;
        }

        Answers harmlessCopy(int peer) {
            replies.put(peer, new ProbeReply(report(Service.SERVING), OWN_START, true, LATER_START, false, false, ""));
            return this;
        }

        private static long seenBy(int peer) {
            return peer == 2 ? LATER_START : OWN_START;
        }

        Optional<Integer> witnessOfLoss() {
            return disputes(Map.of()).witnessOfLoss();
        }

        Disputes disputes(Map<Integer, Long> seen) {
            RollbackCounters counters = new RollbackCounters(OWN_START, OWN_START, Map.of(), seen, seen);
            AdmissionSettings settings = new AdmissionSettings(1, members.servers(), Set.of());
            Survey survey = new Survey(settings, report(Service.SERVING), replies, Set.of());
            return new Disputes(ServerRecord.EMPTY.with(counters), survey);
        }

        private ServerReport report(Service service) {
            return new ServerReport(
                    CLUSTER,
                    Phase.MEMBER,
                    service,
                    ServerReport.Copy.LOG,
                    LAST,
                    LAST.term(),
                    false,
                    members,
                    Optional.empty(),
                    Optional.empty(),
                    false,
                    false);
        }
    }
}
