package io.paddock.server.ensemble.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Server 1 has cut its log in term 3. */
class CutLogTest {
    private static final long CLUSTER = ClusterId.after(ClusterId.NONE, 7);
    private static final LogPosition CUT = new LogPosition(3, 10);
    private static final LogPosition LONGER = new LogPosition(3, 11);
    private static final LogMembership MEMBERS = LogMembership.of(Scenario.lines("1 2 3"), CUT);
    private static final ServerReport LOST = report(Phase.WAITING, ServerReport.Copy.NONE, LogPosition.START, false);

    @Test
    void withoutOneVoterOnlyALaterTermOrAnOperatorHelps() {
        assertThat(at(1, Set.of(), member(CUT, true), member(LONGER, false)).electableAfterCut(3))
                .isEmpty();
        assertThat(at(1, Set.of(), member(CUT, true), member(new LogPosition(4, 11), false))
                        .electableAfterCut(3))
                .containsExactly(2);
        assertThat(at(1, Set.of(AdmissionSettings.Option.ALLOW_WIPED), member(CUT, true), member(LONGER, false))
                        .electableAfterCut(3))
                .containsExactly(2);
    }

    @Test
    void ofAllVotersThoseWithTheNewestLogAreElectable() {
        assertThat(at(1, Set.of(), member(LONGER, true), member(CUT, true), member(LONGER, true))
                        .electableAfterCut(3))
                .containsExactly(AdmissionState.SELF, 3);
    }

    @Test
    void aCutLogAndALostOneBothWait() {
        assertThat(at(1, Set.of(), member(CUT, true), LOST, member(CUT, false)).electableAfterCut(3))
                .isEmpty();
        assertThat(at(2, Set.of(), member(CUT, true), LOST, member(CUT, false)).decide())
                .isEmpty();
        assertThat(at(2, Set.of(), member(CUT, false), LOST, member(CUT, false)).decide())
                .isPresent();
    }

    /** The reports are those of servers 1, 2 and so on. The others are unreachable. */
    private static Recovery at(int self, Set<AdmissionSettings.Option> options, ServerReport... reports) {
        Map<Integer, ProbeReply> replies = new TreeMap<>();
        for (int id = 1; id <= reports.length; id++) {
            ServerReport sent = PeerAnswer.decode(new PeerAnswer(reports[id - 1], 0, 0, 0, false, "").encode())
                    .report();
            replies.put(id, new ProbeReply(sent, 0, true, 0, false, false, ""));
        }
        replies.remove(self);
        AdmissionSettings settings = new AdmissionSettings(self, MEMBERS.servers(), options);
        LocalFacts facts =
                new LocalFacts(settings, LocalFacts.Disk.EMPTY, CLUSTER, Optional.empty(), Optional.empty(), 0, 0);
        return new Recovery(ServerRecord.EMPTY, facts, new Survey(settings, reports[self - 1], replies, Set.of(3)));
    }

    private static ServerReport member(LogPosition last, boolean isCut) {
        return report(Phase.MEMBER, ServerReport.Copy.LOG, last, isCut);
    }

    private static ServerReport report(Phase phase, ServerReport.Copy copy, LogPosition last, boolean isCut) {
        return new ServerReport(
                CLUSTER,
                phase,
                ServerReport.Service.NOT_YET,
                copy,
                last,
                last.term(),
                false,
                MEMBERS,
                Optional.empty(),
                Optional.empty(),
                false,
                isCut);
    }
}
