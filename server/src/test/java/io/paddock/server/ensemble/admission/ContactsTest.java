package io.paddock.server.ensemble.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

final class ContactsTest {
    private static final List<RaftMember> SERVERS =
            List.of(new RaftMember(1, "zk1", 2888, 3888, false, ""), new RaftMember(2, "zk2", 2888, 3888, false, ""));

    @Test
    void aMemberThatHasJustLostItsLeaderProbesNoPeer() {
        assertThat(probedWhenServiceEnds(Phase.MEMBER)).isEmpty();
    }

    /** Only the leader's answer may show the removal. Without it, the server would campaign as a member again. */
    @Test
    void aServerThatHasJustLearnedOfItsRemovalKeepsProbing() {
        assertThat(probedWhenServiceEnds(Phase.OUTSIDE)).containsExactly(2);
    }

    @Test
    void aPeerThatHasStartedAgainWhileItWasNoMemberIsProbedOnceItIsOne() {
        RecordingNetwork network = new RecordingNetwork(new ArrayList<>());
        Probes probes = new Probes(network, () -> 0, () -> {});
        probes.hasChanged(2);
        probes.poll(Set.of(), Set.of(), Set.of(), 0, RollbackCounters.NONE);
        assertThat(network.probed()).isEmpty();

        probes.poll(Set.of(2), Set.of(), Set.of(), 0, RollbackCounters.NONE);

        assertThat(network.probed()).containsExactly(2);
    }

    @Test
    void aServerThatIsBeingAddedIsProbedAlthoughItIsNotDue() {
        RecordingNetwork network = new RecordingNetwork(new ArrayList<>());
        Probes probes = new Probes(network, () -> 0, () -> {});

        new Contacts(network, probes).adding(List.of(SERVERS.getLast()));
        probes.poll(Set.of(2), Set.of(), Set.of(), 0, RollbackCounters.NONE);

        assertThat(network.probed()).containsExactly(2);
    }

    private static List<Integer> probedWhenServiceEnds(Phase phase) {
        RecordingNetwork network = new RecordingNetwork(new ArrayList<>());
        AdmissionState state = new AdmissionState(
                ServerRecord.EMPTY, phase, Set.of(2), Set.of(), Set.of(), Optional.empty(), true, true, 0);
        Step step =
                new Step(state, Step.Action.RUN, Set.of(), LogMembership.of(SERVERS, LogPosition.START), Set.of(), "");
        AdmissionSettings settings = new AdmissionSettings(1, SERVERS, Set.of());
        LocalFacts facts = new LocalFacts(
                settings, LocalFacts.Disk.EMPTY, ClusterId.NONE, Optional.empty(), Optional.empty(), 0, 0);

        new Contacts(network, new Probes(network, facts::nowMs, () -> {})).follow(step, facts, Map.of(), Set.of());

        return network.probed();
    }

    private record RecordingNetwork(List<Integer> probed) implements PeerNetwork {
        @Override
        public void locate(LogMembership members, List<RaftMember> further) {}

        @Override
        public CompletionStage<PeerAnswer> probe(int peer) {
            probed.add(peer);
            return new CompletableFuture<>();
        }

        @Override
        public CompletionStage<?> announce(int peer) {
            return new CompletableFuture<>();
        }

        @Override
        public void invite(int peer, PeerAnswer invitation) {}
    }
}
