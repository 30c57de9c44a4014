package io.paddock.server.ensemble.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.RaftMember;
import io.paddock.raft.StartMode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Servers without data under {@code paddock.newEnsembleNeedsAll}. */
@Timeout(120)
class FoundingTest {
    /** These take longer than the time-out after which a majority would begin. */
    private static final int ROUNDS = 6;

    @TempDir
    Path directory;

    private final Map<Integer, PeerAddress> all = TestPeer.addresses(3);
    private final AtomicInteger rounds = new AtomicInteger();

    @Test
    void aMajorityOfNewServersWaitsUntilTheSilentServerIsTakenOffTheList() throws Exception {
        try (TestPeer one = start(1);
                TestPeer two = start(2)) {
            StartMode mode = admit(one, () -> {
                one.channel().listedAre(lines(2));
                two.channel().listedAre(lines(2));
            });

            assertThat(rounds).hasValueGreaterThanOrEqualTo(ROUNDS);
            assertThat(mode).isEqualTo(StartMode.FOUNDING);
        }
    }

    @Test
    void aNewServerWaitsUntilAllServersHaveItsList() throws Exception {
        try (TestPeer one = start(1);
                TestPeer two = start(2);
                TestPeer three = start(3)) {
            two.channel().listedAre(lines(2));

            StartMode mode = admit(one, () -> two.channel().listedAre(lines(3)));

            assertThat(rounds).hasValueGreaterThanOrEqualTo(ROUNDS);
            assertThat(mode).isEqualTo(StartMode.FOUNDING);
            assertThat(three.halts()).isEmpty();
        }
    }

    @Test
    void aNewServerBringsNoVotersOfItsOwnIntoAnEnsembleWithOtherVoters() throws Exception {
        try (TestPeer one = start(1);
                TestPeer two = start(2);
                TestPeer three = start(3)) {
            two.runs(PeerReport.Phase.RUNNING, 1, Set.of(1, 2, 3, 4, 5));
            three.runs(PeerReport.Phase.RUNNING, 1, Set.of(1, 2, 3, 4, 5));

            assertThat(admit(one, () -> {})).isEqualTo(StartMode.JOINING);
        }
    }

    private TestPeer start(int id) throws IOException {
        TestPeer peer = TestPeer.start(id, all, directory);
        peer.channel().listedAre(lines(3));
        return peer;
    }

    private List<RaftMember> lines(int servers) {
        return IntStream.rangeClosed(1, servers)
                .mapToObj(id ->
                        new RaftMember(id, all.get(id).host(), 1, all.get(id).port(), false, ""))
                .toList();
    }

    private StartMode admit(TestPeer peer, Runnable inLastRound) throws IOException, InterruptedException {
        return peer.channel().admit(false, new AdmissionRules(false, true, false, () -> {
            if (rounds.incrementAndGet() == ROUNDS) {
                inLastRound.run();
            }
        }));
    }
}
