package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.raft.transport.PlayedPeer;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import io.paddock.ratis.server.protocol.TermIndex;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A copy of a data directory has replaced its original, which returns from a pause. Only one of them may count. */
@Timeout(120)
final class ReplacedStartTest {
    private static final long ORIGINAL = 10;
    private static final long COPY = 20;
    private static final TermIndex LAST = TermIndex.valueOf(1, 0);

    @TempDir
    private Path directory;

    private PlayedEnsemble played() throws Exception {
        return new PlayedEnsemble(directory, 3, PlayedEnsemble.SLOW_ELECTIONS);
    }

    @Test
    void theOriginalGetsNoVote() throws Exception {
        try (PlayedEnsemble ensemble = played()) {
            ensemble.node().setStartOf(1, COPY);

            assertThatThrownBy(() -> ensemble.peer(1).as(ORIGINAL, 0).isGivenVote(2, LAST))
                    .hasMessageContaining("later start of server 1");
            assertThat(ensemble.peer(1).as(COPY, 0).isGivenVote(2, LAST)).isTrue();
        }
    }

    @Test
    void theOriginalGivesNoVote() throws Exception {
        try (PlayedEnsemble ensemble = played()) {
            ensemble.node().setStartOf(3, ORIGINAL);

            assertThatThrownBy(() -> ensemble.peer(1).as(1, COPY).isGivenVote(2, LAST))
                    .hasMessageContaining("later start of server 3");
        }
    }

    @Test
    void theOriginalCannotGoOnLeadingOverItsConnection() throws Exception {
        try (PlayedEnsemble ensemble = played()) {
            PlayedPeer leader = ensemble.peer(1).as(ORIGINAL, 0);
            assertThat(leader.append(1, null, -1, ensemble.members(1, 0)).get().getResult())
                    .isEqualTo(AppendResult.SUCCESS);

            ensemble.node().setStartOf(1, COPY);

            assertThatThrownBy(() -> leader.append(1, LAST, 0, PlayedEnsemble.write(1, 1, "a"))
                            .get())
                    .hasMessageContaining("later start of server 1");
        }
    }

    @Test
    void aLeaderCommitsNothingWithTheOriginal() throws Exception {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 2, 0, LogLimits.USUAL)) {
            ensemble.node(1).setStartOf(1, ORIGINAL);
            ensemble.node(2).setStartOf(2, ORIGINAL);
            TestNode leader = ensemble.start().leader();

            leader.setStartOf(3 - leader.id(), COPY);
            leader.write("a");

            assertThat(leader.state().entries()).isEmpty();
            assertThat(ensemble.node(3 - leader.id()).state().entries()).isEmpty();
        }
    }

    @Test
    void aRequestWithoutStartsOrFromAnUnconfirmedLaterOneCounts() throws Exception {
        try (PlayedEnsemble ensemble = played()) {
            ensemble.node().setStartOf(1, ORIGINAL);
            ensemble.node().setStartOf(3, COPY);

            assertThat(ensemble.peer(1).isGivenVote(2, LAST)).isTrue();
            assertThat(ensemble.peer(1).as(COPY, ORIGINAL).isGivenVote(3, LAST)).isTrue();
        }
    }
}
