package io.paddock.raft;

import static io.paddock.raft.PlayedEnsemble.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.ratis.RatisSettings;
import io.paddock.raft.transport.Frame;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import io.paddock.ratis.server.protocol.TermIndex;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Server 3 is a candidate in term 2, but the voters elect server 2. Server 1 led in term 1. */
@Timeout(120)
final class AppendDuringElectionTest {

    private static final TermIndex LAST = TermIndex.valueOf(1, 2);

    @TempDir
    private Path directory;

    private static PlayedEnsemble afterTransfer(Path directory, RaftTimeouts timeouts) throws Exception {
        PlayedEnsemble ensemble = new PlayedEnsemble(directory, 3, timeouts);
        ensemble.peer(1)
                .append(1, null, -1, ensemble.members(1, 0), write(1, 1, "a"), write(1, 2, "b"))
                .get(30, TimeUnit.SECONDS);
        transferLeadership(ensemble, 1, LAST);
        return ensemble;
    }

    private static void transferLeadership(PlayedEnsemble ensemble, int leader, TermIndex last) throws Exception {
        assertThat(ensemble.peer(leader).transferLeadership(last)).isTrue();
        ensemble.peer(2).next(Frame.Kind.VOTE);
    }

    @Test
    void aServerThatStoodForElectionAcceptsEntriesWhileAVoterIsSilent() throws Exception {
        try (PlayedEnsemble ensemble = afterTransfer(directory, PlayedEnsemble.SLOW_ELECTIONS)) {
            long begin = System.nanoTime();

            AppendEntriesReplyProto reply =
                    ensemble.peer(2).append(2, LAST, 2, write(2, 3, "c")).get(30, TimeUnit.SECONDS);

            assertThat(reply.getResult()).isEqualTo(AppendResult.SUCCESS);
            // No server answers the vote requests. A candidate that waits for them needs their whole time-out.
            assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin))
                    .isLessThan(RatisSettings.ANSWER_MS - 500);
        }
    }

    @Test
    void anEntryIsNotAcceptedAfterAVoteInANewerTerm() throws Exception {
        RaftTimeouts timeouts = new RaftTimeouts(2_000, 3_000, 30_000, 40_000);
        try (PlayedEnsemble ensemble = afterTransfer(directory, timeouts)) {
            CompletableFuture<AppendEntriesReplyProto> reply = ensemble.peer(2).append(2, LAST, 2, write(2, 3, "c"));
            Wait.until(
                    "the append to be taken",
                    () -> ensemble.node().raft().leader().isPresent());

            boolean isVoteGiven = ensemble.peer(1).isGivenVote(3, LAST);
            boolean isAccepted = reply.get(30, TimeUnit.SECONDS).getResult() == AppendResult.SUCCESS;

            assertThat(isVoteGiven && isAccepted)
                    .as("a vote for a log without an entry that it accepts")
                    .isFalse();
        }
    }
}
