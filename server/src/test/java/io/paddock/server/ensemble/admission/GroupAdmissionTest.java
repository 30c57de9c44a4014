package io.paddock.server.ensemble.admission;

import static io.paddock.server.ensemble.admission.AdmissionSettings.Option.RECONFIG;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.quorum.Voters;
import io.paddock.raft.LogMembership;
import io.paddock.raft.Quorum;
import io.paddock.raft.RaftMember;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Admission where one server is a quorum alone. */
final class GroupAdmissionTest {
    private static final String FIRST_ALONE = "1@1*10 2@1*1 3@1*1";
    private static final String SECOND_ALONE = "1@1*1 2@1*10 3@1*1";

    @Test
    void aQuorumOfOneBootstrapsAndTheOthersJoinLater() {
        Scenario run = new Scenario(FIRST_ALONE).retire(2, 3).start(1);

        assertThat(run.server(1).serves()).isTrue();
        assertThat(run.start(2).server(2).serves()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({SECOND_ALONE, "1 2 3"})
    void foundersThatDisagreeAboutWeightsDoNotBootstrap(String other) {
        Scenario run = new Scenario(FIRST_ALONE, RECONFIG)
                .then(Event.configure(other, RECONFIG), 2)
                .retire(3)
                .start(1, 2);

        assertThat(run.phase(1)).isEqualTo(Phase.ASKING);
        assertThat(run.server(2).serves()).isFalse();
    }

    @Test
    void aWipedQuorumOfOneWaitsForAnOperator() {
        Scenario run =
                Scenario.serving(FIRST_ALONE).write().then(Event.wipe(), 1).start(1);

        assertThat(run.phase(1)).isEqualTo(Phase.WAITING);
        assertThat(run.then(Event.consent(AdmissionSettings.Option.ALLOW_WIPED), 1)
                        .start(1)
                        .server(1)
                        .serves())
                .isTrue();
    }

    @Test
    void anEditedFileGivesAServerNoWeight() {
        Scenario run = Scenario.serving(FIRST_ALONE)
                .retire(1, 3)
                .then(Event.configure(SECOND_ALONE), 2)
                .start(2);

        assertThat(run.server(2).serves()).isFalse();
    }

    @Test
    void anOldCopyThatServesByItsFormerWeightIsFenced() {
        Scenario run = Scenario.serving(FIRST_ALONE, RECONFIG)
                .then(Event.backUp(), 1)
                .reconfig(SECOND_ALONE)
                .start(1)
                .retire(2, 3)
                .then(Event.restore(), 1)
                .start(1);
        assertThat(run.server(1).serves()).isTrue();

        run.start(2, 3);

        assertThat(run.phase(1)).isEqualTo(Phase.FENCED);
        assertThat(run.server(2).serves()).isTrue();
    }

    @Test
    void theRecordKeepsTheWeightsOfAChangeInProgress() {
        List<RaftMember> servers = Scenario.lines("1@7*0 2@7*3");
        LogMembership joint = new LogMembership(
                servers, new Quorum(RaftMember.votes(servers), Voters.decode("1@0*1")), LogMembership.NONE.at());
        Fields fields = new Fields();

        fields.putMembership(joint);

        assertThat(fields.text())
                .contains("member.2=zk2,2888,3888,participant,,@7*3\nvoters=1@7*0,2@7*3\npreviousVoters=1@0*1\n");
        assertThat(Fields.parse(fields.text()).membership()).isEqualTo(joint);
    }

    @Test
    void aBranchDuringAChangeDoesNotMixOldAndNewWeights() {
        Scenario run = Scenario.serving(FIRST_ALONE, RECONFIG)
                .then(Event.reconfig("1 2"), 1)
                .admit(1)
                .then(Event.loseLog(), 1, 2, 3)
                .then(Event.consent(AdmissionSettings.Option.ALLOW_WIPED), 1, 2, 3)
                .start(1, 2, 3);

        assertThat(run.server(1).serves()).isTrue();
        assertThat(run.server(1).membership().quorum()).isEqualTo(Quorum.majorityOf(Set.of(1, 2, 3)));
    }
}
